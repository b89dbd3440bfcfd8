package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.system.AccountTools;
import io.groundwork.agent.resource.viewers.ViewerAccount;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ViewerLoginTest {
  private static final String ANN =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";

  /** As ssh-keygen -l prints it. */
  private static final String ANNS_FINGERPRINT =
      "SHA256:+DiY3wvvV6TuJJhbpZisF/zLDA0zPMSvHdkr4UvCOqU";

  private static final ViewerLogin BOTH = login(Map.of("ann", ANN, "monitor", "ssh-rsa BBBB"));
  private static final ViewerLogin WITHOUT_ANN = login(Map.of("monitor", "ssh-rsa BBBB"));

  private final TempMachine machine;

  ViewerLoginTest(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    machine.upload("/opt/first", "jar");
  }

  private static ViewerLogin login(Map<String, String> keys) {
    return new ViewerLogin("2.0.0", keys, ViewerScope.NONE);
  }

  private List<String> drift(Resource resource) throws IOException {
    return resource.observe(machine.view()).differences().stream()
        .map(each -> each.what() + ": " + each.seen() + " -> " + each.wanted())
        .toList();
  }

  private void apply(Resource resource) throws IOException {
    resource.apply(machine.node(), resource.observe(machine.view()));
    assertThat(drift(resource)).isEmpty();
  }

  private void startSessions() throws IOException {
    int uid = machine.view().user(ViewerAccount.NAME).uid();
    machine.put("/proc/70/status", "Name:\tsshd\nUid:\t%1$d\t%1$d\t%1$d\t%1$d\n".formatted(uid));
    machine.put(
        "/proc/71/status", "Name:\tsshd\nUid:\t%1$d0\t%1$d0\t%1$d0\t%1$d0\n".formatted(uid));
    machine.commands.clear();
  }

  @Test
  void eachKeyCanRunOnlyTheScriptWithItsOwnName() throws IOException {
    assertThat(drift(BOTH)).contains("viewer ann:  -> " + ANNS_FINGERPRINT);

    apply(BOTH);

    assertThat(Files.readAllLines(machine.at(ViewerFiles.KEYS)))
        .contains(
            "restrict,command=\"sudo -n /bin/sh /var/lib/groundwork/viewer/start ann\" " + ANN);
    assertThat(Files.readAllLines(machine.at(ViewerFiles.SUDOERS)))
        .contains(
            "groundwork-viewer ALL=(root) NOPASSWD:EXEC: /bin/sh /var/lib/groundwork/viewer/start ann");
  }

  @Test
  void aRemovedKeyIsNamedAndItsSessionsEnd() throws IOException {
    apply(BOTH);
    startSessions();
    assertThat(drift(WITHOUT_ANN)).contains("viewer ann: " + ANNS_FINGERPRINT + " -> removed");

    apply(WITHOUT_ANN);

    assertThat(machine.at(ViewerFiles.KEYS)).content().doesNotContain(ANN);
    assertThat(machine.commands)
        .filteredOn(each -> each.startsWith("signal"))
        .containsExactly("signal KILL 70");
  }

  @Test
  void aRunThatEndedAfterWritingTheKeysIsCompleted() throws IOException {
    apply(BOTH);
    machine.sudo = new CommandResult(1, "not allowed");
    assertThatThrownBy(() -> apply(WITHOUT_ANN))
        .hasMessageContaining("include its directory in /etc/sudoers");
    machine.sudo = new CommandResult(0, "");
    startSessions();

    assertThat(drift(WITHOUT_ANN)).containsExactly("sessions: of the former keys -> ended");
    apply(WITHOUT_ANN);

    assertThat(machine.commands).contains("signal KILL 70");
  }

  @Test
  void aKeyThatWasAddedByHandIsRemoved() throws IOException {
    apply(BOTH);
    machine.put(
        ViewerFiles.KEYS, Files.readString(machine.at(ViewerFiles.KEYS)) + "ssh-rsa CCCC\n");

    assertThat(drift(BOTH)).isNotEmpty();
    apply(BOTH);

    assertThat(machine.at(ViewerFiles.KEYS)).content().doesNotContain("CCCC");
  }

  @Test
  void anotherOperatorsJavaChangesNothingButAnotherAgentDoes() throws IOException {
    apply(BOTH);

    machine.upload("/opt/second", "jar");
    assertThat(drift(BOTH)).isEmpty();

    machine.upload("/opt/third", "newer");
    assertThat(drift(BOTH)).containsExactly("agent: another one -> that of 2.0.0");
    apply(BOTH);
    assertThat(machine.view().readLink(ViewerFiles.AGENT)).isEqualTo("/opt/third/agent");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-s /usr/sbin/nologin", "-L", "-e 1"})
  void anAccountThatWasHardenedIsOpenedAgain(String options) throws IOException {
    apply(BOTH);
    AccountTools.run(
        machine.node(), List.of(("usermod " + options + " " + ViewerAccount.NAME).split(" ", -1)));

    assertThat(drift(BOTH)).containsExactly("account: locked -> open for its keys");
    apply(BOTH);
  }

  @Test
  void aDamagedRecordIsWrittenAgain() throws IOException {
    apply(BOTH);
    machine.put(ViewerFiles.SCOPE, "damaged record");

    assertThat(drift(BOTH)).containsExactly("questions: of another inventory -> of this one");
    apply(BOTH);
  }

  @Test
  void theRemovalEndsTheSessionsAndLeavesNothing() throws IOException {
    apply(BOTH);
    startSessions();

    apply(new ViewerLogin.Reverted());

    assertThat(machine.commands).contains("signal KILL 70");
    assertThat(machine.state().keySet()).noneMatch(path -> path.contains("viewer"));
    assertThat(machine.at("/etc/group")).content().doesNotContain(ViewerAccount.NAME);
    assertThat(machine.view().user(ViewerAccount.NAME)).isNull();
  }

  @Test
  void aUserOfSomebodyElseIsNotTakenOver() throws IOException {
    machine.put("/etc/passwd", "groundwork-viewer:x:1000:1000::/home/gv:/bin/bash\n");

    assertThatThrownBy(() -> drift(BOTH)).hasMessageContaining("remove that user");
  }

  @Test
  void aHostWithoutSudoIsToldToGetIt() throws IOException {
    Files.delete(machine.at("/etc/sudoers.d/README"));
    Files.delete(machine.at("/etc/sudoers.d"));
    assertThatThrownBy(() -> apply(BOTH)).hasMessageContaining("add sudo to baseline.packages");

    machine.put("/etc/sudoers.d/README", "");
    apply(BOTH);
  }
}
