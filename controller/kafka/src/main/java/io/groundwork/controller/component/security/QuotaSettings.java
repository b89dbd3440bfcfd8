package io.groundwork.controller.component.security;

import io.groundwork.agent.query.QuotaQuery.Quota;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.ValueFormat;
import io.groundwork.inventory.value.DataRate;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The limits of a user of Kafka. Each broker counts for itself. What is left out stays as it is.
 */
public record QuotaSettings(
    @Setting(doc = "Rate at which the user may write to each broker: 20MB/s, or none.")
        @Nullable RateLimit write,
    @Setting(doc = "Rate at which the user may read from each broker: 50MB/s, or none.")
        @Nullable RateLimit read,
    @Setting(
            doc =
                "Time that each broker spends on its requests, in percent of one thread, or none.")
        @Nullable PercentLimit requestPercentage,
    @Setting(doc = "Partitions that the user may create or delete in a second, or none.")
        @Nullable NumberLimit controllerMutationRate) {

  /** Kafka's name of the limit on new and deleted partitions. */
  public static final String MUTATIONS = "controller_mutation_rate";

  /** Removes a limit from the cluster. */
  private static final String NONE = "none";

  /**
   * A limit in bytes per second.
   *
   * @param value null for none
   */
  @ValueFormat("rate, or none")
  public record RateLimit(@Nullable String value) {
    public static RateLimit parse(String text) {
      return new RateLimit(
          text.equalsIgnoreCase(NONE)
              ? null
              : positive(BigDecimal.valueOf(DataRate.parse(text).bytesPerSecond()), text));
    }
  }

  /**
   * A limit without a unit.
   *
   * @param value null for none
   */
  @ValueFormat("number, or none")
  public record NumberLimit(@Nullable String value) {
    public static NumberLimit parse(String text) {
      if (text.equalsIgnoreCase(NONE)) {
        return new NumberLimit(null);
      }
      if (!text.matches("[0-9]{1,9}(\\.[0-9]{1,3})?")) {
        throw new IllegalArgumentException(
            "'" + text + "' is not a valid limit, expected a number such as 50, or none");
      }
      return new NumberLimit(positive(new BigDecimal(text), text));
    }
  }

  /**
   * A limit in percent, with or without the sign.
   *
   * @param value null for none
   */
  @ValueFormat("percentage, or none")
  public record PercentLimit(@Nullable String value) {
    public static PercentLimit parse(String text) {
      return new PercentLimit(NumberLimit.parse(text.replaceFirst("(?<=\\d) ?%$", "")).value());
    }
  }

  /** Returns the number as Kafka will report it: it stores a double. */
  private static String positive(BigDecimal number, String text) {
    if (number.signum() == 0) {
      throw new IllegalArgumentException(
          "'" + text + "' is not a valid limit, expected more than 0, or none for no limit");
    }
    return BigDecimal.valueOf(number.doubleValue()).stripTrailingZeros().toPlainString();
  }

  /**
   * Returns the limits that are set, by Kafka's names.
   *
   * @param user null for the default
   */
  public List<Quota> quotas(@Nullable String user) {
    List<Quota> quotas = new ArrayList<>();
    if (write != null) {
      quotas.add(new Quota(user, "producer_byte_rate", write.value()));
    }
    if (read != null) {
      quotas.add(new Quota(user, "consumer_byte_rate", read.value()));
    }
    if (requestPercentage != null) {
      quotas.add(new Quota(user, "request_percentage", requestPercentage.value()));
    }
    if (controllerMutationRate != null) {
      quotas.add(new Quota(user, MUTATIONS, controllerMutationRate.value()));
    }
    return quotas;
  }
}
