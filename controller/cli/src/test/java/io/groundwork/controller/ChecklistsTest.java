package io.groundwork.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.fixture.ReleasedSamples;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;
import io.groundwork.controller.report.StatusKind;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecklistsTest {
  private final List<Check> checks = Checklist.allChecks();

  @Test
  void noTwoChecksShareAnId() {
    assertThat(checks).extracting(Check::id).doesNotHaveDuplicates();
  }

  @Test
  void everyReleasedIdStillNamesACheckUnlessItsFaultIsGone() throws IOException {
    List<String> gone =
        new ArrayList<>(Files.readAllLines(ReleasedSamples.of("1.6.0", "checks.txt")));
    gone.removeAll(checks.stream().map(Check::id).toList());

    assertThat(gone).containsExactly("log-journal");
  }

  @Test
  void whatAReleaseTookUnderAcceptCanStillBeAccepted() {
    assertThat(checks.stream().filter(Check::isAcceptable).map(Check::id))
        .contains(
            "clock",
            "data-place",
            "export/…",
            "firewall",
            "images-available",
            "kept-files",
            "kerberos",
            "login-clients",
            "module/…",
            "nfs-mount",
            "nfs-server",
            "oauth-provider",
            "plain-login/…",
            "preflight/…",
            "principal-builder",
            "selinux",
            "swap",
            "sysctl/…",
            "transparent-hugepage",
            "unencrypted-clients",
            "unsigned/…",
            "withdrawn-key-…");
  }

  @Test
  void everyAcceptingRoleIsAComponent() {
    assertThat(checks.stream().map(Check::acceptingRole).filter(Objects::nonNull))
        .isNotEmpty()
        .isSubsetOf(new ComponentRegistry().components().keySet());
  }

  @ParameterizedTest
  @CsvSource({
    "DISK, data-gone",
    "OFFLINE_DIRECTORY, log-dir-offline",
    "FROZEN, frozen",
    "FOREIGN_PROCESS, foreign-process",
    "CRASHED, crashed",
    "QUORUM_LOST, quorum-lost",
    "CERTIFICATE, authority certificate clients-certificate",
    "RETIRED_KEYS, retired-keys",
    "UNUSABLE_DISK, damaged-file data-disk data-owner data-place inodes log-dirs space writable"
  })
  void statusAndRepairsKnowTheseChecksByTheirKind(StatusKind kind, String ids) {
    assertThat(checks)
        .filteredOn(check -> check.kind() == kind)
        .extracting(Check::id)
        .contains(ids.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "module/overlay, module/…",
    "export/, export/…",
    "kafka-files, …-files",
    "kept-files, kept-files",
    "mirror standby, mirror …",
    "mirror, mirror"
  })
  void theIdOfAFindingLeadsToItsCheck(String id, String check) {
    assertThat(Checklist.find(id)).map(Check::id).contains(check);
  }
}
