package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.ForeignInstallation;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Checks the gathered conditions against the plan. A pure function. */
public final class PreflightChecks {
  private PreflightChecks() {}

  /** Adds all findings, host by host. */
  public static void check(
      PlanContext planContext,
      NodeConditions conditions,
      Collection<Component> components,
      Findings findings) {
    for (Host host : planContext.inventory().hosts().values()) {
      Condition condition = conditions.byHost().get(host.name());
      if (condition != null) {
        MachineChecks.check(planContext, host, condition, components, findings);
        NameChecks.check(planContext, host, condition, findings);
        ClockChecks.examineKeeper(planContext, host, condition, findings);
        DiskChecks.check(planContext, host, condition, components, findings);
        LeftoverChecks.check(host, planContext.facts(host), condition, findings);
        ProgramChecks.check(planContext, host, condition, components, findings);
        HardeningChecks.check(host, condition.hardening(), findings);
      }
    }
    MachineChecks.examineUnique(planContext, conditions.byHost(), findings);
    ClockChecks.check(conditions.clockOffsetMillis(), findings);
    ConnectionChecks.check(conditions, findings);
    conditions.portFindings().forEach(findings::add);
    for (Component component : components) {
      if (!planContext.hostsWith(component.schema().name()).isEmpty()) {
        component.preflightConditions(planContext, conditions.byHost(), findings);
      }
    }
  }

  /** Checks that the hosts' clocks agree, and that a time service runs. */
  private static final class ClockChecks {
    private static final long ODD_MILLIS = 1000;
    private static final long WRONG_MILLIS = 30_000;

    private ClockChecks() {}

    static void check(Map<String, Long> clockOffsetMillis, Findings findings) {
      long median = median(clockOffsetMillis);
      String why =
          "logs of different hosts cannot be compared, and certificates and Kafka's time-based"
              + " retention depend on the clock";
      String action = "Set the clock, and keep it synchronized with chrony or systemd-timesyncd.";
      clockOffsetMillis.forEach((host, millis) -> {
        long off = millis - median;
        HostCheck check = new HostCheck(findings, host, MachineChecklist.CLOCKS_AGREE);
        if (Math.abs(off) > WRONG_MILLIS) {
          check.error(words(off), why, action);
        } else if (Math.abs(off) > ODD_MILLIS) {
          check.warning(words(off), why, action);
        } else {
          check.pass(words(off));
        }
      });
    }

    /**
     * Returns the median difference. Fewer than three clocks cannot outvote a wrong one, so the
     * controller's is added then.
     */
    private static long median(Map<String, Long> clockOffsetMillis) {
      List<Long> all = new ArrayList<>(clockOffsetMillis.values());
      if (all.size() < 3) {
        all.add(0L);
      }
      if (all.size() < 3) {
        return 0;
      }
      all.sort(null);
      return all.get((all.size() - 1) / 2);
    }

    private static String words(long off) {
      String size = Math.abs(off) >= 10_000 ? Math.abs(off) / 1000 + " s" : Math.abs(off) + " ms";
      return size + (off < 0 ? " behind" : " ahead of") + " the other clocks";
    }

    static void examineKeeper(
        PlanContext planContext, Host host, Condition condition, Findings findings) {
      HostCheck check = new HostCheck(findings, host.name(), MachineChecklist.TIME_SERVICE);
      if (!planContext.facts(host).traits().container().isEmpty()) {
        check.pass("a container: it uses the clock of the machine that runs it");
      } else if (!condition.clockDaemons().isEmpty()) {
        check.pass(
            String.join(", ", condition.clockDaemons())
                + (condition.isClockSynchronized() ? ", synchronized" : ""));
      } else {
        check.warning(
            "no time service is running (chronyd, ntpd or systemd-timesyncd)",
            "the clock drifts by seconds per week, differently on each machine",
            "Set baseline.time: chrony, or start a time service.");
      }
    }
  }

  /** Finds installations of the same software that Groundwork did not make. */
  private static final class LeftoverChecks {
    private static final String OURS = "/etc/systemd/system/";

    private LeftoverChecks() {}

    static void check(Host host, Facts facts, Condition condition, Findings findings) {
      HostCheck check = new HostCheck(findings, host.name(), ProgramChecklist.OTHER_INSTALLS);
      List<ForeignInstallation> meant =
          condition.foreignInstallations().stream()
              .filter(foreignInstallation -> host.has(foreignInstallation.component()))
              .filter(foreignInstallation -> !isOurs(host, facts, foreignInstallation, condition))
              .filter(foreignInstallation -> !isAdopted(facts, foreignInstallation))
              .toList();
      meant.forEach(foreignInstallation -> report(check, foreignInstallation));
      if (meant.isEmpty()) {
        check.pass("none found");
      }
    }

    /**
     * Checks whether a process belongs to Groundwork: it runs in the unit of a component that the
     * host has or had, and Groundwork wrote the unit file. Several components can run the same
     * software, such as kafka and kafka-controller.
     */
    private static boolean isOurs(
        Host host, Facts facts, ForeignInstallation foreignInstallation, Condition condition) {
      String unit = foreignInstallation.unit();
      return foreignInstallation.kind().equals("process")
          && unit.startsWith(foreignInstallation.component())
          && (host.has(unit.replaceFirst("\\.service$", ""))
              || new InstalledMachine(facts).hasStarted(unit))
          && condition.foreignInstallations().stream()
              .noneMatch(t -> t.location().equals(OURS + unit));
    }

    /** The files of an adopted installation are the way back, and may even hold the data. */
    private static boolean isAdopted(Facts facts, ForeignInstallation found) {
      return facts.former().stream()
          .filter(member -> member.unit().startsWith(found.component()))
          .anyMatch(member ->
              !found.kind().equals("process")
                  || (member.process() != null && member.process().pid() == found.pid()));
    }

    private static void report(HostCheck check, ForeignInstallation foreignInstallation) {
      String by = foreignInstallation.unit().isEmpty() ? "" : " of " + foreignInstallation.unit();
      switch (foreignInstallation.kind()) {
        case "process" ->
            check.error(
                foreignInstallation.location()
                    + " is already running (pid "
                    + foreignInstallation.pid()
                    + by
                    + ")",
                "it was not started by Groundwork, and uses ports, memory and possibly the same"
                    + " data",
                "To take its cluster over, run groundwork adopt. Otherwise stop and disable it, or remove the role "
                    + foreignInstallation.component()
                    + " from this host.");
        case "unit" -> unit(check, foreignInstallation);
        default ->
            check.warning(
                foreignInstallation.location() + " was not installed by Groundwork",
                "install does not change it; its tools could be mistaken for those of the cluster",
                "Remove it if it is not needed.");
      }
    }

    private static void unit(HostCheck check, ForeignInstallation foreignInstallation) {
      if (foreignInstallation
          .location()
          .equals(OURS + foreignInstallation.component() + ".service")) {
        check.warning(
            foreignInstallation.location() + " was not written by Groundwork",
            "install replaces it; if the service is running, that is reported separately",
            "Keep a copy if you need it; 'groundwork plan' shows the differences.");
      } else {
        check.warning(
            foreignInstallation.location() + " was not installed by Groundwork",
            "it may be started in addition to the service of Groundwork, for example at boot",
            "Remove its package, or disable it: systemctl disable --now "
                + foreignInstallation.unit()
                + ".");
      }
    }
  }
}
