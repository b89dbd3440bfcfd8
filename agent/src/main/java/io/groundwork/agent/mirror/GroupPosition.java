package io.groundwork.agent.mirror;

/**
 * Where a group continues in one partition of the target.
 *
 * @param metadata what the group has committed with its offset
 * @param repeats the most messages that it reads a second time
 * @param skipped the most unread messages that the target lacks
 */
public record GroupPosition(
    String group,
    String topic,
    int partition,
    long offset,
    String metadata,
    long repeats,
    long skipped,
    Basis basis) {
  /** How the offset was found. */
  public enum Basis {
    /** Every unread message of the source was found in the target, at or after the offset. */
    COMPARED,
    /** It lies at or before the group's last checkpoint. */
    CHECKPOINT,
    /** It is the first offset, because no later one can be proved. */
    BEGINNING,
    /**
     * It is the first offset of a topic that the group may not read at all, so nothing counts as a
     * repeat.
     */
    PRECAUTION,
    /** The target lacks unread messages, so every offset would skip some; it is the first one. */
    INCOMPLETE
  }
}
