package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.FilesSetAside;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.MemberRecovery.SoleCopy;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.inventory.Host;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stops the members of a host that have damaged files, and sets the damaged parts aside. What is
 * left is a member that has lost some data, which the rebuild then brings back.
 *
 * <p>That the other members have the data is proved twice: before the member stops, so that a
 * refusal changes nothing, and once its cluster no longer counts on it.
 *
 * @param hosts with the host's facts as they will be afterwards
 */
record FileRepair(
    RunContext context,
    PlanContext hosts,
    Host host,
    HostDamage damage,
    List<MemberRecovery> recoveries,
    Set<String> acceptedLosses) {
  private static final int LIST_MILLIS = 15_000;
  private static final DateTimeFormatter LABEL =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /** Names the files, and aborts the run unless the other members can replace them. */
  void review() {
    members().forEach(each -> context.note(host.name(), each.component(), each.damage().seen()));
    requireCopies(members(), true);
    members().forEach(this::requireStopGates);
  }

  /** Reports what {@link #run} would change. */
  void report() {
    List<Phase> phases = new ArrayList<>();
    for (DamagedMember member : members()) {
      phases.add(stop(member));
      phases.add(phase(member, "Set aside", setAside(member)));
    }
    new Planner(context).plan(new PhaseList(phases), hosts).report(context, true);
    context.note(host.name(), "", "rebuild then starts it, and it copies what it lacks");
  }

  void run() {
    StageRunner stages = new StageRunner(context);
    for (DamagedMember member : members()) {
      requireStopGates(member);
      stages.applyIfDrifted(hosts, List.of(stop(member)));
      new GateRunner(context).requireOpen(recovery(member).deregisteredGates());
      requireCopies(List.of(member.stopped()), false);
      FilesSetAside files = setAside(member);
      stages.applyIfDrifted(hosts, List.of(phase(member, "Set aside", files)));
      reportPlaces(member, files);
    }
  }

  /** A broker stops before the member of a quorum, which it may need for that. */
  private List<DamagedMember> members() {
    List<String> quorums =
        MemberComponent.ALL.stream()
            .filter(MemberComponent::isQuorum)
            .map(each -> each.schema().name())
            .toList();
    return damage.members().stream()
        .sorted(Comparator.comparing(each -> quorums.contains(each.component())))
        .toList();
  }

  private void requireCopies(List<DamagedMember> members, boolean reportsAccepted) {
    for (DamagedMember member : members) {
      new OtherMembers(context, hosts, host.name())
          .require(List.of(recovery(member)), List.of(member.withoutOthers()));
      List<SoleCopy> sole =
          recovery(member).soleCopies(member.parts(), hosts.facts(host), context.sessionPool());
      if (!sole.isEmpty()) {
        DataLoss loss = member.loss(sole);
        if (loss.names().isEmpty() || !acceptedLosses.containsAll(loss.names())) {
          context.stopAtError(List.of(loss.finding()));
        } else if (reportsAccepted) {
          context.report(loss.accepted());
        }
      }
    }
  }

  private void requireStopGates(DamagedMember member) {
    if (member.isServing()) {
      ClusteredComponent component =
          (ClusteredComponent)
              Objects.requireNonNull(context.runInputs().components().get(member.component()));
      new GateRunner(context)
          .withShortTimeouts()
          .requireOpen(component.stopGates(hosts, Set.of(host.name())));
    }
  }

  private MemberRecovery recovery(DamagedMember member) {
    return recoveries.stream()
        .filter(each -> each.component().equals(member.component()))
        .findFirst()
        .orElseThrow();
  }

  private Phase stop(DamagedMember member) {
    String unit = member.damage().unit();
    return phase(member, "Stop", new ServiceStopped(unit, true, hosts.facts(host).hung(unit)));
  }

  private FilesSetAside setAside(DamagedMember member) {
    String label = LABEL.format(Instant.ofEpochMilli(hosts.facts(host).clockMillis()));
    return new FilesSetAside(member.damage().unit(), member.parts(), label);
  }

  private Phase phase(DamagedMember member, String title, Resource resource) {
    return new Phase(member.component(), title, Map.of(host.name(), List.of(resource)));
  }

  private void reportPlaces(DamagedMember member, FilesSetAside files) {
    List<String> directories = files.parts().stream().map(Part::directory).distinct().toList();
    var listings =
        context.sessionPool().ask(host.name(), new NodeQuery.Names(directories, LIST_MILLIS));
    String places =
        directories.stream()
            .map(directory -> {
              String within = directory + "/" + files.prefix() + "*";
              String beside = files.folder(directory);
              return listings.mapOrElse(
                  all ->
                      all.names(directory).stream().anyMatch(n -> n.startsWith(files.prefix()))
                          ? within
                          : beside,
                  beside + " or " + within);
            })
            .collect(Collectors.joining(", "));
    context.note(
        host.name(),
        member.component(),
        "the damaged part is kept in " + places + "; delete it when you no longer need it");
  }
}
