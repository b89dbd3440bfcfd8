package io.groundwork.controller.component.kafka.logins;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Lists what a keytab contains. Java's own class only answers for a principal that is known, and
 * takes a damaged file for an empty one.
 */
final class Keytab {
  private static final short VERSION = 0x0502;

  /** The types of AES. Java 17 refuses the older ones. */
  private static final Set<Integer> AES = Set.of(17, 18, 19, 20);

  private Keytab() {}

  /** One key, without its bytes. */
  record KeytabEntry(String principal, int type) {
    boolean isAes() {
      return AES.contains(type);
    }
  }

  /**
   * Returns the entries of a file in the format of MIT Kerberos, which ktpass also writes.
   *
   * @throws IOException if it has another format
   */
  static List<KeytabEntry> entries(byte[] file) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(file);
    List<KeytabEntry> entries = new ArrayList<>();
    try {
      if (in.getShort() != VERSION) {
        throw new IOException("it is not a keytab");
      }
      while (in.remaining() >= Integer.BYTES) {
        int size = in.getInt(); // Negative for the gap that a removed entry has left.
        if (size > 0) {
          entries.add(entry(in.slice(in.position(), size)));
        }
        in.position(Math.addExact(in.position(), Math.absExact(size)));
      }
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException
        | ArithmeticException e) {
      throw new IOException("it is damaged; copy keytabs as binary files", e);
    }
    return entries;
  }

  private static KeytabEntry entry(ByteBuffer in) {
    int count = in.getShort();
    String realm = text(in);
    List<String> parts = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      parts.add(text(in));
    }
    in.position(in.position() + 2 * Integer.BYTES + 1); // Type of the name, time, version.
    return new KeytabEntry(String.join("/", parts) + "@" + realm, in.getShort());
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
