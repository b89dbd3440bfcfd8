package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.KeptFiles;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Names and addresses of ZooKeeper, for this package and for components that use the ensemble. */
public final class ZooKeeper {

  /** The name of the component, of its user, and of its unit without the extension. */
  public static final String NAME = "zookeeper";

  public static final String UNIT = "zookeeper.service";

  private ZooKeeper() {}

  /** Returns the settings of a host that is a member. */
  public static ZooKeeperSettings settings(Host host) {
    return host.settings(NAME, ZooKeeperSettings.class);
  }

  /** Returns the files of the former installation that an adopted member reads. */
  static KeptFiles keptFiles(Host host) {
    ZooKeeperSettings settings = settings(host);
    return KeptFiles.of(
        settings.adopted(), NAME, NAME, settings.properties(), settings.jvmOptions());
  }

  /** Returns the directories in which a member keeps its data. */
  public static List<String> directories(Host host) {
    return MemberData.directories(host);
  }

  /**
   * Checks whether the host is a member according to the inventory, even if its settings are
   * invalid.
   */
  public static boolean hasRole(Host host) {
    return host.roles().contains(NAME);
  }

  /** Returns the members; none if the id of one is unknown. */
  public static List<Member> members(PlanContext planContext) {
    return Ensemble.of(planContext).map(Ensemble::members).orElse(List.of());
  }

  /** Returns the hosts that the inventory adds to an ensemble, and that have not begun to join. */
  public static List<Host> futureMembers(PlanContext planContext) {
    Set<Set<Integer>> lists =
        Ensemble.of(planContext)
            .map(all -> ServerLists.of(planContext, all).ids())
            .orElse(Set.of());
    return members(planContext).stream()
        .filter(
            each -> !lists.isEmpty() && lists.stream().noneMatch(ids -> ids.contains(each.id())))
        .filter(each -> !each.hasStarted())
        .map(Member::host)
        .filter(host -> !MemberData.of(host, planContext.facts(host)).remembers())
        .toList();
  }

  /** Checks whether a member has yet to start with the inventory's dynamic_reconfig. */
  public static boolean switchesDynamicReconfig(PlanContext planContext) {
    Ensemble ensemble = Ensemble.of(planContext).orElse(null);
    return ensemble != null
        && MembershipMode.started(planContext, ensemble).stream()
            .anyMatch(mode -> mode != MembershipMode.wanted(ensemble));
  }

  /** Asks the members that can be reached. One serves only while there is a leader. */
  public static boolean hasLeader(PlanContext planContext, NodeQueries nodeQueries) {
    return Ensemble.of(planContext).stream()
        .flatMap(ensemble -> ensemble.reachable().stream())
        .anyMatch(member -> SrvrReply.of(member, nodeQueries).isServing());
  }

  /** Checks whether any member listens, according to the facts. */
  public static boolean isServing(PlanContext planContext) {
    return planContext.hostsWith(NAME).stream()
        .flatMap(host -> planContext.facts(host).listeners().stream())
        .anyMatch(listener -> listener.unit().equals(UNIT));
  }

  /**
   * Checks whether no member has stored anything yet, according to the facts: a first installation.
   */
  public static boolean isNew(PlanContext planContext) {
    return planContext.hostsWith(NAME).stream()
        .noneMatch(host -> remembers(host, planContext.facts(host)));
  }

  /** Checks whether a member lacks its data or all its logs, in a directory that has had files. */
  public static boolean lacksLogs(Host host, Facts facts) {
    MemberData data = MemberData.of(host, facts);
    return (data.isBare() || !data.hasLog())
        && HostData.of(facts).hasBeenFilled(data.logDirectory());
  }

  /** Checks whether a member may have data. A disk that is not mounted yet may contain it. */
  private static boolean remembers(Host host, Facts facts) {
    return MemberData.awaits(host, facts) || MemberData.of(host, facts).remembers();
  }

  /**
   * Returns each member's address for clients as host:port, independent of the order in the file.
   *
   * @param isEncrypted whether the clients encrypt their connections
   */
  public static List<String> endpoints(Inventory inventory, boolean isEncrypted) {
    return sorted(inventory.with(NAME))
        .map(host -> ZooKeeperListeners.endpoint(host, isEncrypted))
        .toList();
  }

  /** Returns the address for queries of each of these members. */
  public static List<String> endpoints(List<Host> members, ZooKeeperListeners listeners) {
    return sorted(members).map(listeners::endpoint).toList();
  }

  private static Stream<Host> sorted(List<Host> members) {
    return members.stream().sorted(Comparator.comparing(Host::name));
  }
}
