package io.groundwork.controller.report;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes an archive for support if a run has failed, or on request: events, diagnosis files and
 * versions. Secrets have already been removed from all of them.
 */
final class SupportBundle implements EventView {
  private static final int MOST_EVENTS = 32 << 20;

  private static final int MOST_LOG_CHARACTERS = 16 << 20;

  private final Path file;
  private final Deque<String> logs = new ArrayDeque<>();
  private long logCharacters;
  private final EventJson lines = new EventJson(Clock.systemUTC(), true);
  private final StringBuilder events = new StringBuilder();
  private final Map<String, String> papers = new LinkedHashMap<>();
  private boolean full;

  /**
   * @param file path of the archive
   */
  SupportBundle(Path file) {
    this.file = file;
  }

  @Override
  public void show(Event event) {
    if (event instanceof Event.SupportFile supportFile) {
      // File names come from a node, and must not lead out of the archive.
      papers.put(supportFile.name().replace("..", "__"), supportFile.text());
      return;
    }
    if (event instanceof ResultEvent.LogMessage entry) {
      keepNewest(LogLines.of(entry, 0, new Terminal.Style(false, false)));
      return;
    }
    String line = full ? null : lines.line(event);
    if (line != null) {
      events.append(line).append('\n');
      full = events.length() > MOST_EVENTS;
    }
  }

  private void keepNewest(String entry) {
    logs.addLast(entry);
    logCharacters += entry.length();
    while (logCharacters > MOST_LOG_CHARACTERS) {
      logCharacters -= logs.removeFirst().length();
    }
  }

  /** Writes the archive that the user has asked for, and returns its event or the failure. */
  Optional<Event> writeOnRequest(RunEvent.Summary summary) {
    if (summary.exitCode() == ExitCodes.BAD_INPUT || summary.exitCode() == ExitCodes.INTERRUPTED) {
      return Optional.empty();
    }
    papers.put("logs.txt", String.join("", logs));
    try {
      return Optional.of(write(summary));
    } catch (IOException e) {
      return Optional.of(
          new Event.Failed(
              null,
              "-o " + file,
              "cannot be written: " + e,
              "Use another file.",
              ExitCodes.BAD_INPUT));
    }
  }

  /**
   * Writes the archive if the run failed on a host or with an internal error, but not after invalid
   * input or an interruption by the user.
   *
   * @return the event with its path; empty if none was needed, or if it could not be written, which
   *     is reported on stderr
   */
  Optional<Event> close(RunEvent.Summary summary) {
    boolean failed =
        summary.exitCode() == ExitCodes.FAILED
            || summary.exitCode() == ExitCodes.UNREACHABLE
            || summary.exitCode() == ExitCodes.INTERNAL_ERROR;
    if (!failed) {
      return Optional.empty();
    }
    try {
      return Optional.of(write(summary));
    } catch (IOException e) {
      System.err.println("cannot write the support archive: " + e);
      return Optional.empty();
    }
  }

  private Event write(RunEvent.Summary summary) throws IOException {
    String last = lines.line(summary);
    Map<String, byte[]> entries = new LinkedHashMap<>();
    entries.put("events.jsonl", bytes(events + (last == null ? "" : last) + "\n"));
    papers.forEach((name, text) -> entries.put(name, bytes(text)));
    SupportBundleWriter.write(file, entries);
    return new Event.SupportBundleWritten(file.toString());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Writes texts to a .tar.gz that only its owner can read. All entries are in one directory, named
   * like the archive.
   */
  private static final class SupportBundleWriter {
    private static final String ENDING = ".tar.gz";
    private static final int MODE = 0600;

    private SupportBundleWriter() {}

    /**
     * Writes the complete archive, or none.
     *
     * @param entries contents by relative path
     */
    static void write(Path file, Map<String, byte[]> entries) throws IOException {
      // Outside the block, which deletes only a file that was created here.
      OutputStream out = create(file);
      try (out) {
        pack(out, name(file), entries);
      } catch (IOException e) {
        Files.deleteIfExists(file);
        throw e;
      }
    }

    private static OutputStream create(Path file) throws IOException {
      return Channels.newOutputStream(
          Files.newByteChannel(
              file,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    private static void pack(OutputStream out, String top, Map<String, byte[]> entries)
        throws IOException {
      try (TarArchiveOutputStream tar =
          new TarArchiveOutputStream(
              new GZIPOutputStream(new BufferedOutputStream(out)), "UTF-8")) {
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        for (Map.Entry<String, byte[]> each : entries.entrySet()) {
          TarArchiveEntry entry = new TarArchiveEntry(top + "/" + each.getKey());
          entry.setSize(each.getValue().length);
          entry.setMode(MODE);
          tar.putArchiveEntry(entry);
          tar.write(each.getValue());
          tar.closeArchiveEntry();
        }
      }
    }

    private static String name(Path file) {
      String name = String.valueOf(file.getFileName());
      return name.endsWith(ENDING) ? name.substring(0, name.length() - ENDING.length()) : name;
    }
  }
}
