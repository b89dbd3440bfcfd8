package io.groundwork.controller.engine.facts;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Measures the disks that hold the data directories, as df on their hosts does. */
public final class DataDiskUsage {
  /** What to do about a disk that needs attention. */
  public static final String NEXT_STEP =
      "Check the disk with df and dmesg on the host. If it is full, free some space or use a larger one.";

  private static final int FULL_PERCENT = 95;
  private static final int ALMOST_FULL_PERCENT = 85;
  private static final int DISK_MILLIS = 10_000;

  private DataDiskUsage() {}

  /**
   * The state of the disk of one directory; several may be on the same disk.
   *
   * @param percent how full it is, in bytes or in inodes, whichever is more
   * @param disk null if the host's disks cannot be measured
   */
  public record Usage(
      String host, Level level, int percent, String text, Answer.@Nullable Disk disk) {
    /** Returns the finding for a disk that needs attention. */
    public Finding finding() {
      return new Finding(
          host,
          DiskChecklist.DISK_USAGE,
          level,
          text,
          "a service that cannot write stops, or takes the directory offline",
          NEXT_STEP,
          false);
    }
  }

  /** Returns the state of each existing data directory on the selected hosts. */
  public static List<Usage> measure(RunContext context, PlanContext planContext) {
    Map<String, Set<String>> directories = new TreeMap<>();
    for (Component component : context.components()) {
      for (Host host : context.selectedHosts(planContext, component)) {
        component.requirements(planContext.inventory(), host).writtenDirectories().stream()
            .filter(path -> !planContext.facts(host).isUnreadable(path))
            .forEach(path ->
                directories.computeIfAbsent(host.name(), h -> new LinkedHashSet<>()).add(path));
      }
    }
    List<CompletableFuture<List<Usage>>> hosts = new ArrayList<>();
    directories.forEach((host, paths) ->
        hosts.add(context.executor().start(() -> measure(context.sessionPool(), host, paths))));
    return HostExecutor.awaitAll(hosts).stream().flatMap(List::stream).toList();
  }

  static List<Usage> measure(NodeQueries nodeQueries, String host, Set<String> paths) {
    QueryResult<Answer.Disks> disks =
        nodeQueries.ask(host, new NodeQuery.DiskUsage(List.copyOf(paths), DISK_MILLIS));
    return disks.isAnswered()
        ? disks.answer().disks().stream().map(disk -> usage(host, disk)).toList()
        : List.of(
            new Usage(host, Level.ERROR, 0, "the disks cannot be measured: " + disks.why(), null));
  }

  static Usage usage(String host, Answer.Disk disk) {
    int bytes = percent(disk.used(), disk.free());
    int inodes =
        disk.inodes() == 0 ? 0 : percent(disk.inodes() - disk.freeInodes(), disk.freeInodes());
    int percent = Math.max(bytes, inodes);
    String text =
        disk.directory() + " is " + bytes + " % full, " + Format.bytes(disk.free()) + " free";
    if (inodes >= ALMOST_FULL_PERCENT) {
      text += "; " + inodes + " % of the inodes are used";
    }
    if (!disk.isWritable()) {
      return new Usage(
          host, Level.ERROR, percent, text + "; " + disk.mountPoint() + " is read-only", disk);
    }
    Level level =
        percent >= FULL_PERCENT
            ? Level.ERROR
            : percent >= ALMOST_FULL_PERCENT ? Level.WARNING : Level.PASS;
    return new Usage(host, level, percent, text, disk);
  }

  /** Rounds up, as df does. */
  private static int percent(long used, long free) {
    return used <= 0 ? 0 : (int) Math.ceil(100.0 * used / ((double) used + free));
  }
}
