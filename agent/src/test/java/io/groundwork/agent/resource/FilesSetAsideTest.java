package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.damage.DamagedFileSearch;
import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.DamagedFiles.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FilesSetAsideTest {
  private static final String UNIT = "kafka.service";
  private static final List<Part> PARTS =
      List.of(
          new Part("/data", ".kafka_cleanshutdown", Content.DERIVED),
          new Part("/data", "orders-0", Content.REPLICA));

  private TempMachine machine;
  private Node node;

  @BeforeEach
  void writeALogDirectory(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    node = machine.node();
    Files.createDirectories(machine.at("/var/lib/groundwork"));
    for (String name : List.of("orders-0/0.log", "orders-0/partition.metadata", "orders-1/0.log")) {
      machine.put("/data/" + name, name);
    }
  }

  private void setAside(List<Part> parts, String label) throws IOException {
    FilesSetAside resource = new FilesSetAside(UNIT, parts, label);
    resource.apply(node, resource.observe(node));
    assertThat(resource.observe(node).isEmpty()).isTrue();
  }

  @Test
  void aReplicaMovesBesideItsDirectoryAndOnlyGroundworkStartsTheMember() throws IOException {
    setAside(PARTS, "today");

    assertThat(node.list("/data")).containsExactly("orders-1");
    assertThat(machine.at("/data.damaged/today/orders-0/0.log")).hasContent("orders-0/0.log");
    assertThat(machine.at(new DataHold(UNIT).paths().get(0))).exists();
  }

  @Test
  void onAMountPointItsFilesStayOnTheirDiskWithoutAFolder() throws IOException {
    machine.put("/proc/self/mounts", "/dev/vdb /data xfs rw 0 0\n");

    setAside(PARTS, "today");

    assertThat(node.list("/data"))
        .containsExactly(
            "damaged.today.orders-0.0.log",
            "damaged.today.orders-0.partition.metadata",
            "orders-1");
    assertThat(machine.at("/data.damaged")).doesNotExist();
  }

  @Test
  void whatAKilledRunHasLeftIsFoundAndFinished() throws IOException {
    Path left = machine.at("/data/damaged.before.orders-0.unfinished");
    Files.move(machine.at("/data/orders-0"), left);
    Files.move(left.resolve("0.log"), machine.at("/data/damaged.before.orders-0.0.log"));
    var query = new DamagedFiles.Query(UNIT, List.of("/data"), Segments.NONE, 60_000);

    setAside(((DamagedFiles) DamagedFileSearch.answer(query, node)).files().get(0).parts(), "now");

    assertThat(node.list("/data"))
        .containsExactly(
            "damaged.before.orders-0.0.log",
            "damaged.before.orders-0.partition.metadata",
            "orders-1");
  }

  @Test
  void whatWasSetAsideBeforeIsNeverReplaced() throws IOException {
    machine.put("/data.damaged/today/orders-0", "older");

    assertThatThrownBy(() -> setAside(PARTS, "today")).hasMessageContaining("exists already");
    assertThat(machine.at("/data/orders-0/0.log")).exists();
  }
}
