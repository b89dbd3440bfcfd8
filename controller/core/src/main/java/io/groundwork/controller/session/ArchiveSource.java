package io.groundwork.controller.session;

import io.groundwork.agent.download.HostDownload;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Provides the archives that agents may request, by digest. */
@FunctionalInterface
public interface ArchiveSource {

  /** Opens the local file with this digest. The digest must come from the inventory. */
  InputStream open(String digest) throws IOException;

  /** Returns where the host downloads this archive itself; null if it is sent. */
  default @Nullable HostDownload download(String digest) {
    return null;
  }

  /** Called while the host downloads an archive, with the bytes that it has. */
  default void onDownloaded(String digest, long bytes) {}
}
