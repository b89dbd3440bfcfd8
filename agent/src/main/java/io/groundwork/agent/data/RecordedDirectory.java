package io.groundwork.agent.data;

import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A data directory as its host remembers it. The script of {@link DataGuard} makes the same
 * comparison as {@link #difference}.
 *
 * @param isInUse false after it has left the inventory with its data; it then stops no unit
 * @param inode of the directory if {@link Expected#SAME_DIRECTORY} needs it, otherwise 0
 */
public record RecordedDirectory(
    String component,
    DataDirectory directory,
    boolean isInUse,
    FileSystemId fileSystem,
    Expected expected,
    long inode) {

  private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

  /** The type in an entry whose file system is not known. */
  private static final String UNKNOWN = "unknown";

  /** File systems whose inode numbers survive a reboot. */
  private static final Set<String> LASTING_INODES =
      Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "overlay");

  /** What must be found on the file system. */
  public enum Expected {
    /** Nothing: a reboot empties it, or its service was uninstalled. */
    NOTHING,
    DIRECTORY,
    /** The directory with any files; or, if it is empty, not one that was created again. */
    SAME_DIRECTORY,
    FILES
  }

  /** Records the state of an existing directory. */
  static RecordedDirectory of(String component, DataDirectory directory, DirectoryState now) {
    Expected expected = expected(directory.kind(), now);
    long inode = expected == Expected.SAME_DIRECTORY ? now.inode() : 0;
    return new RecordedDirectory(component, directory, true, now.fileSystem(), expected, inode);
  }

  /** Returns the entry of a directory that must have files once its disk is mounted. */
  public static RecordedDirectory awaited(
      String component, DataDirectory directory, FileSystemId disk) {
    return of(component, directory, new DirectoryState(disk, Content.FILLED, 0));
  }

  /**
   * Returns the unused entry of a directory that the host had before it was reinstalled. Its file
   * system is not known, so any files at its path count as its data.
   */
  public static RecordedDirectory ofFormerSystem(String component, String path) {
    DataDirectory directory = new DataDirectory(path, Kind.STORE, component + ".service");
    return new RecordedDirectory(
        component, directory, false, new FileSystemId(path, UNKNOWN, null), Expected.FILES, 0);
  }

  public boolean hasKnownFileSystem() {
    return !fileSystem.type().equals(UNKNOWN);
  }

  private static Expected expected(Kind kind, DirectoryState now) {
    String type = now.fileSystem().type();
    if (IN_MEMORY.contains(type) && kind != Kind.EXPORT) {
      return Expected.NOTHING;
    }
    if (kind.staysFilled()) {
      return now.content() == Content.FILLED ? Expected.FILES : Expected.DIRECTORY;
    }
    return LASTING_INODES.contains(type) && kind != Kind.SCRATCH
        ? Expected.SAME_DIRECTORY
        : Expected.DIRECTORY;
  }

  public String path() {
    return directory.path();
  }

  /** Checks whether it was recorded before its service had stored anything. */
  public boolean awaitsFiles() {
    return directory.kind().staysFilled() && expected == Expected.DIRECTORY;
  }

  /** Checks whether its file system can be unmounted, and come back with the data. */
  public boolean isOnSeparateDisk() {
    return !isInMemory() && !fileSystem.mountPoint().equals("/");
  }

  public boolean isInMemory() {
    return IN_MEMORY.contains(fileSystem.type());
  }

  /** Returns an entry that is out of use, and asks only for the same file system. */
  public RecordedDirectory onlyFileSystem() {
    return new RecordedDirectory(component, directory, false, fileSystem, Expected.NOTHING, 0);
  }

  RecordedDirectory unused() {
    return new RecordedDirectory(component, directory, false, fileSystem, expected, inode);
  }

  /** Says why the path no longer has the recorded data; empty if it has. */
  public Optional<String> difference(DirectoryState now) {
    if (!hasKnownFileSystem()) {
      String state = now.content() == Content.EMPTY ? " is empty" : " is gone";
      return now.content() == Content.FILLED
          ? Optional.empty()
          : Optional.of(path() + state + ", but the host had it before it was reinstalled");
    }
    boolean isSame = fileSystem.isSame(now.fileSystem());
    if (isSame && expected == Expected.NOTHING) {
      return Optional.empty();
    }
    String before = "its data was on " + fileSystem.describe();
    if (now.content() == Content.MISSING) {
      return Optional.of(path() + " is gone; " + before);
    }
    if (!isSame) {
      return Optional.of(
          path() + " lies on another file system, " + now.fileSystem().describe() + "; " + before);
    }
    if (now.content() == Content.EMPTY && expected == Expected.FILES) {
      return Optional.of(path() + " is empty; " + before);
    }
    return now.content() == Content.EMPTY
            && expected == Expected.SAME_DIRECTORY
            && inode != now.inode()
        ? Optional.of(path() + " was replaced by an empty directory; " + before)
        : Optional.empty();
  }

  String line() {
    return String.join(
        "\t",
        component,
        word(directory.kind()),
        directory.unit(),
        isInUse ? "used" : "unused",
        word(expected),
        Long.toString(inode),
        fileSystem.text(),
        path());
  }

  /**
   * Reads the result of {@link #line()}.
   *
   * @throws IllegalArgumentException if it is none
   */
  static RecordedDirectory parse(String line) {
    String[] fields = line.split("\t", 10);
    if (fields.length < 10) {
      throw new IllegalArgumentException("too few fields");
    }
    return new RecordedDirectory(
        fields[0],
        new DataDirectory(fields[9], Kind.valueOf(fields[1].toUpperCase(Locale.ROOT)), fields[2]),
        fields[3].equals("used"),
        FileSystemId.parse(fields[6], fields[7], fields[8]),
        Expected.valueOf(fields[4].toUpperCase(Locale.ROOT)),
        Long.parseLong(fields[5]));
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
