package io.groundwork.agent.node;

import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds the {@link DirectoryState} of a path. Follows links, and starts no process. */
final class DirectoryStates {
  private final Path root;

  DirectoryStates(Path root) {
    this.root = root;
  }

  DirectoryState at(Path directory) throws IOException {
    // Listing comes first, because it triggers an automount.
    Content content = Files.isDirectory(directory) ? content(directory) : Content.MISSING;
    Path existing = directory;
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    Path real = Path.of("/").resolve(root.toRealPath().relativize(existing.toRealPath()));
    long inode = content == Content.MISSING ? 0 : (Long) Files.getAttribute(directory, "unix:ino");
    return new DirectoryState(fileSystem(real.toString()), content, inode);
  }

  /** A directory that cannot be listed counts as filled: its service reports the failing disk. */
  private static Content content(Path directory) {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        if (!entry.endsWith("lost+found")
            && !String.valueOf(entry.getFileName()).startsWith(DirectoryState.RESERVE)
            && (!Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                || content(entry) == Content.FILLED)) {
          return Content.FILLED;
        }
      }
      return Content.EMPTY;
    } catch (IOException | DirectoryIteratorException e) {
      return Content.FILLED;
    }
  }

  /** Of several file systems on one mount point, the last is visible. */
  private FileSystemId fileSystem(String path) throws IOException {
    Path table = root.resolve("proc/self/mounts");
    String text =
        Files.exists(table) ? new String(Files.readAllBytes(table), StandardCharsets.UTF_8) : "";
    String mountPoint = "/";
    String source = "none";
    String type = "rootfs";
    for (String line : text.split("\n", -1)) {
      String[] words = line.split(" ", -1);
      String at = words.length < 3 ? "" : words[1].replace("\\040", " ").replace("\\134", "\\");
      boolean contains = at.equals("/") || (path + "/").startsWith(at + "/");
      if (contains && at.length() >= mountPoint.length()) {
        mountPoint = at;
        source = words[0];
        type = words[2];
      }
    }
    return new FileSystemId(mountPoint, type, uuid(source));
  }

  private @Nullable String uuid(String source) throws IOException {
    Path links = root.resolve("dev/disk/by-uuid");
    String[] names = source.startsWith("/dev/") ? links.toFile().list() : null;
    if (names == null) {
      return null;
    }
    Path device = root.resolve(source.substring(1));
    for (String name : names) {
      Path link = links.resolve(name);
      if (Files.exists(link) && Files.exists(device) && Files.isSameFile(link, device)) {
        return name;
      }
    }
    return null;
  }
}
