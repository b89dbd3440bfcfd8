package io.groundwork.inventory;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * The text of a file that a user wrote. Every such file is read here. The encoding is UTF-8, or
 * UTF-16 with a byte order mark. Other bytes are refused, and never replaced.
 *
 * @param text without the byte order mark
 */
public record TextFile(String text) {
  private static final int LARGEST = 16 << 20;

  /** Reads a file of up to 16 MiB. */
  public static TextFile read(Path file) throws IOException {
    return read(file, LARGEST);
  }

  /**
   * Reads a file, which may also be a pipe.
   *
   * @param largest the size limit in bytes
   * @throws TooLarge if the file exceeds the limit
   * @throws UnknownEncoding if it is no text in one of the encodings
   */
  public static TextFile read(Path file, int largest) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(largest + 1);
      if (bytes.length > largest) {
        throw new TooLarge(largest);
      }
      return decode(bytes);
    }
  }

  /** Decodes the content of a file. */
  public static TextFile decode(byte[] bytes) throws UnknownEncoding {
    String start = HexFormat.of().formatHex(bytes, 0, Math.min(2, bytes.length));
    Charset encoding = start.equals("feff") || start.equals("fffe") ? UTF_16 : UTF_8;
    CharBuffer decoded = CharBuffer.allocate(bytes.length);
    boolean failed = encoding.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true).isError();
    String text = decoded.flip().toString().replaceFirst("^\uFEFF+", "");
    // UTF-32, and UTF-16 without a mark, can be valid in these encodings, but have zero bytes.
    int zero = text.indexOf(0);
    if (zero >= 0) {
      throw new UnknownEncoding(
          "has a zero byte, as in UTF-32, in UTF-16 without a byte order mark, or in a binary file",
          text.substring(0, zero));
    }
    if (failed) {
      String guess = encoding.equals(UTF_8) ? ", but perhaps Windows-1252 (ANSI) or no text" : "";
      throw new UnknownEncoding("is not valid " + encoding + guess, text);
    }
    return new TextFile(text);
  }

  /** A file exceeds its size limit. */
  public static final class TooLarge extends IOException {
    private static final long serialVersionUID = 1L;

    TooLarge(int largest) {
      super(
          "it is larger than "
              + (largest < 1 << 20 ? (largest >> 10) + " KiB" : (largest >> 20) + " MiB"));
    }
  }

  /**
   * A file has bytes that its encoding does not allow. The message has the line and the remedy, and
   * does not quote the file. The caller names the file.
   */
  public static final class UnknownEncoding extends IOException {
    public static final String REMEDY = "save the file as UTF-8";
    private static final long serialVersionUID = 1L;

    private final String why;
    private final String readable;

    UnknownEncoding(String what, String readable) {
      this.why = "line " + (readable + ".").lines().count() + " " + what;
      this.readable = readable;
    }

    @Override
    public String getMessage() {
      return why + "; " + REMEDY;
    }

    /** Returns the message without the remedy. */
    public String why() {
      return why;
    }

    /** Returns the text before the first invalid byte. */
    public String readable() {
      return readable;
    }
  }
}
