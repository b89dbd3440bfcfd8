package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition.Hardening;
import io.groundwork.agent.condition.Condition.LinkedPrograms;
import io.groundwork.agent.condition.ProgramLabel;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.ConfigurationLine;
import io.groundwork.agent.platform.Fapolicyd;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.JavaLink;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.baseline.PackageSupply;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the missing packages and the security settings that keep a host's components from starting.
 */
public record PrerequisiteChecks(
    PlanContext planContext,
    Host host,
    Prerequisites needed,
    Hardening hardening,
    Findings findings) {
  /** The labels of SELinux with which systemd starts a program as an unconfined service. */
  private static final Set<String> STARTABLE = Set.of("bin_t", "usr_t");

  /** Services load native libraries from their temporary directories, too. */
  private static final Pattern PROGRAMS = Pattern.compile("(/opt|/var/cache)/[\\w.+-]+/");

  /**
   * @param planned returns the host's resources; none if they cannot be planned
   */
  public void check(NodeQueries nodeQueries, Supplier<List<Resource>> planned) {
    new PackageSupply(planContext, host, nodeQueries, findings).check(needed.packages());
    units();
    if (facts().traits().container().isEmpty()) {
      needed.modules().forEach(this::module);
    }
    hardening.linkedPrograms().forEach(this::label);
    if (hardening.isFapolicydRunning()) {
      fapolicyd(planned.get());
    }
  }

  private Facts facts() {
    return planContext.facts(host);
  }

  private void units() {
    Set<String> masked = new TreeSet<>();
    List<String> commands = new ArrayList<>();
    for (String place : List.of("/etc", "/run")) {
      List<String> units =
          needed.units().stream()
              .filter(unit -> hardening.unitMasks().contains(place + "/systemd/system/" + unit))
              .toList();
      if (!units.isEmpty()) {
        masked.addAll(units);
        commands.add(
            "systemctl unmask "
                + (place.equals("/run") ? "--runtime " : "")
                + String.join(" ", units));
      }
    }
    if (!masked.isEmpty()) {
      new HostCheck(findings, host.name(), MachineChecklist.UNIT_MASKED)
          .obstacle(
              Level.ERROR,
              String.join(", ", masked) + (masked.size() == 1 ? " is masked" : " are masked"),
              "systemd starts no masked unit, and Groundwork does not undo a mask",
              String.join(" && ", commands));
    }
  }

  private void module(String name) {
    List<ConfigurationLine> rules = hardening.moduleRules().get(name);
    if (rules != null) {
      boolean isLoaded =
          facts().traits().modules().contains(name)
              || facts().traits().fileSystems().contains(name);
      new HostCheck(findings, host.name(), MachineChecklist.MODULE_FORBIDDEN)
          .obstacle(
              isLoaded ? Level.WARNING : Level.ERROR,
              ConfigurationLine.describe(rules),
              "the host needs the kernel module " + name + " after every boot",
              ConfigurationLine.commentOut(rules));
    }
  }

  private void label(LinkedPrograms linked) {
    List<String> started =
        needed.units().stream()
            .map(unit -> unit.replace(".service", ""))
            .map(name -> MemberComponent.NAMES.contains(name) ? java() : name)
            .map(name -> "/opt/" + name)
            .toList();
    if (!STARTABLE.contains(linked.type())
        && started.stream().anyMatch(each -> PathFileSystem.isWithin(each, linked.link()))) {
      new HostCheck(findings, host.name(), MachineChecklist.PROGRAM_LABEL)
          .obstacle(
              host.has("jdk") && !isServing() ? Level.ERROR : Level.WARNING,
              linked.link()
                  + " is a link to "
                  + linked.target()
                  + ", where programs get the label "
                  + linked.type(),
              "SELinux does not let systemd start them, unless the target is labelled like the link",
              ProgramLabel.likeLink(linked.target(), linked.link()));
    }
  }

  /** Returns the place of the services' Java below /opt, as far as the inventory names it. */
  private String java() {
    return "jdk"
        + (host.has(HostJdk.NAME)
            ? HostJdk.packageName(host).map(name -> "/" + JavaLink.PREFIX + name).orElse("")
            : "");
  }

  private void fapolicyd(List<Resource> resources) {
    List<String> missing =
        resources.stream()
            .flatMap(PrerequisiteChecks::programDirectory)
            .filter(each -> !isAllowed(each))
            .distinct()
            .sorted()
            .toList();
    if (!missing.isEmpty()) {
      // If the agent runs without such a rule, the host allows programs in another way.
      boolean isBlocked = Fapolicyd.AGENT.stream().anyMatch(this::isAllowed) && !isServing();
      new HostCheck(findings, host.name(), MachineChecklist.FAPOLICYD)
          .obstacle(
              isBlocked ? Level.ERROR : Level.WARNING,
              "fapolicyd is running, and has no rule for " + String.join(", ", missing),
              "it blocks programs, libraries and jars that no package has installed",
              Fapolicyd.allow(missing));
    }
  }

  private boolean isAllowed(String directory) {
    return hardening.allowedDirectories().stream().anyMatch(directory::startsWith);
  }

  static Stream<String> programDirectory(Resource resource) {
    String path;
    switch (resource) {
      case Archive archive -> path = archive.path();
      case ProgramFile program -> path = program.path();
      case Directory directory when !directory.data() -> path = directory.path();
      default -> {
        return Stream.empty();
      }
    }
    Matcher top = PROGRAMS.matcher(path + "/");
    return top.lookingAt() ? Stream.of(top.group()) : Stream.empty();
  }

  /** A service that runs shows that the operator has allowed it in a way that is not known here. */
  private boolean isServing() {
    return facts().listeners().stream().anyMatch(each -> needed.units().contains(each.unit()));
  }
}
