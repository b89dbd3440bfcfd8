package io.groundwork.agent.data;

import java.nio.ByteBuffer;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * The header of one of Kafka's record batches, or of a message in the formats before Kafka 0.11.
 * The guards and the diagnosis read these without the probe, for which a host may have no room.
 *
 * @param bytes has at least {@link #BYTES} from the position on
 */
public record BatchHeader(ByteBuffer bytes, int position) {
  public static final int BYTES = 51;

  /** The offset and the length, which the length does not count. */
  public static final int PREFIX_BYTES = 12;

  private static final int CONTROL_FLAG = 0x20;

  public long offset() {
    return bytes.getLong(position);
  }

  public int length() {
    return bytes.getInt(position + 8);
  }

  private boolean isBatch() {
    return bytes.get(position + 16) >= 2;
  }

  /** Returns the position in the batch from which its checksum covers the rest. */
  public int checkedFrom() {
    return isBatch() ? 21 : 16;
  }

  public int checksum() {
    return bytes.getInt(position + checkedFrom() - 4);
  }

  public Checksum newChecksum() {
    return isBatch() ? new CRC32C() : new CRC32();
  }

  public boolean isControl() {
    return isBatch() && (bytes.getShort(position + 21) & CONTROL_FLAG) != 0;
  }

  /** The old formats begin with their last offset. */
  long nextOffset() {
    return offset() + (isBatch() ? bytes.getInt(position + 23) : 0) + 1;
  }

  int leaderEpoch() {
    return isBatch() ? bytes.getInt(position + 12) : -1;
  }

  long maxTimestamp() {
    return isBatch() ? bytes.getLong(position + 35) : -1;
  }

  long producerId() {
    return isBatch() ? bytes.getLong(position + 43) : -1;
  }
}
