package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CorrectedPasswordsTest {
  private static final String OTHER = "has another password";

  private final CorrectedPasswords passwords =
      new CorrectedPasswords(List.of(new Secret("märked-1", true), new Secret("plain-2")));

  private List<String> changes(String user, String seen) {
    return changes(new Difference(KafkaQuery.Accounts.USER + user, seen, "granted"));
  }

  private List<String> changes(Difference difference) {
    Map<String, String> users = Map.of("orders", "märked-1", "audit", "plain-2");
    return passwords.changes(
        new KafkaAccounts(
            "kafka.service",
            "",
            "",
            users,
            List.of(),
            false,
            Map.of(),
            List.of(),
            List.of(),
            false),
        Drift.of(difference));
  }

  @Test
  void aUserWhosePasswordLosesTheMarkIsNamed() {
    assertThat(changes("orders", OTHER))
        .singleElement()
        .asString()
        .contains("the password of orders changes", "byte order mark")
        .doesNotContain("rked-1");
  }

  @Test
  void planNamesTheHostWhereAPasswordFromAMarkedFileChanges(@TempDir Path folder)
      throws IOException {
    Path password = Files.writeString(folder.resolve("password"), "\uFEFFkey-secret\r\n");
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster.set("/components/kafka/properties", "{ssl.key.password: '${file:" + password + "}'}");
    File properties = cluster.file("/etc/kafka/server.properties", "kafka", "node2");
    RunScenario scenario = new RunScenario(cluster);
    scenario
        .nodes
        .values()
        .forEach(node -> node.answers = query -> new ClusterAnswer.Accounts(Map.of()));
    scenario.nodes.get("node2").differs(properties, "content", "masked", "masked");

    scenario.run(new PlanCommand());

    assertThat(properties.content()).contains("ssl.key.password=key-secret\n");
    assertThat(scenario.events(Event.Note.class))
        .filteredOn(note -> note.text().contains("byte order mark"))
        .extracting(Event.Note::host)
        .containsExactly("node2");
  }

  @Test
  void newUsersAndOtherChangesAreNotNamed() {
    assertThat(changes("orders", "")).isEmpty();
    assertThat(changes(Difference.unanswered("user orders", "no broker", "granted"))).isEmpty();
    assertThat(changes("audit", OTHER)).isEmpty();
  }

  @Test
  void aFileWithThePasswordIsNamedOnlyIfItsContentIsReplaced() {
    File file = new File("/etc/a", "key.password=m\\u00e4rked-1\n", "root", "root", "0600", true);

    assertThat(passwords.changes(file, Drift.of("content", "masked", "masked")))
        .singleElement()
        .asString()
        .contains("/etc/a", "byte order mark");
    assertThat(passwords.changes(file, Drift.of("content", "", "masked"))).isEmpty();
    assertThat(passwords.changes(file, Drift.of("mode", "0644", "0600"))).isEmpty();
  }
}
