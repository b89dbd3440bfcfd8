package io.groundwork.controller.ssh;

import io.groundwork.agent.resource.archive.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.StringTokenizer;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.KeyType;

/**
 * Reads and extends a known_hosts file. Names are matched and keys compared as text, without
 * decoding the keys, so a file with thousands of lines takes only milliseconds.
 */
final class KnownHosts {
  // Serializes writes within this process. The file lock keeps out other processes.
  static final Object WRITING = new Object();
  private final Path file;

  KnownHosts(Path file) {
    this.file = file;
  }

  /** What a line says about its key. */
  enum Marker {
    NONE,
    REVOKED,
    AUTHORITY
  }

  /**
   * A line about a host.
   *
   * @param line the line number, starting with 1
   */
  record Entry(Path file, int line, Marker marker, HostKey key) {
    String place() {
      return "line " + line + " of " + file;
    }
  }

  Path file() {
    return file;
  }

  /**
   * Returns the entries for an address, in the order of the file. Invalid lines are skipped, as in
   * OpenSSH.
   *
   * @param place the address, or [address]:port if the port is not 22
   */
  List<Entry> entriesFor(String place) throws IOException {
    List<Entry> entries = new ArrayList<>();
    String text;
    try {
      text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException e) {
      return entries;
    }
    int number = 0;
    int start = 0;
    while (start < text.length()) {
      int end = text.indexOf('\n', start);
      end = end < 0 ? text.length() : end;
      number++;
      add(entries, number, text.substring(start, end), place);
      start = end + 1;
    }
    return entries;
  }

  private void add(List<Entry> entries, int number, String line, String place) {
    StringTokenizer words = new StringTokenizer(line, " \t\r");
    if (!words.hasMoreTokens() || line.startsWith("#")) {
      return;
    }
    String first = words.nextToken();
    Marker marker =
        switch (first) {
          case "@revoked" -> Marker.REVOKED;
          case "@cert-authority" -> Marker.AUTHORITY;
          default -> Marker.NONE;
        };
    if (first.startsWith("@")) {
      if (marker == Marker.NONE || words.countTokens() < 3) {
        return;
      }
      first = words.nextToken();
    }
    // In this order, because counting reads the long key, and most lines are about other hosts.
    if (HostPattern.matches(first, place) && words.countTokens() >= 2) {
      entries.add(
          new Entry(file, number, marker, new HostKey(words.nextToken(), words.nextToken())));
    }
  }

  /**
   * Adds a key with a single write at the end of the file, under its lock, so that parallel hosts
   * and other processes neither lose nor damage a line. A new directory and file are accessible
   * only to their owner.
   */
  void add(String place, HostKey key) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null && !Files.isDirectory(directory)) {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    synchronized (WRITING) {
      try (FileChannel channel = open();
          FileLock lock = channel.lock()) {
        String line = place + " " + key.type() + " " + key.blob() + "\n";
        String text = (endsWithoutNewline(channel) ? "\n" : "") + line;
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        channel.position(channel.size());
        while (bytes.hasRemaining()) {
          channel.write(bytes);
        }
        channel.force(false);
        lock.release();
      }
    }
  }

  private FileChannel open() throws IOException {
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
  }

  private static boolean endsWithoutNewline(FileChannel channel) throws IOException {
    long size = channel.size();
    ByteBuffer last = ByteBuffer.allocate(1);
    return size > 0 && channel.read(last, size - 1) == 1 && last.get(0) != '\n';
  }

  /**
   * A host key in the form of known_hosts.
   *
   * @param type for example ssh-ed25519
   * @param blob the key in SSH's wire format, base64
   */
  record HostKey(String type, String blob) {

    static HostKey of(PublicKey key) {
      byte[] wire = new Buffer.PlainBuffer().putPublicKey(key).getCompactData();
      return new HostKey(KeyType.fromKey(key).toString(), Base64.getEncoder().encodeToString(wire));
    }

    /**
     * Returns the SHA-256 fingerprint as ssh-keygen prints it, or the blob itself if it is not
     * valid base64.
     */
    String fingerprint() {
      return type + " " + digest();
    }

    /** Returns the fingerprint without the type. */
    String digest() {
      try {
        byte[] digest = Digests.start("sha256").digest(Base64.getDecoder().decode(blob));
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest);
      } catch (IllegalArgumentException e) {
        return "(unreadable)";
      }
    }
  }
}
