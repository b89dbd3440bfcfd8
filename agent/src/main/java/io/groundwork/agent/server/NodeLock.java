package io.groundwork.agent.server;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.wire.Reply;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Prevents two runs from changing a node at the same time. The kernel binds the lock to this
 * process, and releases it when the process ends in any way. The content of the file only names the
 * holder.
 */
final class NodeLock {
  /** How long to wait for an agent that lost its controller and finishes its current step. */
  private static final long PATIENCE_MILLIS = 5000;

  private static final long BETWEEN_MILLIS = 50;
  private static final int SHOWN = 500;

  private final Path path;
  private final Path spare;
  private final List<FileChannel> held = new ArrayList<>();
  private @Nullable String whyUnwritable;

  /**
   * @param spare the file in memory that is locked if the disk cannot be written
   */
  NodeLock(Path path, Path spare) {
    this.path = path;
    this.spare = spare;
  }

  /** Acquires the lock, or names its holder. */
  synchronized Reply.Locked acquire(String who) throws IOException {
    if (!held.isEmpty()) {
      return new Reply.Locked("", whyUnwritable);
    }
    FileChannel own;
    whyUnwritable = null;
    try {
      own = open(path);
    } catch (FileSystemException e) {
      whyUnwritable = ErrorMessages.describe(e);
      // A shared lock needs no writing. It excludes the runs from before the disk failed, and from
      // after its repair.
      if (Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS)) {
        FileChannel readOnly = FileChannel.open(path);
        if (acquireWithTimeout(readOnly, true) == null) {
          return refuse(readOnly);
        }
        held.add(readOnly);
      }
      own = open(spare);
    }
    if (acquireWithTimeout(own, false) == null) {
      return refuse(own);
    }
    held.add(own);
    try {
      write(own, who);
    } catch (IOException e) {
      // The lock holds without the name, for which a full disk has no room.
      System.err.println("the holder of the lock could not be recorded: " + e);
    }
    return new Reply.Locked("", whyUnwritable);
  }

  private Reply.Locked refuse(FileChannel channel) throws IOException {
    try (channel) {
      release();
      String holder = read(channel);
      return new Reply.Locked(
          holder.isEmpty() ? "another run, which has not recorded its name yet" : holder,
          whyUnwritable);
    }
  }

  /** Releases the lock before the process ends. */
  synchronized void release() throws IOException {
    while (!held.isEmpty()) {
      held.remove(0).close();
    }
  }

  private static FileChannel open(Path path) throws IOException {
    Files.createDirectories(path.toAbsolutePath().getParent());
    FileAttribute<?> mine =
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    return FileChannel.open(
        path,
        Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            LinkOption.NOFOLLOW_LINKS),
        mine);
  }

  private static @Nullable FileLock acquireWithTimeout(FileChannel channel, boolean isShared)
      throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
    while (true) {
      FileLock lock = attempt(channel, isShared);
      if (lock != null || System.nanoTime() > deadline) {
        return lock;
      }
      try {
        TimeUnit.MILLISECONDS.sleep(BETWEEN_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return null;
      }
    }
  }

  private static @Nullable FileLock attempt(FileChannel channel, boolean isShared)
      throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, isShared);
    } catch (OverlappingFileLockException e) {
      return null; // held by this process through another channel
    }
  }

  private static String read(FileChannel channel) throws IOException {
    ByteBuffer content = ByteBuffer.allocate(SHOWN);
    channel.read(content, 0);
    return new String(content.array(), 0, content.position(), StandardCharsets.UTF_8).strip();
  }

  private static void write(FileChannel channel, String who) throws IOException {
    String since = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    String text = who + ", since " + since + ", as process " + ProcessHandle.current().pid() + "\n";
    channel.truncate(0);
    channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
  }
}
