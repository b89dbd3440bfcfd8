package io.groundwork.agent.wire;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The receiving end of a transfer, as a stream for one reader. It buffers at most {@link
 * SizeLimits#WINDOW} bytes. The sender gets credit for more as they are read, so the thread that
 * reads frames never blocks.
 */
public final class ChunkStream extends InputStream {

  /** Sends messages to the other end of the transfer. */
  public interface Sender {

    /** Allows the sender to send as many further bytes as were read. */
    void credit(int bytes) throws IOException;

    /** Cancels the transfer. */
    void cancel() throws IOException;
  }

  private final Sender sender;
  private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
  private int held;
  private boolean ended;
  private boolean closed;
  private @Nullable String failure;

  private byte[] current = new byte[0];
  private int at;
  private int owed;

  public ChunkStream(Sender sender) {
    this.sender = sender;
  }

  /** Adds a received chunk. */
  public synchronized void add(byte[] chunk) throws ProtocolException {
    if (ended || chunk.length > SizeLimits.WINDOW - held) {
      throw new ProtocolException("a transfer exceeds its credit, or continues after its end");
    }
    held += chunk.length;
    if (!closed) {
      waiting.add(chunk);
      notifyAll();
    }
  }

  /** Marks the transfer as complete. */
  public synchronized void end() {
    ended = true;
    notifyAll();
  }

  /** Makes the transfer fail. Readers get the reason immediately, even if unread bytes are left. */
  public synchronized void fail(String why) {
    failure = why;
    notifyAll();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, into.length);
    if (length == 0) {
      return 0;
    }
    if (at == current.length && !take()) {
      return -1;
    }
    int count = Math.min(length, current.length - at);
    System.arraycopy(current, at, into, offset, count);
    at += count;
    return count;
  }

  /** Makes the next chunk the current one. Returns false at the end. */
  private boolean take() throws IOException {
    grantCredit();
    synchronized (this) {
      while (waiting.isEmpty() && failure == null && !ended && !closed) {
        await();
      }
      if (failure != null || closed) {
        throw new IOException(failure == null ? "the stream is closed" : failure);
      }
      byte[] next = waiting.poll();
      if (next == null) {
        return false;
      }
      current = next;
      at = 0;
      owed += next.length;
      return true;
    }
  }

  private void grantCredit() throws IOException {
    if (owed >= SizeLimits.CREDIT) {
      synchronized (this) {
        held -= owed;
      }
      int paid = owed;
      owed = 0;
      sender.credit(paid);
    }
  }

  @SuppressWarnings("WaitNotInLoop") // Its callers loop.
  private void await() throws IOException {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for data", e);
    }
  }

  @Override
  public void close() throws IOException {
    boolean early;
    synchronized (this) {
      if (closed) {
        return;
      }
      closed = true;
      early = !ended && failure == null;
      waiting.clear();
      notifyAll();
    }
    if (early) {
      sender.cancel();
    }
  }
}
