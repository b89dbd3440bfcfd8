package io.groundwork.agent.data;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.zip.Adler32;

/**
 * Reads a transaction log of ZooKeeper. The server's own classes need libraries that neither the
 * agent nor the probe has. After the header, each transaction has a checksum, a length, its bytes
 * and the letter B.
 */
public final class TransactionLog {
  /** Matches the name of a log. The group is the id of its first transaction. */
  public static final Pattern NAME = Pattern.compile("log\\.([0-9a-f]{1,15})");

  public static final int LONGEST_RECORD = 64 << 20;

  private static final int MAGIC = 0x5a4b4c47;
  private static final int HEADER_BYTES = 16;

  private TransactionLog() {}

  /** Why the reading has ended. */
  public enum End {
    /** The log ends here, perhaps within a transaction that the member was writing at a crash. */
    LAST_TRANSACTION,
    NO_HEADER,
    WRONG_LENGTH,
    WRONG_CHECKSUM,
    STOPPED_BY_VISITOR
  }

  /** Receives the valid transactions. */
  public interface Visitor {
    /** Returns whether to go on. The position is that after the transaction. */
    boolean visit(byte[] transaction, long position) throws IOException;
  }

  /** Reads a log. Only one that ends within its header causes an {@link EOFException}. */
  public static End read(DataInputStream in, Visitor visitor) throws IOException {
    if (in.readInt() != MAGIC) {
      return End.NO_HEADER;
    }
    in.readFully(new byte[HEADER_BYTES - Integer.BYTES]);
    long position = HEADER_BYTES;
    try {
      while (true) {
        long expected = in.readLong();
        int length = in.readInt();
        if (length < 0 || length > LONGEST_RECORD) {
          return End.WRONG_LENGTH;
        }
        byte[] bytes = in.readNBytes(length);
        if (length == 0 || in.readByte() != 'B') {
          return End.LAST_TRANSACTION;
        }
        Adler32 checksum = new Adler32();
        checksum.update(bytes);
        if (checksum.getValue() != expected) {
          return End.WRONG_CHECKSUM;
        }
        position += Long.BYTES + Integer.BYTES + length + 1;
        if (!visitor.visit(bytes, position)) {
          return End.STOPPED_BY_VISITOR;
        }
      }
    } catch (EOFException e) {
      return End.LAST_TRANSACTION;
    }
  }
}
