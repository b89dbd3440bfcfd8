package io.groundwork.probe.zookeeper;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.commons.compress.compressors.snappy.SnappyCompressorInputStream;

/**
 * Decompresses what snappy-java's stream writes: a header, and blocks that each follow their
 * length. That library would bring native code to every host.
 */
final class SnappyStream extends InputStream {
  private static final long MAGIC = 0x82534e4150505900L;
  private static final int LONGEST_BLOCK = 16 << 20;

  private final DataInputStream in;
  private ByteBuffer block = ByteBuffer.allocate(0);

  SnappyStream(InputStream compressed) throws IOException {
    in = new DataInputStream(new BufferedInputStream(compressed));
    require(in.readLong() == MAGIC);
    long unusedVersions = in.readLong();
  }

  @Override
  public int read() throws IOException {
    return hasMore() ? block.get() & 0xff : -1;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (!hasMore()) {
      return -1;
    }
    int count = Math.min(length, block.remaining());
    block.get(into, offset, count);
    return count;
  }

  private boolean hasMore() throws IOException {
    while (!block.hasRemaining()) {
      byte[] prefix = in.readNBytes(Integer.BYTES);
      if (prefix.length < Integer.BYTES) {
        return false;
      }
      int length = ByteBuffer.wrap(prefix).getInt();
      require(length > 0 && length <= LONGEST_BLOCK);
      block = decompress(in.readNBytes(length));
    }
    return true;
  }

  private static ByteBuffer decompress(byte[] packed) throws IOException {
    try (var plain = new SnappyCompressorInputStream(new ByteArrayInputStream(packed))) {
      require(plain.getSize() > 0 && plain.getSize() <= LONGEST_BLOCK);
      return ByteBuffer.wrap(plain.readNBytes(plain.getSize()));
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IOException("a Snappy block is damaged: " + e.getMessage(), e);
    }
  }

  private static void require(boolean isValid) throws IOException {
    if (!isValid) {
      throw new IOException("the Snappy stream is damaged");
    }
  }
}
