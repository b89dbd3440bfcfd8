package io.groundwork.agent.condition;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.agent.condition.Condition.ForeignInstallation;
import io.groundwork.agent.condition.Condition.PacketFilter;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConditionCollectorTest {
  @TempDir private Path root;

  private Condition collect(String... places) throws IOException {
    ConditionRequest conditionRequest =
        new ConditionRequest("127.0.0.1", List.of("localhost"), List.of(places), false);
    return new ConditionCollector(root, (limit, argv) -> output(argv)).collect(conditionRequest);
  }

  private static CommandResult output(List<String> argv) {
    return switch (argv.get(0)) {
      case "nft" ->
          new CommandResult(
              0,
              """
              table inet mine {
              \tchain input {
              \t\ttype filter hook input priority filter; policy drop;
              \t}
              }
              """);
      case "ldconfig" ->
          new CommandResult(
              0,
              """
              3 libs found in cache `/etc/ld.so.cache'
              \tlibz.so.1 (libc6) => /lib32/libz.so.1
              \tlibc.so.6 (libc6,x86-64, OS ABI: Linux 2.6.32) => /lib64/libc.so.6
              """);
      case "stat" -> new CommandResult(0, "4711\n");
      case "firewall-cmd" -> new CommandResult(252, "FirewallD is not running\n");
      default -> new CommandResult(0, "glibc 2.36\n");
    };
  }

  @Test
  void librariesAreThoseOf64BitsInTheCacheAndInTheLoadersDirectories() throws IOException {
    put(root, "/usr/lib64/libstdc++.so.6", "\0CXXABI_1.3\0CXXABI_1.3.7\0GLIBCXX_FORCE_NEW\0");

    assertThat(collect().libraries())
        .isEqualTo(
            new Condition.Libraries(
                List.of("libc.so.6", "libstdc++.so.6"), List.of("CXXABI_1.3", "CXXABI_1.3.7")));
  }

  @Test
  void mountsHaveTheirFreeInodes() throws IOException {
    put(root, "/proc/self/mountinfo", "22 1 254:0 / / rw - ext4 /dev/vda rw\n");

    assertThat(collect().mounts()).extracting(Facts.Mount::freeInodes).containsExactly(4711L);
  }

  @Test
  void fapolicydCountsOnlyWhileItRuns() throws IOException {
    put(root, "/run/fapolicyd.pid", "71\n");
    assertThat(collect().hardening().isFapolicydRunning()).isFalse();

    put(root, "/proc/71/comm", "fapolicyd\n");
    assertThat(collect().hardening().isFapolicydRunning()).isTrue();
  }

  @Test
  void anInputLogOfSudoIsFoundButItsOutputLogDoesNotCount() throws IOException {
    put(root, "/proc/self/status", "Name:\tjava\nPPid:\t9\n");
    put(root, "/proc/9/status", "PPid:\t8\n");
    put(root, "/proc/8/comm", "sudo\n");
    Path open = Files.createDirectories(root.resolve("proc/8/fd"));
    Files.createSymbolicLink(open.resolve("5"), Path.of("/var/log/sudo-io/03/stdout"));
    assertThat(collect().hardening().sudoInputLog()).isEmpty();

    Files.createSymbolicLink(open.resolve("6"), Path.of("/var/log/sudo-io/03/ttyin"));
    assertThat(collect().hardening().sudoInputLog()).isEqualTo("/var/log/sudo-io/03");
  }

  @Test
  void aForeignProcessIsReportedWithMainClassAndUnit() throws IOException {
    put(root, "/proc/71/cmdline", "java\0-cp\0x\0kafka.Kafka\0server.properties\0");
    put(root, "/proc/71/cgroup", "0::/system.slice/old-kafka.service\n");
    assertThat(collect().foreignInstallations())
        .containsExactly(
            new ForeignInstallation("kafka", "process", "kafka.Kafka", 71, "old-kafka.service"));
  }

  @Test
  void onlyForeignUnitsAndProgramsAreReported() throws IOException {
    put(
        root,
        "/etc/systemd/system/kafka.service",
        "# Written by Groundwork; its next run\n[Unit]\n");
    put(root, "/usr/lib/systemd/system/zookeeper.service", "[Unit]\n");
    put(root, "/opt/kafka_2.12-2.8.0/libs/kafka.jar", "");
    put(root, "/opt/kafka/3.9.1/libs/kafka.jar", "");
    assertThat(collect().foreignInstallations())
        .extracting(ForeignInstallation::location)
        .containsExactly("/usr/lib/systemd/system/zookeeper.service", "/opt/kafka_2.12-2.8.0");
  }

  @Test
  void kernelSettingsClockDaemonAndFirewallsAreRead() throws IOException {
    put(root, "/sys/kernel/mm/transparent_hugepage/enabled", "always [madvise] never\n");
    put(root, "/proc/5/comm", "chronyd\n");
    put(root, "/etc/ufw/ufw.conf", "ENABLED=yes\n");
    put(root, "/proc/net/ip_tables_names", "nat\nfilter\n");
    Condition condition = collect();
    assertThat(condition.kernelSettings())
        .containsEntry("/sys/kernel/mm/transparent_hugepage/enabled", "always [madvise] never");
    assertThat(condition.clockDaemons()).containsExactly("chronyd");
    assertThat(condition.firewalls()).containsExactly("ufw", "iptables");
    assertThat(condition.libc()).isEqualTo("glibc 2.36");
  }

  @Test
  void blockingRulesAndAStoppedFirewalldAreReported() throws IOException {
    assertThat(collect().packetFilter()).isEqualTo(PacketFilter.NONE);
    put(root, "/usr/bin/firewall-cmd", "");
    assertThat(collect().packetFilter()).isEqualTo(new PacketFilter("", true, false));
    put(root, "/etc/systemd/system/multi-user.target.wants/firewalld.service", "");
    put(root, "/usr/sbin/nft", "");
    assertThat(collect().packetFilter())
        .isEqualTo(new PacketFilter("nftables (policy drop in inet mine input)", true, true));
    put(root, "/sys/fs/cgroup/system.slice/firewalld.service/cgroup.procs", "812\n");
    assertThat(collect().packetFilter()).isEqualTo(PacketFilter.NONE);
  }

  @Test
  void subdirectoriesOfRequestedDirectoriesAreListed() throws IOException {
    put(root, "/data/kafka/topic-0/x.log", "");
    put(root, "/data/kafka/meta.properties", "");
    assertThat(collect("/data/kafka", "/data/none").directoryContents())
        .singleElement()
        .satisfies(directoryContent ->
            assertThat(directoryContent.directories()).containsExactly("topic-0"));
  }

  @Test
  void nameLookupsAreTimed() throws IOException {
    assertThat(collect().names())
        .singleElement()
        .satisfies(lookup -> {
          assertThat(lookup.answered()).isTrue();
          assertThat(lookup.addresses()).contains("127.0.0.1");
          assertThat(lookup.millis()).isLessThan(NameLookups.LIMIT_MILLIS);
        });
  }

  @Test
  void measuringADiskLeavesNoFile() throws IOException {
    Files.createDirectories(root.resolve("data"));
    Condition.Speed speed = DiskSpeed.measure(root, "/data/not/there/yet");
    assertThat(speed.error()).isEmpty();
    assertThat(speed.bytesPerSecond()).isPositive();
    assertThat(root.resolve("data")).isEmptyDirectory();
  }
}
