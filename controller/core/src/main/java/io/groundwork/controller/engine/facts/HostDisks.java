package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the paths of hosts that cannot be read, and the system disks that are full or read-only.
 */
public record HostDisks(RunContext context, PlanContext hosts) {
  private static final String DISKS = "disks";

  /** Returns a line for each unreadable path, but none for what lies below it. */
  public List<StatusLine> unreadable() {
    List<StatusLine> lines = new ArrayList<>();
    hosts
        .facts()
        .forEach((host, facts) -> {
          List<String> named = new ArrayList<>();
          for (UnreadablePath each : facts.unreadable()) {
            if (named.stream().noneMatch(each::isIn)) {
              named.add(each.path());
              String subject =
                  switch (each.cause()) {
                    case DEAD -> "dead disk";
                    case HANGING -> "hanging disk";
                    case TOO_LARGE, INVALID_NAME, OTHER -> "unreadable";
                  };
              lines.add(
                  new StatusLine(DISKS, host, subject, Level.ERROR, each.why())
                      .withKind(
                          each.cause() == UnreadablePath.Cause.DEAD
                              ? StatusKind.DEAD_DISK
                              : StatusKind.DISK)
                      .followedBy(new SessionException.DiskException(host, each).nextStep()));
            }
          }
        });
    return lines;
  }

  /**
   * Returns a line for each file system with records, logs or temporary files that needs attention.
   *
   * @param data the data disks, which have their own lines
   */
  public List<StatusLine> systemDisks(List<DataDiskUsage.Usage> data) {
    return HostExecutor.awaitAll(
            hosts.inventory().hosts().values().stream()
                .filter(host ->
                    hosts.facts().containsKey(host.name())
                        && context.changeableHosts().contains(host.name()))
                .map(host -> context.executor().start(() -> systemDisks(host, data)))
                .toList())
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the places of a host's records, logs and temporary files. */
  public static Set<String> systemPaths(Host host) {
    Set<String> paths = new LinkedHashSet<>(List.of("/etc", RecordStore.FOLDER));
    LogSettings.on(host).keySet().forEach(name -> paths.add(LogFile.directoryOf(host, name)));
    for (String parent :
        List.of("/var/log/", "/var/cache/", "/var/lib/", "/opt/groundwork-cache/")) {
      host.roles().forEach(role -> paths.add(parent + role));
    }
    return paths;
  }

  private List<StatusLine> systemDisks(Host host, List<DataDiskUsage.Usage> data) {
    Set<String> paths = systemPaths(host);
    paths.removeIf(hosts.facts(host)::isUnreadable);
    Set<String> mountPoints = new HashSet<>();
    data.stream()
        .filter(each -> each.host().equals(host.name()))
        .flatMap(each -> Stream.ofNullable(each.disk()))
        .forEach(disk -> mountPoints.add(disk.mountPoint()));
    List<StatusLine> lines = new ArrayList<>();
    for (DataDiskUsage.Usage each :
        DataDiskUsage.measure(context.sessionPool(), host.name(), paths)) {
      Answer.Disk disk = each.disk();
      if (each.level() != Level.PASS && (disk == null || mountPoints.add(disk.mountPoint()))) {
        boolean works = disk != null && disk.isWritable() && each.percent() < 100;
        lines.add(
            new StatusLine(
                    DISKS,
                    host.name(),
                    "system disk",
                    works ? Level.WARNING : Level.ERROR,
                    each.text())
                .withKind(StatusKind.DISK)
                .withNextStep(DataDiskUsage.NEXT_STEP));
      }
    }
    return lines;
  }

  /** Returns the hosts with a disk on which a service may be unable to close its files. */
  public Set<String> failed() {
    List<DataDiskUsage.Usage> data = DataDiskUsage.measure(context, hosts);
    Set<String> failed = new TreeSet<>();
    data.stream()
        .filter(each -> each.level() == Level.ERROR)
        .forEach(each -> failed.add(each.host()));
    Stream.concat(unreadable().stream(), systemDisks(data).stream())
        .filter(line -> line.level() == Level.ERROR)
        .forEach(line -> failed.add(Objects.requireNonNull(line.host())));
    return failed;
  }
}
