package io.groundwork.controller.component.security.pki;

import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The blocks of a PEM file. Text between them, such as bag attributes, is ignored. So are the line
 * ends of Windows, indentation, and a missing line break between two blocks.
 *
 * <p>Bouncy Castle's {@code PemReader} does not return the text as written. That text decides which
 * bytes the hosts get, and other bytes would restart the brokers.
 *
 * @param text the whole file
 * @param isPlain whether other programs find the same blocks in it
 */
public record PemFile(String text, List<Block> blocks, boolean isPlain) {
  private static final int LARGEST = 1 << 20;
  private static final int LINE_LENGTH = 64;
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 #]{1,40})-----");

  /**
   * One object of the file.
   *
   * @param type such as CERTIFICATE
   * @param text from its first line to its last, with Unix line ends
   */
  record Block(String type, String text) {}

  /** Reads a file; it has no blocks if it is in DER, or is another text. */
  public static PemFile read(Path file) throws UnusableFileException {
    byte[] bytes = bytes(file);
    // A certificate in DER begins with the tag of a sequence and a length of several bytes.
    boolean isDer = bytes.length > 1 && bytes[0] == 0x30 && bytes[1] < 0;
    String text = isDer ? "" : text(file, bytes);
    boolean isPlain = text.equals(new String(bytes, StandardCharsets.UTF_8));
    List<Block> blocks = new ArrayList<>();
    Matcher begin = BEGIN.matcher(text);
    for (int at = 0; begin.find(at); ) {
      String last = "-----END " + begin.group(1) + "-----";
      int end = text.indexOf(last, begin.end());
      if (end < 0) {
        throw new UnusableFileException(file, "lacks the line " + last, "copy the whole file");
      }
      isPlain &= begin.start() == 0 || text.charAt(begin.start() - 1) == '\n';
      at = end + last.length();
      String block = text.substring(begin.start(), at);
      blocks.add(
          new Block(
              begin.group(1),
              block.lines().map(String::strip).collect(Collectors.joining("\n", "", "\n"))));
    }
    return new PemFile(text, List.copyOf(blocks), isPlain);
  }

  static String text(Path file, byte[] bytes) throws UnusableFileException {
    try {
      return TextFile.decode(bytes).text();
    } catch (TextFile.UnknownEncoding e) {
      throw new UnusableFileException(
          file, "cannot be read: " + e.why(), TextFile.UnknownEncoding.REMEDY);
    }
  }

  /** Returns the content of a file in any format. */
  static byte[] bytes(Path file) throws UnusableFileException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(LARGEST + 1);
    } catch (NoSuchFileException e) {
      throw new UnusableFileException(file, "is missing", "put it there");
    } catch (IOException e) {
      throw new UnusableFileException(file, "cannot be read: " + e, "check its owner and mode");
    }
    if (bytes.length > LARGEST) {
      throw new UnusableFileException(file, "is larger than 1 MiB", "use the right file");
    }
    return bytes;
  }

  /** Checks whether Kafka can read the file as it is, and finds one block, of this type. */
  public boolean hasOnly(String type) {
    return isPlain && blocks.size() == 1 && blocks.get(0).type().equals(type);
  }

  /** Checks whether Kafka can read the file as it is, and finds exactly these blocks. */
  public boolean hasExactly(String pem) {
    String own = blocks.stream().map(Block::text).collect(Collectors.joining());
    return isPlain && own.replace("\n", "").equals(pem.replace("\n", ""));
  }

  /** Returns an object as a block. */
  public static String block(String type, byte[] content) {
    String lines = Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
  }

  /** Shows no content, because it may be a key. */
  @Override
  public String toString() {
    return blocks.stream().map(Block::type).toList().toString();
  }
}
