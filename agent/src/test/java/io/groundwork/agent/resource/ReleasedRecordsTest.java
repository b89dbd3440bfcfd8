package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.NeedsRoot;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the records of a machine by those that commit bd64e11c wrote for the same resources. */
class ReleasedRecordsTest {
  private static final Path SAMPLES = Path.of("src/test/resources/format-1");
  private static final String RECORDS = "/var/lib/groundwork";

  private TempMachine machine;
  private List<Path> writtenToday;

  @BeforeEach
  void replaceTheRecords(@TempDir Path root) throws IOException {
    machine = RecordedResources.machine(root);
    writtenToday = files(machine.at(RECORDS));
    for (Path record : writtenToday) {
      Files.delete(machine.at(RECORDS).resolve(record));
    }
    for (Path sample : files(SAMPLES)) {
      boolean isNew = !Files.exists(root.resolve(sample));
      machine.put("/" + sample, Files.readString(SAMPLES.resolve(sample)));
      if (isNew) {
        Files.setPosixFilePermissions(
            root.resolve(sample), PosixFilePermissions.fromString("rw-------"));
      }
    }
  }

  @Test
  void everyRecordThatIsWrittenTodayHasASample() throws IOException {
    assertThat(writtenToday).isNotEmpty().isSubsetOf(files(Path.of(SAMPLES + RECORDS)));
  }

  @Test
  void noResourceHasDrift() throws IOException {
    for (Resource resource : RecordedResources.ALL) {
      assertThat(resource.observe(machine.view())).as(resource.id()).isEqualTo(Drift.NONE);
    }
  }

  @Test
  void aResetRestoresWhatTheRecordsSay() throws IOException {
    LiveNode node = machine.node();
    RevertContext context = new RevertContext(RecordedResources.ALL, List.of(), false);
    machine.put("/sys/module/br_netfilter/refcnt", "0\n");
    machine.put("/dev/sda2", "");
    machine.commands.clear();
    for (int i = RecordedResources.ALL.size() - 1; i >= 0; i--) {
      for (Resource reverted : RecordedResources.ALL.get(i).revert(context)) {
        Drift drift = reverted.observe(node);
        if (!drift.isEmpty()) {
          reverted.apply(node, drift);
        }
      }
    }

    assertThat(machine.at("/etc/hosts")).hasContent(RecordedResources.HOSTS);
    assertThat(machine.at("/proc/sys/net/core/somaxconn"))
        .content()
        .isEqualToIgnoringWhitespace("128");
    assertThat(machine.at("/sys/kernel/mm/transparent_hugepage/enabled"))
        .content()
        .startsWith("[always]");
    assertThat(machine.at("/sys/fs/selinux/enforce")).hasContent("0");
    assertThat(machine.at("/etc/selinux/config")).content().contains("SELINUX=permissive");
    assertThat(machine.at("/var/lib/dpkg/status"))
        .content()
        .contains("kubelet\nStatus: deinstall", "nfs-common\nStatus: deinstall");
    assertThat(String.join("\n", machine.commands))
        .contains("rmmod -- br_netfilter", "--remove-rich-rule")
        .containsPattern("swapon .*/dev/sda2");
    assertThat(machine.at("/etc/systemd/system/zramswap.service")).doesNotExist();
    assertThat(machine.at(RECORDS + "/before")).isEmptyDirectory();
  }

  @Test
  @NeedsRoot // The frozen fingerprint includes the real owner.
  void anUnpackedArchiveIsRecognizedUntilItChanges() throws IOException {
    Archive archive = new Archive("/opt/tool/1.0", "tool-1.0.tgz", "sha512", "0a1b", 100, 1);
    RecordedResources.unpackTool(machine);
    assertThat(archive.observe(machine.view())).isEqualTo(Drift.NONE);

    machine.put("/opt/tool/1.0/bin/run", "changed");
    assertThat(archive.observe(machine.view())).isNotEqualTo(Drift.NONE);
  }

  @Test
  void aCommandThatStoppedHalfWayIsStillKnown() throws IOException {
    Resource command =
        new ConditionalCommand(
            List.of("touch", "/opt/done"), "/opt/done", List.of(), List.of(), 60);
    machine.put("/opt/done", "");

    assertThatThrownBy(() -> command.apply(machine.node(), command.observe(machine.view())))
        .hasMessageContaining("its last run did not finish");
  }

  @Test
  void aControlPlaneThatStoppedHalfWayIsStillKnown() throws IOException {
    Resource member =
        new KubernetesMember(
            "kind: InitConfiguration\n",
            true,
            List.of(),
            "/run/containerd/containerd.sock",
            "",
            "",
            Map.of());
    Path marker = machine.at(RECORDS + "/kubernetes-member-incomplete");
    Path aside = Files.move(marker, machine.at("/aside"));
    member.apply(machine.node(), member.observe(machine.view()));
    assertThat(member.observe(machine.view())).isEqualTo(Drift.NONE);

    Files.move(aside, marker);
    assertThat(member.observe(machine.view())).isNotEqualTo(Drift.NONE);
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).map(folder::relativize).toList();
    }
  }
}
