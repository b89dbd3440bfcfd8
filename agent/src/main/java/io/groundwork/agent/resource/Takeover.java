package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.Systemctl;
import io.groundwork.agent.resource.takeover.FormerOwner;
import io.groundwork.agent.resource.takeover.FormerStart;
import io.groundwork.agent.resource.takeover.FormerStarters;
import io.groundwork.agent.resource.takeover.TakeoverRecord;
import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A former process that has made way for Groundwork's service: it has stopped, nothing starts it
 * again, its data belong to the service, and the service's paths are free. Every step can be
 * repeated, so a run that is killed anywhere is completed by the next one, or undone by {@link
 * HandBack}. {@link Confirmed} ends the take-over.
 *
 * @param user the service's user and group
 * @param directories the service's directories, without those for data
 * @param files the files that Groundwork writes for it, with its unit
 * @param log the file that the service logs to
 */
public record Takeover(
    TakeoverTarget target, String user, List<String> directories, List<String> files, String log)
    implements Resource {
  /** The aspect of the drift that says that the former process runs. */
  public static final String PROCESS = "process";

  /** The aspect of the drift that says that an earlier run was interrupted. */
  static final String PROGRESS = "progress";

  @Override
  public String id() {
    return "take-over by " + target.unit();
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofUnit(target.unit(), 0, List.of());
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    TakeoverRecord record = TakeoverRecord.read(node, target.unit());
    Drift.Collector drift = new Drift.Collector();
    if (record != null && record.progress() == TakeoverRecord.Progress.TAKEN_OVER) {
      return new Drift(record.starters().active(node, target.unit()));
    }
    FormerMemberSearch search = new FormerMemberSearch(node);
    if (record == null) {
      FormerMember member = search.member(target);
      FormerProcess process = requireRunning(member);
      TakeoverRecord planned = TakeoverRecord.of(node, Objects.requireNonNull(member), process);
      return new TakeoverReview(node, this, planned).drift(process, search.processes());
    }
    List<String> begun = record.data().places().stream().map(DataPlace::wanted).distinct().toList();
    if (!Set.copyOf(begun).equals(Set.copyOf(target.directories()))) {
      throw new IOException(
          "the take-over has begun with the data in "
              + String.join(", ", begun)
              + "; restore that in the inventory");
    }
    FormerProcess process = search.process(record);
    if (process != null) {
      drift.add(TakeoverReview.running(process));
    }
    if (record.progress() != TakeoverRecord.Progress.STOPPED) {
      drift.add(Difference.described(PROGRESS, "the interrupted take-over", "completed"));
    }
    return drift.drift();
  }

  private FormerProcess requireRunning(@Nullable FormerMember member) throws IOException {
    if (member == null || member.process() == null) {
      throw new IOException(
          "the process that "
              + target.unit()
              + " replaces has ended; start it the way it was started before");
    }
    return member.process();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String unit = target.unit();
    TakeoverRecord record = TakeoverRecord.read(node, unit);
    if (record != null && record.progress() == TakeoverRecord.Progress.TAKEN_OVER) {
      record.starters().disable(node, unit, true);
      return;
    }
    FormerMemberSearch search = new FormerMemberSearch(node);
    if (record == null) {
      FormerMember member = search.member(target);
      FormerProcess found = requireRunning(member);
      record = TakeoverRecord.of(node, Objects.requireNonNull(member), found);
    }
    FormerProcess process = search.process(record);
    if (process != null) {
      requireControl(process);
      record = record.with(record.starters().with(node, process, search.processes()));
    }
    record = record.with(TakeoverRecord.Progress.STOPPING).save(node);
    record.starters().disable(node, unit, Systemctl.isGroundworks(node, unit));
    if (process != null) {
      FormerStart.stop(node, process);
    }
    FormerStarters.release(node, record.start().unit(), unit);
    requireStopped(node, record);
    Map<String, FormerOwner> exposed = ExposureSearch.find(node, this, record);
    record = record.with(record.closed().with(node, exposed.keySet())).save(node);
    for (Map.Entry<String, FormerOwner> entry : exposed.entrySet()) {
      entry.getValue().restore(node, entry.getKey());
    }
    record.data().take(node, user);
    // Directories first: the files below a link are the former installation's own.
    record = record.with(record.names().withDirectories(node, directories)).save(node);
    record.names().free(node);
    record =
        record.with(record.names().with(node, paths(node, record)).withProtected(node)).save(node);
    record.names().free(node);
    Systemctl.reload(node);
    record.with(TakeoverRecord.Progress.STOPPED).save(node);
  }

  /** The plan has refused such a parent, but the process may have been restarted since. */
  private static void requireControl(FormerProcess process) throws IOException {
    FormerStarter.Parent parent = process.starter(FormerStarter.Parent.class);
    if (parent != null) {
      throw new IOException(
          parent.description() + " would start the former process again: " + parent.obstacle());
    }
  }

  /** Fails if something has started the former process again. */
  private static void requireStopped(NodeView node, TakeoverRecord record) throws IOException {
    FormerProcess again = new FormerMemberSearch(node).process(record);
    if (again != null) {
      throw new IOException(runsAgain(again) + "; keep that from starting it");
    }
  }

  /** Says that something has started the former process again. */
  public static String runsAgain(FormerProcess process) {
    return "the former process runs again, as process "
        + process.pid()
        + ", started by "
        + FormerMember.startedBy(process);
  }

  /** Returns the paths that must be free. Files among the data, such as an id, stay in use. */
  List<String> paths(NodeView node, TakeoverRecord record) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String path : files) {
      PathStatus status = node.stat(path);
      if (!record.data().contains(path) || (status != null && status.isLink())) {
        paths.add(path);
      }
    }
    for (String suffix : List.of(".d", ".wants", ".requires")) {
      paths.add(FormerStarters.UNITS + "/" + target.unit() + suffix);
    }
    String packaged = "/usr/lib/systemd/system/" + target.unit() + ".d";
    if (node.stat(packaged) != null) {
      paths.add(packaged);
    }
    PathStatus written = node.stat(log);
    Account account = node.user(user);
    if (written != null && (account == null || written.uid() != account.uid())) {
      paths.add(log);
    }
    return paths;
  }

  /**
   * A take-over whose service has passed its gates. They may have been answered by a former process
   * that came back, so it also checks that none runs.
   *
   * @param unit for example kafka.service
   */
  public record Confirmed(String unit) implements Resource {
    @Override
    public String id() {
      return "end of the take-over by " + unit;
    }

    @Override
    public boolean isLeft(RevertContext context) {
      return false;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      TakeoverRecord record = TakeoverRecord.read(node, unit);
      return record != null && record.progress() == TakeoverRecord.Progress.TAKEN_OVER
          ? Drift.NONE
          : Drift.described(
              "confirmed",
              "not yet",
              "once " + unit + " is healthy; otherwise the former process starts again");
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      TakeoverRecord record = TakeoverRecord.read(node, unit);
      if (record == null || record.progress() != TakeoverRecord.Progress.STOPPED) {
        throw new IOException("the former process has not made way for " + unit);
      }
      requireStopped(node, record);
      if (!Systemctl.isGroundworks(node, unit)) {
        throw new IOException(
            "another program has replaced the file of "
                + unit
                + "; keep it from managing that unit");
      }
      record.with(TakeoverRecord.Progress.TAKEN_OVER).save(node);
    }
  }
}
