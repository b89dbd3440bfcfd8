package io.groundwork.controller.session;

import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.wire.FlowCredit;
import io.groundwork.agent.wire.FrameWriter;
import io.groundwork.agent.wire.ProtocolException;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.agent.wire.SizeLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Uploads the archives that the agent requests. Each upload has its own thread and sends as fast as
 * the agent reads. For an archive that the host downloads itself, only its source is sent.
 */
final class ArchiveUploads {
  /** The maximum number of parallel uploads. An agent unpacks one or two archives at a time. */
  private static final int MOST = 16;

  private final String host;
  private final FrameWriter<Request> writer;
  private final ArchiveSource archiveSource;
  private final Map<Integer, FlowCredit> running = new ConcurrentHashMap<>();

  ArchiveUploads(String host, FrameWriter<Request> writer, ArchiveSource archiveSource) {
    this.host = host;
    this.writer = writer;
    this.archiveSource = archiveSource;
  }

  void start(int id, String digest) throws ProtocolException {
    FlowCredit credit = new FlowCredit();
    if (running.size() >= MOST || running.putIfAbsent(id, credit) != null) {
      throw new ProtocolException("transfer " + id + " exceeds the limit");
    }
    DaemonThreads.start("send " + host, () -> send(id, digest, credit));
  }

  /**
   * Records that the agent has read this many bytes. Late credit for a complete upload is ignored.
   */
  void credit(int id, int bytes) throws ProtocolException {
    FlowCredit credit = running.get(id);
    if (credit != null) {
      credit.give(bytes);
    }
  }

  void downloaded(Reply.Downloaded progress) {
    archiveSource.onDownloaded(progress.digest(), progress.bytes());
  }

  void stop(int id) {
    FlowCredit credit = running.get(id);
    if (credit != null) {
      credit.stop();
    }
  }

  void stopAll() {
    running.values().forEach(FlowCredit::stop);
  }

  private void send(int id, String digest, FlowCredit credit) {
    try {
      HostDownload download = archiveSource.download(digest);
      Request last = download == null ? pump(id, digest, credit) : new Request.Download(download);
      running.remove(id);
      writer.send(id, last);
    } catch (IOException e) {
      // The connection is lost. The thread that reads from it detects and reports this.
      running.remove(id);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      running.remove(id);
    }
  }

  /**
   * Sends the archive and returns the final message. An {@link IOException} means that the
   * connection failed.
   */
  private Request pump(int id, String digest, FlowCredit credit)
      throws IOException, InterruptedException {
    FrameWriter<Request>.Outgoing chunk = writer.chunk(id);
    try (InputStream in = open(digest)) {
      for (int may = credit.take(SizeLimits.CHUNK); may > 0; may = credit.take(SizeLimits.CHUNK)) {
        int count = read(chunk, in, may);
        if (count < 0) {
          break;
        }
        credit.sent(count);
        chunk.send(count);
      }
      return new Request.TransferComplete();
    } catch (UncheckedIOException e) {
      return new Request.TransferFailed(
          "the archive cannot be read on your machine: " + e.getMessage());
    }
  }

  /**
   * Throws errors of the local file as unchecked exceptions, to distinguish them from errors of the
   * connection.
   */
  private InputStream open(String digest) {
    try {
      return archiveSource.open(digest);
    } catch (IOException e) {
      throw new UncheckedIOException(String.valueOf(e.getMessage()), e);
    }
  }

  private static int read(FrameWriter<Request>.Outgoing chunk, InputStream in, int most) {
    try {
      return chunk.fill(in, most);
    } catch (IOException e) {
      throw new UncheckedIOException(String.valueOf(e.getMessage()), e);
    }
  }
}
