package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.MirrorSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Says whether the receiving cluster could take the place of a mirror's source. */
public final class MirrorReadiness {
  private final Mirror mirror;
  private final NodeQueries nodeQueries;
  private final List<Finding> found = new ArrayList<>();

  public MirrorReadiness(Mirror mirror, NodeQueries nodeQueries) {
    this.mirror = mirror;
    this.nodeQueries = nodeQueries;
  }

  /** Returns the findings for status and verify. The first says how far the mirror is behind. */
  public List<Finding> findings() {
    Inventory inventory = mirror.listed().inventory();
    if (inventory.keys() != KeyAccess.NONE
        && mirror.workers().login() != Worker.Login.PLAIN
        && Credentials.areMadeUp(inventory)) {
      add(
          Level.ERROR,
          "its state is unknown",
          "its login is computed from the folder of the certificate authority, which is missing",
          "Copy the folder to this machine, or use --viewer.");
      return found;
    }
    try {
      MirrorRecord stored = mirror.stored(nodeQueries).orElse(null);
      Failover failover = stored == null ? null : stored.failover();
      if (stored == null) {
        withoutRecord();
      } else if (failover == null) {
        compare(stored, Level.ERROR);
      } else if (failover.isComplete()) {
        afterFailover(stored, failover);
      } else {
        found.add(
            new FailoverReport(mirror.name(), failover)
                .unfinished("Run 'groundwork failover " + mirror.name() + "' again."));
      }
    } catch (IOException e) {
      add(
          Level.ERROR,
          "its state is unknown",
          String.valueOf(e.getMessage()),
          "Check both clusters with 'groundwork status'.");
    }
    return found;
  }

  /** Returns those that a planned fail-over must heed. It waits for what is merely behind. */
  public List<Finding> beforeFailover(MirrorRecord stored) throws IOException {
    compare(stored, Level.WARNING);
    return found;
  }

  /** Returns the reason against a fail-over without the source: that it answers. */
  public List<Finding> beforeFailoverWithoutSource() {
    QueryResult<MirrorAnswer.Contact> answer =
        mirror.readSourceAt(mirror.route().source().servers(), nodeQueries);
    MirrorAnswer.Silence silence =
        answer.optional().flatMap(MirrorAnswer.Contact::silence).orElse(null);
    if (silence != null) {
      add(Level.PASS, "the source is gone: " + silence.why(), "", "");
    } else {
      add(
          Level.ERROR,
          answer.isAnswered()
              ? "the source still answers at " + mirror.route().source().servers()
              : "the source is not known to be gone: " + answer.why(),
          "its clients may still write there, and --gone would lose their messages",
          "Run 'groundwork failover "
              + mirror.name()
              + "' without --gone, or stop the brokers of the source first.");
    }
    return found;
  }

  /**
   * Returns an error if the mirror's account may not see all copies. A fail-over finds them with
   * that account, and an install of an older inventory may have narrowed its ACLs.
   */
  public List<Finding> hiddenCopies() throws IOException {
    if (mirror.workers().login() == Worker.Login.PLAIN) {
      return List.of();
    }
    MirrorSelection selection = mirror.selection();
    // Read first, so that a copy which is created meanwhile does not count.
    Set<String> all = mirror.standby(nodeQueries).configs(selection).keySet();
    Set<String> seen =
        nodeQueries
            .ask(mirror.host(), StandbyQueries.readCopies(mirror.route().target(), selection))
            .orThrow()
            .byTopic()
            .keySet();
    List<String> hidden =
        all.stream().filter(copy -> selection.writes(copy) && !seen.contains(copy)).toList();
    return hidden.isEmpty()
        ? List.of()
        : List.of(
            Finding.error(
                null,
                ConnectChecklist.NAMED_MIRROR.about(mirror.name()),
                "copies on which the mirror's account has no ACLs in this cluster: "
                    + NameSample.of(hidden),
                "the groups would get no offsets in them",
                "Run 'groundwork install' with this inventory, which restores the ACLs. Then run the command again."));
  }

  private void withoutRecord() throws IOException {
    InstalledMirror installed =
        InstalledMirror.of(
                mirror.name(), null, mirror.standby(nodeQueries).connectors(mirror.name()))
            .orElse(null);
    if (installed == null) {
      add(Level.ERROR, "not installed", "nothing is copied", "Run 'groundwork install'.");
    } else if (installed.isRetired()) {
      add(
          Level.ERROR,
          "stopped for good, and its record is deleted",
          "nothing is copied, and it is unknown what a fail-over has cost",
          "Run 'groundwork remove --mirror " + mirror.name() + "'.");
    } else {
      compare(installed.stored(), Level.ERROR);
      found.add(recordDeleted(mirror.name()));
    }
  }

