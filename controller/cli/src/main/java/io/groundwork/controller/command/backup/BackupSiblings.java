package io.groundwork.controller.command.backup;

import io.groundwork.controller.component.HexDigest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files beside a backup such as {@code prod.tar.gpg}: {@code prod.incomplete.tar.gpg}, and the
 * earlier backups, {@code prod.replaced-2026-05-04T120000Z.1a2b3c4d.tar.gpg}. The digits are a
 * checksum of the rest of the name and of the file's beginning, which is random. So a file that the
 * user has made, copied or renamed is never taken for one that was set aside.
 */
record BackupSiblings(Path file) {
  private static final String INCOMPLETE = ".incomplete";
  private static final String REPLACED = ".replaced-";
  private static final int CHECKED_BYTES = 256;
  private static final Pattern DATED =
      Pattern.compile("\\.replaced-((\\d{4}-\\d\\d-\\d\\d)T\\d{6}Z)\\.\\p{XDigit}{8}");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  Path incomplete() {
    return withInfix(INCOMPLETE);
  }

  /** Checks whether a path is that of the backup, or is named like one of its siblings. */
  boolean includes(Path other) {
    return other.equals(file)
        || Stream.of(INCOMPLETE, REPLACED)
            .anyMatch(infix ->
                other.toString().startsWith(file.resolveSibling(stem() + infix).toString()));
  }

  /** Returns the name under which the present file is set aside. */
  Path dated(Instant now) throws IOException {
    return dated(TIME.format(now), file);
  }

  private Path dated(String time, Path content) throws IOException {
    MessageDigest digest = HexDigest.sha256();
    digest.update((file.getFileName() + time).getBytes(StandardCharsets.UTF_8));
    try (InputStream in = Files.newInputStream(content)) {
      return withInfix(
          REPLACED
              + time
              + "."
              + HexFormat.of().formatHex(digest.digest(in.readNBytes(CHECKED_BYTES)), 0, 4));
    }
  }

  boolean hasAnyOfDay(Instant now) throws IOException {
    return byDay().containsKey(day(now));
  }

  /**
   * Returns the files before the last days that have any. Days that a wrong clock has put into the
   * future do not count.
   */
  List<Path> expired(int days, Instant now) throws IOException {
    return byDay().headMap(day(now), true).descendingMap().values().stream()
        .skip(days)
        .flatMap(List::stream)
        .sorted()
        .toList();
  }

  private NavigableMap<String, List<Path>> byDay() throws IOException {
    NavigableMap<String, List<Path>> days = new TreeMap<>();
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(file.resolveSibling(""), this::includes)) {
      for (Path each : all) {
        Matcher name = DATED.matcher(each.getFileName().toString());
        if (name.find(stem().length())
            && Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)
            && Files.isReadable(each)
            && each.equals(dated(name.group(1), each))) {
          days.computeIfAbsent(name.group(2), day -> new ArrayList<>()).add(each);
        }
      }
    }
    return days;
  }

  private static String day(Instant time) {
    return LocalDate.ofInstant(time, ZoneOffset.UTC).toString();
  }

  private Path withInfix(String infix) {
    return file.resolveSibling(
        stem() + infix + file.getFileName().toString().substring(stem().length()));
  }

  private String stem() {
    return file.getFileName().toString().replaceFirst("(\\.tar)?\\.(gpg|pgp)$", "");
  }
}
