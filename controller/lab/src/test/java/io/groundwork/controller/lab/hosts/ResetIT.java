package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that a reset restores a host to its state before the install, except for what the reset
 * reports as left behind.
 */
@Tag(Suite.HOSTS)
@OnLab(value = LabState.BARE, eachTest = true)
class ResetIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final String SYSCTL = "net.ipv4.ip_forward";
  private static final String OWN_NAMES = "127.0.1.1 node1.lab node1";
  private static final List<String> NODES = List.of("node1", "node2", "node3");

  /**
   * Account files that may differ after a reset. The account's own line is removed, but the tools'
   * backup copies and their order of lines remain.
   */
  private static final Set<String> ACCOUNTS =
      Set.of("passwd", "group", "shadow", "gshadow", "subuid", "subgid");

  private final Lab lab;

  ResetIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aResetKeepsTheDataAndRestoresAllElse() {
    lab.asRoot("node1", "echo '" + OWN_NAMES + "' >>/etc/hosts; sysctl -qw " + SYSCTL + "=0");
    Set<String> before = files("node1");
    install();
    assertThat(lab.asRoot("node1", "grep ^127.0.1.1 /etc/hosts || true")).isNotEqualTo(OWN_NAMES);
    assertThat(lab.asRoot("node1", "sysctl -n " + SYSCTL)).isEqualTo("1");
    lab.asRoot("node1", "echo '# mine' >>/etc/kafka/server.properties");
    String data = lab.asRoot("node1", "cat /var/lib/kafka/meta.properties /var/lib/zookeeper/myid");

    run("reset", "--dry-run").expectExit(2);
    run("reset").expectExit(5); // there is no terminal for the confirmation
    run("reset", "--limit", "node2", "--yes").expectExit(3);
    run("reset", "--delete-data", "another", "--yes").expectExit(5);
    run("verify", "--only", "zookeeper").expectExit(0);
    run("reset", "--yes").expectExit(0);

    assertThat(lab.asRoot("node1", "cat /var/lib/kafka/meta.properties /var/lib/zookeeper/myid"))
        .isEqualTo(data);
    assertThat(lab.asRoot("node1", "tail -n 1 /etc/kafka/server.properties.kept-by-reset"))
        .isEqualTo("# mine");
    assertThat(lab.asRoot("node1", "sysctl -n " + SYSCTL)).isEqualTo("0");
    assertThat(lab.asRoot("node1", "ls /var/lib/groundwork/started")).contains("kafka.service");
    assertThat(differences(before, files("node1")))
        .allMatch(line ->
            line.contains("./var/lib/kafka")
                || line.contains("./var/lib/zookeeper")
                || line.contains("./var/log/")
                || line.contains("./etc/kafka")
                || isAccounts(line));
    assertThat(run("reset", "--yes", "--output", "json").expectExit(0).summary().path("changed"))
        .hasToString("0");

    install();
    assertThat(lab.asRoot("node1", "cat /var/lib/kafka/meta.properties /var/lib/zookeeper/myid"))
        .isEqualTo(data);
  }

  @Test
  void aResetWithDataLeavesOnlyCopiesOfAccounts() {
    Set<String> before = files("node3");
    install();

    run("reset", "--delete-data", lab.inventory().get("/cluster"), "--yes").expectExit(0);

    assertThat(differences(before, files("node3"))).allMatch(ResetIT::isAccounts);
    assertThat(lab.asRoot("node3", "ls /var/lib/groundwork").lines())
        .doesNotContain("archives", "before", "firewall", "started");
    for (String node : NODES) {
      assertThat(lab.asRoot(node, "getent passwd kafka zookeeper || true")).isEmpty();
    }
  }

  private static boolean isAccounts(String line) {
    return ACCOUNTS.stream()
        .anyMatch(name -> line.endsWith(" ./etc/" + name) || line.endsWith(" ./etc/" + name + "-"));
  }

  private void install() {
    run("install").expectExit(0);
  }

  private CommandOutput run(String command, String... more) {
    String inventory =
        lab.inventory()
            .set("/components/baseline", "{sysctl: {" + SYSCTL + ": 1}}")
            .write()
            .toString();
    List<String> all = Stream.concat(Stream.of(command, "-i", inventory), Stream.of(more)).toList();
    return Groundwork.start(all.toArray(String[]::new)).await(TIMEOUT);
  }

  /**
   * Returns every file, link and directory with its owner and mode, and a digest of each file's
   * content.
   */
  private Set<String> files(String node) {
    return lab.asRoot(
            node,
            """
            systemctl is-system-running --wait >/dev/null || true
            cd /
            prune() { find etc opt home root srv usr var -xdev \\( -path var/lib/groundwork -o -path var/lib/systemd \\
              -o -path var/log/journal -o -path 'var/log/*tmp' -o -path var/log/lastlog \\) -prune -o "$@"; }
            prune -type f -print0 | sort -z | xargs -0 sha256sum | sed 's|  |  ./|'
            prune ! -type f -printf '%y %m %u %g %l ./%p\\n' | sort
            """)
        .lines()
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> differences(Set<String> before, Set<String> after) {
    Set<String> all = new TreeSet<>(before);
    all.addAll(after);
    all.removeIf(line -> before.contains(line) && after.contains(line));
    return all;
  }
}
