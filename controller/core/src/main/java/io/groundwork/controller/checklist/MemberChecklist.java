package io.groundwork.controller.checklist;

import com.google.auto.service.AutoService;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;
import io.groundwork.controller.report.StatusKind;

/** The checks of what is installed and what runs, which apply to the members of every cluster. */
@AutoService(Checklist.class)
public final class MemberChecklist implements Checklist {
  public static final Check CLUSTER_NAME =
      Check.of(
          "cluster-name",
          "the machine's record names [another cluster](docs/reference/review.md#identity-of-the-cluster)");
  public static final Check CRASHED =
      Check.of("crashed", "warning: a member has crashed")
          .reportedBy("`verify`, `status`")
          .withKind(StatusKind.CRASHED);
  public static final Check FOREIGN_PROCESS =
      Check.of("foreign-process", "a process outside the unit has a member's port")
          .reportedBy("`verify`, `status`")
          .withKind(StatusKind.FOREIGN_PROCESS);
  public static final Check FROZEN =
      Check.of(
              "frozen",
              "a member [runs, but does not answer](docs/reference/status.md#reachability-of-members)")
          .reportedBy("`verify`, `status`; in place of `connection` also `check` and `install`")
          .withKind(StatusKind.FROZEN);
  public static final Check GATES_UNRECORDED =
      Check.of(
              "gates-unrecorded",
              "warning: a host cannot record which gates have passed, so `install` repeats those that write")
          .reportedBy("commands that change hosts");
  public static final Check HAND_BACK_VALUES =
      Check.of(
              "hand-back-values",
              "warning: a [hand-back](docs/guides/reset.md#hand-an-adopted-cluster-back) changes a property")
          .reportedBy("`reset`");
  public static final Check HUNG =
      Check.of(
              "hung",
              "a member [runs with closed ports, and makes no progress](docs/reference/status.md#hung-members). A warning where the command replaces it")
          .reportedBy("`plan`, `install`, `start`, `restart`, `status`");
  public static final Check INSTALLED =
      Check.of(
              "installed",
              "the inventory [differs from what is installed](docs/reference/review.md#inventory-and-installed-state)")
          .reportedBy("`remove`, `reset`, `rebuild`");
  public static final Check LOG_GAP =
      Check.of("log-gap", "the log files lack a part of the requested time (warning)")
          .reportedBy("`logs`");
  public static final Check LOG_MOVED =
      Check.of(
              "log-moved",
              "a member writes to a log that [logrotate](docs/guides/other-programs.md#logrotate) has renamed or deleted, or cannot open the one that it has created (warning)")
          .reportedBy("`verify`, `status`");
  public static final Check MEMBER_DOWN =
      Check.of(
              "member-down",
              "[a repair](docs/reference/review.md#requirements-of-a-repair) leaves a member stopped. `remove --host`, `rebalance` and `restore` refuse while all brokers are stopped")
          .reportedBy("`start`, `install`, `rebuild`, `remove`, `rebalance`, `restore`, `recover`");
  public static final Check NOT_AS_INSTALLED =
      Check.of("not-as-installed", "warning: a member would not start again as it runs")
          .reportedBy("`verify`, `status`");
  public static final Check NO_ANSWER =
      Check.of(
              "no-answer",
              "a broker or controller does not report its values or directories; only a warning if your own authorizer denies it")
          .reportedBy("`install`, `start`, `restart`, `verify`, `status`");
  public static final Check GIVEN_UP =
      Check.of(
              "given-up",
              "a machine that was [given up](docs/guides/rebuild.md#a-machine-that-comes-back) answers again")
          .reportedBy("`status`");
  public static final Check GO_BACK =
      Check.of(
          "go-back",
          "the inventory lowers the encryption, or is an older one that [opens something](docs/reference/review.md#inventories-that-open-something); a warning in `plan`, and with `install --go-back`");
  public static final Check OLDER_INVENTORY =
      Check.of(
          "older-inventory",
          "[a newer inventory](docs/reference/review.md#older-inventories) was installed after this one");
  public static final Check PORT_IN_USE =
      Check.of(
              "port-in-use",
              "the run would take [a port](docs/reference/review.md#ownership-in-kafka) from a service that needs it")
          .reportedBy("`plan`, `install`");
  public static final Check PROCESS_LIMIT =
      Check.of("process-limit", "warning: a member is near a limit of its process")
          .reportedBy("`verify`, `status`");
  public static final Check QUORUM_LOST =
      Check.of(
              "quorum-lost",
              "the controllers or ZooKeeper members with data are no majority: [run `recover`](docs/runbooks/runbook-quorum.md#lost-data-on-most-controllers)")
          .reportedBy("`status`, `verify`, the review")
          .withKind(StatusKind.QUORUM_LOST);
  public static final Check QUORUM_STOPPED =
      Check.of(
              "quorum-stopped",
              "no majority of the controllers or ZooKeeper runs, and the command does not start it (a warning if it may do without, or if their hosts cannot be reached). `verify` waits for members that are starting. For a cluster that is stopped as a whole, only `remove --host`, `rebalance` and `restore` report it")
          .reportedBy("`status`, `verify`, the review");
  public static final Check REINSTALL_PENDING =
      Check.of(
              "reinstall-pending",
              "a host is in the middle of its [reinstall](docs/guides/reinstall.md)")
          .reportedBy("`plan`, `install`, `start`, `restart`, `reboot`, `remove`");
  public static final Check REMOVED_ROLE =
      Check.of(
          "removed-role",
          "warning: a broker, controller, worker or ZooKeeper member still runs on a host that has lost the role; an error in `reboot`");
  public static final Check RESTART =
      Check.of(
              "restart",
              "a service would have to restart, and its cluster cannot do without it while a machine is away")
          .reportedBy("`plan`, `install`");
  public static final Check RESTART_DUE =
      Check.of(
              "restart-due",
              "a member still runs on Java from before [an update of its package](docs/guides/java.md#updates) (warning)")
          .reportedBy("`verify`, `status`");
  public static final Check SATURATED =
      Check.of("saturated", "a member works, but takes no new connections")
          .reportedBy("`verify`, `status`, `check`, `install`");
  public static final Check STALLED =
      Check.of(
              "stalled",
              "[why a gate stays closed](docs/guides/failures.md#a-wait-that-stands-still) (warning)")
          .reportedBy("every command that waits");
  public static final Check TAKEOVER =
      Check.of(
          "takeover",
          "a member of an adopted cluster [cannot be taken over](docs/guides/adopt.md#refusals-of-install), or its former process runs again; warning: after a hand-back, nothing starts it at boot");
  public static final Check UNCHECKED =
      Check.of("unchecked", "warning: a cluster that `--only` leaves out does not name its members")
          .reportedBy("`install`");
  public static final Check UNIT_INACTIVE =
      Check.of("unit-inactive", "node_exporter or a playbook's unit does not run")
          .reportedBy("`verify`, `status`");

  @Override
  public String title() {
    return "Members and their state";
  }
}
