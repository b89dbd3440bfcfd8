package io.groundwork.controller.command.backup;

import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.Secret;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The encrypted file of a backup. Reading throws an {@link InvalidInputException} that says what is
 * wrong with it.
 *
 * @param iterations the effort for the key of a new file; see {@link OpenPgp}
 */
public record BackupFile(Path path, Secret passphrase, int iterations) {
  private static final String TEMPORARY = ".groundwork-backup-";
  private static final String PART = ".part";

  /** A run writes its temporary file all the time, so one of this age is that of a killed run. */
  private static final Duration ABANDONED = Duration.ofHours(6);

  /** Writes the snapshot of etcd. */
  public interface SnapshotSource {
    void writeTo(OutputStream out) throws IOException;
  }

  public BackupFile(Path path, Secret passphrase) {
    this(path, passphrase, OpenPgp.ITERATIONS);
  }

  /** Returns the path of a backup to read, before the passphrase is asked for. */
  public static Path existing(String name) {
    Path path = path(name);
    String next = "Give a file that 'groundwork backup' has written.";
    try {
      if (!Files.isRegularFile(path)) {
        throw new InvalidInputException(
            name, Files.exists(path) ? "not a file" : "no such file", next);
      }
      if (!OpenPgp.isMessage(path)) {
        throw new InvalidInputException(
            name, Files.size(path) == 0 ? "the file is empty" : "not a backup of Groundwork", next);
      }
    } catch (IOException e) {
      throw new InvalidInputException(name, "cannot be read: " + e, "Check its permissions.");
    }
    return path;
  }

  /** Returns the path of a backup to write. Only an earlier backup may be there. */
  static Path replaceable(String name) {
    Path path = path(name);
    Path folder = path.resolveSibling("");
    String next = "Give another file with -o.";
    try {
      if (Files.exists(path)
          && !(Files.isRegularFile(path) && (Files.size(path) == 0 || OpenPgp.isMessage(path)))) {
        throw new InvalidInputException(name, "it exists, and is not an earlier backup", next);
      }
      if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
        throw new InvalidInputException(
            name, folder + " is not a folder that you can write", "Create the folder. " + next);
      }
      return Files.exists(path) ? path.toRealPath() : path;
    } catch (IOException e) {
      throw new InvalidInputException(name, "it exists, and cannot be read: " + e, next);
    }
  }

  /**
   * Refuses to replace a file that this cluster's backup with this passphrase has not written.
   *
   * @return null if there is no file
   */
  @Nullable BackupIndex requireEarlierBackupOf(String cluster) {
    try {
      if (!Files.exists(path) || Files.size(path) == 0) {
        return null;
      }
      Backup earlier = decrypt(path, OutputStream.nullOutputStream());
      if (!earlier.cluster().equals(cluster)) {
        throw notReplaced("it is the backup of " + earlier.cluster());
      }
      return BackupIndex.of(earlier);
    } catch (IOException e) {
      throw notReplaced("it exists, and is no whole backup with this passphrase");
    }
  }

  /** A timer must not replace the backup of a lost cluster by that of its empty successor. */
  void requireSameClusters(@Nullable BackupIndex earlier, Backup next) {
    if (earlier == null) {
      return;
    }
    earlier
        .identities()
        .forEach((product, identity) -> {
          if (!identity.equals(next.identities().get(product))) {
            throw notReplaced(
                "it has a "
                    + product
                    + " cluster that was replaced since, or that the inventory lacks");
          }
        });
  }

  InvalidInputException notReplaced(String why) {
    return new InvalidInputException(
        path.toString(),
        why,
        "Nothing was changed. Move that file away, or give another one with -o.");
  }

  /** Returns the absolute path of an argument. */
  public static Path path(String name) {
    try {
      return Path.of(name).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      throw new InvalidInputException(
          name, "not a valid file name on this system: " + e.getReason(), "Use another name.");
    }
  }

  /** Reads and checks the whole file. */
  public Backup read() {
    return read(OutputStream.nullOutputStream());
  }

  /**
   * Reads the file and streams its snapshot of etcd, so that no plain copy lies on this machine.
   */
  public Backup read(OutputStream snapshot) {
    String name = path.toString();
    try {
      return decrypt(path, snapshot);
    } catch (OpenPgp.WrongPassphraseException e) {
      throw new InvalidInputException(
          name,
          "the passphrase is wrong",
          "Nothing was changed. Set "
              + Passphrase.VARIABLE
              + " to the one with which the backup was written.");
    } catch (BackupTar.NewerFormatException e) {
      throw new InvalidInputException(
          name,
          String.valueOf(e.getMessage()),
          "Use the version of Groundwork that wrote it, or a later one.");
    } catch (IOException e) {
      throw new InvalidInputException(
          name,
          "the backup is truncated or damaged: "
              + Objects.requireNonNullElse(e.getMessage(), "it ends early"),
          "Nothing was changed. Copy the file again, or use an earlier backup.");
    }
  }

  private Backup decrypt(Path file, OutputStream snapshot) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return new OpenPgp(passphrase, iterations)
          .decrypt(in, plain -> BackupTar.read(plain, snapshot));
    } catch (FailureException | RunAbortedException e) {
      throw e;
    } catch (RuntimeException e) {
      // The libraries report some kinds of damage so.
      throw new IOException(e.toString(), e);
    }
  }

  /** Writes a temporary file, reads it back, and only then lets it replace an earlier backup. */
  public void write(Backup backup, SnapshotSource snapshot) throws IOException {
    write(backup, snapshot, null);
  }

  /**
   * Writes the backup. The earlier one is copied to {@code aside} first, so the file is never
   * absent.
   */
  void write(Backup backup, SnapshotSource snapshot, @Nullable Path aside) throws IOException {
    Path folder = path.resolveSibling("");
    deleteAbandoned(folder);
    Path part = Files.createTempFile(folder, TEMPORARY, PART);
    try {
      try (FileChannel file = FileChannel.open(part, StandardOpenOption.WRITE)) {
        OutputStream out = new BufferedOutputStream(Channels.newOutputStream(file));
        new OpenPgp(passphrase, iterations)
            .encrypt(out, plain -> BackupTar.write(backup, snapshot, plain));
        out.flush();
        file.force(true);
      }
      if (!decrypt(part, OutputStream.nullOutputStream()).describe().equals(backup.describe())) {
        throw new IOException("what was read back differs");
      }
      if (aside != null) {
        copyTo(aside);
      }
      moveDurably(part, path);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private void copyTo(Path aside) throws IOException {
    Path part = Files.createTempFile(path.resolveSibling(""), TEMPORARY, PART);
    try {
      try (FileChannel copy = FileChannel.open(part, StandardOpenOption.WRITE)) {
        Files.copy(path, Channels.newOutputStream(copy));
        copy.force(true);
      }
      moveDurably(part, aside);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private static void moveDurably(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    try (FileChannel directory = FileChannel.open(to.resolveSibling(""))) {
      directory.force(true);
    }
  }

  private static void deleteAbandoned(Path folder) throws IOException {
    try (DirectoryStream<Path> parts = Files.newDirectoryStream(folder, TEMPORARY + "*" + PART)) {
      for (Path each : parts) {
        long modified = each.toFile().lastModified();
        if (Files.isWritable(each)
            && Instant.ofEpochMilli(modified).isBefore(Instant.now().minus(ABANDONED))) {
          Files.deleteIfExists(each);
        }
      }
    }
  }
}
