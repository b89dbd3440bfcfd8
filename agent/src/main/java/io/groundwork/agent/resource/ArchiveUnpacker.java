package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node.Staging;
import io.groundwork.agent.resource.archive.EntryName;
import io.groundwork.agent.resource.archive.TarEntries;
import io.groundwork.agent.resource.archive.ZipEntries;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/**
 * Unpacks a tarball or zip from the connection into a staging directory. Digest, decompression and
 * tar are processed in one pass. The content is not trusted, and becomes visible only after all of
 * it was verified.
 */
final class ArchiveUnpacker {
  private static final int BUFFER = 1 << 16;
  private static final int MOST_ENTRIES = 200_000;

  /**
   * Maximum ratio of unpacked to packed size. Real program archives stay far below; decompression
   * bombs grow a thousandfold.
   */
  private static final int MOST_GROWTH = 50;

  private static final long ALWAYS_ALLOWED = 64L << 20;

  private final Archive archive;
  private final SafeTree tree;
  private long total;
  private int entries;

  ArchiveUnpacker(Archive archive, Staging staging) {
    this.archive = archive;
    this.tree = new SafeTree(staging);
  }

  /**
   * Unpacks and verifies the tarball.
   *
   * @throws IOException if the digest is wrong, or the tarball is damaged or malicious
   */
  void unpackAndVerify(InputStream bytes) throws IOException {
    DigestStream digestStream = new DigestStream(archive, bytes);
    try {
      unpack(digestStream);
    } catch (DigestStream.WrongBytesException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // Wrong bytes can cause any kind of error. Report the wrong digest then, since it is the real
      // cause.
      verifyAfterFailure(digestStream, e);
      throw new IOException(archive.name() + " cannot be unpacked: " + TarEntries.describe(e), e);
    }
    digestStream.verify();
    if (tree.isEmpty()) {
      throw new IOException(
          archive.name() + " contains no files below " + archive.strip() + " leading directories");
    }
  }

  private static void verifyAfterFailure(DigestStream digestStream, Exception first)
      throws IOException {
    try {
      digestStream.verify();
    } catch (IOException e) {
      e.addSuppressed(first);
      throw e;
    }
  }

  private void unpack(InputStream bytes) throws IOException {
    BufferedInputStream buffered = new BufferedInputStream(bytes, BUFFER);
    if (ZipEntries.isZip(buffered)) {
      unpackZip(new ZipEntries(buffered, mostBytes()));
      return;
    }
    InputStream plain = decompress(buffered);
    TarEntries tar = new TarEntries(plain);
    for (TarArchiveEntry entry = tar.next(); entry != null; entry = tar.next()) {
      addEntry();
      addBytes(entry.getSize());
      unpackEntry(entry, tar.content());
    }
    refuseGarbage(plain);
  }

  /** A zip names the modes only at its end, so no file becomes a program. */
  private void unpackZip(ZipEntries zip) throws IOException {
    for (ZipEntry entry = zip.next(); entry != null; entry = zip.next()) {
      addEntry();
      EntryName name = EntryName.of(entry.getName(), archive.strip());
      if (entry.isDirectory()) {
        tree.directory(name);
      } else {
        tree.file(name, false, entry.getTime(), zip);
      }
    }
  }

  /** Chooses the format by the first bytes, since file names are not reliable. */
  private static InputStream decompress(BufferedInputStream bytes) throws IOException {
    bytes.mark(4);
    byte[] magic = bytes.readNBytes(3);
    bytes.reset();
    if (magic.length >= 2 && (magic[0] & 0xff) == 0x1f && (magic[1] & 0xff) == 0x8b) {
      return new BufferedInputStream(
          GzipCompressorInputStream.builder()
              .setInputStream(bytes)
              .setDecompressConcatenated(true)
              .get(),
          BUFFER);
    }
    if (magic.length == 3 && magic[0] == 'B' && magic[1] == 'Z' && magic[2] == 'h') {
      return new BZip2CompressorInputStream(bytes, true);
    }
    if (magic.length == 3 && (magic[0] & 0xff) == 0xfd && magic[1] == '7' && magic[2] == 'z') {
      throw new IOException("it is compressed with xz; compress it with gzip instead");
    }
    return bytes;
  }

  private void addEntry() throws IOException {
    if (++entries > MOST_ENTRIES) {
      throw new IOException("it has more than " + MOST_ENTRIES + " entries");
    }
  }

  private void addBytes(long count) throws IOException {
    if (count < 0 || count > mostBytes() - total) {
      throw new IOException("its content exceeds " + mostBytes() + " bytes");
    }
    total += count;
  }

  private long mostBytes() {
    return archive.size() * MOST_GROWTH + ALWAYS_ALLOWED;
  }

