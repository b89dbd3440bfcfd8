package io.groundwork.agent.data;

import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The record on a host of the data directories that have existed there, each with its file system.
 * An entry that no longer matches its path is never updated: it stays until it is forgotten on
 * purpose.
 *
 * @param filled the exports and volumes among them that had files at the last change
 */
public record DataRecord(List<RecordedDirectory> entries, List<String> filled) {
  public static final String PATH = RecordKind.DATA.path();
  public static final DataRecord NONE = new DataRecord(List.of());

  private static final String ABOUT =
      """
      the directories that hold data on this machine.
      # component, kind, unit, use, what is expected, inode, file system, UUID, mount point, path\
      """;

  /** Begins the line of a filled path. Earlier releases take it for a comment. */
  private static final String FILLED = "#filled\t";

  public DataRecord(List<RecordedDirectory> entries) {
    this(entries, List.of());
  }

  public DataRecord {
    entries = entries.stream().sorted(Comparator.comparing(RecordedDirectory::path)).toList();
    filled = entries.stream().map(RecordedDirectory::path).filter(filled::contains).toList();
  }

  /** Reads the record of a node, which need not have one. */
  public static DataRecord read(NodeView node) throws IOException {
    return parse(text(node));
  }

  public static String text(NodeView node) throws IOException {
    return RecordStore.read(node, PATH).orElseGet(NONE::text);
  }

  /**
   * Parses the result of {@link #text()}.
   *
   * @throws IOException if it is damaged, or has a newer format
   */
  public static DataRecord parse(String text) throws IOException {
    return new DataRecord(
        RecordStore.parse(PATH, text, DataRecord::entries),
        text.lines()
            .filter(line -> line.startsWith(FILLED))
            .map(line -> line.substring(FILLED.length()))
            .toList());
  }

  private static List<RecordedDirectory> entries(String text) throws IOException {
    try {
      return RecordKind.DATA.lines(text).stream().map(RecordedDirectory::parse).toList();
    } catch (IllegalArgumentException e) {
      throw RecordKind.damaged();
    }
  }

  public String text() {
    return RecordKind.DATA.text(
        ABOUT,
        Stream.concat(
                entries.stream().map(RecordedDirectory::line),
                filled.stream().map(path -> FILLED + path))
            .toList());
  }

  public Optional<RecordedDirectory> entry(String path) {
    return entries.stream().filter(entry -> entry.path().equals(path)).findFirst();
  }

  /** Returns the record with a directory as it is now, unless it is missing or differs. */
  public DataRecord with(String component, DataDirectory directory, DirectoryState now) {
    if (now.content() == Content.MISSING
        || entry(directory.path()).flatMap(entry -> entry.difference(now)).isPresent()) {
      return this;
    }
    return with(List.of(RecordedDirectory.of(component, directory, now)));
  }

  /** Returns the record with these entries in place of those of the same paths. */
  public DataRecord with(List<RecordedDirectory> others) {
    List<RecordedDirectory> all = new ArrayList<>(others);
    all.addAll(without(others.stream().map(RecordedDirectory::path).toList()).entries());
    return new DataRecord(all, filled);
  }

  public DataRecord without(Collection<String> paths) {
    return new DataRecord(
        entries.stream().filter(each -> !paths.contains(each.path())).toList(), filled);
  }

  /**
   * Returns the record after directories have gone out of use. Those of members are forgotten,
   * because their clusters have moved on. The others are checked again when they come back.
   */
  public DataRecord withUnused(Collection<String> paths) {
    return new DataRecord(
        entries.stream()
            .filter(each ->
                !paths.contains(each.path()) || !each.directory().kind().isRestoredByRebuild())
            .map(each -> paths.contains(each.path()) ? each.unused() : each)
            .toList(),
        filled);
  }

  /** Returns the record after these paths were seen with files, or without. */
  public DataRecord withContents(Map<String, Content> seen) {
    return new DataRecord(
        entries,
        entries.stream()
            .map(RecordedDirectory::path)
            .filter(path ->
                seen.containsKey(path) ? seen.get(path) == Content.FILLED : filled.contains(path))
            .toList());
  }

  /** Fails if a directory is recorded, and its path no longer has the data. */
  public void requireInPlace(NodeView node, String path) throws IOException {
    RecordedDirectory entry = entry(path).orElse(null);
    Optional<String> difference =
        entry == null ? Optional.empty() : entry.difference(node.directoryState(path));
    if (difference.isPresent()) {
      throw new IOException(difference.get() + "; 'groundwork plan' says what to do");
    }
  }
}
