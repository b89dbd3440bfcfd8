package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.ClassesFound;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.component.shared.service.HandBackValues;
import io.groundwork.controller.component.shared.service.PropertyChange;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the properties with which members start: their classes, and what a hand-back changes. Also
 * finds the leader.
 */
record ZooKeeperLiveChecks(PlanContext planContext) implements LiveChecks {
  /** The properties without whose class a member does not start. */
  private static final List<String> CLASSES =
      List.of("serverCnxnFactory", "metricsProvider.className", "watchManagerName");

  /** Properties with several spellings. A hand-back is refused if their meaning has changed. */
  private static final String COMPARED_ELSEWHERE = "server\\..*|clientPort|dynamicConfigFile";

  /** Install can drop a member that the inventory lacks, unless the others follow it. */
  @Override
  public void checkMembers(NodeQueries nodeQueries, Findings findings) {
    Ensemble ensemble = Ensemble.of(planContext).orElse(null);
    if (ensemble == null || !ensemble.unreachable().isEmpty()) {
      return;
    }
    Map<Integer, String> unlisted = VotingViews.now(planContext, ensemble).unlistedMembers();
    if (unlisted.size() == 1
        && ensemble.members().stream()
            .allMatch(member -> SrvrReply.of(member, nodeQueries).mode().equals("follower"))) {
      unlisted.forEach(
          (id, address) ->
              findings.add(
                  Finding.error(
                      null,
                      "zookeeper-members",
                      "ZooKeeper's leader is member %d at %s, which is not in the inventory"
                          .formatted(id, address),
                      "the others cannot drop the member that they follow",
                      "Put the host back with its role and id, and run groundwork remove --host NAME. Then delete it from the inventory.")));
    }
  }

  @Override
  public void checkChanges(
      Map<Resource, Drift> drifted, NodeQueries nodeQueries, Findings findings) {
    HandBackValues values =
        new HandBackValues(ZooKeeper.NAME, ZooKeeperPhases.CFG, ZooKeeperLiveChecks::goingBack);
    HandBackValues.handBack(drifted)
        .ifPresent(handBack -> values.report(planContext, handBack, nodeQueries, findings));
  }

  @Override
  public void checkDependants(
      Map<Resource, Drift> drifted,
      BiPredicate<String, String> isInRun,
      NodeQueries nodeQueries,
      Findings findings) {
    new EncryptionScope(planContext, isInRun).checkOmittedBrokers(findings);
    Ensemble.of(planContext)
        .map(ensemble -> new OmittedNewMembers(planContext, ensemble, isInRun))
        .ifPresent(members -> members.check(drifted.keySet(), findings));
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

  @Override
  public void checkStart(
      Host host, Collection<String> deleted, NodeQueries nodeQueries, Findings findings) {
    ZooKeeperSettings settings = ZooKeeper.settings(host);
    Map<String, String> classes = new TreeMap<>();
    CLASSES.stream()
        .filter(settings.properties()::containsKey)
        .forEach(name -> classes.put(settings.properties().getOrDefault(name, "").strip(), name));
    if (!classes.isEmpty()) {
      String libraries = MemberTarball.of(planContext, host).classPath();
      new ClassesFound(
              ZooKeeper.NAME,
              host.name(),
              ClassesFound.classPath(libraries, settings.jvmOptions()),
              classes,
              !UnitDropIns.exist(planContext.facts(host), ZooKeeper.UNIT),
              "Correct the property, or add the jar with the class to lib/ in the tarball.")
          .report(nodeQueries, deleted, findings);
    }
  }
}
