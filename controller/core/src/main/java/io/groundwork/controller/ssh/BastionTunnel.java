package io.groundwork.controller.ssh;

import io.groundwork.agent.node.DaemonThreads;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.connection.Connection;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.transport.TransportException;

/**
 * A TCP connection from a bastion to a host. Many tunnels share the connection with the bastion, so
 * whatever happens to one host must not affect it. The streams of sshj do not ensure that: late
 * data for a closed channel ends the whole connection, and a writer that waits for a dead host
 * holds a lock that the connection's only reader needs.
 */
final class BastionTunnel extends DirectConnection implements SshLink {
  // The keep-alive cannot detect a dead bastion while a write to it is blocked.
  private static final Duration STALL = Duration.ofSeconds(60);

  private final Lock turn;
  private final Runnable cutBastion;
  private final Object window = new Object();
  private volatile boolean confirmed;
  private volatile boolean ended;

  /**
   * @param turn a fair lock of all tunnels of the bastion, so that uploads do not hold up others
   */
  BastionTunnel(Connection bastion, SshTarget target, Lock turn, Runnable cutBastion) {
    super(bastion, target.address(), target.port());
    this.turn = turn;
    this.cutBastion = cutBastion;
  }

  @Override
  public InputStream in() {
    return new FilterInputStream(getInputStream()) {
      @Override
      public void close() {
        cut();
      }
    };
  }

  @Override
  public OutputStream out() {
    return new OutputStream() {
      @Override
      public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
      }

      @Override
      public void write(byte[] data, int offset, int length) throws IOException {
        int sent = 0;
        while (sent < length) {
          int size =
              (int) Math.min(Math.min(length - sent, rwin.getMaxPacketSize()), awaitWindow());
          send(newBuffer(Message.CHANNEL_DATA).putString(data, offset + sent, size));
          rwin.consume(size);
          sent += size;
        }
      }
    };
  }

  /**
   * Returns how many bytes the bastion accepts. Like a write to a socket, it ignores interrupts,
   * because half a packet would damage the SSH connection in this tunnel.
   */
  private long awaitWindow() throws IOException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(conn.getTimeoutMs());
    boolean interrupted = false;
    synchronized (window) {
      while (rwin.getSize() == 0 && !ended && end - System.nanoTime() > 0) {
        try {
          TimeUnit.NANOSECONDS.timedWait(window, end - System.nanoTime());
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (ended || rwin.getSize() == 0) {
      throw new IOException("the tunnel through the bastion " + (ended ? "is closed" : "is stuck"));
    }
    return rwin.getSize();
  }

  @SuppressWarnings("try") // The resource only has to be open.
  private void send(SSHPacket packet) throws IOException {
    turn.lock();
    try (ConnectionDeadline ignored = new ConnectionDeadline(STALL, cutBastion)) {
      // Keeps the channel from closing: data for a closed channel makes sshd disconnect.
      closeEvent.lock();
      try {
        if (!isOpen()) {
          throw new IOException("the tunnel through the bastion is closed");
        }
        trans.write(packet);
      } finally {
        closeEvent.unlock();
      }
    } finally {
      turn.unlock();
    }
  }

  @Override
  public void handle(Message message, SSHPacket packet) throws SSHException {
    try {
      super.handle(message, packet);
    } catch (ConnectionException e) {
      if (!ended || message != Message.CHANNEL_DATA) {
        throw e;
      }
    }
    if (message == Message.CHANNEL_OPEN_CONFIRMATION) {
      confirmed = true;
      if (ended) {
        sendClose();
      }
    } else if (message == Message.CHANNEL_WINDOW_ADJUST) {
      wakeWriter();
    }
  }

  /** Called when the bastion closes the channel, or the connection with it ends. */
  @Override
  protected void finishOff() {
    ended = true;
    wakeWriter();
    super.finishOff();
  }

  @Override
  public void cut() {
    if (ended) {
      return;
    }
    ended = true;
    wakeWriter();
    DaemonThreads.start("ssh-tunnel-close", this::closeChannel);
  }

  private void closeChannel() {
    eofInputStreams();
    if (!confirmed) {
      openEvent.deliverError(new ConnectionException("cut"));
      return;
    }
    try {
      sendClose();
    } catch (TransportException e) {
      // The connection with the bastion has ended, and with it the channel.
    }
  }

  private void wakeWriter() {
    synchronized (window) {
      window.notifyAll();
    }
  }
}
