package io.groundwork.agent.resource.archive;

import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of an untrusted tar one by one. Commons Compress reads long names and extended
 * headers completely into memory, and follows chains of them recursively; this class limits their
 * size.
 */
public final class TarEntries {
  /** Maximum size in bytes of all headers of an entry. Real ones have a few thousand. */
  private static final int MOST_HEADERS = 1 << 20;

  private final HeaderBudget budget;
  private final TarArchiveInputStream tar;
  private final byte[] passed = new byte[1 << 14];

  /**
   * Reads from {@code plain}, which the caller must close.
   *
   * @param plain the uncompressed tar
   */
  public TarEntries(InputStream plain) {
    budget = new HeaderBudget(plain);
    tar = new TarArchiveInputStream(budget, "UTF-8");
  }

  /**
   * Returns the next entry, or null after the last one. Unread content of the previous entry is
   * skipped.
   *
   * @throws IOException if the tar is damaged or truncated, its headers are too large, or the entry
   *     is a sparse file, where a few bytes can expand to any number of zeros
   */
  public @Nullable TarArchiveEntry next() throws IOException {
    try {
      while (tar.getCurrentEntry() != null && tar.read(passed, 0, passed.length) >= 0) {
        // Done before the limit is set, since it applies only to headers.
      }
      budget.left = MOST_HEADERS;
      TarArchiveEntry entry = tar.getNextEntry();
      if (entry != null && entry.isSparse()) {
        throw new IOException(entry.getName() + " is a sparse file");
      }
      return entry;
    } catch (RuntimeException e) {
      // The library may throw any runtime exception for invalid numbers and names.
      throw new IOException("an invalid entry", e);
    } finally {
      budget.left = HeaderBudget.NONE_SET;
    }
  }

  /** Returns the content of the current entry. */
  public InputStream content() {
    return tar;
  }

  /**
   * Describes what is wrong with a tarball.
   *
   * @param e the exception from reading or decompressing it
   */
  public static String describe(Exception e) {
    String message = String.valueOf(e.getMessage());
    if (e instanceof EOFException || message.startsWith("Truncated TAR")) {
      return "it is incomplete, possibly after an interrupted copy or download";
    }
    return message.equals("Not in GZIP format")
        ? "it is not compressed with gzip"
        : ResourceErrors.describe(e);
  }

  /** Limits the number of bytes that can be read while headers are parsed. */
  private static final class HeaderBudget extends FilterInputStream {
    private static final int NONE_SET = -1;
    private int left = NONE_SET;

    HeaderBudget(InputStream in) {
      super(in);
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      int n = read(one, 0, 1);
      return n < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int n = in.read(buffer, offset, length);
      spend(n);
      return n;
    }

    @Override
    public long skip(long n) throws IOException {
      long skipped = in.skip(n);
      spend(skipped);
      return skipped;
    }

    private void spend(long bytes) throws IOException {
      if (left == NONE_SET || bytes <= 0) {
        return;
      }
      if (bytes > left) {
        throw new IOException("the name or extended header of an entry is larger than 1 MiB");
      }
      left -= (int) bytes;
    }

    @Override
    public boolean markSupported() {
      return false;
    }
  }
}
