package io.groundwork.agent.wire;

/** The maximum sizes in the protocol, in bytes. Both ends enforce them. */
public final class SizeLimits {

  /** Payload of a control frame. */
  public static final int CONTROL = 1 << 20;

  /**
   * A long message, sent in parts of at most {@link #CHUNK} bytes. Enough for the largest answers
   * about a Kafka cluster within {@link io.groundwork.agent.query.ClusterLimits}.
   */
  public static final int LONG = 32 << 20;

  /** Payload of a chunk. A control message waits for at most one chunk. */
  public static final int CHUNK = 128 << 10;

  /**
   * Unread bytes of one transfer. Large enough for 10 Gbit/s with a latency of 3 ms, and small
   * enough to keep several transfers in memory.
   */
  public static final int WINDOW = 4 << 20;

  /** The receiver grants new credit after reading this many bytes. */
  public static final int CREDIT = 512 << 10;

  /**
   * The longest text, in UTF-8, that a message contains only once however often it occurs. Answers
   * repeat the names of topics and groups, which then share their memory, too.
   */
  static final int SHARED_TEXT = 255;

  /** Maximum nesting depth of values. Real messages stay far below. */
  static final int DEPTH = 32;

  private SizeLimits() {}
}
