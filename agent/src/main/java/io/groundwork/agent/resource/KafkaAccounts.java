package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The users of a Kafka cluster, and their rights. Passwords cannot be read back, so each user of
 * the cluster is logged in to compare them.
 *
 * @param unit the unit of the broker on this node; while it does not run, nothing can be asked
 * @param brokers host:port of the brokers, separated by commas
 * @param logins the same for clients with a password
 * @param passwords by user, of those who log in with one
 * @param rights of all users, see {@link io.groundwork.agent.query.KafkaRight}
 * @param removesOthers whether to remove users and rights that are not listed here
 */
public record KafkaAccounts(
    String unit,
    String brokers,
    String logins,
    Map<String, String> passwords,
    List<String> rights,
    boolean removesOthers)
    implements KafkaResource {
  private static final String GRANTED = "granted";
  private static final int READ_MILLIS = 30_000;
  private static final int CHANGE_MILLIS = 60_000;

  public KafkaAccounts {
    rights = List.copyOf(rights);
  }

  @Override
  public String id() {
    return "users and rights";
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    UnitState broker = node.unit(unit);
    Map<String, String> wanted = wanted();
    Drift.Collector drift = new Drift.Collector();
    if (broker.mainPid() == 0) {
      String unknown = KafkaResource.unknown(broker);
      wanted.forEach((what, state) -> drift.compare(what, unknown, state));
      return drift.drift();
    }
    Answer answer = node.ask(new KafkaQuery.Accounts(brokers, logins, passwords, READ_MILLIS));
    if (!(answer instanceof Answer.Tree tree)) {
      wanted.forEach((what, state) -> drift.compare(what, UNANSWERED, state));
      return drift.drift();
    }
    Map<String, String> present = tree.data();
    wanted.forEach((what, state) -> drift.compare(what, present.getOrDefault(what, ""), state));
    if (removesOthers) {
      present.forEach((what, state) -> drift.compare(what, state, wanted.getOrDefault(what, "")));
    }
    return distinct(drift.drift());
  }

  private static Drift distinct(Drift drift) {
    return new Drift(drift.differences().stream().distinct().toList());
  }

  private Map<String, String> wanted() {
    Map<String, String> wanted = new TreeMap<>();
    passwords.keySet().forEach(user -> wanted.put(KafkaQuery.Accounts.USER + user, GRANTED));
    rights.forEach(right -> wanted.put(right, GRANTED));
    return wanted;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    Map<String, String> changed = new TreeMap<>(passwords);
    changed.keySet().removeIf(user -> !drift.has(KafkaQuery.Accounts.USER + user));
    String unused =
        node.change(
            new KafkaQuery.ChangeAccounts(
                brokers,
                changed,
                List.copyOf(passwords.keySet()),
                rights,
                removesOthers,
                CHANGE_MILLIS));
    BrokerAgreement.await(this, node);
  }
}
