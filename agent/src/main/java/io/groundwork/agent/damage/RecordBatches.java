package io.groundwork.agent.damage;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/** The kinds of files that consist of Kafka's record batches, each with a length and a checksum. */
enum RecordBatches implements DataFiles.Format {
  /** A segment, which may be empty, or end with the zeros of log.preallocate. */
  SEGMENT,
  /** A snapshot of the metadata, which has a control batch at each end. */
  SNAPSHOT;

  private static final int BEFORE_LENGTH = 12;
  private static final int SHORTEST = 14;
  private static final int CONTROL = 0x20;

  @Override
  public Optional<String> problem(DataInputStream in, long size) throws IOException {
    boolean hasFooter = false;
    long position = 0;
    while (position < size) {
      long offset = in.readLong();
      int length = in.readInt();
      if (this == SEGMENT && offset == 0 && length == 0 && hasOnlyZeros(in)) {
        return Optional.empty();
      }
      if (length < SHORTEST) {
        return Optional.of("has no valid batch at byte " + position);
      }
      if (position + BEFORE_LENGTH + length > size) {
        return Optional.of(DataFiles.CUT + " in the batch at byte " + position);
      }
      // The formats before Kafka 0.11 begin with their checksum, which covers the magic byte.
      int first = in.readInt();
      int magic = in.readByte();
      boolean isOld = magic < 2;
      Checksum checksum = isOld ? new CRC32() : new CRC32C();
      int expected = isOld ? first : in.readInt();
      int attributes = isOld ? magic : in.readUnsignedShort();
      if (!isOld) {
        checksum.update(attributes >> 8);
      }
      checksum.update(attributes);
      DataFiles.update(checksum, in, length - (isOld ? 5 : 11));
      if ((int) checksum.getValue() != expected) {
        return Optional.of(DataFiles.WRONG_CHECKSUM + " in the batch at byte " + position);
      }
      hasFooter = position > 0 && (attributes & CONTROL) != 0;
      position += BEFORE_LENGTH + length;
    }
    return this == SNAPSHOT && !hasFooter ? Optional.of(DataFiles.CUT) : Optional.empty();
  }

  private static boolean hasOnlyZeros(DataInputStream in) throws IOException {
    byte[] buffer = new byte[8192];
    for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
      for (int i = 0; i < count; i++) {
        if (buffer[i] != 0) {
          return false;
        }
      }
    }
    return true;
  }
}
