package io.groundwork.agent.wire;

import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Writes values to a buffer that grows up to a limit. */
final class ByteWriter {
  private final int limit;
  private final Map<String, Integer> sharedTexts = new HashMap<>();
  private byte[] bytes = new byte[512];
  private int size;

  ByteWriter(int limit) {
    this.limit = limit;
  }

  byte[] bytes() {
    return bytes;
  }

  int size() {
    return size;
  }

  void put(int value) throws IOException {
    ensureCapacity(1);
    bytes[size++] = (byte) value;
  }

  void fixed(int value) throws IOException {
    ensureCapacity(4);
    fixed(size, value);
    size += 4;
  }

  /** Overwrites four bytes at a position. */
  void fixed(int at, int value) {
    bytes[at] = (byte) (value >>> 24);
    bytes[at + 1] = (byte) (value >>> 16);
    bytes[at + 2] = (byte) (value >>> 8);
    bytes[at + 3] = (byte) value;
  }

  /** Writes a number with seven bits per byte, lowest first, so that small numbers are short. */
  void number(long value) throws IOException {
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      put((int) (rest & 0x7F) | 0x80);
      rest >>>= 7;
    }
    put((int) rest);
  }

  /**
   * Writes a signed number with its sign in the lowest bit, so that small negative numbers are
   * short, too.
   */
  void signed(long value) throws IOException {
    number((value << 1) ^ (value >> 63));
  }

  /**
   * Writes a new text as an odd number for its length, then the bytes. A short text that has been
   * written before is an even number for its index among the short texts. Zero means null.
   */
  void text(String value) throws IOException {
    Integer index = value.length() > SizeLimits.SHARED_TEXT ? null : sharedTexts.get(value);
    if (index != null) {
      number(2L * index + 2);
      return;
    }
    byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
    if (encoded.length <= SizeLimits.SHARED_TEXT) {
      sharedTexts.put(value, sharedTexts.size());
    }
    number(2L * encoded.length + 1);
    put(encoded, 0, encoded.length);
  }

  /** Writes the length plus one, then the bytes. Zero means null. */
  void row(byte[] value) throws IOException {
    number(value.length + 1L);
    ensureCapacity(value.length);
    System.arraycopy(value, 0, bytes, size, value.length);
    size += value.length;
  }

  /** Writes bytes without their length. */
  void put(byte[] value, int from, int length) throws IOException {
    ensureCapacity(length);
    System.arraycopy(value, from, bytes, size, length);
    size += length;
  }

  private void ensureCapacity(int more) throws IOException {
    if (more > limit - size) {
      throw new TooLargeException(limit);
    }
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.min(limit, Math.max(size + more, bytes.length * 2)));
    }
  }
}
