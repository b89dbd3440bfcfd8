package io.groundwork.probe.zookeeper;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;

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
      block = decompress(ByteBuffer.wrap(in.readNBytes(length)));
    }
    return true;
  }

  /** A block has its plain size, and then literal bytes and repetitions of earlier ones. */
  private static ByteBuffer decompress(ByteBuffer packed) throws IOException {
    ByteBuffer plain = ByteBuffer.allocate(plainSize(packed));
    while (packed.hasRemaining()) {
      int tag = number(packed, 1);
      int upper = tag >> 2;
      switch (tag & 3) {
        case 0 -> copy(packed, (upper < 60 ? upper : number(packed, upper - 59)) + 1, plain);
        case 1 -> repeat(plain, ((upper >> 3) << 8) | number(packed, 1), (upper & 7) + 4);
        case 2 -> repeat(plain, number(packed, 2), upper + 1);
        default -> repeat(plain, number(packed, 4), upper + 1);
      }
    }
    require(!plain.hasRemaining());
    return plain.flip();
  }

  private static int plainSize(ByteBuffer packed) throws IOException {
    int size = 0;
    for (int shift = 0; ; shift += 7) {
      int part = number(packed, 1);
      size |= (part & 0x7f) << shift;
      require(shift < 28 && size <= LONGEST_BLOCK);
      if (part < 0x80) {
        return size;
      }
    }
  }

  private static void copy(ByteBuffer packed, int length, ByteBuffer plain) throws IOException {
    require(length > 0 && length <= Math.min(packed.remaining(), plain.remaining()));
    for (int i = 0; i < length; i++) {
      plain.put(packed.get());
    }
  }

  private static void repeat(ByteBuffer plain, int distance, int length) throws IOException {
    require(distance > 0 && distance <= plain.position() && length <= plain.remaining());
    for (int i = 0; i < length; i++) {
      plain.put(plain.get(plain.position() - distance));
    }
  }

  /** Reads a little-endian number. */
  private static int number(ByteBuffer packed, int bytes) throws IOException {
    require(packed.remaining() >= bytes);
    int value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (packed.get() & 0xff) << (8 * i);
    }
    return value;
  }

  private static void require(boolean isValid) throws IOException {
    if (!isValid) {
      throw new IOException("the Snappy stream is damaged");
    }
  }
}
