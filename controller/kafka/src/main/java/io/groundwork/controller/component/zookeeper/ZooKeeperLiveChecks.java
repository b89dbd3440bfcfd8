package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.ClassesFound;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.component.shared.service.HandBackValues;
import io.groundwork.controller.component.shared.service.PropertyChange;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the properties with which members start: their classes, and what a hand-back changes. Also
 * finds the leader, and lost transaction logs.
 */
record ZooKeeperLiveChecks(PlanContext planContext) implements LiveChecks {
  /** The properties without whose class a member does not start. */
  private static final List<String> CLASSES =
      List.of("serverCnxnFactory", "metricsProvider.className", "watchManagerName");

  /** Properties with several spellings. A hand-back is refused if their meaning has changed. */
  private static final String COMPARED_ELSEWHERE = "server\\..*|clientPort|dynamicConfigFile";

  @Override
  public List<LiveCheck<?>> all() {
    return List.of(
        LiveCheck.MEMBERS.check(this::checkMembers),
        LiveCheck.CHANGES.check(this::checkChanges),
        LiveCheck.DEPENDANTS.check(this::checkDependants),
        LiveCheck.START.check(this::checkStart),
        LiveCheck.HOST_HEALTH.check(this::checkLogs));
  }

  /** Install can drop a member that the inventory lacks, unless the others follow it. */
  private void checkMembers(NodeQueries nodeQueries, Findings findings) {
    Ensemble ensemble = Ensemble.of(planContext).orElse(null);
    if (ensemble == null || !ensemble.unreachable().isEmpty()) {
      return;
    }
    Map<Integer, String> unlisted = VotingViews.now(planContext, ensemble).unlistedMembers();
    if (unlisted.size() == 1
        && ensemble.members().stream()
            .allMatch(member -> SrvrReply.of(member, nodeQueries).mode().equals("follower"))) {
      unlisted.forEach((id, address) ->
          findings.add(
              Finding.error(
                  null,
                  ZooKeeperChecklist.ZOOKEEPER_MEMBERS,
                  "ZooKeeper's leader is member %d at %s, which is not in the inventory"
                      .formatted(id, address),
                  "the others cannot drop the member that they follow",
                  "Put the host back with its role and id, and run groundwork remove --host NAME (with --role zookeeper if its other roles stay). Then delete it from the inventory.")));
    }
  }

  /** Says why a member stays down if no member has a log. The engine names missing directories. */
  private void checkLogs(LiveCheck.OnHost on, Findings findings) {
    Facts facts = planContext.facts(on.host());
    if (!facts.isListening(ZooKeeper.UNIT) && MemberData.of(on.host(), facts).gone().isEmpty()) {
      Ensemble.of(planContext)
          .flatMap(all ->
              new TransactionLogs(planContext, all).lostEverywhere(all.memberOn(on.host().name())))
          .ifPresent(findings::add);
    }
  }

  private void checkChanges(LiveCheck.Changes changes, Findings findings) {
    HandBackValues values =
        new HandBackValues(ZooKeeper.NAME, ZooKeeperPhases.CFG, ZooKeeperLiveChecks::goingBack);
    HandBackValues.handBack(changes.drifted())
        .ifPresent(handBack -> values.report(planContext, handBack, changes.queries(), findings));
  }

  private void checkDependants(LiveCheck.Changes changes, Findings findings) {
    new EncryptionScope(planContext, changes.isInRun()).checkOmittedBrokers(findings);
    Ensemble.of(planContext)
        .map(ensemble -> new OmittedNewMembers(planContext, ensemble, changes.isInRun()))
        .ifPresent(members -> members.check(changes.drifted().keySet(), findings));
  }

  private static List<PropertyChange> goingBack(Map<String, String> started, FormerMember former) {
    Map<String, String> restored = former.propertiesWithWantedData();
    return Stream.concat(started.keySet().stream(), restored.keySet().stream())
        .distinct()
        .sorted()
        .filter(name -> !name.matches(COMPARED_ELSEWHERE))
        .map(name -> new PropertyChange(name, started.get(name), restored.get(name)))
        .filter(change -> !Objects.equals(change.before(), change.after()))
        .toList();
  }

  @Override
  public @Nullable String leader(NodeQueries nodeQueries) {
    return Ensemble.of(planContext).stream()
        .flatMap(ensemble -> ensemble.reachable().stream())
        .filter(member -> SrvrReply.of(member, nodeQueries).mode().equals("leader"))
        .map(Member::name)
        .findFirst()
        .orElse(null);
  }

  private void checkStart(LiveCheck.Start start, Findings findings) {
    ZooKeeperSettings settings = ZooKeeper.settings(start.host());
    Map<String, String> classes = new TreeMap<>();
    CLASSES.stream()
        .filter(settings.properties()::containsKey)
        .forEach(name -> classes.put(settings.properties().getOrDefault(name, "").strip(), name));
    if (!classes.isEmpty()) {
      String libraries = MemberTarball.of(planContext, start.host()).classPath();
      new ClassesFound(
              ZooKeeper.NAME,
              start.host().name(),
              ClassesFound.classPath(libraries, settings.jvmOptions()),
              classes,
              !UnitDropIns.exist(planContext.facts(start.host()), ZooKeeper.UNIT),
              "Correct the property, or add the jar with the class to lib/ in the tarball.")
          .report(start.queries(), start.deleted(), findings);
    }
  }
}
