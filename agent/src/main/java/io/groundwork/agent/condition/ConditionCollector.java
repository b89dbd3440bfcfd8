package io.groundwork.agent.condition;

import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.agent.condition.Condition.DirectoryContent;
import io.groundwork.agent.condition.Condition.Lookup;
import io.groundwork.agent.condition.Condition.Speed;
import io.groundwork.agent.facts.FactsCollector;
import io.groundwork.agent.facts.MacAddress;
import io.groundwork.agent.facts.ProcFiles;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Determines the condition of a node for preflight checks. Leaves nothing on the node. */
public final class ConditionCollector {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final int MOST_NAMES = 1000;

  /**
   * The top-level domain .invalid never exists (RFC 6761, section 6.4). A working resolver answers
   * immediately.
   */
  private static final String STRANGER = "groundwork-check.invalid";

  private static final List<String> KERNEL =
      List.of(
          "/sys/kernel/mm/transparent_hugepage/enabled",
          "/proc/sys/fs/nr_open",
          "/proc/sys/fs/file-max",
          "/proc/sys/vm/swappiness",
          "/proc/sys/vm/max_map_count",
          "/proc/sys/kernel/pid_max",
          "/proc/sys/kernel/threads-max");
  private static final List<String> KEEPERS =
      List.of("chronyd", "ntpd", "systemd-timesyn", "ntpsec");

  private final Path root;
  private final ProcFiles procFiles;
  private final CommandRunner commands;

  /** Creates a collector for the whole machine. */
  public ConditionCollector() {
    this(Path.of("/"), new SystemCommands());
  }

  /** Creates a collector whose paths are all below a directory, for tests. */
  public ConditionCollector(Path root, CommandRunner commands) {
    this.root = root;
    this.procFiles = new ProcFiles(root);
    this.commands = commands;
  }

  /** Collects everything in the request. Name lookups run in the background. */
  public Condition collect(ConditionRequest conditionRequest) throws IOException {
    NameLookups.Pending own = NameLookups.startLookup(procFiles.text("/proc/sys/kernel/hostname"));
    List<NameLookups.Pending> names = new ArrayList<>();
    conditionRequest.names().forEach(name -> names.add(NameLookups.startLookup(name)));
    NameLookups.Pending reverse = NameLookups.startReverseLookup(conditionRequest.address());
    NameLookups.Pending stranger = NameLookups.startLookup(STRANGER);
    Condition seen = collectWithoutLookups(conditionRequest);
    Lookup nonexistent = stranger.await(NameLookups.SLOW_MILLIS);
    return new Condition(
        own.await(NameLookups.LIMIT_MILLIS),
        NameLookups.await(names, Set.copyOf(conditionRequest.optionalNames()), nonexistent),
        reverse.await(nonexistent.answered() ? NameLookups.LIMIT_MILLIS : 0),
        nonexistent,
        seen.libc(),
        seen.mac(),
        seen.productId(),
        seen.kernelSettings(),
        seen.clockDaemons(),
        seen.isClockSynchronized(),
        seen.firewalls(),
        seen.foreignInstallations(),
        seen.directoryContents(),
        seen.diskSpeeds(),
        seen.packetFilter(),
        seen.clients(),
        seen.libraries(),
        seen.hardening(),
        seen.mounts());
  }

  /** Collects everything except name lookups. */
  private Condition collectWithoutLookups(ConditionRequest conditionRequest) throws IOException {
    Lookup none = new Lookup("", List.of(), 0, false);
    InstalledFirewalls installedFirewalls = new InstalledFirewalls(procFiles);
    List<Speed> speeds = new ArrayList<>();
    if (conditionRequest.measuresDisks()) {
      conditionRequest
          .dataDirectories()
          .forEach(place -> speeds.add(DiskSpeed.measure(root, place)));
    }
    return new Condition(
        none,
        List.of(),
        none,
        none,
        libc(),
        MacAddress.of(conditionRequest.address()),
        procFiles.text("/sys/class/dmi/id/product_uuid"),
        kernel(),
        clockDaemons(),
        procFiles.resolve("/run/systemd/timesync/synchronized").toFile().exists(),
        installedFirewalls.all(),
        new ForeignSoftware(procFiles).all(),
        insides(conditionRequest.dataDirectories()),
        speeds,
        installedFirewalls.filter(new LiveView(root, commands)),
        new IncomingConnections(procFiles).all(),
        SharedLibraries.collect(procFiles, commands),
        new HardeningDetector(procFiles, commands).detect(),
        new FactsCollector(root, commands).mounts());
  }

  private String libc() {
    try {
      CommandResult commandResult = commands.run(LIMIT, List.of("getconf", "GNU_LIBC_VERSION"));
      return commandResult.ok() ? commandResult.output().strip() : "";
    } catch (IOException e) {
      return ""; // Some systems do not have the program.
    }
  }

  private Map<String, String> kernel() {
    Map<String, String> values = new TreeMap<>();
    for (String path : KERNEL) {
      String value = procFiles.text(path);
      if (!value.isEmpty()) {
        values.put(path, value);
      }
    }
    return values;
  }

  /**
   * Finds running programs that set the clock. The kernel truncates program names to 15 characters.
   */
  private List<String> clockDaemons() {
    List<String> keepers = new ArrayList<>();
    String[] names = procFiles.resolve("/proc").toFile().list();
    for (String name : names == null ? new String[0] : names) {
      if (Character.isDigit(name.charAt(0))) {
        String program = procFiles.text("/proc/" + name + "/comm");
        if (KEEPERS.contains(program) && !keepers.contains(program)) {
          keepers.add(program);
        }
      }
    }
    keepers.sort(null);
    return keepers;
  }

  private List<DirectoryContent> insides(List<String> places) {
    List<DirectoryContent> insides = new ArrayList<>();
    for (String place : places) {
      File[] files = procFiles.resolve(place).toFile().listFiles(File::isDirectory);
      if (files != null) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < Math.min(MOST_NAMES, files.length); i++) {
          names.add(files[i].getName());
        }
        names.sort(null);
        insides.add(
            new DirectoryContent(place, names, FileLocks.isLocked(procFiles, place + "/.lock")));
      }
    }
    return insides;
  }

  /**
   * Reads from the kernel's lock table whether a process holds a lock on a file, without opening
   * the file.
   */
  private static final class FileLocks {

    static boolean isLocked(ProcFiles procFiles, String path) {
      String inode;
      try {
        inode = String.valueOf(Files.getAttribute(procFiles.resolve(path), "unix:ino"));
      } catch (IOException e) {
        return false; // The file does not exist.
      }
      for (String line : procFiles.lines("/proc/locks")) {
        // Example: 1: POSIX ADVISORY WRITE 812 fe:01:1835018 0 EOF
        List<String> words = ProcFiles.words(line);
        if (words.size() > 5 && words.get(5).endsWith(":" + inode)) {
          return true;
        }
      }
      return false;
    }

    private FileLocks() {}
  }
}
