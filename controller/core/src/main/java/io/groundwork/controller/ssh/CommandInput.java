package io.groundwork.controller.ssh;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The standard input of a remote command, with writes that can be interrupted. If the peer does not
 * read, sshj waits for minutes and holds the lock of the stream, which it also needs to close the
 * connection.
 */
final class CommandInput extends OutputStream {

  /** A write operation. */
  private interface Write {
    void run() throws IOException;
  }

  private final OutputStream out;
  private @Nullable Thread writing;
  private boolean stopped;

  CommandInput(OutputStream out) {
    this.out = out;
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] buffer, int offset, int length) throws IOException {
    writeExclusively(() -> out.write(buffer, offset, length));
  }

  @Override
  public void flush() throws IOException {
    writeExclusively(out::flush);
  }

  @Override
  public void close() throws IOException {
    cancel();
    out.close();
  }

  /** Makes the current write and all later ones fail. */
  synchronized void cancel() {
    stopped = true;
    if (writing != null) {
      writing.interrupt();
    }
  }

  private void writeExclusively(Write write) throws IOException {
    enter();
    try {
      write.run();
    } finally {
      leave();
    }
  }

  private synchronized void enter() throws IOException {
    while (writing != null && !stopped) {
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted before writing");
      }
    }
    if (stopped) {
      throw new IOException("the command's input is closed");
    }
    writing = Thread.currentThread();
  }

  private synchronized void leave() {
    writing = null;
    if (stopped) {
      // Clears the interrupt that {@code stop()} has set, because the thread continues with other
      // work.
      var _ = Thread.interrupted();
    }
    notifyAll();
  }
}
