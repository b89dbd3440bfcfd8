package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.data.DiskWait;
import io.groundwork.agent.data.ServerLog;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes the log file that a service writes in addition to its journal.
 *
 * @param megabytes size at which the file is rotated
 * @param levels by logger, with {@link #ROOT}
 */
public record LogFile(
    String directory, int megabytes, Map<String, String> levels, LogSettings settings) {
  public static final String ROOT = "root";

  private static final String NAME = "/server.log";
  private static final int USUAL_MEGABYTES = 50;
  private static final int SMALL_MEGABYTES = 10;

  /** Hardened systems give /var/log 1 GiB. */
  private static final long SMALL_FILE_SYSTEM = 4L << 30;

  /** The newer formats come first, because an upgrade leaves the former file. */
  private static final List<String> CONFIGURATIONS =
      List.of("log4j2.yaml", "logback.xml", "log4j.properties");

  private static final Pattern WRITTEN_SIZE =
      Pattern.compile(
          "(?s)Written by Groundwork.*\\b(" + USUAL_MEGABYTES + "|" + SMALL_MEGABYTES + ")MB");

  public static String pathOf(Host host, String service) {
    return directoryOf(host, service) + NAME;
  }

  public static String directoryOf(Host host, String service) {
    String directory = LogSettings.of(host, service).directory();
    return directory == null ? "/var/log/" + service : directory;
  }

  /** Returns the facts that a service's logging depends on. */
  public static List<FactRequest<?>> requests(Host host, String service) {
    List<FactRequest<?>> requests = PathState.of(configurations(service));
    if (LogSettings.of(host, service).directory() != null) {
      requests.addAll(PathState.of(List.of(pathOf(host, service))));
      requests.add(closedAncestors(service, directoryOf(host, service)));
      requests.addAll(UnitSandbox.requests(service + ".service", List.of(pathOf(host, service))));
    }
    return requests;
  }

  /** Returns the request for what keeps a service from its logs. Controllers run as brokers do. */
  public static FactRequest.ClosedAncestors closedAncestors(String service, String directory) {
    return new FactRequest.ClosedAncestors(service.replace("-controller", ""), directory);
  }

  /** Returns the logging configurations that a service may have. */
  public static List<String> configurations(String service) {
    return CONFIGURATIONS.stream().map(name -> "/etc/" + service + "/" + name).toList();
  }

  /**
   * Returns the log file of a service. The default size fits its file system; an installed service
   * keeps it, because another one would restart it.
   */
  public static LogFile of(Host host, String service, Facts facts) {
    LogSettings settings = LogSettings.of(host, service);
    boolean isSmall =
        mount(host, service, facts).filter(each -> each.size() < SMALL_FILE_SYSTEM).isPresent();
    int megabytes =
        configurations(service).stream()
            .flatMap(path -> facts.smallText(path).stream())
            .flatMap(text -> WRITTEN_SIZE.matcher(text).results())
            .map(size -> Integer.parseInt(size.group(1)))
            .findFirst()
            .orElse(isSmall ? SMALL_MEGABYTES : USUAL_MEGABYTES);
    Map<String, String> levels = new TreeMap<>(Map.of(ROOT, "INFO"));
    settings.levels().forEach((logger, level) -> levels.put(logger, level.name()));
    int size = settings.size() == null ? megabytes : settings.size().megabytes();
    return new LogFile(directoryOf(host, service), size, levels, settings);
  }

  public String path() {
    return directory + NAME;
  }

  /** Returns the size for a configuration. One that is set must not pass for a default later. */
  public String sizeText() {
    boolean isLikeDefault = megabytes == USUAL_MEGABYTES || megabytes == SMALL_MEGABYTES;
    return settings.size() != null && isLikeDefault ? (megabytes << 10) + "KB" : megabytes + "MB";
  }

  /** Returns the names of the loggers that have a level, without the root. */
  public List<String> loggers() {
    return levels.keySet().stream().filter(logger -> !logger.equals(ROOT)).toList();
  }

  /** Returns the options for the GC log in a feature release of Java; none without that log. */
  public List<String> gcOptions(int java) {
    String options =
        java > 8
            ? "-Xlog:gc*:file=%s/gc.log:time,tags:filecount=%d,filesize=%dM"
            : "-Xloggc:%s/gc.log -XX:+PrintGCDetails -XX:+PrintGCDateStamps -XX:+UseGCLogFileRotation -XX:NumberOfGCLogFiles=%d -XX:GCLogFileSize=%dM";
    return settings.gc()
        ? List.of(options.formatted(directory, settings.keep(), megabytes).split(" ", -1))
        : List.of();
  }

  /** Returns the unit's line that names another directory to the data guard and the diagnosis. */
  public List<String> unitLines() {
    return settings.directory() == null ? List.of() : List.of(ServerLog.UNIT_LINE + path());
  }

  /**
   * Returns the lines with which a unit requires the disks of its data and logs. Without them, a
   * boot with a missing disk would start the service on the empty directory below the mount point.
   * The data guard's drop-in starts the {@link DiskWait} only for data disks, so logs add it here.
   */
  public List<String> mountLines(String unit, List<String> data) {
    String required = "RequiresMountsFor=" + String.join(" ", data);
    return settings.directory() == null
        ? List.of(required)
        : List.of(required + " " + directory, "Wants=" + new DiskWait(unit).name());
  }

  /** Returns the paths that the sandbox must leave writable. */
  public List<String> writtenWith(List<String> data) {
    return settings.directory() == null
        ? data
        : Stream.concat(data.stream(), Stream.of(path())).toList();
  }

  private long mostBytes() {
    return (megabytes * (settings.keep() + 1L) * (settings.gc() ? 2 : 1)) << 20;
  }

  /** Warns of services whose logs together can take more than half of their file system. */
  public static void check(HostCheck check, Host host, Facts facts) {
    Map<Facts.Mount, List<String>> byMount = new LinkedHashMap<>();
    for (String service : LogSettings.on(host).keySet()) {
      mount(host, service, facts)
          .ifPresent(
              mount -> byMount.computeIfAbsent(mount, key -> new ArrayList<>()).add(service));
    }
    byMount.forEach((mount, sharing) -> {
      long bytes = sharing.stream().mapToLong(each -> of(host, each, facts).mostBytes()).sum();
      if (bytes > mount.size() / 2) {
        check.warning(
            "the logs of %s can grow to %s, and %s has %s"
                .formatted(
                    String.join(", ", sharing),
                    PathFileSystem.megabytes(bytes),
                    mount.path(),
                    PathFileSystem.megabytes(mount.size())),
            "other files may find no room",
            "Lower logging.size or logging.keep, set logging.directory, or enlarge the file system.");
      }
    });
  }

  private static Optional<Facts.Mount> mount(Host host, String service, Facts facts) {
    return PathFileSystem.findMount(facts, pathOf(host, service)).filter(mount -> mount.size() > 0);
  }
}
