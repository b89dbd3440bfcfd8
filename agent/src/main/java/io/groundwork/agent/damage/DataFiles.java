package io.groundwork.agent.damage;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.store.RecordStore;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.Checksum;

/** Reads the files of a member, which may delete them meanwhile. Links count as absent. */
final class DataFiles {
  static final String CUT = "is cut short";
  static final String MALFORMED = "is cut short or malformed";
  static final String WRONG_CHECKSUM = "fails its checksum";

  private static final String VOTER = RecordStore.FOLDER + "/kafka-controller/voter";
  private static final int MOST_TEXT = 64 << 20;
  private static final int CHUNK = 1 << 20;

  private final NodeView node;
  private final long deadline;

  /**
   * @param limit after which streams throw an {@link InterruptedIOException}
   */
  DataFiles(NodeView node, Duration limit) {
    this.node = node;
    this.deadline = System.nanoTime() + limit.toNanos();
  }

  /** Finds what is wrong with the content of a file. One that ends early may just throw. */
  interface Format {
    Optional<String> problem(DataInputStream in, long size) throws IOException;
  }

  /** Returns the sorted names in a directory; none if there is no such directory. */
  List<String> names(String directory) throws IOException {
    try {
      return node.list(directory);
    } catch (NoSuchFileException e) {
      return List.of();
    }
  }

  /** Returns those of a directory that the service's user may have replaced by a link. */
  List<String> names(String directory, String child) throws IOException {
    PathStatus status = node.stat(directory + "/" + child);
    return status != null && status.isDirectory() ? names(directory + "/" + child) : List.of();
  }

  /** Returns the size of a file; -1 if there is none. */
  long size(String path) throws IOException {
    try {
      PathStatus status = node.stat(path);
      return status != null && status.isFile() ? status.size() : -1;
    } catch (NoSuchFileException e) {
      return -1;
    }
  }

  /** Checks whether a controller has run with the identity in a directory, as the guard does. */
  boolean hasRunWith(String directory, String identity) throws IOException {
    PathStatus formatted = node.stat(identity);
    if (formatted == null
        || DataRecord.read(node)
            .entry(directory)
            .filter(each -> each.isInUse() && each.expected() == RecordedDirectory.Expected.FILES)
            .isEmpty()) {
      return false;
    }
    for (String record : List.of(DataRecord.PATH, VOTER)) {
      PathStatus known = node.stat(record);
      if (known != null && formatted.mtimeMillis() <= known.mtimeMillis()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the names of the transaction logs that ZooKeeper is known to need. */
  List<String> needed(QuorumLogs logs, Collection<String> snapshots, String logFolder)
      throws IOException {
    return Stream.concat(
            logs.neededAtStop(snapshots, node).stream(),
            logs.neededSinceStart(snapshots, logFolder, node).stream())
        .toList();
  }

  List<String> deletedWhileOpen(QuorumLogs logs) throws IOException {
    return logs.deletedWhileOpen(node);
  }

  boolean hasHadLog(QuorumLogs logs) throws IOException {
    return logs.hasHadLog(node);
  }

  Optional<String> text(String path) throws IOException {
    try {
      return size(path) < 0
          ? Optional.empty()
          : Optional.of(new String(node.read(path, MOST_TEXT), StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Says what is wrong with a text file; nothing if it is absent. */
  Optional<String> textProblem(String path, Predicate<String> isValid) throws IOException {
    return text(path).filter(isValid.negate()).map(text -> blank(text).orElse(MALFORMED));
  }

  /** Says what is wrong with a binary file; nothing if it is absent. */
  Optional<String> problem(String path, Format format) throws IOException {
    long size = size(path);
    if (size < 0) {
      return Optional.empty();
    }
    try {
      Optional<String> problem;
      try {
        problem = format.problem(open(path, size), size);
      } catch (EOFException e) {
        problem = Optional.of(CUT);
      }
      return problem.isEmpty()
          ? problem
          : Optional.of(
              blank(new String(node.read(path, CHUNK), StandardCharsets.ISO_8859_1))
                  .orElse(problem.get()));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Says what is wrong with a binary file; nothing if reading it exceeds the time limit. */
  Optional<String> problemInTime(String path, Format format) throws IOException {
    try {
      return problem(path, format);
    } catch (InterruptedIOException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> blank(String start) {
    return start.chars().allMatch(each -> each == 0)
        ? Optional.of(start.isEmpty() ? "is empty" : "is filled with zeros")
        : Optional.empty();
  }

  /** Adds the next bytes to a checksum. */
  static void update(Checksum checksum, DataInputStream in, long bytes) throws IOException {
    byte[] buffer = new byte[(int) Math.min(bytes, 8192)];
    for (long left = bytes; left > 0; left -= buffer.length) {
      int count = (int) Math.min(left, buffer.length);
      in.readFully(buffer, 0, count);
      checksum.update(buffer, 0, count);
    }
  }

  private DataInputStream open(String path, long size) {
    InputStream bytes =
        new InputStream() {
          private long position;

          @Override
          public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
          }

          @Override
          public int read(byte[] into, int at, int most) throws IOException {
            if (System.nanoTime() - deadline > 0) {
              throw new InterruptedIOException("no time is left for " + path);
            }
            byte[] read = node.readAt(path, position, (int) Math.min(most, size - position));
            System.arraycopy(read, 0, into, at, read.length);
            position += read.length;
            return read.length == 0 ? -1 : read.length;
          }
        };
    return new DataInputStream(new BufferedInputStream(bytes, (int) Math.min(CHUNK, size + 1)));
  }
}
