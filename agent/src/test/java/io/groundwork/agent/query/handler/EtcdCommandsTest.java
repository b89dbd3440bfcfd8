package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Asks the etcd on cp2 about the member cp1, and removes that member. */
class EtcdCommandsTest {
  private final List<String> members = new ArrayList<>(List.of(voter(1), voter(2), voter(3)));
  private final List<String> running = new ArrayList<>(List.of(url(2), url(3)));
  private final List<String> removed = new ArrayList<>();
  private final KubernetesCommands commands =
      new KubernetesCommands(Path.of("unused"), (limit, argv) -> etcdctl(argv));

  private static String url(int number) {
    return "https://10.0.0." + number + ":2379";
  }

  private static String voter(int number) {
    return "a%1$d, started, cp%1$d, https://10.0.0.%1$d:2380, %2$s, false"
        .formatted(number, url(number));
  }

  private CommandResult etcdctl(List<String> argv) {
    if (argv.contains("list")) {
      return new CommandResult(0, String.join("\n", members) + "\n");
    }
    if (argv.contains("remove")) {
      removed.add(argv.get(argv.size() - 1));
      return new CommandResult(0, "Member removed from cluster");
    }
    List<String> asked =
        List.of(argv.get(argv.indexOf("etcdctl") + 1).replace("--endpoints=", "").split(",", -1));
    return new CommandResult(
        running.containsAll(asked) ? 0 : 1,
        asked.stream()
            .map(url ->
                url
                    + (running.contains(url)
                        ? " is healthy: successfully committed proposal"
                        : " is unhealthy: failed to commit proposal"))
            .collect(Collectors.joining("\n")));
  }

  private Answer without() {
    return commands.answer(new KubernetesQuery.EtcdWithout("cp2", "cp1", "10.0.0.1", 1000));
  }

  private Answer remove() {
    return commands.answer(new KubernetesQuery.RemoveEtcdMember("cp2", "cp1", "10.0.0.1", 1000));
  }

  private void assertBothRefuse(String words) {
    assertThat(List.of(without(), remove()))
        .allSatisfy(answer ->
            assertThat(answer).isInstanceOf(Answer.Failure.class).asString().contains(words));
    assertThat(removed).isEmpty();
  }

  @Test
  void aDeadMemberIsRemovedOnce() {
    assertThat(remove()).isEqualTo(new Answer.Text("member a1 removed"));
    members.remove(0);
    assertThat(remove()).isEqualTo(new Answer.Text("etcd does not list cp1"));
    assertThat(removed).containsExactly("a1");
  }

  @Test
  void aMemberThatAnswersCanBeSparedButIsNotRemoved() {
    running.add(url(1));
    assertThat(without()).isEqualTo(new Answer.Text("cp2, cp3 vote and are healthy"));
    assertThat(remove()).asString().contains("still answers");
    assertThat(removed).isEmpty();
  }

  @Test
  void theNamelessLearnerOfAnInterruptedJoinIsFoundByItsAddress() {
    members.set(0, "b1, unstarted, , https://10.0.0.1:2380, , true");
    assertThat(remove()).isEqualTo(new Answer.Text("member b1 removed"));
  }

  @Test
  void theLearnerOfAnotherMachineIsNamed() {
    members.add(0, "b1, unstarted, , https://10.0.0.11:2380, , true");
    assertBothRefuse("b1 at https://10.0.0.11:2380");
  }

  @Test
  void nothingIsRemovedWhileAnotherMemberIsDown() {
    members.add(voter(4));
    assertBothRefuse("do not vote: cp4");
  }

  @Test
  void oneOfTwoMembersCannotBeSpared() {
    members.remove(2);
    assertBothRefuse("no majority");
  }

  @Test
  void aListWithoutMembersIsNoProofOfARemoval() {
    members.clear();
    assertBothRefuse("lists no members");
  }

  @Test
  void aRunningMemberLeavesOnlyAHealthyMajority() {
    var shrink = new KubernetesQuery.ShrinkEtcd("cp2", "cp3", "10.0.0.3", 1000);
    assertThat(commands.answer(shrink)).asString().contains("no healthy majority");
    assertThat(removed).isEmpty();

    running.add(url(1));
    assertThat(commands.answer(shrink)).isEqualTo(new Answer.Text("etcd goes on with cp1, cp2"));
    members.remove(2);
    assertThat(commands.answer(shrink)).isInstanceOf(Answer.Text.class);
    assertThat(removed).containsExactly("a3");
  }
}
