package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.QuotaQuery.Quota;
import io.groundwork.agent.resource.KafkaQuotas;
import io.groundwork.agent.resource.KafkaQuotas.Part;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.security.QuotaSettings;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The quotas of a cluster's users, as its inventory lists them. */
public final class ClusterQuotas {
  private ClusterQuotas() {}

  /**
   * Returns the phase that raises and removes limits before any restart and test message, which
   * they might hold back; empty if there are no quotas.
   */
  public static Optional<Phase> raisingPhase(Brokers brokers) {
    return phase("Raise quotas", Part.RAISED, brokers);
  }

  /**
   * Returns the phase that sets all of them once the brokers run; empty if there are none.
   *
   * @param roundTrip the gate with the test messages. Under a limit on new partitions it keeps its
   *     topic, which it must create before the inventory's topics use up that limit.
   */
  public static Optional<Phase> phase(Brokers brokers, Gate roundTrip) {
    boolean limitsPartitions =
        quotas(brokers).stream()
            .anyMatch(each -> each.kind().equals(QuotaSettings.MUTATIONS) && each.value() != null);
    return phase("Quotas", Part.ALL, brokers)
        .map(phase -> phase.withGates(limitsPartitions ? List.of(roundTrip) : List.of()));
  }

  private static Optional<Phase> phase(String title, Part part, Brokers brokers) {
    List<Quota> quotas = quotas(brokers);
    Resource resource = new KafkaQuotas(Broker.UNIT, brokers.servers(), part, quotas);
    Map<String, List<Resource>> resources = Map.of(brokers.queryHost(), List.of(resource));
    return quotas.isEmpty()
        ? Optional.empty()
        : Optional.of(new Phase(Broker.NAME, title, resources));
  }

  /** Returns the limits of the inventory, also those that it removes. */
  public static List<Quota> quotas(Brokers brokers) {
    Host host = brokers.brokerOn(brokers.queryHost()).host();
    if (!host.has(SecuritySettings.NAME)) {
      return List.of();
    }
    SecuritySettings settings = host.settings(SecuritySettings.NAME, SecuritySettings.class);
    List<Quota> quotas = new ArrayList<>();
    if (settings.defaultQuota() != null) {
      quotas.addAll(settings.defaultQuota().quotas(null));
    }
    new TreeMap<>(settings.users())
        .forEach((name, user) -> {
          if (user.quota() != null) {
            quotas.addAll(user.quota().quotas(user.principal(name)));
          }
        });
    return quotas;
  }
}
