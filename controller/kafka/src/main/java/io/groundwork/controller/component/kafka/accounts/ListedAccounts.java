package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Names users and rights of the cluster that are not in the inventory. They close the gate only if
 * the inventory wants them removed, and the run may remove them.
 *
 * @param listed users and rights of the inventory, in the form of {@link KafkaQuery.Accounts}
 */
record ListedAccounts(Brokers brokers, Set<String> listed, boolean removesOthers)
    implements KafkaGate {
  private static final int ACL_MILLIS = 8000;
  private static final int SHOWN = 10;

  @Override
  public String name() {
    return "users and rights";
  }

  @Override
  public Gate withoutChanges() {
    return new ListedAccounts(brokers, listed, false);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    KafkaQuery.Accounts query =
        new KafkaQuery.Accounts(brokers.servers(), "", Map.of(), ACL_MILLIS);
    return Verdict.of(nodeQueries.ask(brokers.queryHost(), query), this::evaluate);
  }

  private Verdict evaluate(ClusterAnswer.Accounts present) {
    List<String> others =
        present.states().keySet().stream().filter(each -> !listed.contains(each)).sorted().toList();
    if (others.isEmpty()) {
      return new Verdict.Pass("as in the inventory");
    }
    String names = String.join(", ", others.subList(0, Math.min(SHOWN, others.size())));
    String text =
        "not in the inventory: "
            + names
            + (others.size() > SHOWN ? " and " + (others.size() - SHOWN) + " more" : "");
    return removesOthers ? new Verdict.NotYet(text) : new Verdict.Pass(text);
  }
}
