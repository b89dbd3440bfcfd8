package io.groundwork.agent.data;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** A segment of a Kafka partition on the disk. Only its indexes and batch headers are read. */
public record LogSegment(String directory, long baseOffset) {
  private static final Pattern NAME = Pattern.compile("0[0-9]{19}\\.log");
  private static final int CHUNK = 64 << 10;

  /** Returns the segments among the sorted files of a partition, the oldest first. */
  public static List<LogSegment> among(String directory, List<String> names) {
    return names.stream()
        .filter(NAME.asMatchPredicate())
        .map(name -> new LogSegment(directory, Long.parseLong(name.substring(0, 20))))
        .toList();
  }

  public String file(String extension) {
    return String.format(Locale.ROOT, "%s/%020d.%s", directory, baseOffset, extension);
  }

  public long bytes(NodeView node) throws IOException {
    PathStatus status = node.stat(file("log"));
    return status == null ? 0 : status.size();
  }

  /** Checks whether it is known to end before an offset. That needs the index of a clean stop. */
  boolean endsBefore(long offset, NodeView node) throws IOException {
    if (baseOffset >= offset) {
      return false;
    }
    ByteBuffer entry = lastEntry("index", 8, node);
    if (entry.limit() < 8) {
      return bytes(node) <= CHUNK * 32 && endOffset(node) < offset;
    }
    // An index that was still open ends with zeros.
    return entry.getLong(0) > 0
        && scan(Integer.toUnsignedLong(entry.getInt(4)), Long.MAX_VALUE, node).endOffset() < offset;
  }

  private ByteBuffer lastEntry(String index, int size, NodeView node) throws IOException {
    return ByteBuffer.wrap(
        node.stat(file(index)) == null ? new byte[0] : node.readEnd(file(index), size));
  }

  /** Returns where its last complete batch ends; the epoch is -1 if it has none. */
  LogEnd end(NodeView node) throws IOException {
    Batches tail = scan(lastIndexedPosition(node), Long.MAX_VALUE, node);
    // After a crash, the index may point beyond the last batch.
    Batches read = tail.endOffset() > baseOffset ? tail : scan(0, Long.MAX_VALUE, node);
    return new LogEnd(read.leaderEpoch(), read.endOffset());
  }

  /** Returns the highest producer id after the last entry of its index; -1 if there is none. */
  public long recentProducerId(NodeView node) throws IOException {
    return scan(lastIndexedPosition(node), Long.MAX_VALUE, node).producerId();
  }

  /** Searches the index, which is filled up with zeros while it is open. */
  private long lastIndexedPosition(NodeView node) throws IOException {
    PathStatus index = node.stat(file("index"));
    long position = 0;
    long low = 0;
    long high = index == null ? 0 : index.size() / 8;
    while (low < high) {
      long middle = (low + high) / 2;
      int entry =
          ByteBuffer.wrap(Arrays.copyOf(node.readAt(file("index"), middle * 8, 8), 8)).getInt(4);
      if (entry > 0) {
        position = entry;
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return position;
  }

  /** Returns the offset after its last complete batch. */
  public long endOffset(NodeView node) throws IOException {
    return scan(0, Long.MAX_VALUE, node).endOffset();
  }

  /**
   * Checks whether all its messages are older than a time. Without timestamps, that of the file
   * counts, as in Kafka.
   *
   * @param isActive whether it is the newest segment, whose time index may be behind
   */
  boolean isOlderThan(long epochMillis, boolean isActive, NodeView node) throws IOException {
    ByteBuffer entry = lastEntry("timeindex", 12, node);
    long newest =
        isActive || entry.limit() < 12 || entry.getLong(0) <= 0
            ? scan(0, epochMillis, node).newestMillis()
            : entry.getLong(0);
    PathStatus status = node.stat(file("log"));
    return status != null && (newest > 0 ? newest : status.mtimeMillis()) < epochMillis;
  }

  /** Checks whether its time index was never closed, and so ends with zeros. */
  public boolean hasOpenTimeIndex(NodeView node) throws IOException {
    ByteBuffer entry = lastEntry("timeindex", 12, node);
    return entry.limit() == 12 && entry.getLong(0) == 0;
  }

  private record Batches(long endOffset, int leaderEpoch, long newestMillis, long producerId) {}

  /** Reads the complete batches from the position of one, until one has reached a time. */
  private Batches scan(long from, long untilMillis, NodeView node) throws IOException {
    long newest = -1;
    int epoch = -1;
    long producerId = -1;
    long size = bytes(node);
    long end = baseOffset;
    ByteBuffer chunk = ByteBuffer.allocate(0);
    long chunkStart = from;
    long position = from;
    while (position + BatchHeader.PREFIX_BYTES + 4 < size && newest < untilMillis) {
      if (position + BatchHeader.BYTES > chunkStart + chunk.limit()) {
        chunk = ByteBuffer.wrap(Arrays.copyOf(node.readAt(file("log"), position, CHUNK), CHUNK));
        chunkStart = position;
      }
      BatchHeader header = new BatchHeader(chunk, (int) (position - chunkStart));
      position += BatchHeader.PREFIX_BYTES + (long) header.length();
      if (header.length() <= 0 || position > size) {
        break;
      }
      end = header.nextOffset();
      epoch = header.leaderEpoch();
      newest = Math.max(newest, header.maxTimestamp());
      producerId = Math.max(producerId, header.producerId());
    }
    return new Batches(end, epoch, newest, producerId);
  }
}
