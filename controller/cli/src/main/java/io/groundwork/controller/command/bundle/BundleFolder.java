package io.groundwork.controller.command.bundle;

import static io.groundwork.controller.archive.ArchiveLocator.sha256;

import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Report;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Provides the files of a bundle. Collecting and checking ask it for the same ones. */
public final class BundleFolder {
  /** Whether a needed file is fetched unless it is intact, must be intact, or must only exist. */
  public enum Mode {
    COLLECT,
    VERIFY,
    FIND
  }

  /** Writes a file, and returns its {@link Bundle.Entry#digest}. */
  interface Fetch {
    String into(Path file) throws IOException, InterruptedException;
  }

  final Path path;
  final Bundle index;
  final Mode mode;
  boolean isComplete = true;
  private final Report report;
  private final Map<String, Optional<Path>> asked = new HashMap<>();

  public BundleFolder(Path path, Bundle.@Nullable Selection selection, Mode mode, Report report) {
    String[] names = path.toFile().list((folder, name) -> !name.matches("[.].*|lost[+]found"));
    boolean isNew = selection != null && (names == null ? !Files.exists(path) : names.length == 0);
    var entries = isNew ? new TreeMap<String, Bundle.Entry>() : Bundle.read(path).entries();
    index = selection == null ? Bundle.read(path) : new Bundle(Bundle.FORMAT, selection, entries);
    this.path = path;
    this.mode = mode;
    this.report = report;
  }

  /**
   * Collects while no other command does so in this folder: they would share its temporary files.
   */
  public void collectAlone(BooleanSupplier collection) {
    try (FileChannel file =
        FileChannel.open(
            Files.createDirectories(path).resolve(".lock"),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      if (file.tryLock() == null) {
        throw new InvalidInputException(
            "bundle " + path,
            "another 'groundwork bundle' is writing to it",
            "Wait until that has ended, or use another folder.");
      }
      // Another collection may have ended since the index was read.
      if (Files.exists(path.resolve(Bundle.INDEX))) {
        index.entries().clear();
        index.entries().putAll(Bundle.read(path).entries());
      }
      var _ = collection.getAsBoolean();
    } catch (IOException e) {
      throw new InvalidInputException(
          "bundle " + path,
          "cannot be written: " + ResourceErrors.describe(e),
          "Use another folder.");
    }
  }

  /** Returns a file; empty after a failure, which has been reported. */
  Optional<Path> need(String name, String source, Fetch fetch) {
    return asked.computeIfAbsent(name, key -> provide(name, source, fetch, true));
  }

  /** Returns a file that is made on this machine, so that each collection replaces it. */
  Optional<Path> renew(String name, String source, Fetch fetch) {
    return asked.computeIfAbsent(name, key -> provide(name, source, fetch, false));
  }

  private Optional<Path> provide(String name, String source, Fetch fetch, boolean isDownload) {
    Path file = path.resolve(name);
    Bundle.Entry entry = Files.exists(file) ? index.entries().get(name) : null;
    try {
      boolean intact = entry != null && (mode == Mode.FIND || sha256(file).equals(entry.sha256()));
      if (mode != Mode.COLLECT && !intact) {
        throw entry == null ? index.lacks(name, source) : Bundle.damaged(source, file);
      } else if (mode == Mode.COLLECT && !(intact && isDownload)) {
        String shown = report.sanitize(Bundle.withoutQuery(source));
        if (isDownload) {
          note("fetching " + shown);
        }
        if (!Files.exists(path.resolve(Bundle.INDEX))) {
          writeIndex(); // A folder with files, but without an index, would not count as a bundle.
        }
        Path part = path.resolve(".part");
        Files.deleteIfExists(part);
        String digest = fetch.into(part);
        index.entries().put(name, new Bundle.Entry(shown, digest, sha256(part)));
        Files.createDirectories(file.resolveSibling(""));
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        writeIndex();
      }
      return Optional.of(file);
    } catch (InvalidInputException e) {
      fail(e);
    } catch (IOException e) {
      fail(new InvalidInputException(source, ResourceErrors.describe(e), "Correct this first."));
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
    return Optional.empty();
  }

  /** Deletes what was not asked for, so that the nodes get no images of earlier inventories. */
  void finish() throws IOException {
    for (String name : List.copyOf(index.entries().keySet())) {
      if (isComplete && mode == Mode.COLLECT && !asked.containsKey(name)) {
        note("deleting " + name + ", which is no longer needed");
        Files.deleteIfExists(path.resolve(name));
        index.entries().remove(name);
        writeIndex();
      }
    }
    note(path + (isComplete ? " has all but the packages in its packages.txt" : " is incomplete"));
  }

  private void writeIndex() throws IOException {
    Path next = Files.createDirectories(path).resolve(".index");
    var writer = JsonMapper.builderWithJackson2Defaults().build().writerWithDefaultPrettyPrinter();
    try (var out = new FileOutputStream(next.toFile())) {
      out.write(writer.writeValueAsBytes(index));
    }
    Files.move(next, path.resolve(Bundle.INDEX), StandardCopyOption.ATOMIC_MOVE);
  }

  boolean skips(String source) {
    return index.selection().skipped().stream().anyMatch(source::startsWith);
  }

  void fail(InvalidInputException e) {
    isComplete = false;
    report.add(e.failure());
  }

  void note(String text) {
    report.add(new Event.Note(null, "bundle", text));
  }
}
