package io.groundwork.agent.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A question about the quotas of Kafka's users, or a change of them. */
public sealed interface QuotaQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.Probed {

  /** Returns host:port of the brokers, separated by commas. */
  String brokers();

  /**
   * One limit of a user.
   *
   * @param user null for all users without a limit of their own
   * @param kind as Kafka calls it: producer_byte_rate
   * @param value a decimal number without an exponent or trailing zeros; null for no limit
   */
  record Quota(@Nullable String user, String kind, @Nullable String value) {}

  /** Reads the quotas of users. */
  record Read(String brokers, int timeoutMillis)
      implements QuotaQuery<Answer.Quotas>, ReadOnly<Answer.Quotas> {}

  /** Sets or removes these quotas, and keeps all others. */
  record Change(String brokers, List<Quota> quotas, int timeoutMillis)
      implements QuotaQuery<Answer.Text> {}
}
