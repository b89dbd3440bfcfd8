package io.groundwork.probe.mirror;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a partition from its end to its start, in portions that grow up to a limit. */
final class BackwardReader {
  private static final int FIRST_PORTION = 125;
  private static final int LARGEST_PORTION = 128_000;

  /** The committed messages of one partition. */
  interface Log {
    /** Returns those from one offset up to another, which is left out, in their order. */
    List<LoggedMessage> read(long from, long to) throws UnansweredException;
  }

  private final Log log;
  private final long start;
  private final long end;
  private final Deque<LoggedMessage> portion = new ArrayDeque<>();
  private long unread;
  private int size = FIRST_PORTION;

  BackwardReader(Log log, long start, long end) {
    this.log = log;
    this.start = start;
    this.end = end;
    this.unread = end;
  }

  long start() {
    return start;
  }

  long end() {
    return end;
  }

  /**
   * Returns the last message that has not been taken; null if none is left at or after an offset.
   */
  @Nullable LoggedMessage peek(long lowest) throws UnansweredException {
    while (portion.isEmpty() && unread > Math.max(start, lowest)) {
      long from = Math.max(Math.max(start, lowest), unread - size);
      portion.addAll(log.read(from, unread));
      unread = from;
      size = Math.min(LARGEST_PORTION, size * 2);
    }
    LoggedMessage last = portion.peekLast();
    return last == null || last.offset() < lowest ? null : last;
  }

  /** Does the same, and takes it. */
  @Nullable LoggedMessage take(long lowest) throws UnansweredException {
    return peek(lowest) == null ? null : portion.pollLast();
  }

  /** Returns an upper limit of the messages that have not been taken. */
  long left() {
    return portion.size() + Math.max(0, unread - start);
  }
}
