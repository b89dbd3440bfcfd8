package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ServerList;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.ZooKeeperMembership;
import io.groundwork.agent.resource.ZooKeeperSuperUser;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Changes the server list of an ensemble with dynamic reconfiguration.
 *
 * <p>ZooKeeper rewrites the files that it was started with. So the unit copies them at every start
 * to a directory that exists as long as the process; Groundwork's files stay unchanged. These have
 * no version number, so the list of the current leader takes precedence: a member that restarts
 * adopts the ensemble's list, and only a simultaneous start of all members uses the files again.
 *
 * <p>Invariant, as in {@link MembershipChange.MembershipSteps}: the lists in files and the
 * ensemble's list differ by one member at most, so that any two majorities overlap, whichever list
 * a restarting member uses. Therefore a new member starts and follows first; then the ensemble's
 * list is changed; then all files; only then the next member is added.
 *
 * @param ensemble the target ensemble
 */
record DynamicReconfig(PlanContext planContext, Ensemble ensemble) {
  static final String FILE = ZooKeeperPhases.CFG + ".dynamic";
  static final String RUN = "/run/zookeeper";
  static final String RUN_CFG = RUN + "/zoo.cfg";

  /** Defines ZooKeeper's super user; the process reads this file at its start. */
  static final String SUPER = "/etc/zookeeper/super.cfg";

  static final Map<String, String> PROPERTIES =
      Map.of("reconfigEnabled", "true", "dynamicConfigFile", RUN_CFG + ".dynamic");

  /**
   * Directory that only root can read. While it exists, dynamic reconfiguration has not been
   * reverted.
   */
  static final String KEPT = RecordStore.FOLDER + "/zookeeper";

  private static final String SECRET = KEPT + "/super";
  private static final String AS_USER =
      "ExecStartPre=/sbin/runuser -u " + ZooKeeper.NAME + " -- /bin/";

  /**
   * Lines of the unit. They copy as the service's user, because root must not write in a directory
   * that this user owns.
   */
  static final List<String> UNIT =
      List.of(
          "# ZooKeeper rewrites the files that it runs with: it gets copies.",
          "RuntimeDirectory=zookeeper",
          "RuntimeDirectoryMode=0750",
          AS_USER + "cp " + ZooKeeperPhases.CFG + " " + FILE + " " + RUN + "/",
          AS_USER + "dd if=" + SUPER + " of=" + RUN_CFG + " oflag=append conv=notrunc status=none");

  static Resource prepare() {
    return new Directory(KEPT, "root", "root", "0700", false);
  }

  /** Returns the resources that a member needs before it starts. */
  List<Resource> configure(Member member) {
    List<Resource> work = new ArrayList<>();
    work.add(new ZooKeeperSuperUser(SECRET, SUPER, ZooKeeper.NAME));
    if (!follows(member)) {
      work.add(file());
    }
    return work;
  }

  /** Returns the resources that revert dynamic reconfiguration on a member. */
  List<Resource> gone() {
    return List.of(
        new File.Reverted(FILE, content()),
        new ZooKeeperSuperUser(SECRET, SUPER, ""),
        // systemd does not remove it, because the unit was replaced before the service stopped.
        new Directory.Reverted(RUN, true),
        new Directory.Reverted(KEPT, false));
  }

  /** Checks whether dynamic reconfiguration has to be reverted on a member. */
  boolean isOn(Member member) {
    return planContext.facts(member.host()).exists(KEPT);
  }

  /**
   * Returns the phases that run when all members serve: change the ensemble's own list, then the
   * files of members that already had one.
   */
  List<Phase> phases() {
    Member asked = asked();
    Resource list =
        new ZooKeeperMembership(RUN_CFG, lines(), asked.settings().clientPort(), SECRET);
    List<Phase> phases = new ArrayList<>();
    phases.add(
        new Phase(ZooKeeper.NAME, "Members", Map.of(asked.name(), List.of(list)))
            .withGates(List.of(new MembershipMatches(ensemble), new OneLeader(ensemble))));
    Map<String, List<Resource>> files = new LinkedHashMap<>();
    ensemble.reachable().stream()
        .filter(this::follows)
        .forEach(member -> files.put(member.name(), List.of(file())));
    if (!files.isEmpty()) {
      phases.add(new Phase(ZooKeeper.NAME, "List", files));
    }
    return phases;
  }

  /**
   * Checks whether the member's file can be updated last: it serves, and already has a file in case
   * it restarts.
   */
  private boolean follows(Member member) {
    Facts facts = planContext.facts(member.host());
    return ServerLists.isRunning(facts) && facts.text(ServerLists.DYNAMIC).isPresent();
  }

  /**
   * Returns the member to query, preferably one that already served when facts were gathered. All
   * members serve when the query runs.
   */
  private Member asked() {
    return ensemble.reachable().stream()
        .filter(member -> ServerLists.isRunning(planContext.facts(member.host())))
        .findFirst()
        .orElse(ensemble.reachable().get(0));
  }

  private File file() {
    return new File(FILE, content(), "root", ZooKeeper.NAME, "0640", false);
  }

  private String content() {
    return "# Written by Groundwork; its next run undoes what is changed here.\n"
        + String.join("\n", lines())
        + "\n";
  }

  private List<String> lines() {
    return ensemble.members().stream().map(Member::lineWithClientPort).toList();
  }

  /**
   * Passes when the ensemble's own list contains exactly the members of the inventory. With dynamic
   * reconfiguration the files do not prove that, because the list may have been changed by hand.
   * Waiting does not help, because the list is read after a sync.
   */
  private record MembershipMatches(Ensemble ensemble) implements ZooKeeperGate {

    @Override
    public String name() {
      return "list of members";
    }

    /** Allows for an election, not for a repair. */
    @Override
    public Duration timeout() {
      return Duration.ofSeconds(20);
    }

    @Override
    public List<String> probeHosts() {
      return List.of(ensemble.queryHost());
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(DynamicConfig.ask(ensemble, nodeQueries), this::compare);
    }

    private Verdict compare(String list) {
      String lines = String.join("\n", ensemble.members().stream().map(Member::line).toList());
      String wanted = ServerList.of(lines).format();
      String now = ServerList.of(list).format();
      return now.equals(wanted)
          ? new Verdict.Pass("the ensemble runs with " + now)
          : new Verdict.Never(
              "the ensemble runs with "
                  + now
                  + ", but the inventory has "
                  + wanted
                  + "; install without --limit fixes it, or says why it cannot");
    }
  }
}
