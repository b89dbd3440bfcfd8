package io.groundwork.controller.component.security;

import io.groundwork.agent.history.StoredFormat;
import io.groundwork.controller.local.SecretsInGit;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.LocalPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The folder on the operator's machine with the authority of a cluster, and the key of its users'
 * passwords. A run that writes no file of a service may lack it, and then plans with keys that are
 * made up.
 */
record AuthorityFolder(Path path, KeyAccess keys) {
  private static final String CURRENT = "authority";
  private static final String PASSWORDS = "passwords.key";
  private static final String OWN_FILES =
      "(authority|former|passwords)\\.(key|crt).*|.*\\.renewals(\\.new)?|format";

  /** To replace the authority, its files are renamed to this. */
  private static final String FORMER = "former";

  static AuthorityFolder of(Inventory inventory) {
    return of(inventory, inventory.cluster());
  }

  /** Returns the folder that the inventory would have with this name of its cluster. */
  static AuthorityFolder of(Inventory inventory, String cluster) {
    String configured =
        inventory.with(SecuritySettings.NAME).stream()
            .findFirst()
            .map(host -> host.settings(SecuritySettings.NAME, SecuritySettings.class).authority())
            .orElse(null);
    return new AuthorityFolder(
        LocalPaths.resolve(
                configured == null ? cluster + "-authority" : configured,
                inventory.file().toAbsolutePath().resolveSibling(""))
            .toAbsolutePath()
            .normalize(),
        inventory.keys());
  }

  private Path key(String name) {
    return path.resolve(name + ".key");
  }

  private Path certificate(String name) {
    return path.resolve(name + ".crt");
  }

  /** Checks whether the folder contains an authority, or a part of one. */
  boolean exists() {
    return has(CURRENT);
  }

  boolean isMadeUp() {
    return keys == KeyAccess.NONE || (keys != KeyAccess.ALL && !exists() && !hasFormer());
  }

  /** Checks whether it contains an authority that is being replaced. */
  boolean hasFormer() {
    return has(FORMER);
  }

  private boolean has(String name) {
    return Files.exists(key(name)) || Files.exists(certificate(name));
  }

  /**
   * Reads the authorities.
   *
   * @throws InvalidInputException if they are missing or damaged
   */
  Authorities authorities() {
    if (isMadeUp()) {
      return MadeUp.KEYS.authorities();
    }
    if (!exists() && hasFormer()) {
      throw new InvalidInputException(
          "certificate authority",
          path + ": the former CA has no successor yet",
          "Run 'groundwork install', which creates it. Or rename former.key and former.crt back to"
              + " authority.key and authority.crt.");
    }
    return read(() -> new Authorities(authority(CURRENT), hasFormer() ? authority(FORMER) : null));
  }

  /**
   * Reads the key of the users' passwords.
   *
   * @throws InvalidInputException if it is missing
   */
  UserPasswords passwords() {
    if (isMadeUp()) {
      return MadeUp.KEYS.passwords();
    }
    return read(() -> new UserPasswords(Files.readString(path.resolve(PASSWORDS))));
  }

  private Path renewalsFile(String cluster) {
    return path.resolve(cluster + ".renewals");
  }

  /**
   * Reads the users' numbers that the last install has noted, for commands that ask no host.
   *
   * @throws InvalidInputException if they are damaged
   */
  CredentialRecord renewals(String cluster) {
    Path file = renewalsFile(cluster);
    return Files.exists(file)
        ? read(() -> CredentialRecord.parse(file.toString(), Files.readString(file)))
        : CredentialRecord.NONE;
  }

  /**
   * Notes them. The file exists only while the inventory alone would give a user a retired login.
   *
   * @throws InvalidInputException if the folder cannot be written
   */
  void noteRenewals(String cluster, CredentialRecord numbers) {
    Path file = renewalsFile(cluster);
    String text = numbers.accounts().isEmpty() ? "" : numbers.file().content();
    try {
      String present =
          Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
      if (text.isEmpty() && !present.isEmpty()) {
        Files.delete(file);
      } else if (!text.equals(present)) {
        Path fresh = path.resolve(cluster + ".renewals.new-" + ProcessHandle.current().pid());
        Files.deleteIfExists(fresh);
        write(fresh, text);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new InvalidInputException(
          "certificate authority",
          file + " cannot be changed, and 'groundwork client' needs it: " + e,
          "Make the folder writable, then run the command again.");
    }
  }

  private CertificateAuthority authority(String name) throws IOException {
    return CertificateAuthority.read(
        Files.readString(key(name)), Files.readString(certificate(name)));
  }

  /** Reads something from the folder. */
  private interface Reading<T> {
    T read() throws IOException;
  }

  private <T> T read(Reading<T> reading) {
    try {
      requireKnownFormat();
      return reading.read();
    } catch (IOException e) {
      String why =
          e instanceof NoSuchFileException missing
              ? Path.of(missing.getFile()).getFileName() + " is missing"
              : e.getMessage();
      throw new InvalidInputException(
          "certificate authority",
          path + ": " + why,
          "Copy the folder from the machine on which the cluster was installed, or from a backup"
              + " (groundwork restore FILE --files DIR), or correct components.security.authority.");
    }
  }

  private void requireKnownFormat() throws IOException {
    StoredFormat format = StoredFormat.of(path);
    if (format.isNewer()) {
      throw new InvalidInputException(
          "certificate authority",
          path + ": " + format.refusal(),
          "Use the version of Groundwork that wrote the folder, or a later one.");
    }
  }

  /** Creates an authority whose files only the operator can read. Keeps the users' passwords. */
  void create(String cluster) throws IOException {
    requireKnownFormat();
    CertificateAuthority authority = CertificateAuthority.create(cluster, Instant.now());
    Files.createDirectories(
        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    ignoreInGit();
    write(key(CURRENT), authority.key());
    write(certificate(CURRENT), authority.certificate());
    if (!Files.exists(path.resolve(PASSWORDS))) {
      write(path.resolve(PASSWORDS), UserPasswords.create().key());
    }
  }

  private List<Path> keyFiles() {
    return List.of(key(CURRENT), key(FORMER), path.resolve(PASSWORDS));
  }

  /** Makes git ignore the folder; only the keys if the operator keeps other files there. */
  void ignoreInGit() {
    if (!SecretsInGit.canIgnore(path)) {
      return;
    }
    try (Stream<Path> files = Files.list(path)) {
      boolean isOwn = files.allMatch(each -> String.valueOf(each.getFileName()).matches(OWN_FILES));
      SecretsInGit.ignore(
          path,
          isOwn
              ? SecretsInGit.EVERYTHING
              : keyFiles().stream().map(each -> "/" + each.getFileName()).toList());
    } catch (IOException e) {
      throw new InvalidInputException(
          "certificate authority",
          path + " cannot get a .gitignore: " + e,
          "Remove the cause, then run the command again.");
    }
  }

  /** Warns of the keys that git tracks, or would add. */
  List<Finding> gitWarnings() {
    return SecretsInGit.warnings(keyFiles());
  }

  private static void write(Path file, String text) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, text, StandardCharsets.UTF_8, StandardOpenOption.TRUNCATE_EXISTING);
  }

  /** Keys that no host has, and that end with the process. */
  private record MadeUp(Authorities authorities, UserPasswords passwords) {
    static final MadeUp KEYS = create();

    private static MadeUp create() {
      try {
        return new MadeUp(
            new Authorities(CertificateAuthority.create("made-up", Instant.now()), null),
            UserPasswords.create());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
