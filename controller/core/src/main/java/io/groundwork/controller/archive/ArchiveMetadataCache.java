package io.groundwork.controller.archive;

import io.groundwork.agent.platform.ProgramRequirements;
import io.groundwork.agent.query.ArchiveAnswer;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.component.HexDigest;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Caches the digest and the information about each archive in a small file. An entry is valid until
 * the archive changes.
 */
final class ArchiveMetadataCache {
  private static final String RELEASE = "release.";
  private static final String NUMBER = "[0-9]{1,18}";

  /** Is raised when more is read from archives, so that earlier entries are not used. */
  private static final String FORMAT = "5";

  /**
   * The formats that still serve for what a host has read. To replace such an entry, a host must
   * download the archive again, and its server may no longer have it.
   */
  private static final Set<String> FORMATS_OF_HOSTS = Set.of("2", "4", FORMAT);

  private final Path directory;

  /**
   * A cache entry.
   *
   * @param digest computed from the content, in hex
   */
  record Entry(String digest, ArchiveInfo archiveInfo) {}

  ArchiveMetadataCache(Path directory) {
    this.directory = directory;
  }

  /** Returns the entry of a file, or empty if there is none or the file has changed since. */
  Optional<Entry> get(Path file, ExpectedDigest.Kind kind, FileStamp now) {
    return load(place(file, kind), Set.of(FORMAT))
        .filter(known -> now.text().equals(known.getProperty("fingerprint")))
        .flatMap(ArchiveMetadataCache::entry);
  }

  /** Returns what a host has read from the archive with this digest, or empty if none has. */
  Optional<ArchiveAnswer.Verified> get(ExpectedDigest digest, ArchiveInfo.Content content) {
    Properties known = load(place(digest, content), FORMATS_OF_HOSTS).orElseGet(Properties::new);
    String size = known.getProperty("size", "");
    return entry(known)
        .filter(entry -> size.matches(NUMBER))
        .map(entry -> new ArchiveAnswer.Verified(Long.parseLong(size), entry.archiveInfo()));
  }

  private static Optional<Properties> load(Path place, Set<String> formats) {
    Properties known = new Properties();
    try (Reader in = Files.newBufferedReader(place, StandardCharsets.UTF_8)) {
      known.load(in);
    } catch (IOException | IllegalArgumentException e) {
      return Optional.empty(); // The entry is missing or incomplete, so the archive is read again.
    }
    return Optional.of(known).filter(each -> formats.contains(each.getProperty("format", "")));
  }

  /** Stores an entry. If this fails, the next run only takes longer. */
  void put(Path file, ExpectedDigest.Kind kind, FileStamp now, Entry entry) throws IOException {
    Properties known = new Properties();
    known.setProperty("file", file.toString());
    known.setProperty("fingerprint", now.text());
    store(place(file, kind), known, entry);
  }

  /** Stores what a host has read. It stays true, because the digest determines the content. */
  void put(ExpectedDigest digest, ArchiveInfo.Content content, ArchiveAnswer.Verified archive)
      throws IOException {
    Properties known = new Properties();
    known.setProperty("size", String.valueOf(archive.size()));
    store(place(digest, content), known, new Entry(digest.hex(), archive.info()));
  }

  private void store(Path place, Properties known, Entry entry) throws IOException {
    known.setProperty("format", FORMAT);
    known.setProperty("digest", entry.digest());
    known.setProperty("top", entry.archiveInfo().topDirectory());
    known.setProperty("unpacked", String.valueOf(entry.archiveInfo().unpackedBytes()));
    entry.archiveInfo().release().forEach((k, v) -> known.setProperty(RELEASE + k, v));
    known.setProperty(
        "programs",
        entry.archiveInfo().programs().stream()
            .map(ProgramRequirements::text)
            .collect(Collectors.joining("\n")));
    Files.createDirectories(directory);
    Path temporary = Files.createTempFile(directory, "new", "");
    try (Writer out = Files.newBufferedWriter(temporary, StandardCharsets.UTF_8)) {
      known.store(out, null);
    }
    Files.move(temporary, place, StandardCopyOption.ATOMIC_MOVE);
  }

  private static Optional<Entry> entry(Properties known) {
    String digest = known.getProperty("digest", "");
    String unpacked = known.getProperty("unpacked", "");
    String programs = known.getProperty("programs");
    if (programs == null || digest.isEmpty() || !unpacked.matches(NUMBER)) {
      return Optional.empty();
    }
    Map<String, String> release = new TreeMap<>();
    for (String name : known.stringPropertyNames()) {
      if (name.startsWith(RELEASE)) {
        release.put(name.substring(RELEASE.length()), known.getProperty(name));
      }
    }
    ArchiveInfo archiveInfo =
        new ArchiveInfo(
            known.getProperty("top", ""),
            Long.parseLong(unpacked),
            release,
            programs.lines().map(ProgramRequirements::parse).toList());
    return Optional.of(new Entry(digest, archiveInfo));
  }

  private Path place(ExpectedDigest digest, ArchiveInfo.Content content) {
    return directory.resolve(digest.hex() + "." + content.name().toLowerCase(Locale.ROOT));
  }

  private Path place(Path file, ExpectedDigest.Kind kind) {
    String name =
        HexDigest.sha256(file.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 32);
    return directory.resolve(name + "." + kind.algorithm());
  }

  /**
   * Identifies the state of a file by its size, its times and its inode, so that changes are
   * detected without reading the content.
   *
   * @param changed the ctime in milliseconds, which programs cannot set
   * @param text all attributes as text
   */
  record FileStamp(long size, long changed, String text) {

    /** The resolution of file system times. A second change within this time could go unnoticed. */
    private static final long STEP_MILLIS = 1000;

    static FileStamp of(Path file) throws IOException {
      Map<String, Object> seen =
          Files.readAttributes(file, "unix:size,lastModifiedTime,ctime,ino,dev");
      FileTime changed = (FileTime) Objects.requireNonNull(seen.get("ctime"));
      String text =
          String.join(
              " ",
              String.valueOf(seen.get("size")),
              String.valueOf(seen.get("lastModifiedTime")),
              String.valueOf(changed),
              String.valueOf(seen.get("ino")),
              String.valueOf(seen.get("dev")));
      return new FileStamp(Files.size(file), changed.toMillis(), text);
    }

    /** Checks whether the last change is old enough for another change to be detected. */
    boolean isStable() {
      return Math.abs(System.currentTimeMillis() - changed) > STEP_MILLIS;
    }
  }
}
