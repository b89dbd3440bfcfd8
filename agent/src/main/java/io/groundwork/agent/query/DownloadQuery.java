package io.groundwork.agent.query;

import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import org.jspecify.annotations.Nullable;

/** Asks a host about an archive that it downloads itself. Nothing of it stays on the host. */
public sealed interface DownloadQuery<A extends Answer>
    extends NodeQuery<A>, NodeQuery.ReadOnly<A> {

  /** Covers all attempts. Each of them ends by itself when the server is silent. */
  @Override
  default int timeoutMillis() {
    return 300_000;
  }

  /**
   * Finds out whether the download would work.
   *
   * @param size in bytes, if it is known
   */
  record FirstByte(ArchiveUrl source, @Nullable HttpProxy proxy, @Nullable Long size)
      implements DownloadQuery<Answer.Text> {}

  /**
   * Downloads a small file. The text is empty if it does not exist.
   *
   * @param longest in bytes
   */
  record SmallFile(ArchiveUrl source, @Nullable HttpProxy proxy, int longest)
      implements DownloadQuery<Answer.Text> {}

  /** Downloads the archive, verifies it and reads it. */
  record Read(HostDownload download, ArchiveInfo.Content content)
      implements DownloadQuery<ArchiveAnswer> {
    /** Enough for 1 GB at 1 Mbit/s. */
    @Override
    public int timeoutMillis() {
      return 3 * 3_600_000;
    }
  }
}
