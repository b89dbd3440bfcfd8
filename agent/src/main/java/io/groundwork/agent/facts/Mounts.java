package io.groundwork.agent.facts;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Reads the mounted file systems that are relevant for space. Network file systems are listed
 * without their sizes, since a query would block if the server is down. Java cannot count inodes,
 * so one stat(1) process counts them for all file systems.
 */
final class Mounts {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final String SIZE_OF = "size of ";
  private static final Set<String> LOCAL =
      Set.of(
          "ext2",
          "ext3",
          "ext4",
          "xfs",
          "btrfs",
          "zfs",
          "f2fs",
          "jfs",
          "reiserfs",
          "vfat",
          "overlay",
          "tmpfs",
          "ramfs",
          "virtiofs",
          "9p");
  private static final Set<String> NETWORK =
      Set.of("nfs", "nfs4", "cifs", "smb3", "ceph", "glusterfs", "fuse.glusterfs", "fuse.sshfs");

  private static final Set<String> IMAGES = Set.of("squashfs", "iso9660", "erofs");

  private final ProcFiles procFiles;
  private final CommandRunner commands;
  private final Map<String, List<String>> fields = new LinkedHashMap<>();
  private final List<String> local = new ArrayList<>();
  private List<String> inodes = List.of();

  Mounts(ProcFiles procFiles, CommandRunner commands) {
    this.procFiles = procFiles;
    this.commands = commands;
    readTable();
  }

  private void readTable() {
    for (String line : procFiles.lines("/proc/self/mountinfo")) {
      List<String> words = ProcFiles.words(line);
      int dash = words.indexOf("-");
      if (dash > 5 && words.size() > dash + 2) {
        String type = words.get(dash + 1);
        String path = unescaped(words.get(4));
        if (isLocal(words) || NETWORK.contains(type) || isFuse(type, path)) {
          // If several file systems are mounted on a path, the last one is visible.
          fields.put(path, words);
        }
      }
    }
    fields.forEach((path, words) -> {
      if (isLocal(words)) {
        local.add(path);
      }
    });
  }

  /** Any file system on a disk counts, except the read-only images of snaps and the like. */
  private static boolean isLocal(List<String> words) {
    String type = type(words);
    return LOCAL.contains(type)
        || (words.get(words.indexOf("-") + 2).startsWith("/dev/")
            && !IMAGES.contains(type)
            && !type.startsWith("fuse"));
  }

  /** Such a file system can hang like one on the network, so its size is not asked either. */
  private static boolean isFuse(String type, String path) {
    return type.startsWith("fuse") && !path.matches("/(proc|sys|run)/.*");
  }

  /** Adds the free inodes to the mounts. */
  void countInodes() {
    if (local.isEmpty()) {
      return;
    }
    List<String> argv = new ArrayList<>(List.of("stat", "-f", "-c", "%d", "--"));
    local.forEach(path -> argv.add(procFiles.resolve(path).toString()));
    try {
      CommandResult commandResult = commands.run(LIMIT, argv);
      List<String> counts = ProcFiles.words(commandResult.output());
      // stat fails if a mount is not accessible. Its output then cannot be assigned to mounts, and
      // is ignored.
      inodes = commandResult.ok() && counts.size() == local.size() ? counts : List.of();
    } catch (IOException e) {
      // Unknown, reported as -1.
      inodes = List.of();
    }
  }

  List<Facts.Mount> all() throws IOException {
    Map<String, Callable<Facts.Mount>> reads = new LinkedHashMap<>();
    fields.forEach(
        (path, words) -> reads.put(SIZE_OF + path, () -> mount(path, words, local.indexOf(path))));
    TimedReads<Facts.Mount> results = new TimedReads<>(reads, TimedReads.LIMIT);
    List<Facts.Mount> mounts = new ArrayList<>();
    for (var each : fields.entrySet()) {
      mounts.add(
          results
              .result(SIZE_OF + each.getKey())
              .orElseGet(() -> mount(each.getKey(), each.getValue(), -1)));
    }
    return mounts;
  }

  /**
   * @param index among the local file systems; -1 leaves the sizes unknown
   */
  private Facts.Mount mount(String path, List<String> words, int index) {
    int dash = words.indexOf("-");
    Set<String> options = new LinkedHashSet<>(List.of(words.get(5).split(",", -1)));
    if (words.size() > dash + 3) {
      options.addAll(List.of(words.get(dash + 3).split(",", -1)));
    }

    File file = procFiles.resolve(path).toFile();
    boolean asked = index >= 0;
    return new Facts.Mount(
        path,
        type(words),
        unescaped(words.get(dash + 2)),
        List.copyOf(options),
        asked ? file.getUsableSpace() : -1,
        asked ? file.getTotalSpace() : -1,
        asked && index < inodes.size() ? Long.parseLong(inodes.get(index)) : -1);
  }

  private static String type(List<String> words) {
    return words.get(words.indexOf("-") + 1);
  }

  /** Decodes blanks, which the kernel writes as a backslash and three octal digits. */
  private static String unescaped(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    StringBuilder plain = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '\\' && i + 3 < text.length()) {
        plain.append((char) Integer.parseInt(text.substring(i + 1, i + 4), 8));
        i += 3;
      } else {
        plain.append(text.charAt(i));
      }
    }
    return plain.toString();
  }
}
