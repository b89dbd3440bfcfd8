package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition.Hardening;
import io.groundwork.agent.platform.Fapolicyd;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.inventory.Host;

/** Warns of security settings that block the installed programs or record secrets. */
final class HardeningChecks {
  private HardeningChecks() {}

  static void check(Host host, Hardening hardening, Findings findings) {
    if (hardening.isFapolicydRunning()) {
      new HostCheck(findings, host.name(), "fapolicyd")
          .warning(
              "fapolicyd is running",
              "unless its rules allow them, it blocks programs, libraries and jars that no package"
                  + " has installed",
              Fapolicyd.nextStep(String.join(", ", MemberComponent.NAMES)));
    }
    if (!hardening.sudoInputLog().isEmpty()) {
      new HostCheck(findings, host.name(), "sudo-log")
          .warning(
              "sudo records its input (log_input), now in " + hardening.sudoInputLog(),
              "everything that Groundwork sends is stored there: passwords, private keys and"
                  + " archives",
              "Add the line 'Defaults:"
                  + host.ssh().user()
                  + " !log_input' to the sudoers file; log_output may stay. Delete the logs of"
                  + " earlier runs.");
    }
  }
}
