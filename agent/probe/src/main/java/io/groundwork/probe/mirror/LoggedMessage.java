package io.groundwork.probe.mirror;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * A committed message, reduced to what tells it from others.
 *
 * @param timestamp negative if it has none that a copy would keep
 * @param key a hash of its key
 * @param content a hash of its key, value and headers
 */
record LoggedMessage(long offset, long timestamp, long key, UUID content, boolean isTombstone) {
  /** Checks whether a consumer cannot tell the two apart, except by their offsets. */
  boolean isSameAs(LoggedMessage other) {
    return content.equals(other.content)
        && (timestamp == other.timestamp || timestamp < 0 || other.timestamp < 0);
  }

  /** Reduces messages. It is not thread-safe. */
  static final class Hasher {
    private final MessageDigest digest;

    Hasher() {
      try {
        digest = MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("every Java has SHA-256", e);
      }
    }

    /**
     * @param isCopy whether it lies in the target, whose brokers may replace the timestamp
     */
    LoggedMessage of(ConsumerRecord<byte[], byte[]> message, boolean isCopy) {
      add(message.key());
      byte[] key = digest.digest();
      digest.update(key);
      add(message.value());
      for (Header header : message.headers()) {
        add(header.key().getBytes(StandardCharsets.UTF_8));
        add(header.value());
      }
      ByteBuffer hash = ByteBuffer.wrap(digest.digest());
      boolean isReplaced = isCopy && message.timestampType() == TimestampType.LOG_APPEND_TIME;
      return new LoggedMessage(
          message.offset(),
          isReplaced ? -1 : message.timestamp(),
          ByteBuffer.wrap(key).getLong(),
          new UUID(hash.getLong(), hash.getLong()),
          message.value() == null);
    }

    private void add(byte @Nullable [] bytes) {
      digest.update(
          ByteBuffer.allocate(Integer.BYTES).putInt(bytes == null ? -1 : bytes.length).array());
      if (bytes != null) {
        digest.update(bytes);
      }
    }
  }
}
