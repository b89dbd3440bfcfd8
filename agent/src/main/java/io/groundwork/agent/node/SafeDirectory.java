package io.groundwork.agent.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An open directory in which root can safely read and write files by name: names are resolved
 * relative to the open directory, and links are not followed. {@link SafeWalk} opens such
 * directories.
 */
final class SafeDirectory implements Closeable {
  private static final Set<OpenOption> NEW_FILE =
      Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW, LinkOption.NOFOLLOW_LINKS);

  private static final Set<OpenOption> READ =
      Set.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);

  private final SecureDirectoryStream<Path> stream;
  private final Path path;
  private final boolean reachedSafely;

  private SafeDirectory(SecureDirectoryStream<Path> stream, Path path, boolean reachedSafely) {
    this.stream = stream;
    this.path = path;
    this.reachedSafely = reachedSafely;
  }

  /** Opens the root directory, which needs no protection. */
  @SuppressWarnings("StreamResourceLeak") // The returned object holds the stream, and closes it.
  static SafeDirectory open(Path path) throws IOException {
    DirectoryStream<Path> stream = Files.newDirectoryStream(path);
    return new SafeDirectory(secure(stream, path), path, true);
  }

  /** Opens a subdirectory. The kernel refuses links. */
  SafeDirectory enter(String name) throws IOException {
    Path child = path.resolve(name);
    return new SafeDirectory(
        secure(stream.newDirectoryStream(Path.of(name), LinkOption.NOFOLLOW_LINKS), child),
        child,
        isSafeByPath());
  }

  private static SecureDirectoryStream<Path> secure(DirectoryStream<Path> stream, Path path)
      throws IOException {
    if (stream instanceof SecureDirectoryStream<Path> secure) {
      return secure;
    }
    stream.close();
    throw new IOException("this system does not support opening files safely in " + path);
  }

  /**
   * Returns the path. Use it only for messages, and for operations that cannot do harm if another
   * user replaces a directory.
   */
  Path path() {
    return path;
  }

  /** Returns the attributes of an entry; null if there is none. */
  @Nullable PosixFileAttributes attributes(String name) throws IOException {
    try {
      return view(name).readAttributes();
    } catch (NoSuchFileException e) {
      return null;
    }
  }

  /** Returns whether only root can change names in this directory. */
  boolean isTrusted() throws IOException {
    PosixFileAttributes own =
        stream.getFileAttributeView(PosixFileAttributeView.class).readAttributes();
    Set<PosixFilePermission> permissions = own.permissions();
    return (own.owner().equals(OwnerIds.root()) || own.owner().equals(OwnerIds.self()))
        && !permissions.contains(PosixFilePermission.GROUP_WRITE)
        && !permissions.contains(PosixFilePermission.OTHERS_WRITE);
  }

  /** Returns whether only root can change what the paths of its entries lead to. */
  boolean isSafeByPath() throws IOException {
    return reachedSafely && isTrusted();
  }

  /** Returns the names in no particular order. Can be called only once. */
  List<String> names() {
    List<String> names = new ArrayList<>();
    stream.forEach(entry -> names.add(String.valueOf(entry.getFileName())));
    return names;
  }

  /** Opens an existing file for reading. The kernel refuses links. */
  SeekableByteChannel read(String name) throws IOException {
    return stream.newByteChannel(Path.of(name), READ);
  }

  /** Creates a new file with mode 0600, and syncs it. The file must not exist. */
  void create(String name, byte[] content) throws IOException {
    try (SeekableByteChannel channel =
        stream.newByteChannel(
            Path.of(name),
            NEW_FILE,
            PosixFilePermissions.asFileAttribute(
                Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE)))) {
      writeAll(channel, content);
    }
  }

  /**
   * Overwrites an existing file. This is not atomic; use it only for files that cannot be replaced.
   */
  void overwrite(String name, byte[] content) throws IOException {
    Set<OpenOption> options =
        Set.of(
            StandardOpenOption.WRITE,
            StandardOpenOption.TRUNCATE_EXISTING,
            LinkOption.NOFOLLOW_LINKS);
    try (SeekableByteChannel channel = stream.newByteChannel(Path.of(name), options)) {
      writeAll(channel, content);
    }
  }

  private static void writeAll(SeekableByteChannel channel, byte[] content) throws IOException {
    ByteBuffer buffer = ByteBuffer.wrap(content);
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
    if (channel instanceof FileChannel file) {
      file.force(true);
    }
  }

  /** Sets the owner of an entry. */
  void chown(String name, int uid, int gid) throws IOException {
    PosixFileAttributeView view = view(name);
    view.setOwner(OwnerIds.user(uid));
    view.setGroup(OwnerIds.group(gid));
  }

  /**
   * Sets the mode of an entry. Java cannot set the setgid and sticky bits relative to an open
   * directory. They are set by path, which is safe only if no other user than root can change any
   * directory of the path.
   */
  void chmod(String name, int mode) throws IOException {
    if ((mode & ~0777) == 0) {
      view(name).setPermissions(OwnerIds.permissions(mode));
    } else if (isSafeByPath()) {
      Files.setAttribute(path.resolve(name), "unix:mode", mode, LinkOption.NOFOLLOW_LINKS);
    } else {
      throw new IOException(
          "mode "
              + Integer.toOctalString(mode)
              + " of "
              + path.resolve(name)
              + " cannot be set safely in a directory that other users can write to");
    }
  }

  /** Moves an entry to another open directory, replacing an existing one. */
  void move(String name, SafeDirectory to, String as) throws IOException {
    stream.move(Path.of(name), to.stream, Path.of(as));
  }

  void deleteFile(String name) throws IOException {
    stream.deleteFile(Path.of(name));
  }

  void deleteDirectory(String name) throws IOException {
    stream.deleteDirectory(Path.of(name));
  }

  /** Syncs the directory, so that renames in it are durable. */
  void sync() throws IOException {
    try (SeekableByteChannel channel = read(".")) {
      if (channel instanceof FileChannel own) {
        own.force(true);
      }
    }
  }

  private PosixFileAttributeView view(String name) {
    return stream.getFileAttributeView(
        Path.of(name), PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
  }

  @Override
  public void close() throws IOException {
    stream.close();
  }
}