  static Finding recordDeleted(String name) {
    return Finding.warning(
        null,
        ConnectChecklist.NAMED_MIRROR.about(name),
        "its record in " + MirrorRecord.TOPIC + " was deleted",
        "its connectors still say what it copies, so a fail-over works",
        "Unless you fail over, run 'groundwork install', which writes the record again.");
  }

  private void afterFailover(MirrorRecord stored, Failover failover) {
    FailoverReport report = new FailoverReport(mirror.name(), failover);
    String unasked = "";
    try {
      MirrorAnswer.Connectors connectors = mirror.standby(nodeQueries).connectors(mirror.name());
      report = report.recounted(mirror, new InstalledMirror(stored, true, connectors), nodeQueries);
    } catch (IOException e) {
      unasked = "; the former source was not asked for later messages: " + e.getMessage();
    }
    add(Level.PASS, report.summary() + unasked, "", "");

    found.addAll(report.losses());
  }

  private void compare(MirrorRecord stored, Level ofLag) throws IOException {
    FlawFindings flaws = new FlawFindings(mirror);
    QueryResult<MirrorAnswer.Source> source = mirror.readSource(nodeQueries);
    if (!source.isAnswered()) {
      String name = mirror.name();
      String next =
          "Check the source and the network. If it is lost, run 'groundwork failover "
              + name
              + " --gone'.";
      found.add(
          Finding.error(
                  null,
                  ConnectChecklist.NAMED_MIRROR.about(name),
                  "the source cannot be read",
                  source.why(),
                  next)
              .withKind(StatusKind.SOURCE_LOST));
      return;
    }
    if (!stored.origin().is(source.answer().clusterId(), mirror.route().source().servers())) {
      add(
          Level.ERROR,
          "the source is now the cluster "
              + source.answer().clusterId()
              + ", and was "
              + stored.origin().clusterId(),
          "the messages of both mix",
          flaws.startAgain());
      return;
    }
    MirrorAnswer.Readiness readiness = mirror.compare(stored, nodeQueries).orThrow();
    MirrorSettings.LagLimit limit = mirror.listed().settings().maxLag();
    if (readiness.backlog().millis() > limit.duration().toMillis()) {
      add(
          ofLag,
          describe(readiness),
          "max_lag is "
              + limit
              + ", and "
              + readiness.backlog().topics()
              + " would lose these messages with the source",
          "If it does not catch up, check the connector "
              + mirror.selection().messagesConnector()
              + " and the log of the workers.");
    } else {
      add(Level.PASS, describe(readiness), "", "");
    }
    new TreeMap<>(readiness.flaws())
        .forEach((flaw, names) -> found.add(flaws.describe(flaw, names)));
    CopyPlan copies = new CopyPlan(mirror, nodeQueries);
    copies.compare(stored.topics()::matches, CopyPlan.Headroom.CHANGED);
    found.addAll(copies.findings(stored.failover() == null ? copies.severity(ofLag) : ofLag));
    compareAcls();
  }

  static String describe(MirrorAnswer.Readiness readiness) {
    return "%s and %d s behind, with %s and %s"
        .formatted(
            Mirror.messages(readiness.backlog().messages()),
            readiness.backlog().millis() / 1000,
            Format.count(readiness.topics(), "topic"),
            Format.count(readiness.groups(), "group"));
  }

  private void compareAcls() {
    Inventory source = mirror.listed().source().orElse(null);
    List<KafkaAcl> acls;
    if (source != null) {
      acls = SourceAcls.listed(source, mirror.listed().settings().from().user());
    } else {
      QueryResult<MirrorAnswer.Acls> read =
          nodeQueries.ask(
              mirror.host(),
              new MirrorQuery.ReadAcls(
                  mirror.route().source(), mirror.selection(), Mirror.QUERY_MILLIS));
      if (!read.isAnswered()) {
        warn(
            "the users and ACLs of the source cannot be compared",
            read.why(),
            "Allow the mirror's user to describe the cluster there, or compare them yourself.");
        return;
      }
      acls = read.answer().all();
      if (acls.size() >= MirrorAnswer.Acls.MOST) {
        warn(
            "only " + acls.size() + " ACLs of the source are compared",
            "others may be missing here",
            "Compare them yourself.");
      }
    }
    List<String> missing =
        SourceAcls.missing(acls, mirror.selection(), mirror.listed().inventory());
    if (!missing.isEmpty()) {
      warn(
          "users and ACLs that are missing here: " + NameSample.of(missing),
          "these clients could not work after a fail-over",
          "Add them to security.users.");
    }
  }

  private void warn(String seen, String why, String next) {
    add(Level.WARNING, seen, why, next);
  }

  private void add(Level level, String seen, String why, String next) {
    found.add(
        new Finding(
            null,
            ConnectChecklist.NAMED_MIRROR.about(mirror.name()),
            level,
            seen,
            why,
            next,
            false));
  }
}
