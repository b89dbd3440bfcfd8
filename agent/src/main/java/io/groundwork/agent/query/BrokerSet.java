package io.groundwork.agent.query;

import java.util.List;

/**
 * A selection of Kafka brokers.
 *
 * @param ids ids of brokers
 * @param isExclusion whether the selection contains all brokers except these
 */
public record BrokerSet(List<Integer> ids, boolean isExclusion) {
  /** No broker. */
  public static final BrokerSet NONE = new BrokerSet(List.of(), false);

  public BrokerSet {
    ids = List.copyOf(ids);
  }

  /** Returns whether the selection contains the broker. */
  public boolean contains(int id) {
    return ids.contains(id) != isExclusion;
  }
}
