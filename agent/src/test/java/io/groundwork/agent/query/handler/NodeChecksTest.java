package io.groundwork.agent.query.handler;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.NodeRequirement;
import io.groundwork.agent.query.NodeRequirement.Kind;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Groundwork's own version of kubeadm's preflight checks, on files below a temporary root.
 */
class NodeChecksTest {
  @TempDir Path root;

  private String problem(Kind kind, String subject, String wanted) throws IOException {
    NodeChecks checks =
        new NodeChecks(
            root,
            (limit, argv) ->
                new CommandResult(
                    0, "LoadState=loaded\nActiveState=active\nUnitFileState=disabled\n"));
    return checks.problem(new NodeRequirement("Check", kind, subject, wanted, true));
  }

  @Test
  void kernelVersionsAreComparedNumerically() throws IOException {
    put(root, "/proc/sys/kernel/osrelease", "4.18.0-553.el8_10.x86_64\n");
    assertThat(problem(Kind.KERNEL, "", "3.10")).isNull();
    assertThat(problem(Kind.KERNEL, "", "4.18")).isNull();
    assertThat(problem(Kind.KERNEL, "", "4.19")).contains("4.18.0-553", "older than 4.19");
    assertThat(problem(Kind.KERNEL, "", "5.2")).isNotNull();
  }

  @Test
  void cgroupControllersOfBothVersionsAreRecognized() throws IOException {
    put(
        root,
        "/proc/cgroups",
        "#subsys_name\thierarchy\tnum\tenabled\ncpu\t1\t1\t1\nmemory\t1\t1\t0\n");
    assertThat(problem(Kind.CONTROLLERS, "cpu,memory", "")).isEqualTo("missing cgroups: memory");
    put(root, "/sys/fs/cgroup/cgroup.controllers", "cpuset cpu memory pids\n");
    assertThat(problem(Kind.CONTROLLERS, "cpu,cpuacct,devices,memory", "")).isNull();
  }

  @Test
  void programsAreSearchedInSystemDirectories() throws IOException {
    assertThat(problem(Kind.PROGRAM, "conntrack", ""))
        .isEqualTo("conntrack not found in system path");
    put(root, "/usr/sbin/conntrack", "");
    assertThat(root.resolve("usr/sbin/conntrack").toFile().setExecutable(true)).isTrue();
    assertThat(problem(Kind.PROGRAM, "conntrack", "")).isNull();
  }

  @Test
  void settingsSwapAndPathsAreChecked() throws IOException {
    assertThat(problem(Kind.SETTING, "net.ipv4.ip_forward", "1")).contains("does not exist");
    put(root, "/proc/sys/net/ipv4/ip_forward", "0\n");
    assertThat(problem(Kind.SETTING, "net.ipv4.ip_forward", "1")).endsWith("is 0, not 1");
    put(root, "/proc/swaps", "Filename Type\n/dev/zram0 partition 1 0 5\n");
    assertThat(problem(Kind.SWAP_OFF, "", "")).isEqualTo("running with swap on: /dev/zram0");
    put(root, "/var/lib/etcd/member", "");
    assertThat(problem(Kind.EMPTY, "/var/lib/etcd", "")).isEqualTo("/var/lib/etcd is not empty");
    assertThat(problem(Kind.EMPTY, "/etc/kubernetes/manifests", "")).isNull();
    assertThat(problem(Kind.ABSENT, "/var/lib/etcd/member", "")).endsWith("already exists");
  }

  @Test
  void unitsAreChecked() throws IOException {
    assertThat(problem(Kind.ENABLED, "kubelet.service", "")).contains("is not enabled");
    assertThat(problem(Kind.INACTIVE, "firewalld.service", "")).contains("is active");
  }

  @Test
  void aSocketMustAcceptConnections() throws IOException {
    assertThat(problem(Kind.SOCKET, "/s", "")).contains("container runtime is not running");
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(root.resolve("s")));
      assertThat(problem(Kind.SOCKET, "/s", "")).isNull();
    }
  }

  @Test
  void unmetRequirementsAreReportedInKubeadmsFormat() {
    List<NodeRequirement> expectations =
        List.of(
            new NodeRequirement("FileExisting-socat", Kind.PROGRAM, "socat", "", false),
            new NodeRequirement("FileExisting-ip", Kind.PROGRAM, "ip", "", true),
            new NodeRequirement("FileExisting-tc", Kind.PROGRAM, "tc", "", true));
    NodeQuery.KubeadmPreflight query =
        new NodeQuery.KubeadmPreflight(false, "", List.of("FileExisting-tc"), expectations, 1000);
    NodeChecks checks = new NodeChecks(root, (limit, argv) -> new CommandResult(0, ""));
    assertThat(KubeadmPreflightQuery.unmetRequirements(checks, query))
        .isEqualTo(
            """
            [WARNING FileExisting-socat]: socat not found in system path
            [ERROR FileExisting-ip]: ip not found in system path
            [WARNING FileExisting-tc]: tc not found in system path
            """);
  }
}
