package io.groundwork.agent.query.handler;

import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Protocol;
import io.groundwork.agent.query.PortResults.Result;
import io.groundwork.agent.query.PortResults.Target;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Tests ports as a new client would, without a login. It sends the beginning of a large request,
 * waits for TCP to acknowledge it, and ends its side. A living server then closes the connection,
 * and a frozen one does not.
 */
public final class PortTests {
  /** More than a jumbo frame and the send buffer together, and less than one record of TLS. */
  private static final int SENT_BYTES = 16_000;

  private static final int SEND_BUFFER_BYTES = 4096;
  private static final int ANNOUNCED_BYTES = 16_383;
  private static final byte[] TLS_HANDSHAKE = {22, 3, 3};

  private final Target target;
  private final int millis;
  private final long began = System.nanoTime();

  private PortTests(Target target, int millis) {
    this.target = target;
    this.millis = millis;
  }

  static PortResults answer(PortResults.Query query) {
    return new PortResults(
        together(
            query.targets(),
            target -> {
              Result first = new PortTests(target, query.tryMillis()).run();
              return first.outcome() == Outcome.ANSWERED
                  ? first
                  : new PortTests(target, query.tryMillis()).run();
            }));
  }

  /** Tries each target once. */
  public static List<Result> once(List<Target> targets, int millis) {
    return together(targets, target -> new PortTests(target, millis).run());
  }

  private static List<Result> together(List<Target> targets, Function<Target, Result> test) {
    List<CompletableFuture<Result>> tests =
        targets.stream()
            .map(target ->
                CompletableFuture.supplyAsync(
                    () -> test.apply(target), work -> new Thread(work, "port test").start()))
            .toList();
    return tests.stream().map(CompletableFuture::join).toList();
  }

  private Result run() {
    InetSocketAddress address = new InetSocketAddress(target.address(), target.port());
    if (address.isUnresolved()) {
      return new Result(Outcome.UNRESOLVED, "the name " + target.address() + " cannot be resolved");
    }
    try (SocketChannel channel = SocketChannel.open()) {
      channel.socket().setSendBufferSize(SEND_BUFFER_BYTES);
      channel.socket().connect(address, remainingMillis());
      return exchange(channel);
    } catch (SocketTimeoutException e) {
      return late(Outcome.DROPPED, "no connection");
    } catch (IOException e) {
      return new Result(Outcome.REJECTED, "rejected (" + e.getMessage() + ")");
    }
  }

  private Result exchange(SocketChannel channel) {
    try {
      if (target.protocol().takesLargePackets && !deliver(channel)) {
        return late(Outcome.LARGE_PACKETS_LOST, "connected, but 16 kB did not arrive");
      }
      if (target.protocol() != Protocol.TEST_LISTENER) {
        awaitReaction(channel.socket());
      }
      return Result.ANSWERED;
    } catch (SocketTimeoutException e) {
      return late(Outcome.SILENT, "connected, but no answer");
    } catch (IOException e) {
      // A reset or a refused handshake is a reaction, too. The gates check certificates.
      return Result.ANSWERED;
    }
  }

  /** The small send buffer has room again only when the peer has acknowledged most of the bytes. */
  private boolean deliver(SocketChannel channel) throws IOException {
    ByteBuffer request = ByteBuffer.allocate(SENT_BYTES);
    if (target.protocol() == Protocol.TLS) {
      request.put(TLS_HANDSHAKE).putShort((short) ANNOUNCED_BYTES);
    } else {
      request.putInt(ANNOUNCED_BYTES);
    }
    request.rewind();
    try (Selector selector = Selector.open()) {
      channel.configureBlocking(false).register(selector, SelectionKey.OP_WRITE);
      while (request.hasRemaining()) {
        channel.write(request);
        selector.selectedKeys().clear();
        if (selector.select(remainingMillis()) == 0) {
          return false;
        }
      }
    }
    channel.configureBlocking(true);
    return true;
  }

  private void awaitReaction(Socket plain) throws IOException {
    plain.setSoTimeout(remainingMillis());
    boolean encrypts = target.protocol() == Protocol.ZOOKEEPER_TLS;
    try (Socket socket =
        encrypts
            ? EnsembleSocket.encrypt(
                plain, target.address(), target.port(), EnsembleIdentity.ofThisHost())
            : plain) {
      if (encrypts || target.protocol() == Protocol.ZOOKEEPER) {
        // ZooKeeper logs every connection that ends without a command.
        socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
      } else {
        socket.shutdownOutput();
      }
      byte[] unused = socket.getInputStream().readNBytes(SENT_BYTES);
    }
  }

  private int remainingMillis() {
    return (int) Math.max(1, millis - (System.nanoTime() - began) / 1_000_000);
  }

  private Result late(Outcome outcome, String what) {
    return new Result(outcome, what + " within " + millis + " ms");
  }
}
