package io.groundwork.agent.resource.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of an untrusted zip one by one; the stream is the content of the current one. A
 * zip need not name their sizes in advance, so the bytes are counted.
 */
public final class ZipEntries extends ZipInputStream {
  private static final byte[] MAGIC = {'P', 'K', 3, 4};

  private final long mostBytes;
  private long total;

  public ZipEntries(InputStream zip, long mostBytes) {
    super(zip);
    this.mostBytes = mostBytes;
  }

  /** Looks at the first bytes of a stream without consuming them. */
  public static boolean isZip(BufferedInputStream bytes) throws IOException {
    bytes.mark(MAGIC.length);
    byte[] first = bytes.readNBytes(MAGIC.length);
    bytes.reset();
    return Arrays.equals(first, MAGIC);
  }

  /** Returns the next entry, or null after the last one. */
  public @Nullable ZipEntry next() throws IOException {
    try {
      return getNextEntry();
    } catch (IllegalArgumentException e) {
      throw new IOException("a name in it is not UTF-8", e);
    }
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = super.read(buffer, offset, length);
    total += Math.max(0, count);
    if (total > mostBytes) {
      throw new IOException("its content exceeds " + mostBytes + " bytes");
    }
    return count;
  }
}
