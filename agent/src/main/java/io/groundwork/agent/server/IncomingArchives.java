package io.groundwork.agent.server;

import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.download.HttpErrors;
import io.groundwork.agent.node.Node.ArchiveFetcher;
import io.groundwork.agent.wire.ChunkStream;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException;
import io.groundwork.agent.wire.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Gets the archives that resources ask for. The controller either sends the bytes, or says where
 * the node downloads them. The ids of transfers count down from -1, so that they differ from the
 * request ids of the controller.
 */
final class IncomingArchives implements ArchiveFetcher {
  private final FrameWriter<Reply> writer;
  private final HostDownloader downloader;
  private final Map<Integer, Transfer> transfers = new ConcurrentHashMap<>();
  private final AtomicInteger last = new AtomicInteger();
  private volatile @Nullable String connectionError;

  /**
   * A requested archive.
   *
   * @param download completed by the first answer; empty if the bytes come through the stream
   */
  private record Transfer(ChunkStream stream, CompletableFuture<Optional<HostDownload>> download) {
    ChunkStream begin() {
      download.complete(Optional.empty());
      return stream;
    }
  }

  IncomingArchives(FrameWriter<Reply> writer, HostDownloader downloader) {
    this.writer = writer;
    this.downloader = downloader;
  }

  @Override
  public InputStream fetch(String digest) throws IOException {
    int id = last.decrementAndGet();
    Transfer transfer =
        new Transfer(new ChunkStream(new CreditSender(id)), new CompletableFuture<>());
    transfers.put(id, transfer);
    String why = connectionError;
    if (why != null) {
      throw new IOException(why);
    }
    writer.send(id, new Reply.Fetch(digest));
    Optional<HostDownload> download = transfer.download().join();
    return download.isEmpty() ? transfer.stream() : open(id, download.get());
  }

  private InputStream open(int id, HostDownload download) throws IOException {
    AtomicLong reported = new AtomicLong(-1);
    DownloadListener progress =
        (name, got, of) -> {
          long mebibytes = got >> 20;
          if (reported.getAndSet(mebibytes) != mebibytes) {
            writer.send(id, new Reply.Downloaded(download.digest(), got));
          }
        };
    try {
      return downloader.open(download, progress);
    } catch (IOException e) {
      // The diagnosis knows this failure by the tag before the URL.
      throw new IOException(
          "download-failed: " + download.source() + ": " + HttpErrors.HOST.of(e), e);
    }
  }

  /** Accepts received bytes. Bytes of a cancelled transfer are dropped. */
  void chunk(int id, byte[] bytes) throws ProtocolException {
    Transfer transfer = transfers.get(id);
    if (transfer != null) {
      transfer.begin().add(bytes);
    } else {
      requireKnown(id);
    }
  }

  void completeTransfer(int id) throws ProtocolException {
    Transfer transfer = transfers.remove(id);
    if (transfer != null) {
      transfer.begin().end();
    } else {
      requireKnown(id);
    }
  }

  void failTransfer(int id, String why) throws ProtocolException {
    Transfer transfer = transfers.remove(id);
    if (transfer != null) {
      transfer.begin().fail(why);
    } else {
      requireKnown(id);
    }
  }

  /** Lets the node download the archive of a transfer that has not begun. */
  void download(int id, HostDownload download) throws ProtocolException {
    Transfer transfer = transfers.get(id);
    if (transfer == null || !transfer.download().complete(Optional.of(download))) {
      throw new ProtocolException("transfer " + id + " has begun, or was not requested");
    }
    transfers.remove(id);
  }

  private void requireKnown(int id) throws ProtocolException {
    if (id >= 0 || id < last.get()) {
      throw new ProtocolException("transfer " + id + " was not requested");
    }
  }

  /** Makes all transfers fail, since the connection is gone. */
  void fail(String why) {
    connectionError = why;
    for (Transfer each : transfers.values()) {
      each.begin().fail(why);
    }
  }

  private final class CreditSender implements ChunkStream.Sender {
    private final int id;

    private CreditSender(int id) {
      this.id = id;
    }

    @Override
    public void credit(int bytes) throws IOException {
      writer.send(id, new Reply.Credit(bytes));
    }

    @Override
    public void cancel() throws IOException {
      transfers.remove(id);
      writer.send(id, new Reply.CancelTransfer());
    }
  }
}
