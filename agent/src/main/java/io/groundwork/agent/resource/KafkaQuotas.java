package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.QuotaQuery;
import io.groundwork.agent.query.QuotaQuery.Quota;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The quotas of Kafka's users. Those that are not listed stay.
 *
 * @param unit the unit of the broker on this node; while it does not run, nothing can be asked
 * @param brokers host:port of the brokers, separated by commas
 */
public record KafkaQuotas(String unit, String brokers, List<Quota> quotas)
    implements KafkaResource {
  private static final String NONE = "none";
  private static final int READ_MILLIS = 15_000;
  private static final int CHANGE_MILLIS = 60_000;

  @Override
  public String id() {
    return "quotas";
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    UnitState broker = node.unit(unit);
    Map<String, String> present = new HashMap<>();
    String missing = NONE;
    if (broker.mainPid() == 0) {
      missing = KafkaResource.unknown(broker);
    } else if (node.ask(new QuotaQuery.Read(brokers, READ_MILLIS)) instanceof Answer.Quotas read) {
      read.quotas().forEach(quota -> present.put(name(quota), value(quota)));
    } else {
      missing = UNANSWERED;
    }
    Drift.Collector drift = new Drift.Collector();
    for (Quota quota : quotas) {
      drift.compare(name(quota), present.getOrDefault(name(quota), missing), value(quota));
    }
    return drift.drift();
  }

  private static String name(Quota quota) {
    return (quota.user() == null ? "default" : "user " + quota.user()) + " " + quota.kind();
  }

  private static String value(Quota quota) {
    return Objects.requireNonNullElse(quota.value(), NONE);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    List<Quota> changed = quotas.stream().filter(quota -> drift.has(name(quota))).toList();
    String unused = node.change(new QuotaQuery.Change(brokers, changed, CHANGE_MILLIS));
    BrokerAgreement.await(this, node);
  }
}
