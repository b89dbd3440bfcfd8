package io.groundwork.agent.resource;

import io.groundwork.agent.resource.archive.Digests;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Counts and digests the bytes of a tarball while they are read, and verifies them at the end. */
final class DigestStream extends FilterInputStream {
  private final Archive archive;
  private final MessageDigest digest;
  private long count;

  DigestStream(Archive archive, InputStream in) throws IOException {
    super(in);
    this.archive = archive;
    try {
      digest = Digests.start(archive.algorithm());
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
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
    if (n > 0) {
      digest.update(buffer, offset, n);
      count += n;
      if (count > archive.size()) {
        throw new WrongBytesException(
            archive.name() + " is larger than the " + archive.size() + " bytes announced");
      }
    }
    return n;
  }

  /** Skipped bytes are included in the digest. */
  @Override
  public long skip(long n) throws IOException {
    byte[] passed = new byte[(int) Math.max(0, Math.min(n, 8192))];
    return Math.max(0, read(passed, 0, passed.length));
  }

  @Override
  public boolean markSupported() {
    return false;
  }

  /** Reads to the end, then compares size and digest with the expected ones. */
  void verify() throws IOException {
    byte[] buffer = new byte[1 << 16];
    while (read(buffer, 0, buffer.length) >= 0) {
      // Reading updates the digest.
    }
    if (count < archive.size()) {
      throw new WrongBytesException(
          archive.name()
              + " is incomplete: it ended after "
              + count
              + " of "
              + archive.size()
              + " bytes");
    }
    String seen = HexFormat.of().formatHex(digest.digest());
    if (!seen.equals(archive.digest())) {
      throw new WrongBytesException(
          archive.name()
              + " has the wrong digest: its "
              + archive.algorithm()
              + " is "
              + seen
              + ", expected "
              + archive.digest());
    }
  }

  /** Size or digest differ from the expected ones. */
  static final class WrongBytesException extends IOException {
    WrongBytesException(String message) {
      super(message);
    }
  }
}
