package io.groundwork.agent.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads values from bytes. Never allocates more memory than the available bytes justify. */
final class ByteReader {
  private final byte[] bytes;
  private final List<String> sharedTexts = new ArrayList<>();
  private int at;
  private int depth;

  ByteReader(byte[] bytes) {
    this.bytes = bytes;
  }

  int remaining() {
    return bytes.length - at;
  }

  int take() throws ProtocolException {
    if (at == bytes.length) {
      throw new ProtocolException("a message ends too early");
    }
    return bytes[at++] & 0xFF;
  }

  long number() throws ProtocolException {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = take();
      if (shift == 63 && next > 1) {
        break;
      }
      value |= (long) (next & 0x7F) << shift;
      if ((next & 0x80) == 0) {
        return value;
      }
    }
    throw new ProtocolException("a number is too long");
  }

  long signed() throws ProtocolException {
    long raw = number();
    return (raw >>> 1) ^ -(raw & 1);
  }

  /**
   * Reads a length or count as written by {@link ByteWriter}; -1 means null. Each item takes at
   * least one byte, so larger counts are refused.
   */
  int count() throws ProtocolException {
    long count = number() - 1;
    if (count < -1 || count > remaining()) {
      throw new ProtocolException("a length exceeds the message");
    }
    return (int) count;
  }

  /** Reads an index below {@code size}; -1 means null. */
  int index(int size) throws ProtocolException {
    long index = number() - 1;
    if (index < -1 || index >= size) {
      throw new ProtocolException("index " + index + " of only " + size + " alternatives");
    }
    return (int) index;
  }

  byte[] row(int count) {
    byte[] row = Arrays.copyOfRange(bytes, at, at + count);
    at += count;
    return row;
  }

  /** Reads a text as written by {@link ByteWriter#text}. */
  @Nullable String text() throws ProtocolException {
    long code = number();
    long half = code >>> 1;
    if (code == 0) {
      return null;
    } else if ((code & 1) == 0) {
      if (half > sharedTexts.size()) {
        throw new ProtocolException("a text refers to one that the message does not have");
      }
      return sharedTexts.get((int) half - 1);
    } else if (half > remaining()) {
      throw new ProtocolException("a length exceeds the message");
    }
    String text = text((int) half);
    if (half <= SizeLimits.SHARED_TEXT) {
      sharedTexts.add(text);
    }
    return text;
  }

  private String text(int count) throws ProtocolException {
    String text = new String(bytes, at, count, StandardCharsets.UTF_8);
    if (text.indexOf('\uFFFD') >= 0) {
      requireUtf8(count);
    }
    at += count;
    return text;
  }

  /**
   * Fails if the bytes are not valid UTF-8. Decoding replaces invalid sequences with the
   * replacement character, which may also be in the text itself.
   */
  private void requireUtf8(int count) throws ProtocolException {
    try {
      StandardCharsets.UTF_8
          .newDecoder()
          .onMalformedInput(CodingErrorAction.REPORT)
          .decode(ByteBuffer.wrap(bytes, at, count));
    } catch (CharacterCodingException e) {
      throw new ProtocolException("a text is not UTF-8", e);
    }
  }

  void enter() throws ProtocolException {
    if (++depth > SizeLimits.DEPTH) {
      throw new ProtocolException("values are nested too deeply");
    }
  }

  void leave() {
    depth--;
  }

  void end() throws ProtocolException {
    if (at != bytes.length) {
      throw new ProtocolException(remaining() + " unexpected bytes after a message");
    }
  }
}
