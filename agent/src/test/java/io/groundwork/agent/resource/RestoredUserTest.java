package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.groundwork.agent.NeedsRoot;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The new system has given Kafka's ids to chrony. */
class RestoredUserTest {
  private final RestoredUser kafka = new RestoredUser("kafka", "kafka", "/var/lib/kafka", 996, 994);
  private final List<String> units = new ArrayList<>();
  private TempMachine machine;
  private LiveNode node;

  @BeforeEach
  void createMachine(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    node =
        new TempNode(
            root, this::run, digest -> InputStream.nullInputStream(), query -> new Answer.Text(""));
    new RestoredUser("chrony", "chrony", "/var/lib/chrony", 996, 994).apply(node, Drift.NONE);
    for (String path : List.of("/usr/bin/chronyc", "/data/0.log")) {
      machine.put(path, "");
      node.chown(path, 996, 994);
      node.chmod(path, 02755);
    }
    machine.put("/proc/self/mounts", "/dev/sda / xfs rw 0 0\n/dev/sdb /data xfs rw 0 0\n");
    machine.put("/proc/7/status", "Uid:\t996\t996\nGid:\t0\t0\n");
    machine.put("/proc/7/cgroup", "0::/system.slice/chronyd.service\n");
  }

  private CommandResult run(Duration limit, List<String> argv) throws IOException {
    if (argv.get(0).equals("systemctl")) {
      units.add(argv.get(1) + " " + argv.get(argv.size() - 1));
      return new CommandResult(0, "");
    }
    if (!List.of("find", "setcap", "getcap").contains(argv.get(0))) {
      return machine.run(limit, argv);
    }
    CommandResult found =
        new SystemCommands()
            .run(
                limit,
                argv.stream()
                    .map(word -> word.matches("/[a-z/]*") ? machine.at(word).toString() : word)
                    .toList());
    return new CommandResult(found.exitCode(), found.output().replace(machine.root.toString(), ""));
  }

  @Test
  @NeedsRoot
  void theHolderMovesWithItsFilesAndTheDataStays() throws IOException {
    kafka.apply(node, kafka.observe(node));

    assertThat(kafka.observe(node)).isEqualTo(Drift.NONE);
    assertThat(node.user("chrony")).isEqualTo(new NodeView.Account("chrony", 995, 993));
    assertThat(node.stat("/usr/bin/chronyc"))
        .extracting("uid", "gid", "mode")
        .containsExactly(995, 993, 02755);
    assertThat(node.stat("/data/0.log")).extracting("uid", "gid").containsExactly(996, 994);
    assertThat(units).containsSubsequence("stop chronyd.service", "start chronyd.service");
  }

  @Test
  void aUserThatTheInstallerHasCreatedGetsItsFormerIds() throws IOException {
    new RestoredUser("kafka", "kafka", "/var/lib/kafka", 500, 500).apply(node, Drift.NONE);

    kafka.apply(node, kafka.observe(node));

    assertThat(node.user("kafka")).isEqualTo(new NodeView.Account("kafka", 996, 994));
  }

  @Test
  void aHolderThatIsLoggedInKeepsItsUid() throws IOException {
    machine.put("/proc/7/cgroup", "0::/user.slice/user-996.slice/session-1.scope\n");

    assertThatThrownBy(() -> kafka.apply(node, Drift.NONE))
        .hasMessageContaining("chrony must give up uid 996, but its process 7");
    assertThat(node.stat("/usr/bin/chronyc").uid()).isEqualTo(996);
  }

  @Test
  @NeedsRoot
  void aProgramKeepsItsCapabilities() throws IOException {
    assumeTrue(Files.exists(Path.of("/sbin/setcap")), "needs the package libcap2-bin");
    machine.put("/usr/sbin/getcap", "");
    node.chmod("/usr/bin/chronyc", 0750);
    CheckedCommand.run(node, List.of("setcap", "cap_net_bind_service=p", "/usr/bin/chronyc"));

    kafka.apply(node, Drift.NONE);

    assertThat(node.stat("/usr/bin/chronyc").gid()).isEqualTo(993);
    assertThat(run(Duration.ofMinutes(1), List.of("getcap", "/usr/bin/chronyc")).output())
        .contains("cap_net_bind_service");
  }
}
