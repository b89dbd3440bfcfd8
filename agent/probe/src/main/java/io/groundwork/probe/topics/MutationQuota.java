package io.groundwork.probe.topics;

import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Kafka's limit on the partitions that a user creates and deletes. Kafka lets a request pass while
 * anything is left of the quota, and refuses all others until the excess is made up. The probe
 * shares this quota with the clients that have no account.
 */
final class MutationQuota {
  private static final String NAME = "controller_mutation_rate";

  private MutationQuota() {}

  /** Checks whether the probe has such a limit: as a default, without an account, or by its id. */
  static boolean applies(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    var quotas = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
    // Kafka has the request from 2.6 on, and the quota from 2.7 on.
    AdminFutures.await(
        quotas,
        "reading quotas",
        List.of(UnsupportedVersionException.class, AuthorizationException.class),
        deadline);
    return !quotas.isCompletedExceptionally()
        && AdminFutures.get(quotas, "reading quotas", deadline).entrySet().stream()
            .anyMatch(each -> each.getValue().containsKey(NAME) && covers(each.getKey().entries()));
  }

  private static boolean covers(Map<String, String> entity) {
    String user = entity.get(ClientQuotaEntity.USER);
    String client = entity.get(ClientQuotaEntity.CLIENT_ID);
    return (user == null || user.equals("ANONYMOUS"))
        && (client == null || client.equals(KafkaClientProperties.CLIENT_ID));
  }

  /** Says that the quota has refused something, and what to do. */
  static String describe(String doing, ThrottlingQuotaExceededException refusal) {
    return "%s must wait %d s, because the quota %s is used up: wait, or raise it under components.security.default_quota"
        .formatted(doing, (refusal.throttleTimeMs() + 999) / 1000, NAME);
  }
}
