package io.groundwork.agent.download;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.LongPredicate;

/**
 * The temporary directories of downloads on a host. Each is named after its agent's process, so
 * that the next download can remove what a killed agent has left.
 *
 * @param home Groundwork's directory on the host
 */
record DownloadDirectories(Path home) {
  private static final String PREFIX = "download-";
  private static final long OWN = ProcessHandle.current().pid();

  /** Creates a directory that only its owner can enter. */
  Path create() throws IOException {
    Files.createDirectories(
        home, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    removeOf(pid -> ProcessHandle.of(pid).isEmpty());
    return Files.createTempDirectory(home, PREFIX + OWN + "-");
  }

  /** Returns the bytes that are free for downloads. */
  long free() {
    Path existing = home;
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing.toFile().getUsableSpace();
  }

  /** Removes the directories of this agent. */
  void removeOwn() throws IOException {
    removeOf(pid -> pid == OWN);
  }

  private void removeOf(LongPredicate process) throws IOException {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(home, PREFIX + "*")) {
      for (Path directory : all) {
        String pid = String.valueOf(directory.getFileName()).split("-", -1)[1];
        if (pid.matches("[0-9]{1,10}") && process.test(Long.parseLong(pid))) {
          remove(directory);
        }
      }
    }
  }

  /** Removes a directory with its files. Those that are open can still be read. */
  static void remove(Path directory) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        Files.deleteIfExists(file);
      }
    } catch (NoSuchFileException e) {
      return; // Another download has removed it.
    }
    Files.deleteIfExists(directory);
  }
}
