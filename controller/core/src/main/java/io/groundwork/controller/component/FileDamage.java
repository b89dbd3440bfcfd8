package io.groundwork.controller.component;

import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Segments;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Issue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The damaged files of a member, as every command describes them. */
public record FileDamage(String host, String unit, List<DamagedFile> files) {

  private static final int SEARCH_MILLIS = 10_000;
  private static final int SHOWN = 5;

  /**
   * Looks for files that stop a member. This only adds a cause to a failure that the caller
   * reports, so a host that does not answer has none.
   */
  public static Optional<FileDamage> find(
      String host, String unit, List<String> directories, NodeQueries nodeQueries) {
    return directories.isEmpty()
        ? Optional.empty()
        : find(
            host,
            new DamagedFiles.Query(unit, directories, Segments.NONE, SEARCH_MILLIS),
            nodeQueries);
  }

  /**
   * Returns the error about a stopped voter that has lost a log which its guard has noted. A start
   * deletes that note, so a missing answer is an error, too.
   */
  public static Optional<Finding> lostLog(
      String host, Facts facts, String unit, List<String> directories, NodeQueries nodeQueries) {
    String note = new QuorumLogs(unit).file();
    if (directories.isEmpty()
        || facts.isListening(unit)
        || facts.answer(new PathState(note)).file() == null) {
      return Optional.empty();
    }
    var result = nodeQueries.ask(host, query(unit, directories, DamagedFiles.Occasion.LOG_LOST));
    if (!result.isAnswered()) {
      return Optional.of(
          unchecked(host, unit, result.why(), HostTask.RUN_AS_ROOT.on(host, "rm " + note)));
    }
    return of(host, unit, result.answer()).map(FileDamage::finding);
  }

  /**
   * Returns the error about a running ZooKeeper member that has lost a log.
   *
   * @param isNeeded whether the ensemble has no majority without it, and so could not rebuild it
   * @param ifUnchecked the level of the finding if its logs cannot be searched
   */
  public static Optional<Finding> lostWhileRunning(
      String host,
      String unit,
      boolean isNeeded,
      Level ifUnchecked,
      List<String> directories,
      NodeQueries nodeQueries) {
    DamagedFiles.Query query =
        query(unit, directories, DamagedFiles.Occasion.LOG_LOST_WHILE_RUNNING);
    var result = nodeQueries.ask(host, query);
    if (!result.isAnswered()) {
      return Optional.of(
          unchecked(host, unit, result.why(), HostTask.STOP_UNIT.on(host, unit))
              .withLevel(ifUnchecked));
    }
    String why =
        "until its next snapshot, the member has these transactions only in memory; after a stop, only other members can give them back";
    String keepRunning =
        "Do not stop ZooKeeper: no majority runs without this member. Start any member that is down, restore the file, or wait for the next snapshot, which comes after at most snapCount transactions.";
    Advice rebuild =
        Advice.of(HostTask.STOP_UNIT.on(host, unit), AdviceStep.run("rebuild", "--host", host));
    return of(host, unit, result.answer())
        .map(damage -> new Issue(damage.seen(), why, rebuild))
        .map(issue ->
            Finding.of(
                host,
                DiskChecklist.DAMAGED_FILE,
                Level.ERROR,
                isNeeded ? issue.withNext(keepRunning) : issue));
  }

  private static Finding unchecked(String host, String unit, String why, AdviceStep atOwnRisk) {
    return Finding.error(
        host,
        DiskChecklist.DAMAGED_FILE,
        "the logs of " + unit + " were not checked: " + why,
        "if one is missing, the member would vote without the changes in it",
        Advice.when(Premise.CAUSE_REMOVED, AdviceStep.again())
            .or(Premise.LOSS_ACCEPTED, atOwnRisk, AdviceStep.again()));
  }

  private static DamagedFiles.Query query(
      String unit, List<String> directories, DamagedFiles.Occasion occasion) {
    return new DamagedFiles.Query(unit, directories, Segments.NONE, null, SEARCH_MILLIS, occasion);
  }

  /** Returns the files that a search finds; nothing if the host does not answer. */
  public static Optional<FileDamage> find(
      String host, DamagedFiles.Query query, NodeQueries nodeQueries) {
    return nodeQueries.ask(host, query).optional().flatMap(found -> of(host, query.unit(), found));
  }

  private static Optional<FileDamage> of(String host, String unit, DamagedFiles found) {
    return found.files().isEmpty()
        ? Optional.empty()
        : Optional.of(new FileDamage(host, unit, found.files()));
  }

  /** Describes a file with a member's id that the facts show to be damaged. */
  public static Finding ofIdentity(String host, String unit, String path) {
    DamagedFile file = new DamagedFile(path, "is empty or malformed", List.of(), null);
    return new FileDamage(host, unit, List.of(file)).finding();
  }

  public static Advice repair(String host) {
    return Advice.of(AdviceStep.run("rebuild", "--host", host));
  }

  public String seen() {
    return files.stream()
            .limit(SHOWN)
            .map(file -> file.path() + " " + file.problem())
            .collect(Collectors.joining("; "))
        + (files.size() > SHOWN ? "; and " + (files.size() - SHOWN) + " more files" : "");
  }

  public Finding finding() {
    return Finding.error(
        host, DiskChecklist.DAMAGED_FILE, seen(), unit + " cannot use such a file", repair(host));
  }
}
