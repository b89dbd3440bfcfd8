package io.groundwork.probe.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QuotaQuery.Quota;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Reads and changes the quotas of users. Those for client ids and addresses are left alone. */
public final class UserQuotas {
  private UserQuotas() {}

  public static Answer.Quotas read(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    List<Quota> quotas = new ArrayList<>();
    var asked = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
    for (var each : AdminFutures.get(asked, "reading quotas", deadline).entrySet()) {
      Map<String, String> entity = each.getKey().entries();
      if (entity.keySet().equals(Set.of(ClientQuotaEntity.USER))) {
        String user = entity.get(ClientQuotaEntity.USER);
        each.getValue().forEach((kind, value) -> quotas.add(new Quota(user, kind, text(value))));
      }
    }
    return new Answer.Quotas(quotas);
  }

  static String text(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  public static Answer.Text change(List<Quota> quotas, Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Map<ClientQuotaEntity, List<ClientQuotaAlteration.Op>> operations = new HashMap<>();
    for (Quota quota : quotas) {
      Double value = quota.value() == null ? null : Double.valueOf(quota.value());
      operations
          .computeIfAbsent(
              new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.USER, quota.user())),
              entity -> new ArrayList<>())
          .add(new ClientQuotaAlteration.Op(quota.kind(), value));
    }
    alter(operations, admin, deadline);
    return new Answer.Text("quotas changed: " + quotas.size());
  }

  static void alter(
      Map<ClientQuotaEntity, List<ClientQuotaAlteration.Op>> operations,
      Admin admin,
      QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    List<ClientQuotaAlteration> alterations = new ArrayList<>();
    operations.forEach((entity, own) -> alterations.add(new ClientQuotaAlteration(entity, own)));
    Void unused =
        AdminFutures.get(admin.alterClientQuotas(alterations).all(), "changing quotas", deadline);
  }
}
