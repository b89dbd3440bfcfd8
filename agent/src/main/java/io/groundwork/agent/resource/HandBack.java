package io.groundwork.agent.resource;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.DirectoryMove;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.resource.system.Polling;
import io.groundwork.agent.resource.system.Systemctl;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.resource.takeover.FormerStart;
import io.groundwork.agent.resource.takeover.FormerStarters;
import io.groundwork.agent.resource.takeover.SupervisorControl;
import io.groundwork.agent.resource.takeover.TakeoverRecord;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * A member that its former installation runs again. Undoes a {@link Takeover}, however far that has
 * come. Every step can be repeated, and the record is deleted last.
 *
 * @param unit Groundwork's unit, for example kafka.service
 * @param accepted the former values whose consequences the user accepts, by property; the review
 *     reads them
 */
public record HandBack(String unit, Map<String, String> accepted) implements Resource {
  /** The aspect of the drift that says that nothing will start the former process at boot. */
  public static final String BOOT = "boot";

  private static final Duration START_LIMIT = Duration.ofMinutes(1);

  /** How long an unknown manager gets to start the process again, as it has done before. */
  private static final Duration RESTART_LIMIT = Duration.ofSeconds(30);

  @Override
  public String id() {
    return "hand-back of " + unit;
  }

  /** Creates a hand-back that accepts nothing. */
  public HandBack(String unit) {
    this(unit, Map.of());
  }

  @Override
  public boolean isRecovery() {
    return true;
  }

  /** Has "restart" in its drift if a serving process will stop, and else "running". */
  @Override
  public Drift observe(NodeView node) throws IOException {
    TakeoverRecord record = TakeoverRecord.read(node, unit);
    if (record == null) {
      return Drift.NONE;
    }
    Drift.Collector drift = new Drift.Collector();
    boolean runs = Systemctl.isGroundworks(node, unit) && node.unit(unit).active().equals("active");
    drift.add(
        new Difference(
            runs ? Drift.RESTART : Drift.RUNNING,
            runs ? "run by Groundwork" : "no",
            "run by the former installation"));
    if (record.start().unit() == null && record.starters().equals(FormerStarters.NONE)) {
      drift.add(new Difference(BOOT, "started at boot", "started by nothing after the next boot"));
    }
    for (DirectoryMove move : record.data().moves()) {
      drift.add(new Difference("place", "the data in " + move.to(), "moved to " + move.from()));
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    TakeoverRecord found = TakeoverRecord.read(node, unit);
    if (found == null) {
      return;
    }
    SupervisorControl recorded = found.starters().supervisor();
    if (recorded != null && found.progress() == TakeoverRecord.Progress.TAKEN_OVER) {
      recorded.requireStartable(node, unit);
    }
    TakeoverRecord record = found.with(TakeoverRecord.Progress.HANDING_BACK).save(node);
    boolean isInstalled = Systemctl.isGroundworks(node, unit);
    if (isInstalled) {
      String link = FormerStarters.UNITS + "/multi-user.target.wants/" + unit;
      node.deleteIfPresent(link);
      Systemctl.stopAlone(node, unit);
    }
    FormerProcess process = new FormerMemberSearch(node).process(record);
    boolean hasReturned = false;
    if (process != null
        && (isInstalled || record.data().isTaken(node) || isOrphan(record, process))) {
      record = record.with(record.starters().withSupervisorOf(process)).save(node);
      hasReturned = process.unit() == null;
      stop(node, record, process);
      process = null;
    }
    if (process == null) {
      FormerStarters.release(node, record.start().unit(), unit);
    }
    TreeRemoval.removeTree(node, RecordStore.started(unit));
    record.names().restore(node);
    if (process == null) {
      record.data().giveBack(node);
    }
    record.closed().restore(node);
    restoreSharedDirectories(node, record);
    record.starters().enableUnits(node, unit);
    SupervisorControl supervisor = record.starters().supervisor();
    if (supervisor != null) {
      supervisor.enable(node, unit);
    }
    if (process == null) {
      start(node, record, hasReturned);
    }
    // After the start, so that a watchdog does not start a second process.
    record.starters().enableLines(node, unit);
    if (!awaitProcess(node, record, START_LIMIT)) {
      throw new IOException(
          "the former process does not start; see its log, and "
              + (supervisor == null
                  ? "journalctl -u " + record.start().startedUnit(unit)
                  : "supervisorctl tail " + supervisor.program().id()));
    }
    record.delete(node);
  }

  /** A process outlives the program of Supervisor if a script has started it without exec. */
  private static boolean isOrphan(TakeoverRecord record, FormerProcess process) {
    return record.starters().supervisor() != null
        && process.starter(FormerStarter.SupervisorProgram.class) == null
        && process.starter(FormerStarter.Parent.class) == null;
  }

  private void stop(Node node, TakeoverRecord record, FormerProcess process) throws IOException {
    SupervisorControl supervisor = record.starters().supervisor();
    if (supervisor != null) {
      supervisor.disable(node, unit);
    }
    FormerStart.stop(node, process);
  }

  /**
   * Starts the process the way it was started. A copy of a process that its manager restarts would
   * compete with it for the ports and the data.
   *
   * @param hasReturned whether something other than a unit has started it during the take-over
   */
  private void start(Node node, TakeoverRecord record, boolean hasReturned) throws IOException {
    SupervisorControl supervisor = record.starters().supervisor();
    if (supervisor != null) {
      supervisor.start(node);
    } else if (record.start().unit() != null
        || !awaitProcess(node, record, hasReturned ? RESTART_LIMIT : Duration.ZERO)) {
      record.start().start(node, unit);
    }
  }

  private static boolean awaitProcess(Node node, TakeoverRecord record, Duration limit)
      throws IOException {
    return Polling.until(limit, () -> new FormerMemberSearch(node).process(record) != null);
  }

  /** Former processes of one user may log to one directory, which another service now owns. */
  private static void restoreSharedDirectories(Node node, TakeoverRecord record)
      throws IOException {
    for (TakeoverRecord other : TakeoverRecord.all(node)) {
      if (!other.unit().equals(record.unit())) {
        other.data().shareTextLogs(node, record.start().uid(), record.start().gid());
      }
      for (Map.Entry<String, FormerOwner> directory : other.names().directories().entrySet()) {
        String path = directory.getKey();
        if (record.start().uid() != 0
            && directory.getValue().uid() == record.start().uid()
            && record.start().command().stream().anyMatch(word -> word.contains(path))) {
          directory.getValue().restore(node, path);
        }
      }
    }
  }
}
