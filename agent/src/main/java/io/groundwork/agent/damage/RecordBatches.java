package io.groundwork.agent.damage;

import io.groundwork.agent.data.BatchHeader;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.Checksum;

/** The kinds of files that consist of Kafka's record batches, each with a length and a checksum. */
enum RecordBatches implements DataFiles.Format {
  /** A segment, which may be empty, or end with the zeros of log.preallocate. */
  SEGMENT,
  /** A snapshot of the metadata, which has a control batch at each end. */
  SNAPSHOT;

  private static final int SHORTEST = 14;

  @Override
  public Optional<String> problem(DataInputStream in, long size) throws IOException {
    boolean hasFooter = false;
    long position = 0;
    while (position < size) {
      in.mark(BatchHeader.BYTES);
      byte[] start = Arrays.copyOf(in.readNBytes(BatchHeader.BYTES), BatchHeader.BYTES);
      in.reset();
      BatchHeader header = new BatchHeader(ByteBuffer.wrap(start), 0);
      in.readFully(start, 0, BatchHeader.PREFIX_BYTES);
      if (this == SEGMENT && header.offset() == 0 && header.length() == 0 && hasOnlyZeros(in)) {
        return Optional.empty();
      }
      if (header.length() < SHORTEST) {
        return Optional.of("has no valid batch at byte " + position);
      }
      long bytes = BatchHeader.PREFIX_BYTES + (long) header.length();
      if (position + bytes > size) {
        return Optional.of(DataFiles.CUT + " in the batch at byte " + position);
      }
      Checksum checksum = header.newChecksum();
      in.skipNBytes(header.checkedFrom() - BatchHeader.PREFIX_BYTES);
      DataFiles.update(checksum, in, bytes - header.checkedFrom());
      if ((int) checksum.getValue() != header.checksum()) {
        return Optional.of(DataFiles.WRONG_CHECKSUM + " in the batch at byte " + position);
      }
      hasFooter = position > 0 && header.isControl();
      position += bytes;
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
