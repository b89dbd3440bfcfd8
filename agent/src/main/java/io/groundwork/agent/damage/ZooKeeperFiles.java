package io.groundwork.agent.damage;

import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.data.TransactionLog;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Fallback;
import io.groundwork.agent.query.DamagedFiles.Part;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Adler32;

/**
 * Finds the files that stop a member of ZooKeeper. It loads the newest snapshot that it can read,
 * and the transaction logs from there on. A log that is only cut short does not stop it.
 *
 * @param directories its data directory, and then that of the transaction logs if that differs
 * @param isRunning whether to look at the open files of its process, too
 */
record ZooKeeperFiles(DataFiles files, List<String> directories, boolean isRunning) {
  private static final String VERSION = "version-2";
  private static final Pattern SNAPSHOT =
      Pattern.compile("snapshot\\.([0-9a-f]{1,15})(\\.gz|\\.snappy)?");
  private static final QuorumLogs NOTED = new QuorumLogs("zookeeper.service");
  private static final int SEAL_BYTES = 13;

  List<DamagedFile> find() throws IOException {
    String data = directories.get(0);
    String logs = directories.get(directories.size() - 1);
    Part id = new Part(data, "myid", Content.IDENTITY);
    List<DamagedFile> found = new ArrayList<>();
    Fallback noId = new Fallback.Without(List.of(id.path()));
    files
        .textProblem(id.path(), text -> text.strip().matches("[0-9]+"))
        .ifPresent(problem -> found.add(new DamagedFile(id.path(), problem, List.of(id), noId)));
    NavigableMap<Long, String> snapshots = byZxid(data, SNAPSHOT);
    NavigableMap<Long, String> transactions = byZxid(logs, TransactionLog.NAME);
    long zxid = Math.max(last(snapshots), last(transactions));
    found.addAll(epochs(data, zxid >> 32));
    List<DamagedFile> unreadable = new ArrayList<>();
    long loaded = 0;
    for (Map.Entry<Long, String> each : snapshots.descendingMap().entrySet()) {
      Optional<String> problem = snapshotProblem(each.getValue());
      if (problem.isEmpty()) {
        unreadable.clear();
        loaded = Objects.requireNonNullElse(transactions.floorKey(each.getKey()), 0L);
        break;
      }
      unreadable.add(new DamagedFile(each.getValue(), problem.get(), all(id, logs, data), null));
    }
    found.addAll(unreadable);
    for (String name : gaps()) {
      if (Long.parseLong(name.substring("log.".length()), 16) >= loaded) {
        found.add(
            new DamagedFile(
                logs + "/" + VERSION + "/" + name,
                "is missing, with transactions that the snapshot may lack",
                all(id, data, logs),
                new Fallback.Without(List.of(NOTED.file()))));
      }
    }
    for (String log : transactions.tailMap(loaded).values()) {
      files
          .problemInTime(log, ZooKeeperFiles::logProblem)
          .ifPresent(text -> found.add(new DamagedFile(log, text, all(id, data, logs), null)));
    }
    return found;
  }

  /**
   * Returns the names of the missing logs that the member needs. A stopped one without any log may
   * copy from a leader. One with a gap would keep the gap.
   */
  List<String> gaps() throws IOException {
    String logs = directories.get(directories.size() - 1);
    Set<String> needed = new LinkedHashSet<>(isRunning ? files.deletedWhileOpen(NOTED) : List.of());
    NavigableMap<Long, String> present = byZxid(logs, TransactionLog.NAME);
    NavigableMap<Long, String> snapshots = byZxid(directories.get(0), SNAPSHOT);
    if (!present.isEmpty()) {
      needed.addAll(files.needed(NOTED, snapshots.values(), logs + "/" + VERSION));
    }
    needed.removeAll(Set.copyOf(files.names(logs, VERSION)));
    // Within an epoch, the ids of transactions have no gaps.
    long next = last(snapshots) + 1;
    boolean beginsLate =
        !present.isEmpty()
            && !snapshots.isEmpty()
            && present.firstKey() > next
            && present.firstKey() >> 32 == next >> 32;
    return needed.isEmpty() && beginsLate && files.hasHadLog(NOTED)
        ? List.of("log." + Long.toHexString(next))
        : List.copyOf(needed);
  }

  /** Without its id, too, the member is one that has lost its disk. The damaged file goes last. */
  private static List<Part> all(Part id, String intact, String damaged) {
    return List.of(
        id,
        new Part(intact, VERSION, Content.METADATA),
        new Part(damaged, VERSION, Content.METADATA));
  }

  /** Without both files, the member takes the epoch of its last transaction. */
  private List<DamagedFile> epochs(String data, long stored) throws IOException {
    List<Part> parts =
        List.of(
            new Part(data, VERSION + "/currentEpoch", Content.METADATA),
            new Part(data, VERSION + "/acceptedEpoch", Content.METADATA));
    Fallback fallback = new Fallback.Without(parts.stream().map(Part::path).toList());
    List<DamagedFile> found = new ArrayList<>();
    long least = stored;
    for (Part part : parts) {
      Optional<String> problem =
          files.textProblem(part.path(), text -> text.matches("[0-9]{1,18}\\R?"));
      Optional<String> text = problem.isPresent() ? Optional.empty() : files.text(part.path());
      long epoch = text.map(each -> Long.parseLong(each.strip())).orElse(least);
      if (epoch < least) {
        problem = Optional.of("has epoch " + epoch + ", but the member has reached " + least);
      }
      least = Math.max(least, epoch);
      problem.ifPresent(why -> found.add(new DamagedFile(part.path(), why, parts, fallback)));
    }
    return found;
  }

  private NavigableMap<Long, String> byZxid(String directory, Pattern kind) throws IOException {
    NavigableMap<Long, String> paths = new TreeMap<>();
    for (String name : files.names(directory, VERSION)) {
      Matcher matcher = kind.matcher(name);
      if (matcher.matches()) {
        paths.put(Long.parseLong(matcher.group(1), 16), directory + "/" + VERSION + "/" + name);
      }
    }
    return paths;
  }

  private static long last(NavigableMap<Long, String> paths) {
    return paths.isEmpty() ? 0 : paths.lastKey();
  }

  /** A snapshot ends with the checksum of all before it, and a slash; unless it is compressed. */
  private Optional<String> snapshotProblem(String path) throws IOException {
    return files.problemInTime(
        path,
        (in, size) -> {
          if (path.endsWith(".gz") || path.endsWith(".snappy")) {
            return in.readLong() == 0 ? Optional.of(DataFiles.MALFORMED) : Optional.empty();
          }
          Adler32 checksum = new Adler32();
          DataFiles.update(checksum, in, Math.max(0, size - SEAL_BYTES));
          long expected = in.readLong();
          if (!Arrays.equals(in.readNBytes(5), new byte[] {0, 0, 0, 1, '/'})) {
            return Optional.of(DataFiles.CUT);
          }
          return expected == checksum.getValue()
              ? Optional.empty()
              : Optional.of(DataFiles.WRONG_CHECKSUM);
        });
  }

  private static Optional<String> logProblem(DataInputStream in, long size) throws IOException {
    return switch (TransactionLog.read(in, (transaction, position) -> true)) {
      case NO_HEADER -> Optional.of("has no valid header");
      case WRONG_LENGTH -> Optional.of("has a transaction without a valid length");
      case WRONG_CHECKSUM -> Optional.of(DataFiles.WRONG_CHECKSUM);
      case LAST_TRANSACTION, STOPPED_BY_VISITOR -> Optional.empty();
    };
  }
}
