package io.groundwork.controller.runtime;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Lets one thread of one process at a time write a part of the cache. */
final class CacheLock {
  /** A second lock on a file in the same process would fail instead of waiting. */
  private static final Map<Path, ReentrantLock> THREADS = new ConcurrentHashMap<>();

  private CacheLock() {}

  /** Work on the cache. */
  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException;
  }

  /** Does the work while it holds the lock with this name in the directory. */
  @SuppressWarnings("try") // The resource only has to be open.
  static <T> T holding(Path directory, String name, Work<T> work) throws IOException {
    Path file = Files.createDirectories(directory).resolve(name);
    ReentrantLock threads = THREADS.computeIfAbsent(file, any -> new ReentrantLock());
    try {
      threads.lockInterruptibly();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
    try (FileChannel channel =
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock ignored = channel.lock()) {
      return work.run();
    } finally {
      threads.unlock();
    }
  }
}
