package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Drains the node w1 of a simulated cluster, and ends the drain. */
class DrainCommandsTest {
  /** What a drain stores in format 1. Never edit it. */
  private static final String RECORD =
      "1 schedulable kafka/StatefulSet/kafka shop/ReplicaSet/web-7d";

  private static final String REFUSED =
      " (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.\n";

  private final DrainCommands commands =
      new DrainCommands(
          (limit, argv) -> kubectl(argv.subList(3, argv.size())), "w1", Duration.ofSeconds(30));
  private boolean isCordoned;
  private String annotation = "";
  private String readyBrokers = "3";
  private CommandResult eviction = new CommandResult(0, "node/w1 drained\n");

  private CommandResult kubectl(List<String> words) {
    String output = "";
    switch (words.get(0) + " " + words.get(1)) {
      case "get node" ->
          output =
              "Warning: old\n@object\t" + (isCordoned ? "true" : "") + "\t" + annotation + "\n";
      case "get pods" ->
          output =
              """
              @object\tkafka\tStatefulSet\tkafka
              @object\tshop\tReplicaSet\tweb-7d
              @object\tshop\tReplicaSet\tbroken-5f
              """;
      case "get replicasets,statefulsets,daemonsets" ->
          output =
              """
              @object\tkafka\tStatefulSet\tkafka\t%s\t\t3\t
              @object\tshop\tReplicaSet\tweb-7d\t10\t\t10\t
              @object\tshop\tReplicaSet\tbroken-5f\t\t\t1\t
              @object\tshop\tReplicaSet\telsewhere-1a\t1\t\t1\t
              """
                  .formatted(readyBrokers);
      case "annotate node" ->
          annotation = words.get(words.size() - 1).substring("groundwork-drain=".length());
      case "uncordon w1" -> isCordoned = false;
      case "drain w1" -> {
        isCordoned = true;
        readyBrokers = "2";
        return eviction;
      }
      default -> throw new AssertionError(words);
    }
    return new CommandResult(0, output);
  }

  @Test
  void aRepeatedDrainKeepsTheRecordOfTheFirst() throws IOException {
    assertThat(commands.drain()).isInstanceOf(Answer.Text.class);
    assertThat(commands.drain()).isInstanceOf(Answer.Text.class);

    assertThat(annotation).isEqualTo(RECORD);
  }

  @Test
  void theEndWaitsOnlyForWorkloadsThatWereCompleteAndHadAPodThere() throws IOException {
    annotation = RECORD;
    isCordoned = true;
    readyBrokers = "2";

    assertThat(commands.end(true))
        .isEqualTo(
            new Answer.Failure("uncordoned; pods are not ready: kafka/StatefulSet/kafka", false));
    assertThat(isCordoned).isFalse();

    readyBrokers = "3";
    assertThat(commands.end(true))
        .isEqualTo(new Answer.Text("uncordoned; workloads that are ready again: 2"));
    assertThat(annotation).isEmpty();
    assertThat(commands.end(true)).isInstanceOf(Answer.Text.class);
  }

  @Test
  void aNodeThatWasCordonedBeforeStaysSo() throws IOException {
    isCordoned = true;
    assertThat(commands.drain()).isInstanceOf(Answer.Text.class);

    assertThat(commands.end(false))
        .isEqualTo(new Answer.Text("stays cordoned, as before the drain"));
    assertThat(isCordoned).isTrue();
  }

  @Test
  void podsThatABudgetStillProtectsAreNamedAndACancelledDrainUncordons() throws IOException {
    eviction =
        new CommandResult(
            1,
            "error when evicting pods/\"web-1\" -n \"shop\""
                + REFUSED
                + "error when evicting pods/\"web-2\" -n \"shop\""
                + REFUSED
                + "error when evicting pod \"old-0\""
                + REFUSED
                + "pod/web-1 evicted\n");

    assertThat(commands.drain())
        .isEqualTo(
            new Answer.Failure(
                "a disruption budget forbids the eviction of old-0, shop/web-2. See which one:"
                    + " kubectl get poddisruptionbudgets --all-namespaces",
                false));
    assertThat(commands.end(false)).isEqualTo(new Answer.Text("uncordoned"));
    assertThat(isCordoned).isFalse();
    assertThat(annotation).isEmpty();
  }

  @Test
  void aRecordOfANewerFormatIsNotTouched() {
    annotation = "2 schedulable";

    assertThatThrownBy(commands::drain).hasMessageContaining("unknown format");
    assertThat(isCordoned).isFalse();
  }
}
