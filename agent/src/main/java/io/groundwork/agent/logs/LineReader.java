package io.groundwork.agent.logs;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads the lines of a stream with bounded memory, and counts its bytes. */
final class LineReader {
  /** The rest of a longer line is skipped. */
  static final int MOST_LINE_BYTES = 64 << 10;

  private static final String CUT = " [cut]";

  private final InputStream in;
  private final byte[] buffer = new byte[MOST_LINE_BYTES];
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private int at;
  private int end;
  private long consumed;
  private boolean isTerminated;

  LineReader(InputStream in) {
    this.in = in;
  }

  /** Returns the next line without its line break; null at the end. */
  @Nullable String next() throws IOException {
    long start = consumed;
    line.reset();
    isTerminated = false;
    while (!isTerminated && fill()) {
      int stop = at;
      while (stop < end && buffer[stop] != '\n') {
        stop++;
      }
      isTerminated = stop < end;
      take(stop - at);
    }
    String text = collected(consumed - start);
    if (isTerminated) {
      at++;
      consumed++;
    }
    return consumed == start ? null : text;
  }

  /** Returns the next bytes as text, whatever line breaks they contain. */
  String text(int bytes) throws IOException {
    line.reset();
    for (int left = bytes; left > 0 && fill(); ) {
      int count = Math.min(left, end - at);
      take(count);
      left -= count;
    }
    return collected(bytes);
  }

  /** Reads an unsigned number of eight bytes, the lowest first. */
  long littleEndian() throws IOException {
    long value = 0;
    for (int i = 0; i < Long.BYTES && fill(); i++) {
      value |= (buffer[at++] & 0xffL) << (Byte.SIZE * i);
      consumed++;
    }
    return value;
  }

  /** Checks whether the last line had a line break. */
  boolean isTerminated() {
    return isTerminated;
  }

  long consumed() {
    return consumed;
  }

  private void take(int count) {
    line.write(buffer, at, Math.min(count, MOST_LINE_BYTES - line.size()));
    at += count;
    consumed += count;
  }

  private String collected(long bytes) {
    String text = line.toString(StandardCharsets.UTF_8);
    return bytes > MOST_LINE_BYTES ? text + CUT : text;
  }

  private boolean fill() throws IOException {
    if (at == end) {
      at = 0;
      end = Math.max(0, in.read(buffer));
    }
    return at < end;
  }
}
