package io.groundwork.probe.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupAnswer.Quota;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.jspecify.annotations.Nullable;

/** Reads all ACLs and quotas for a backup, and creates them again. */
public record AccountBackup(Admin admin, QueryDeadline deadline) {
  /** For each request. A controller refuses an operation with more than 10,000 records. */
  private static final int CHANGES = 1000;

  public BackupAnswer.Accounts read() throws UnansweredException, InterruptedException {
    var askedUsers = admin.describeUserScramCredentials().all();
    var askedQuotas = admin.describeClientQuotas(ClientQuotaFilter.all()).entities();
    Collection<AclBinding> all =
        unless(
            SecurityDisabledException.class,
            admin.describeAcls(AclBindingFilter.ANY).values(),
            "listing ACLs");
    var users = unless(UnsupportedVersionException.class, askedUsers, "listing users");
    var quotas = unless(UnsupportedVersionException.class, askedQuotas, "reading quotas");
    StoredAccounts stored =
        StoredAccounts.of(users == null ? Map.of() : users, all == null ? List.of() : all);
    return new BackupAnswer.Accounts(
        all == null ? null : sorted(stored.acls()),
        sorted(stored.record().grantedAcls()),
        stored.record().claimedDigests(),
        users == null ? null : List.copyOf(stored.passwords().keySet()),
        all == null ? List.of() : stored.ownUsers().stream().sorted().toList(),
        quotas == null ? null : quotas(quotas));
  }

  /** Returns the answer; null if the cluster lacks the feature, as this error says. */
  private <T> @Nullable T unless(
      Class<? extends Exception> lacking, KafkaFuture<T> answer, String what)
      throws UnansweredException, InterruptedException {
    AdminFutures.await(answer, what, lacking, deadline);
    return answer.isCompletedExceptionally() ? null : AdminFutures.get(answer, what, deadline);
  }

  private static List<Acl> sorted(Collection<AclBinding> acls) {
    return acls.stream()
        .map(AclBindings::saved)
        .sorted(
            Comparator.comparing(Acl::principal)
                .thenComparing(Acl::name)
                .thenComparing(Acl::operation))
        .toList();
  }

  private static List<Quota> quotas(Map<ClientQuotaEntity, Map<String, Double>> all) {
    List<Quota> quotas = new ArrayList<>();
    all.forEach((entity, limits) -> {
      Map<String, String> names = new TreeMap<>(entity.entries());
      List<String> defaults =
          names.keySet().stream().filter(type -> names.get(type) == null).toList();
      defaults.forEach(names::remove);
      limits.forEach(
          (kind, value) -> quotas.add(new Quota(names, defaults, kind, UserQuotas.text(value))));
    });
    return quotas;
  }

  public Answer.Text createAcls(List<Acl> acls) throws UnansweredException, InterruptedException {
    for (List<Acl> page : AdminPages.split(acls, CHANGES)) {
      Void unused =
          AdminFutures.get(
              admin.createAcls(page.stream().map(AclBindings::of).toList()).all(),
              "creating ACLs",
              deadline);
    }
    return new Answer.Text("ACLs created: " + acls.size());
  }

  public Answer.Text setQuotas(List<Quota> quotas)
      throws UnansweredException, InterruptedException {
    Map<ClientQuotaEntity, List<ClientQuotaAlteration.Op>> operations = new HashMap<>();
    for (Quota quota : quotas) {
      Map<String, @Nullable String> names = new HashMap<>(quota.entity());
      quota.defaults().forEach(type -> names.put(type, null));
      operations
          .computeIfAbsent(new ClientQuotaEntity(names), entity -> new ArrayList<>())
          .add(new ClientQuotaAlteration.Op(quota.kind(), Double.valueOf(quota.value())));
    }
    UserQuotas.alter(operations, admin, deadline);
    return new Answer.Text("quotas set: " + quotas.size());
  }
}
