package io.groundwork.controller.runtime;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import io.groundwork.controller.session.ArchiveSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Fetches the JDKs that the inventory names, and unpacks them in the cache. */
public final class RuntimeJdks {
  private final Path cache;
  private final Function<ArchiveSpec, ArchiveFile> resolve;
  private final ArchiveSource archiveSource;
  private final Map<ArchiveSpec, ArchiveFile> resolved = new HashMap<>();

  /**
   * @param resolve finds, downloads and verifies an archive
   */
  public RuntimeJdks(
      Path cache, Function<ArchiveSpec, ArchiveFile> resolve, ArchiveSource archiveSource) {
    this.cache = cache.resolve("jdk");
    this.resolve = resolve;
    this.archiveSource = archiveSource;
  }

  /** Returns the verified archive. It is read once for all hosts that name it. */
  synchronized ArchiveFile resolve(ArchiveSpec spec) {
    return resolved.computeIfAbsent(spec.shared(), resolve);
  }

  /** Returns the directory in which the archive is, or would be, unpacked. */
  Path home(ArchiveFile file) {
    return cache.resolve(file.digest());
  }

  /** Unpacks the archive if necessary, and returns its directory. */
  Path unpack(ArchiveFile file) {
    Path home = home(file);
    try {
      return Files.isDirectory(home)
          ? home
          : CacheLock.holding(cache, "lock", () -> unpack(file, home));
    } catch (IOException e) {
      throw new RuntimeBuildException(
          file.name() + " cannot be unpacked: " + e.getMessage(),
          "Check that it is the .tar.gz archive of a JDK, and that the disk of "
              + cache
              + " is not full.");
    }
  }

  private Path unpack(ArchiveFile file, Path home) throws IOException {
    if (!Files.isDirectory(home)) {
      Path unpacking = cache.resolve("unpacking");
      RuntimeImage.delete(unpacking);
      Files.createDirectories(unpacking);
      tar(file, unpacking);
      Files.move(unpacking.resolve(file.topDirectory()), home, StandardCopyOption.ATOMIC_MOVE);
    }
    return home;
  }

  private void tar(ArchiveFile file, Path directory) throws IOException {
    Process tar =
        new ProcessBuilder(List.of("tar", "-xz", "--no-same-owner"))
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      try (InputStream in = archiveSource.open(file.digest());
          OutputStream out = tar.getOutputStream()) {
        in.transferTo(out);
      }
      if (tar.waitFor() != 0) {
        throw new IOException("tar failed with exit status " + tar.exitValue());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      tar.destroyForcibly();
    }
  }
}
