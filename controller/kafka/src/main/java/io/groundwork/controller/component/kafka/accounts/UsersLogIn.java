package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.SingleBrokerGate;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Passes when a broker still accepts the passwords that worked before its restart. A broker that
 * loses passwords at its start loses all, so a few users are enough.
 *
 * @param passwords by user
 */
public record UsersLogIn(Brokers brokers, Broker broker, Map<String, String> passwords)
    implements SingleBrokerGate {
  private static final int USERS = 8;
  private static final int LOGIN_MILLIS = 30_000;

  /**
   * Tries the passwords now, and returns a gate for each broker. A user who cannot log in now is
   * left to install.
   */
  public static List<Gate> afterRestart(PlanContext planContext, NodeQueries nodeQueries) {
    Brokers brokers =
        Brokers.of(planContext)
            .filter(all -> all.all().get(0).listeners().present().isPreferred())
            .filter(all -> all.all().get(0).listeners().wanted().isPreferred())
            .filter(ClusterTopics::canBeRead)
            .orElse(null);
    if (brokers == null) {
      return List.of();
    }
    Map<String, String> passwords = new TreeMap<>();
    new ClusterAccounts(planContext, brokers)
        .resource().passwords().entrySet().stream()
            .limit(USERS)
            .forEach(each -> passwords.put(each.getKey(), each.getValue()));
    UsersLogIn before = new UsersLogIn(brokers, brokers.brokerOn(brokers.queryHost()), passwords);
    if (!passwords.isEmpty()) {
      before
          .logIn(nodeQueries)
          .map(before::refused)
          .orElse(List.copyOf(passwords.keySet()))
          .forEach(passwords::remove);
    }
    return passwords.isEmpty()
        ? List.of()
        : brokers.reachable().stream()
            .<Gate>map(each -> new UsersLogIn(brokers, each, passwords))
            .toList();
  }

  @Override
  public String name() {
    return "users log in";
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return Verdict.of(
        logIn(nodeQueries),
        accounts ->
            refused(accounts).isEmpty()
                ? new Verdict.Pass(Format.shortList(List.copyOf(passwords.keySet())))
                : new Verdict.NotYet(
                    "since its restart, the broker refuses the passwords of "
                        + Format.shortList(refused(accounts))
                        + ". Run 'groundwork install', which sets them again"));
  }

  private QueryResult<ClusterAnswer.Accounts> logIn(NodeQueries nodeQueries) {
    return nodeQueries.ask(
        brokers.queryHost(),
        new LoginQuery.Passwords(
            ClusterAccounts.logins(broker.host()),
            SaslMechanism.SCRAM_SHA_512,
            passwords,
            LOGIN_MILLIS));
  }

  private List<String> refused(ClusterAnswer.Accounts accounts) {
    return passwords.keySet().stream()
        .filter(user ->
            !KafkaAccounts.GRANTED.equals(accounts.states().get(KafkaQuery.Accounts.USER + user)))
        .toList();
  }

  /** Leaves the passwords out. */
  @Override
  public String toString() {
    return name() + " at " + broker.name();
  }
}
