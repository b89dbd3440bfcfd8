package io.groundwork.controller.component.baseline;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.PacketFilter;
import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.KeepsRunningSettings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.installed.KeptAdmissions;
import io.groundwork.controller.component.shared.service.KernelRepair;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Configures the machines as far as the inventory says so: firewall, SELinux, time, kernel
 * settings, limits, disks for data. Runs before all components that depend on them.
 */
@AutoService(Component.class)
public final class BaselineComponent
    implements UsesLocalFiles, AccessControl, KeepsRunningSettings {

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(Baseline.NAME, BaselineSettings.class, false, true, List.of());
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    BaselineValidation.check(inventory, problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    return new HostRequirements()
        .proxy(() -> archiveProxy(inventory, host))
        .ports(new TimeServers(inventory, host).ports())
        .request(requests(host))
        .packages(BaselinePhases.packageNames(host), BaselinePhases.packageNames(host))
        .keys(Baseline.settings(host).repositories().stream().map(each -> each.key()))
        .request(new TimeServers(inventory, host).requests())
        .waivers(waivers(host))
        .fixes(fixedChecks(host));
  }

  private static @Nullable HttpProxy archiveProxy(Inventory inventory, Host host) {
    String url = Baseline.settings(host).proxy();
    return url == null
        ? InternetAccess.proxyOf(inventory, host)
        : HttpProxy.parse("baseline.proxy", url);
  }

  private static List<FactRequest<?>> requests(Host host) {
    BaselineSettings settings = Baseline.settings(host);
    List<FactRequest<?>> requests =
        PathState.of(settings.sysctl().keySet().stream().map(Baseline::sysctlPath).toList());
    requests.add(new PathState(KernelRepair.SCRIPT_PATH));
    if (settings.time() != BaselineSettings.Time.LEAVE) {
      requests.addAll(BaselinePhases.Chrony.requests());
    }
    if (settings.transparentHugepage() != BaselineSettings.HugePages.LEAVE) {
      requests.add(new PathState(Baseline.HUGE_PAGES));
    }
    for (BaselineSettings.Disk disk : settings.disks()) {
      requests.add(
          disk.device() == null
              ? new FactRequest.DiskContents()
              : new FactRequest.DeviceState(disk.device()));
      requests.addAll(List.of(new PathState(disk.mount()), new WholeFile(DataDisks.FSTAB)));
    }
    return requests;
  }

  private static List<Check> waivers(Host host) {
    List<Check> names = new ArrayList<>();
    BaselineSettings settings = Baseline.settings(host);
    settings.sysctl().keySet().forEach(key -> names.add(MachineChecklist.SYSCTL.about(key)));
    if (settings.transparentHugepage() != BaselineSettings.HugePages.LEAVE) {
      names.add(BaselineChecklist.TRANSPARENT_HUGEPAGE);
    }
    if (settings.selinux() != BaselineSettings.SeLinux.LEAVE) {
      names.add(BaselineChecklist.SELINUX);
    }
    if (settings.time() != BaselineSettings.Time.LEAVE) {
      names.addAll(List.of(BaselineChecklist.CLOCK, BaselineChecklist.TIME_SERVER_NAME));
    }
    names.add(NetworkChecklist.FIREWALL);

    settings.repositories().forEach(r -> names.add(MachineChecklist.UNSIGNED.about(r.name())));
    return names;
  }

  /** Returns the checks whose findings install fixes with this host's settings. */
  private static Set<Check> fixedChecks(Host host) {
    BaselineSettings settings = Baseline.settings(host);
    Set<Check> checks = new HashSet<>();
    if (Baseline.runsChrony(host)) {
      checks.addAll(List.of(MachineChecklist.CLOCKS_AGREE, MachineChecklist.TIME_SERVICE));
    }
    if (settings.firewall() != BaselineSettings.Firewall.LEAVE) {
      checks.add(NetworkChecklist.CONNECTION);
    }
    if (settings.transparentHugepage() == BaselineSettings.HugePages.MADVISE
        || settings.transparentHugepage() == BaselineSettings.HugePages.NEVER) {
      checks.add(MachineChecklist.HUGE_PAGES);
    }
    if (settings.sysctl().containsKey(PortCheck.FIRST_UNPRIVILEGED)) {
      checks.add(NetworkChecklist.PRIVILEGED_PORT);
    }
    return checks;
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    BaselinePreflight.check(planContext, findings);
  }

  @Override
  public void preflightConditions(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    FirewallCheck.inspect(planContext, conditions, findings);
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      if (conditions.containsKey(host.name())) {
        new ClientPorts(planContext, host).check(conditions.get(host.name()), findings);
      }
    }
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    if (Baseline.runsChrony(host)) {
      new TimeServers(planContext.inventory(), host).checkNames(planContext, nodeQueries, findings);
    }
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.of(
        LiveCheck.CHANGES.check(BaselineComponent::noteRemounts),
        LiveCheck.DEPENDANTS.check((changes, findings) ->
            new FirewallDependants(planContext)
                .check(changes.drifted(), changes.queries(), findings)),
        LiveCheck.PROTECTION.check(
            (on, findings) -> new UnenforcedSources(planContext, on.host()).check(on, findings)),
        LiveCheck.HOST_HEALTH.check((on, findings) -> {
          ClockSource clock = new ClockSource(on.host(), on.queries());
          findings.addAll(
              Baseline.runsChrony(on.host())
                  ? clock.errors()
                  : clock.unsynchronized(planContext.facts(on.host())));
        }),
        LiveCheck.HOST_WARNINGS.check((on, findings) ->
            findings.addAll(new ClockSource(on.host(), on.queries()).warnings())));
  }

  private static void noteRemounts(LiveCheck.Changes changes, Findings findings) {
    if (changes.drifted().values().stream()
        .anyMatch(each -> each.has("options") && !each.has("mounted"))) {
      findings.addNote(
          "disks are remounted in place; options that a mounted file system cannot change, such as most of xfs's own, apply at the next boot");
    }
  }

  @Override
  public LiveStages liveStages(RunControl run) {
    return new Stages(List.of(new MountStage(run), new PortClosingStage(run)));
  }

  private record Stages(List<LiveStages> parts) implements LiveStages {
    @Override
    public List<Stage> expect(
        PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
      return parts.stream()
          .flatMap(each -> each.expect(planContext, drifted, bytesPerSecond).stream())
          .toList();
    }

    @Override
    public List<Stage> due(Stage.Timing timing, PlanContext present) {
      return parts.stream().flatMap(each -> each.due(timing, present).stream()).toList();
    }
  }

  @Override
  public Prerequisites prerequisites(PlanContext planContext, Host host) {
    return new BaselinePhases(planContext).prerequisites(host);
  }

  @Override
  public boolean preparesMachine() {
    return true;
  }

  @Override
  public List<String> loggedUnits(PlanContext planContext, Host host) {
    return new BaselinePhases(planContext).loggedUnits(host);
  }

  @Override
  public List<Resource> keptByReset(PlanContext planContext, Host host) {
    BaselinePhases phases = new BaselinePhases(planContext);
    return Baseline.runsChrony(host) ? phases.chrony(host).keptByReset() : List.of();
  }

  @Override
  public List<Admission> admissions(Host host) {
    return FirewallRules.admissions(host);
  }

  /** Keeps the admitted clients of all components, because the hosts have one record for them. */
  @Override
  public Optional<RunSettings> runSettings(PlanContext hosts, Purpose purpose) {
    return KeptAdmissions.of(hosts, purpose);
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    ClockSource.COMMANDS.forEach(names::command);
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return new BaselinePhases(planContext).all();
  }

  /**
   * Checks {@code firewall: open} on machines without a running firewalld. There may be rules from
   * other tools, which are never edited, or firewalld may be stopped, so that no port can be opened
   * in it.
   */
  private static final class FirewallCheck {

    private FirewallCheck() {}

    static void inspect(
        PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
      for (Host host : planContext.hostsWith(Baseline.NAME)) {
        Condition condition = conditions.get(host.name());
        List<String> openings = FirewallRules.of(planContext, host);
        if (condition != null
            && !openings.isEmpty()
            && Baseline.opensFirewall(host)
            && !Baseline.managesFirewalld(planContext, host)) {
          HostCheck check = new HostCheck(findings, host.name(), NetworkChecklist.FIREWALL);
          inspect(check, host, condition.packetFilter(), String.join(", ", openings));
        }
      }
    }

    private static void inspect(
        HostCheck check, Host host, PacketFilter packetFilter, String openings) {
      if (!packetFilter.blockingRule().isEmpty()) {
        check.error(
            packetFilter.blockingRule() + " blocks all connections that it does not allow",
            "Groundwork does not edit rules that it did not create",
            "Allow these connections there: "
                + openings
                + ". Then confirm it in the inventory: hosts."
                + host.name()
                + ".accept: ["
                + NetworkChecklist.FIREWALL.id()
                + "].");
      } else if (packetFilter.isFirewalldEnabled()) {
        check.warning(
            "firewalld is stopped, but starts at the next boot",
            "no ports can be opened while it is stopped; when it runs, it blocks: " + openings,
            "Start it (systemctl start firewalld) and run install again, or disable it permanently"
                + " (systemctl disable firewalld).");
      } else {
        check.pass(
            packetFilter.isFirewalldStopped()
                ? "firewalld is installed but disabled: no ports to open"
                : "no firewall filters incoming connections");
      }
    }
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    return inventory.with(Baseline.NAME).stream()
        .flatMap(host -> Baseline.settings(host).repositories().stream())
        .flatMap(repository -> repository.keyFile(inventory.file()).stream())
        .toList();
  }
}
