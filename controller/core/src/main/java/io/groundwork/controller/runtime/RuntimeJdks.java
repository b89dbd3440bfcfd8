package io.groundwork.controller.runtime;

import io.groundwork.agent.resource.archive.EntryName;
import io.groundwork.agent.resource.archive.TarEntries;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import io.groundwork.controller.session.ArchiveSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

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
      try (InputStream in = archiveSource.open(file.digest());
          InputStream plain = new GZIPInputStream(in, 1 << 16)) {
        extract(new TarEntries(plain), unpacking);
      }
      Files.move(unpacking.resolve(file.topDirectory()), home, StandardCopyOption.ATOMIC_MOVE);
    }
    return home;
  }

  private static void extract(TarEntries tar, Path directory) throws IOException {
    for (TarArchiveEntry entry = tar.next(); entry != null; entry = tar.next()) {
      Path path = placeOf(entry.getName(), directory);
      if (entry.isDirectory()) {
        Files.createDirectories(path);
      } else if (entry.isSymbolicLink()) {
        Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
      } else if (entry.isLink()) {
        Files.createLink(path, placeOf(entry.getLinkName(), directory));
      } else {
        Files.copy(tar.content(), path, StandardCopyOption.REPLACE_EXISTING);
        String mode = (entry.getMode() & 0111) == 0 ? "rw-r--r--" : "rwxr-xr-x";
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
      }
    }
  }

  /** Returns the path of an entry and creates its parents, none of which may be a link. */
  private static Path placeOf(String name, Path directory) throws IOException {
    Path path = directory;
    for (String element : EntryName.of(name, 0).elements()) {
      if (Files.isSymbolicLink(path)) {
        throw new IOException(name + " is below a link");
      }
      Files.createDirectories(path);
      path = path.resolve(element);
    }
    return path;
  }
}
