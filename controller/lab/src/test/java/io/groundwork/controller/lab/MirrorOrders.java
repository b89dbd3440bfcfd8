package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.ExecutionException;

/** The topic orders with three groups: at the end, 10 behind, and 100,000 behind. */
public final class MirrorOrders {
  public static final String TOPIC = "orders";
  private static final int MESSAGES = 130_000;
  private static final int EXPIRED = 700;
  private static final Map<String, Integer> BEHIND =
      Map.of("orders-end", 0, "orders-near", 10, "orders-far", 100_000);

  private MirrorOrders() {}

  /** Writes it with aborted transactions, compressed, and with a first offset above 0. */
  public static void write(NumberedTopics source) throws ExecutionException, InterruptedException {
    source.create(TOPIC, Map.of("compression.type", "zstd"));
    source.writeInTransactions(TOPIC, MESSAGES);
    source.expire(TOPIC, EXPIRED);
    for (Map.Entry<String, Integer> group : BEHIND.entrySet()) {
      source.commit(group.getKey(), TOPIC, MESSAGES - group.getValue());
    }
  }

  /** Requires that each group gets exactly what it has not read in the source, as announced. */
  public static void assertReadOnce(
      NumberedTopics source, NumberedTopics target, CommandOutput failover) {
    BEHIND.forEach((group, behind) -> {
      assertThat(target.repeats(group, TOPIC, MESSAGES - behind, source.written(TOPIC)))
          .as(group)
          .isZero();
      assertThat(MirrorSites.announced(failover, group)).as(group).isZero();
    });
  }
}
