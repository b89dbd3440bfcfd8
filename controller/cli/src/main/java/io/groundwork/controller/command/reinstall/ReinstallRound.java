package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.command.reboot.RebootOperation;
import io.groundwork.controller.command.reboot.RebootPreflight;
import io.groundwork.controller.command.rebuild.ReplicationNotice;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.security.HostKeyRetirement;
import io.groundwork.controller.component.security.PendingUsers;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A round of reinstalls, before its first change.
 *
 * @param surveys of the hosts that are due
 * @param stopped the components whose service does not run, by host
 */
record ReinstallRound(
    ClusterPlan plan,
    ClusterPlan inventoryPlan,
    RebootPreflight preflight,
    List<HostSurvey> surveys,
    Map<String, List<String>> stopped)
    implements IntendedChange {

  static ReinstallRound of(RunContext context, PlanContext hosts, List<Host> due) {
    ClusterServices services = new ClusterServices(context, hosts);
    IntendedChange start = IntendedChange.OfServices.of(context, hosts, (host, service) -> service);
    return new ReinstallRound(
        start.plan(),
        start.inventoryPlan(),
        new RebootPreflight(context, services),
        RebootOperation.onAll(context, due, host -> HostSurvey.read(context, services, host)),
        services.stopped(hosts.facts().keySet()));
  }

  private List<Host> hosts() {
    return surveys.stream().map(HostSurvey::host).toList();
  }

  List<String> names() {
    return hosts().stream().map(Host::name).toList();
  }

  @Override
  public boolean isEmpty() {
    return false;
  }

  /** The system disks are wiped. */
  @Override
  public boolean deletesData() {
    return true;
  }

  @Override
  public List<Finding> ownFindings() {
    RunContext context = preflight.context();
    PlanContext all = plan.planContext();
    List<Finding> findings = new ArrayList<>(preflight.checkMachines(hosts(), stopped));
    if (all.facts().size() == 1) {
      findings.add(
          Finding.error(
              names().get(0),
              MaintenanceChecklist.REINSTALL_MEMBER,
              "it is the only host of the inventory",
              "no other host could keep the record of its disks meanwhile",
              "Add another host. Or reinstall this one by hand, mount its disks, and run groundwork rebuild."));
    }
    if (names().stream().filter(stopped::containsKey).count() > 1) {
      findings.add(
          Finding.error(
              null,
              MaintenanceChecklist.MEMBER_STOPPED,
              "a service is stopped on each of " + String.join(", ", stopped.keySet()),
              "a host is rebuilt only while all others serve",
              "Run groundwork start first."));
    }
    if (hosts().stream().anyMatch(host -> host.has(Broker.NAME))) {
      findings.addAll(PendingUsers.refuseUnlisted(all));
    }
    for (HostSurvey survey : surveys) {
      Host host = survey.host();
      List<RequiredPort> ports =
          context.components(host).stream()
              .flatMap(each ->
                  each.requirements(all.inventory(), host).ports(all, PortUse.SERVING).stream())
              .toList();
      findings.addAll(new SurveyChecks(context, all, survey).all());
      findings.addAll(new NewSystemChecks(survey).all(ports, resources(host.name())));
    }
    return findings;
  }

  /** Returns the packages that the new system must be able to install. */
  List<String> packages(String host) {
    return resources(host).stream()
        .filter(Packages.class::isInstance)
        .flatMap(each -> ((Packages) each).wanted().stream())
        .map(Packages.Wanted::toString)
        .distinct()
        .toList();
  }

  private List<Resource> resources(String host) {
    return preflight.services().installPhases().stream()
        .flatMap(phase -> phase.resourcesByHost().getOrDefault(host, List.of()).stream())
        .toList();
  }

  @Override
  public List<Finding> availabilityRisks(NodeQueries nodeQueries) {
    return preflight.availabilityRisks(names(), stopped);
  }

  @Override
  public Outage outage() {
    return Outage.of(Outage.Kind.REINSTALL, hosts());
  }

  /** Returns the sentences that say what the round costs. */
  List<String> costs(RunContext context) {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "Everything on the system disks of " + String.join(", ", names()) + " will be lost.");
    long copied =
        surveys.stream()
            .flatMap(each -> each.copiedAgain().values().stream())
            .reduce(0L, Long::sum);
    if (copied > 0) {
      sentences.add(new ReplicationNotice("them", copied).sentence(context));
    }
    if (surveys.stream().anyMatch(each -> !each.facts().former().isEmpty())) {
      sentences.add("The adopted cluster can then no longer be handed back.");
    }
    List<String> files =
        surveys.stream().flatMap(each -> each.ownFiles().stream()).distinct().toList();
    if (!files.isEmpty()) {
      sentences.add("Your program must put back " + String.join(", ", files) + ".");
    }
    if (SecuritySettings.wanted(plan.planContext().inventory()).isEncrypted()) {
      sentences.add(HostKeyRetirement.costOfRound(plan.planContext()));
    }
    return sentences;
  }
}
