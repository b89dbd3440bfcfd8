package io.groundwork.agent.query;

import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import org.jspecify.annotations.Nullable;

/** Asks a host about an archive that it downloads itself. Nothing of it stays on the host. */
public sealed interface DownloadQuery extends NodeQuery, NodeQuery.ReadOnly {

  /** Covers all attempts. Each of them ends by itself when the server is silent. */
  @Override
  default int timeoutMillis() {
    return 300_000;
  }

  /**
   * Finds out whether the download would work. Answered with an empty {@link Answer.Text}.
   *
   * @param size in bytes, if it is known
   */
  record FirstByte(ArchiveUrl source, @Nullable HttpProxy proxy, @Nullable Long size)
      implements DownloadQuery {}

  /**
   * Downloads a small file. Answered with {@link Answer.Text}, which is empty if it does not exist.
   *
   * @param longest in bytes
   */
  record SmallFile(ArchiveUrl source, @Nullable HttpProxy proxy, int longest)
      implements DownloadQuery {}

  /** Downloads the archive, verifies it and reads it. Answered with {@link ArchiveAnswer}. */
  record Read(HostDownload download, ArchiveInfo.Content content) implements DownloadQuery {
    /** Enough for 1 GB at 1 Mbit/s. */
    @Override
    public int timeoutMillis() {
      return 3 * 3_600_000;
    }
  }
}
