package io.groundwork.agent.node;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * Computes a fingerprint of a tree from the results of lstat, without reading file contents. It
 * detects accidental changes. It is a sum over the entries, so that their order does not matter. It
 * is no protection against root, who could also change the record.
 */
final class TreeFingerprint {
  private long entries;
  private long bytes;
  private long sum;

  private TreeFingerprint() {}

  /** Returns the fingerprint without the entries of these names at the top of the tree. */
  static String of(Path directory, Set<String> ignored) throws IOException {
    TreeFingerprint print = new TreeFingerprint();
    print.walk(directory, 0, ignored);
    return print.entries + " " + print.bytes + " " + Long.toHexString(print.sum);
  }

  private void walk(Path directory, long above, Set<String> ignored) throws IOException {
    try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
      for (Path child : children) {
        if (ignored.contains(String.valueOf(child.getFileName()))) {
          continue;
        }
        Map<String, Object> attributes = Attributes.read(child);
        boolean isDirectory = Attributes.isDirectory(attributes);
        long size = isDirectory ? 0 : Attributes.number(attributes, "size");
        long name = mixed(above, hash(String.valueOf(child.getFileName())));
        add(name, attributes, size);
        if (isDirectory) {
          walk(child, name, Set.of());
        }
      }
    }
  }

  private void add(long name, Map<String, Object> attributes, long size) {
    entries++;
    bytes += size;
    long hash = mixed(name, Attributes.number(attributes, "mode"));
    hash = mixed(hash, Attributes.number(attributes, "uid"));
    hash = mixed(hash, Attributes.number(attributes, "gid"));
    hash = mixed(hash, size);
    sum += mixed(hash, Attributes.modifiedNanos(attributes));
  }

  /** Returns a 64-bit hash; the one of String has only 32 bits. */
  private static long hash(String name) {
    long hash = 0;
    for (int i = 0; i < name.length(); i++) {
      hash = hash * 0x100000001B3L + name.charAt(i);
    }
    return hash;
  }

  /** Combines two numbers to a hash that depends on their order and on every bit. */
  private static long mixed(long one, long two) {
    long mixed = (one ^ Long.rotateLeft(two, 32)) * 0x9E3779B97F4A7C15L + two;
    return mixed ^ (mixed >>> 29);
  }
}
