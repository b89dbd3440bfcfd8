package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.facts.Facts.Mount;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.inventory.Host;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;

/** Finds the file system of a path in the facts, and checks whether it is suitable for data. */
public final class PathFileSystem {
  private static final Set<String> NETWORK =
      Set.of("nfs", "nfs4", "cifs", "smb3", "9p", "fuse.sshfs");

  private static final Set<String> MEMORY = Set.of("tmpfs", "ramfs");

  /**
   * A file system with less free space counts as full: not even a file's first block can be
   * written.
   */
  public static final long FULL = 1 << 20;

  private PathFileSystem() {}

  /** Returns the mount that contains a path, whether or not the path exists. */
  public static Optional<Mount> findMount(Facts facts, String path) {
    String real = withoutLinks(facts, path);
    return facts.mounts().stream()
        .filter(m -> isWithin(real, m.path()))
        .max(Comparator.comparingInt(m -> m.path().length()));
  }

  /** Follows the last link in a path that the facts know. */
  public static String withoutLinks(Facts facts, String path) {
    for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
      String target = facts.answer(new PathState(path.substring(0, end))).linkTarget().orElse("");
      if (target.startsWith("/")) {
        return target + path.substring(end);
      }
    }
    return path;
  }

  /**
   * Checks the type and the free space of a data directory's file system.
   *
   * @param atLeast bytes that an empty data directory needs
   */
  public static void checkDataDirectory(
      Findings findings, Host host, Facts facts, String path, long atLeast) {
    HostCheck check = new HostCheck(findings, host.name(), DiskChecklist.DATA_PLACE);
    Optional<Mount> mount = findMount(facts, path);
    String type = mount.map(Mount::type).orElse("");
    if (NETWORK.contains(type)) {
      check.error(
          path + " is on " + type,
          "network file systems do not guarantee locks and write order, so data can be lost",
          "Use a local disk.");
      return;
    }
    if (MEMORY.contains(type)) {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          DiskChecklist.DATA_PLACE,
          path + " is on " + type,
          "the file system is in memory: a reboot deletes all data there",
          "Use a local disk.");
    } else if (isWithin(path, "/tmp") || isWithin(path, "/var/tmp")) {
      check.warning(
          path + " is in a directory that is cleaned up regularly",
          "files there are deleted at a reboot, or after some days",
          "Use a local disk.");
    }
    mount.ifPresent(m -> examineSpace(check, facts, path, atLeast, m));
  }

  /** Checks whether a reboot deletes what is at a path. */
  public static boolean isEmptiedAtBoot(Facts facts, String path) {
    return isWithin(withoutLinks(facts, path), "/tmp")
        || findMount(facts, path).filter(mount -> MEMORY.contains(mount.type())).isPresent();
  }

  /**
   * Checks whether the file system of a path allows executables; true if that is unknown.
   *
   * @param path of libraries or programs
   */
  public static boolean allowsPrograms(Facts facts, String path) {
    return findMount(facts, path).stream().noneMatch(m -> m.options().contains("noexec"));
  }

  /** Describes the file system of a path if it is full; empty if there is space. */
  private static String describeFullDisk(Facts facts, String path) {
    return findMount(facts, path)
        .filter(PathFileSystem::isFull)
        .map(m ->
            path + ": " + megabytes(m.free()) + " free on " + m.path() + " (" + m.source() + ")")
        .orElse("");
  }

  /** Free space is unknown (negative) for network file systems, which do not count as full. */
  private static boolean isFull(Mount mount) {
    return mount.free() >= 0 && mount.free() < FULL;
  }

  private static void examineSpace(
      HostCheck check, Facts facts, String path, long atLeast, Mount mount) {
    String seen = path + ": " + megabytes(mount.free()) + " free on " + mount.path();
    FileFact there = facts.file(path);
    if (mount.free() < 0) {
      check.pass(path + " is on " + mount.type() + ", whose free space is not asked");
    } else if (mount.free() >= atLeast) {
      check.pass(seen);
    } else if (isFull(mount)) {
      check.error(
          describeFullDisk(facts, path),
          "the disk is full: a service with data there cannot write, and does not start; a shorter retention or remove --topic frees a broker's disk (docs/runbooks/runbook-disk.md)",
          Advice.of(HostTask.ENLARGE_DISK.on(check.host(), path), AdviceStep.again()));
    } else if (there != null && !there.entries().isEmpty()) {
      check.warning(seen, "the service will need more space soon", "Free some space.");
    } else {
      check.error(
          seen,
          "at least " + megabytes(atLeast) + " of free space is needed",
          "Free some space, or set another path.");
    }
  }

  /** Formats bytes as MiB. */
  public static String megabytes(long bytes) {
    return (bytes >> 20) + " MiB";
  }

  public static boolean isWithin(String path, String directory) {
    return directory.equals("/") || path.equals(directory) || path.startsWith(directory + "/");
  }
}