  private void unpackEntry(TarArchiveEntry entry, InputStream content) throws IOException {
    EntryName name = EntryName.of(entry.getName(), archive.strip());
    switch (entry.getLinkFlag()) {
      case TarArchiveEntry.LF_SYMLINK -> tree.symbolicLink(name, entry.getLinkName());
      case TarArchiveEntry.LF_LINK ->
          tree.hardLink(name, EntryName.of(entry.getLinkName(), archive.strip()));
      case TarArchiveEntry.LF_DIR -> tree.directory(name);
      case TarArchiveEntry.LF_NORMAL, TarArchiveEntry.LF_OLDNORM, TarArchiveEntry.LF_CONTIG -> {
        if (entry.isDirectory()) {
          tree.directory(name);
        } else {
          tree.file(
              name, (entry.getMode() & 0111) != 0, entry.getLastModifiedTime().toMillis(), content);
        }
      }
      default -> throw new IOException(name + " is a device, a pipe or of an unknown type");
    }
  }

  /** Fails if anything except zeros follows the end of the tar. */
  private void refuseGarbage(InputStream plain) throws IOException {
    byte[] buffer = new byte[BUFFER];
    for (int n = plain.read(buffer); n >= 0; n = plain.read(buffer)) {
      addBytes(n);
      for (int i = 0; i < n; i++) {
        if (buffer[i] != 0) {
          throw new IOException("it has unexpected data after its end");
        }
      }
    }
  }

  /**
   * Writes the entries of an untrusted tarball to a staging directory. No entry can be below a
   * link, no name can occur twice, and links cannot leave the tree.
   *
   * <p>Why links cannot leave the tree: the directory of a link consists of real directories.
   * {@code ..} is allowed only at the beginning of the target, and not above the tree. The rest of
   * the target only descends, possibly through other links, which follow the same rule.
   */
  private static final class SafeTree {

    private enum Kind {
      DIRECTORY,
      FILE,
      LINK
    }

    private final Staging staging;
    private final Map<String, Kind> known = new HashMap<>();

    SafeTree(Staging staging) {
      this.staging = staging;
    }

    boolean isEmpty() {
      return known.isEmpty();
    }

    void directory(EntryName name) throws IOException {
      if (name.isEmpty() || known.get(name.toString()) == Kind.DIRECTORY) {
        return;
      }
      claim(name, Kind.DIRECTORY);
      staging.directory(name.toString());
    }

    void file(EntryName name, boolean executable, long mtimeMillis, InputStream content)
        throws IOException {
      if (name.isEmpty()) {
        return;
      }
      claim(name, Kind.FILE);
      long mtime = Math.max(0, Math.min(mtimeMillis, System.currentTimeMillis()));
      staging.file(name.toString(), executable, mtime, content);
    }

    void symbolicLink(EntryName name, String target) throws IOException {
      if (name.isEmpty()) {
        return;
      }
      refuseLeadingOut(name, target);
      claim(name, Kind.LINK);
      staging.symbolicLink(name.toString(), target);
    }

    void hardLink(EntryName name, EntryName existing) throws IOException {
      if (name.isEmpty()) {
        return;
      }
      if (known.get(existing.toString()) != Kind.FILE) {
        throw new IOException(
            name + " is a hard link to " + existing + ", which is not a file in the archive");
      }
      claim(name, Kind.FILE);
      staging.hardLink(name.toString(), existing.toString());
    }

    /** Reserves the name, and creates parent directories that have no entries of their own. */
    private void claim(EntryName name, Kind kind) throws IOException {
      EntryName parent = name.parent();
      Kind above = parent.isEmpty() ? Kind.DIRECTORY : known.get(parent.toString());
      if (above == null) {
        directory(parent);
      } else if (above != Kind.DIRECTORY) {
        throw new IOException(name + " is below a " + (above == Kind.LINK ? "link" : "file"));
      }
      if (known.putIfAbsent(name.toString(), kind) != null) {
        throw new IOException(name + " occurs twice in the archive");
      }
    }

    private static void refuseLeadingOut(EntryName name, String target) throws IOException {
      int depth = name.parent().elements().size();
      boolean descended = false;
      if (target.isEmpty() || target.startsWith("/") || target.indexOf('\0') >= 0) {
        throw new IOException(
            name + " is a link to '" + target + "', which is outside the archive");
      }
      for (String element : target.split("/", -1)) {
        if (element.equals("..")) {
          if (descended || --depth < 0) {
            throw new IOException(
                name + " is a link to '" + target + "', which is outside the archive");
          }
        } else if (!element.isEmpty() && !element.equals(".")) {
          descended = true;
        }
      }
    }
  }
}
