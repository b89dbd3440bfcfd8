package io.groundwork.agent.facts;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts.Traits;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.SystemCommands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FactsCollectorTest {
  @TempDir Path root;

  @BeforeEach
  void setUp() throws IOException {
    put(root, "/proc/sys/kernel/hostname", "node1\n");
    put(root, "/proc/sys/kernel/osrelease", "6.1.0-18-amd64\n");
    put(root, "/etc/machine-id", "0123\n");
    put(
        root,
        "/etc/os-release",
        "PRETTY_NAME=\"Debian 12\"\nID=debian\nVERSION_ID='12'\nHOME_URL=x\n");
    // The user of the test owns the files, and so plays root.
    put(root, "/etc/passwd", "root:x:" + Files.getAttribute(root, "unix:uid") + ":0::/:/bin/sh\n");
    put(
        root,
        "/proc/meminfo",
        "MemTotal:  2048 kB\nMemAvailable: 1024 kB\nSwapTotal: 0 kB\nHugePages_Total: 0\n");
    put(
        root,
        "/proc/net/fib_trie",
        """
        Main:
          +-- 0.0.0.0/0 3 0 5
             |-- 0.0.0.0
                /0 universe UNICAST
             |-- 10.77.0.0
                /24 link UNICAST
             |-- 10.77.0.11
                /32 host LOCAL
             |-- 127.0.0.1
                /32 host LOCAL
             |-- 10.77.0.255
                /32 link BROADCAST
        Local:
             |-- 10.77.0.11
                /32 host LOCAL
        """);
    put(
        root,
        "/proc/net/if_inet6",
        """
        fd000000000000000000000000000002 02 40 00 80     eth0
        00000000000000000000000000000001 01 80 10 80       lo
        """);
    put(
        root,
        "/proc/net/tcp",
        "  sl  local_address rem_address   st\n"
            + "   0: 0100007F:0885 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0   "
            + "     0 777 1\n"
            + "   1: 0B004D0A:D431 0C004D0A:0B40 01 00000000:00000000 00:00000000 00000000     0   "
            + "     0 778 1\n");
    put(
        root,
        "/proc/net/tcp6",
        "  sl  local_address rem_address   st\n"
            + "   0: 00000000000000000000000000000000:2384 00000000000000000000000000000000:0000 0A"
            + " 00000000:00000000 00:00000000 00000000     0        0 779 1\n");
    put(root, "/proc/812/comm", "java\n");
    put(root, "/proc/812/cgroup", "0::/system.slice/kafka.service\n");
    Files.createDirectories(root.resolve("proc/812/fd"));
    Files.createSymbolicLink(root.resolve("proc/812/fd/3"), Path.of("socket:[779]"));
    put(
        root,
        "/proc/self/mountinfo",
        """
        22 1 254:0 / / rw,relatime shared:1 - ext4 /dev/vda rw
        23 22 0:21 / /proc rw - proc proc rw
        24 22 0:22 / /mnt/big\\040disk ro,noexec - nfs4 server:/x rw,vers=4.2
        """);
    Files.createDirectories(root.resolve("run/systemd/system"));
    put(root, "/usr/lib/systemd/libsystemd-shared-252.so", "");
  }

  @Test
  void traitsAreReadFromFiles() throws IOException {
    put(root, "/var/lib/dpkg/status", "");
    put(root, "/usr/bin/apt-get", "");
    put(root, "/usr/bin/dnf", "");
    put(root, "/sys/fs/selinux/enforce", "1");
    put(root, "/run/systemd/container", "systemd-nspawn");
    put(root, "/sys/fs/cgroup/system.slice/firewalld.service/cgroup.procs", "812\n");
    put(root, "/sys/module/overlay/refcnt", "0");
    put(root, "/sys/module/bridge/refcnt", "0");
    put(root, "/proc/filesystems", "nodev\tsysfs\n\text4\n");
    put(root, "/lib/modules/6.1.0-18-amd64/modules.dep", "");
    put(root, "/proc/swaps", "Filename\tType\n/dev/vdb  partition 1 0 -2\n");
    assertThat(collect(List.of()).traits())
        .isEqualTo(
            new Traits(
                "apt",
                "enforcing",
                "systemd-nspawn",
                true,
                List.of("bridge", "overlay"),
                List.of("sysfs", "ext4"),
                true,
                List.of("/dev/vdb")));
  }

  @Test
  void withoutDpkgThePackageManagerIsDnfOrYum() throws IOException {
    put(root, "/usr/bin/yum", "");
    assertThat(collect(List.of()).traits().packageManager()).isEqualTo("yum");
    put(root, "/usr/bin/dnf", "");
    assertThat(collect(List.of()).traits().packageManager()).isEqualTo("dnf");
  }

  @Test
  void systemPropertiesAreReadFromFiles() throws IOException {
    Facts facts = collect(List.of());
    assertThat(facts.hostname()).isEqualTo("node1");
    assertThat(facts.machineId()).isEqualTo("0123");
    assertThat(facts.kernel()).isEqualTo("6.1.0-18-amd64");
    assertThat(facts.os())
        .containsOnly(
            java.util.Map.entry("ID", "debian"),
            java.util.Map.entry("VERSION_ID", "12"),
            java.util.Map.entry("PRETTY_NAME", "Debian 12"));
    assertThat(facts.memory()).isEqualTo(new Facts.Memory(2 << 20, 1 << 20, 0));
    assertThat(facts.addresses()).containsExactly("10.77.0.11", "fd00:0:0:0:0:0:0:2");
    assertThat(facts.systemdVersion()).isEqualTo(252);
  }

  @Test
  void listenersHaveTheirProcessAndUnitIfKnown() throws IOException {
    assertThat(collect(List.of()).listeners())
        .containsExactly(
            new Facts.Listener("127.0.0.1", 2181, 0, "", ""),
            new Facts.Listener("", 9092, 812, "java", "kafka.service"));
  }

  @Test
  void unitsAreFoundWithCgroupsVersion1() throws IOException {
    put(
        root,
        "/proc/812/cgroup",
        """
        4:memory:/system.slice/other.service
        1:name=systemd:/machine.slice/x/system.slice/kafka.service
        """);
    assertThat(collect(List.of()).listeners().get(1).unit()).isEqualTo("kafka.service");
  }

  @Test
  void networkFileSystemsAreListedButNotQueried() throws IOException {
    List<Facts.Mount> mounts = collect(List.of()).mounts();
    assertThat(mounts).extracting(Facts.Mount::path).containsExactly("/", "/mnt/big disk");
    assertThat(mounts.get(0).size()).isPositive();
    assertThat(mounts.get(1).free()).isEqualTo(-1);
    assertThat(mounts.get(1).options()).containsExactly("ro", "noexec", "rw", "vers=4.2");
  }

  @Test
  void inodesAreCountedOnlyOnRequest() throws IOException {
    assertThat(collect(List.of()).mounts()).extracting(Facts.Mount::freeInodes).containsOnly(-1L);
    Facts facts = collect(List.of(new FactRequest.FreeInodes()));
    assertThat(facts.mounts()).extracting(Facts.Mount::freeInodes).containsExactly(4711L, -1L);
  }

  @Test
  void theLocalMachineCanBeRead() throws IOException {
    PathState etc = new PathState("/etc");
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Facts facts = new FactsCollector(Path.of("/"), new SystemCommands()).collect(List.of(etc));
      assertThat(facts.hostname()).isNotEmpty();
      assertThat(facts.memory().total()).isPositive();
      assertThat(facts.answer(etc).file().isDirectory()).isTrue();
      assertThat(facts.listeners())
          .anySatisfy(each -> {
            assertThat(each.port()).isEqualTo(socket.getLocalPort());
            assertThat((long) each.pid()).isEqualTo(ProcessHandle.current().pid());
          });
    }
  }

  private Facts collect(List<FactRequest<?>> requests) throws IOException {
    return new FactsCollector(
            root,
            (limit, argv) -> {
              if (argv.get(0).equals("stat")) {
                return new CommandResult(0, "4711\n");
              }

              throw new AssertionError("not scripted: " + argv);
            })
        .collect(requests);
  }
}
