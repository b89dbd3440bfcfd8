package io.groundwork.agent.download;

import java.io.IOException;

/** Receives the progress of downloads. */
@FunctionalInterface
public interface DownloadListener {

  /** Ignores all progress. */
  DownloadListener SILENT = (name, got, of) -> {};

  /**
   * Called when more bytes have arrived.
   *
   * @param name the file name, for messages
   * @param got the bytes received so far
   * @param of the total size in bytes, or -1 while it is unknown
   * @throws IOException to end this attempt
   */
  void onProgress(String name, long got, long of) throws IOException;
}
