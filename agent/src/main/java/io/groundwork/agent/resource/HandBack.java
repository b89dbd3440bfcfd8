package io.groundwork.agent.resource;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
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
  private static final Duration START_LIMIT = Duration.ofMinutes(1);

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
    boolean runs =
        FormerStarters.isGroundworks(node, unit) && node.unit(unit).active().equals("active");
    drift.add(
        new Difference(
            runs ? Drift.RESTART : Drift.RUNNING,
            runs ? "run by Groundwork" : "no",
            "run by the former installation"));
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
    TakeoverRecord record = found.with(TakeoverRecord.Progress.HANDING_BACK).save(node);
    boolean isInstalled = FormerStarters.isGroundworks(node, unit);
    if (isInstalled) {
      String link = FormerStarters.UNITS + "/multi-user.target.wants/" + unit;
      if (node.stat(link) != null) {
        node.delete(link);
      }
      Systemctl.stopAlone(node, unit);
    }
    FormerProcess process = new FormerMemberSearch(node).process(record);
    if (process != null && (isInstalled || record.data().isTaken(node))) {
      FormerStart.stop(node, process);
      process = null;
    }
    if (process == null) {
      FormerStarters.release(node, record.start().unit(), unit);
    }
    TreeRemoval.removeTree(node, RevertContext.STARTED + "/" + unit);
    record.names().restore(node);
    if (process == null) {
      record.data().giveBack(node);
    }
    restoreSharedDirectories(node, record);
    record.starters().enableUnits(node, unit);
    if (process == null) {
      record.start().start(node, unit);
    }
    // After the start, so that a watchdog does not start a second process.
    record.starters().enableLines(node, unit);
    if (!Polling.until(START_LIMIT, () -> new FormerMemberSearch(node).process(record) != null)) {
      throw new IOException(
          "the former process does not start; see its log, and journalctl -u "
              + record.start().startedUnit(unit));
    }
    record.delete(node);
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
