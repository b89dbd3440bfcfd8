package io.groundwork.controller.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Repeats backups of a simulated cluster on one day. */
class BackupOperationTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final FakeTopicCluster kafka = new FakeTopicCluster();
  private final Map<String, String> ids =
      new TreeMap<>(Map.of("clicks", "first", "notes", "second"));
  private List<Acl> acls =
      List.of(new Acl("DENY", "User:intern", "*", "READ", "TOPIC", "LITERAL", "notes"));
  private List<String> groups = List.of("billing");
  private RunScenario scenario;
  private boolean isInventoryOlder;
  @TempDir private Path operator;
  @TempDir private Path folder;

  @BeforeEach
  void writeInventory() throws IOException {
    Files.writeString(operator.resolve("hosts.yaml"), "cluster: lab");
  }

  private Answer answer(String host, NodeQuery<?> query) {
    return switch (query) {
      case BackupQuery.ReadCatalog _ -> {
        ids.keySet().forEach(kafka::topic);
        yield new BackupAnswer.Catalog(
            "ours", ids, 2, groups, List.of(), List.of(), kafka.groupGap);
      }
      case BackupQuery.ReadAccounts _ ->
          new BackupAnswer.Accounts(acls, List.of(), List.of(), List.of(), List.of(), List.of());
      case BackupQuery.ReadOffsets _ ->
          new BackupAnswer.Groups(
              List.of(
                  new BackupAnswer.Group(
                      "billing", Map.of("clicks", Map.of(0, 7L)), Map.of(), Map.of())));
      default -> kafka.answer(host, query);
    };
  }

  private Path file() {
    return folder.resolve("lab.tar.gpg");
  }

  /** Returns the content of the file afterwards. */
  private byte[] backUp(int exit) throws IOException {
    scenario = new RunScenario(cluster);
    scenario.nodes.forEach((host, node) -> node.answers = query -> answer(host, query));
    if (isInventoryOlder) {
      var run = scenario.inputs().runInfo();
      var history =
          InventoryHistory.NONE
              .with(InventoryHistory.digest(cluster.inventory()), run)
              .with("0".repeat(64), run);
      scenario.nodes.get("node1").facts.file(InventoryHistory.REQUEST, history.file().content());
    }
    scenario.run(
        new BackupOperation(
            new BackupFile(file(), SampleBackup.PASSPHRASE, 0), operator.resolve("hosts.yaml"), 2));
    assertThat(scenario.exit()).as("%s", scenario.events).isEqualTo(exit);
    return Files.readAllBytes(file());
  }

  private List<byte[]> dated() throws IOException {
    List<byte[]> contents = new ArrayList<>();
    try (var all = Files.newDirectoryStream(folder, "lab.replaced-*")) {
      for (Path each : all) {
        assertThat(Files.getPosixFilePermissions(each))
            .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        contents.add(Files.readAllBytes(each));
      }
    }
    return contents;
  }

  private String findings() {
    return scenario.events(Event.Finding.class).toString();
  }

  @Test
  void theFormerBackupStaysOnceADayAndWheneverADefinitionHasVanished() throws IOException {
    byte[] first = backUp(0);
    backUp(0);
    groups = List.of();
    byte[] withTopics = backUp(0);
    assertThat(findings()).contains("1 consumer group vanished", ": billing");
    assertThat(dated()).containsExactly(first);

    ids.remove("notes");
    ids.put("clicks", "again");
    byte[] withAcl = backUp(0);
    assertThat(findings())
        .contains("2 topics vanished", ": clicks (deleted and created again), notes");
    acls = List.of();
    byte[] withNewerInventory = backUp(0);
    assertThat(findings()).contains("1 ACL vanished", "deny User:intern");
    isInventoryOlder = true;
    Files.writeString(operator.resolve("hosts.yaml"), "cluster: lab # older");
    backUp(0);

    assertThat(dated()).containsExactlyInAnyOrder(first, withTopics, withAcl, withNewerInventory);
  }

  @Test
  void anIncompleteBackupReplacesAndDeletesNoCompleteOne() throws IOException {
    byte[] complete = backUp(0);
    List<Path> old = new ArrayList<>();
    for (int day = 0; day < 3; day++) {
      old.add(
          Files.copy(
              file(), new BackupSiblings(file()).dated(Instant.EPOCH.plus(Duration.ofDays(day)))));
    }
    groups = List.of();
    kafka.groupGap = "no coordinator";

    assertThat(backUp(3)).isEqualTo(complete);
    assertThat(findings()).contains("the backup is incomplete").doesNotContain("vanished");
    assertThat(old).allMatch(Files::exists);
    assertThat(backUp(3)).isEqualTo(complete);

    kafka.groupGap = null;
    assertThat(backUp(0)).isNotEqualTo(complete);
    assertThat(old).filteredOn(Files::exists).containsExactly(old.get(2));
    assertThat(
            new BackupFile(folder.resolve("lab.incomplete.tar.gpg"), SampleBackup.PASSPHRASE)
                .read()
                .gaps())
        .singleElement()
        .asString()
        .endsWith("no coordinator");
  }

  @Test
  void aBackupIsIncompleteUntilTheKeyOfPasswordsIsBack() throws IOException {
    Path authority = operator.resolve("authority");
    cluster.set("/components/security", "{encryption: required, authority: '" + authority + "'}");
    cluster.preflight("security");
    byte[] complete = backUp(0);
    Path away = Files.move(authority.resolve("passwords.key"), operator.resolve("away"));

    assertThat(backUp(3)).isEqualTo(complete);
    assertThat(findings())
        .contains("1 file vanished", "passwords.key in " + authority + " is missing");

    Files.move(away, authority.resolve("passwords.key"));
    assertThat(backUp(0)).isNotEqualTo(complete);
  }
}
