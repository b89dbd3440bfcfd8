package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.Speed;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.Mount;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.controller.component.shared.setting.LogRules;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the file systems that will be written to: permissions, free space, inodes, speed. */
final class DiskChecks {
  private static final List<String> SYSTEM =
      List.of("/etc", "/opt", "/var/lib", "/var/log", "/var/cache");

  /** File systems without a fixed number of inodes. */
  private static final Set<String> WITHOUT_INODES = Set.of("btrfs", "zfs", "vfat", "9p");

  /** Minimum of free inodes; a JDK and Kafka have some hundred files each. */
  private static final long FEWEST_INODES = 10_000;

  private static final long SLOW_SYNC_MICROS = 50_000;
  private static final long SLOW_BYTES = 20L << 20;

  private DiskChecks() {}

  static void check(
      PlanContext planContext,
      Host host,
      Condition condition,
      Collection<Component> components,
      Findings findings) {
    Facts facts = planContext.facts(host);
    List<String> data = new ArrayList<>();
    for (Component component : components) {
      if (host.has(component.schema().name())) {
        HostRequirements needs = component.requirements(planContext.inventory(), host);
        data.addAll(needs.writtenDirectories());
      }
    }
    List<String> all = new ArrayList<>(SYSTEM);
    all.addAll(data);
    for (Map.Entry<String, LogSettings> log : LogSettings.on(host).entrySet()) {
      String path = log.getValue().directory();
      if (path != null) {
        all.add(path);
        HostCheck check = new HostCheck(findings, host.name(), DiskChecklist.LOG_DIRECTORY);
        LogRules.preflight(check, facts, log.getKey(), path);
        LogRules.checkOwner(check, facts, host, log.getKey(), data);
      }
    }
    writable(new HostCheck(findings, host.name(), DiskChecklist.WRITABLE), facts, all);
    inodes(new HostCheck(findings, host.name(), DiskChecklist.INODES), facts, condition, all);
    LogFile.check(new HostCheck(findings, host.name(), DiskChecklist.LOG_SPACE), host, facts);
    if (host.has("jdk")) {
      temporary(new HostCheck(findings, host.name(), ProgramChecklist.TMP_EXEC), facts);
    }
    for (Speed speed : condition.diskSpeeds()) {
      speed(new HostCheck(findings, host.name(), DiskChecklist.DISK_SPEED), speed);
    }
  }

  private static void writable(HostCheck check, Facts facts, List<String> places) {
    List<String> readOnly =
        places.stream()
            .filter(p ->
                PathFileSystem.findMount(facts, p).stream()
                    .anyMatch(m -> m.options().contains("ro")))
            .toList();
    if (readOnly.isEmpty()) {
      check.pass(String.join(", ", places));
    } else {
      check.error(
          String.join(", ", readOnly) + " cannot be written to: mounted read-only",
          "install needs to write there",
          "Remount it read-write. If it became read-only by itself, it has errors: see dmesg.");
    }
  }

  private static void inodes(
      HostCheck check, Facts facts, Condition condition, List<String> places) {
    List<String> few = new ArrayList<>();
    for (String place : places) {
      PathFileSystem.findMount(facts, place)
          .flatMap(found ->
              condition.mounts().stream().filter(m -> m.path().equals(found.path())).findFirst())
          .filter(m -> !WITHOUT_INODES.contains(m.type()))
          .filter(m -> m.freeInodes() >= 0 && m.freeInodes() < FEWEST_INODES)
          .map(DiskChecks::inodes)
          .filter(words -> !few.contains(words))
          .ifPresent(few::add);
    }
    if (few.isEmpty()) {
      check.pass("enough free inodes on all file systems");
    } else {
      check.error(
          String.join("; ", few),
          "every new file needs an inode, however much space is free",
          "Delete small files there, or recreate the file system with more inodes.");
    }
  }

  private static String inodes(Mount mount) {
    return mount.freeInodes() + " inodes free on " + mount.path();
  }

  private static void temporary(HostCheck check, Facts facts) {
    if (PathFileSystem.allowsPrograms(facts, "/tmp")) {
      check.pass("programs can run from /tmp");
    } else {
      check.warning(
          "/tmp is mounted noexec",
          "the libraries for snappy and zstd cannot be loaded from there: services have their own"
              + " java.io.tmpdir, but tools that you run by hand do not",
          "If Kafka's tools use compression, run them with KAFKA_OPTS=-Djava.io.tmpdir=DIRECTORY.");
    }
  }

  private static void speed(HostCheck check, Speed speed) {
    String seen =
        speed.path()
            + ": "
            + PathFileSystem.megabytes(speed.bytesPerSecond())
            + "/s, "
            + speed.syncMicros() / 1000.0
            + " ms to sync a small write";
    if (!speed.error().isEmpty()) {
      check.pass(speed.path() + " was not measured: " + speed.error());
    } else if (speed.syncMicros() > SLOW_SYNC_MICROS || speed.bytesPerSecond() < SLOW_BYTES) {
      check.warning(
          seen,
          "ZooKeeper syncs every write to disk before it answers, and Kafka needs throughput",
          "Use a faster disk, or one that is not shared.");
    } else {
      check.pass(seen);
    }
  }
}
