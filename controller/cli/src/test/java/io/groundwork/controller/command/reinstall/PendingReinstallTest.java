package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.StartCommand;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.rebuild.RebuildOperation.RebuildOptions;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.ExitCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Runs other commands after a round was interrupted during the program of host a. */
class PendingReinstallTest extends ReinstallScenario {
  private void interruptProgram() {
    program =
        host -> {
          scenario.cancellation.cancel(Cancellation.CancelReason.INTERRUPTED);
          return Optional.empty();
        };
    assertThat(reinstall()).isEqualTo(130);
    program = this::replaceSystem;
  }

  private int exitOf(Operation command) {
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
    scenario.events.clear();
    scenario.forgetCancellation();
    scenario.run(command);
    return scenario.exit();
  }

  private void assertRefused(String words) {
    for (Operation command : List.<Operation>of(new StartCommand(), new InstallCommand())) {
      assertThat(exitOf(command)).isEqualTo(3);
      assertThat(output()).contains("reinstall-pending", words);
      assertThat(serves("a")).isFalse();
    }
  }

  @Test
  void anOldSystemThatMayBeWipedServesOnlyOnceReinstallHasGivenUp() {
    interruptProgram();
    assertRefused("--boot-timeout 1s");

    assertThat(reinstall()).isEqualTo(3);
    assertThat(exitOf(new InstallCommand())).isZero();
    assertThat(output()).doesNotContain("reinstall-pending");
  }

  @Test
  void anOldSystemThatMayBeWipedIsNotRebuilt() {
    interruptProgram();
    RebuildOptions options =
        new RebuildOptions("a", null, Set.of(), Set.of(), false, UserConsent.GIVEN);

    assertThat(exitOf(new RebuildOperation(options, this))).isEqualTo(3);
    assertThat(output()).contains("reinstall-pending", "--boot-timeout 1s");
    assertThat(serves("a")).isFalse();
  }

  @Test
  void aNewSystemDoesNotServeBeforeItHasItsDisks() {
    interruptProgram();
    replaceSystem("a");
    assertRefused("groundwork rebuild --host a");

    assertThat(reinstall()).isZero();
    assertThat(exitOf(new InstallCommand())).isZero();
    assertThat(output()).doesNotContain("reinstall-pending");
  }

  @Test
  void dataOnAKeptDiskThatTheInventoryLacksKeepsTheNewSystemOutOfService() {
    interruptProgram();
    replaceSystem("a");
    InstalledHost installed =
        new InstalledHost(
            "a",
            "a.test",
            List.of("broker"),
            Map.of("broker.directories", List.of(DATA, "/data/newer")));
    node("b")
        .facts
        .file(InstalledHosts.REQUEST, new InstalledHosts(2, List.of(installed)).file().content());
    node("a")
        .afterApplying
        .put(
            "disk /data",
            mounted -> {
              dataIs("a", "/data", Content.FILLED);
              mounted.facts.directory("/data/newer", "segment");
            });

    assertThat(reinstall()).isEqualTo(3);

    assertThat(output()).contains("broker has data in /data/newer");
    assertThat(serves("a")).isFalse();
  }

  @Test
  void theOtherHostsCanBeRepaired() {
    interruptProgram();
    machines.get("b").stop(BROKER.unit());
    scenario.limit = List.of("b", "c");

    assertThat(exitOf(new StartCommand())).isZero();
    assertThat(output()).contains("reinstall-pending");
    assertThat(HOSTS).filteredOn(this::serves).containsExactly("b", "c");
  }

  @Test
  void itOnlyWarnsWhileTheRoundCannotContinue() {
    interruptProgram();
    broker.changeBlockedBy = null;
    node("c").unreachable = "no route";
    assertThat(reinstall()).isEqualTo(4);

    assertThat(exitOf(new StartCommand())).isEqualTo(4);
    assertThat(output()).contains("reinstall-pending");
    assertThat(serves("a")).isTrue();
  }

  @Test
  void aHostThatWasRebuiltByHandIsInstalled() {
    interruptProgram();
    replaceSystem("a");
    node("a")
        .facts
        .file(
            ClusterRecord.REQUEST, new ClusterRecord("test", "a.test", Map.of()).file().content());

    assertThat(exitOf(new InstallCommand())).isZero();
  }

  @Test
  void aNewHostAtTheAddressOfARemovedOneIsInstalled() {
    interruptProgram();
    replaceSystem("a");
    node("b")
        .facts
        .file(
            InstalledHosts.REQUEST,
            new InstalledHosts(2, List.of(InstalledHost.blank("b", "b.test"))).file().content());

    assertThat(exitOf(new InstallCommand())).isZero();
  }
}
