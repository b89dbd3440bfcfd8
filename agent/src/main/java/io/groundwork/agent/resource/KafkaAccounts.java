package io.groundwork.agent.resource;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.QueryTarget;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.query.WantedAccounts;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The users of a Kafka cluster, and their rights. Passwords cannot be read back, so each user of
 * the cluster is logged in to compare them. What an earlier install has created, and what is not
 * listed here, is removed.
 *
 * @param unit the unit of the broker on this node; while it does not run, nothing can be asked
 * @param brokers host:port of the brokers, separated by commas
 * @param logins the same for clients with a password
 * @param passwords by user, of those who log in with one
 * @param rights of all users, see {@link KafkaAcl}
 * @param removesOthers whether to remove also the users and rights that others have created
 * @param subjects see {@link WantedAccounts}
 * @param libraries the directories that may have Kafka's jars, for reading Connect's topic
 * @param mechanisms that the brokers offer; Kafka stores a password for each kind of SCRAM
 * @param onlyAdds see {@link WantedAccounts}
 */
public record KafkaAccounts(
    String unit,
    String brokers,
    String logins,
    Map<String, String> passwords,
    List<String> rights,
    boolean removesOthers,
    Map<String, String> subjects,
    List<String> libraries,
    List<SaslMechanism> mechanisms,
    boolean onlyAdds)
    implements KafkaResource {
  /** The state of an ACL that exists, and of a user whose password works. */
  public static final String GRANTED = "granted";

  /** The state of a user whose password does not work. */
  public static final String OTHER_PASSWORD = "has another password";

  /**
   * The user that protects the other passwords from a fault of KRaft. The number puts the name into
   * the first bucket of a HashMap with up to 65,536 buckets.
   */
  public static final String PLACEHOLDER = "groundwork-placeholder-64309";

  private static final String SHA_256 = "SCRAM-SHA-256 for ";
  private static final int LOGIN_MILLIS = 300;
  private static final int READ_MILLIS = 30_000;
  private static final int CHANGE_MILLIS = 60_000;

  public KafkaAccounts {
    rights = List.copyOf(rights);
    libraries = List.copyOf(libraries);
  }

  /** Returns only these accounts, as a change that takes nothing away. */
  public KafkaAccounts adding(Predicate<String> users) {
    Map<String, String> ownPasswords = new TreeMap<>(passwords);
    ownPasswords.keySet().removeIf(users.negate());
    Map<String, String> ownSubjects = new TreeMap<>(subjects);
    ownSubjects.keySet().removeIf(users.negate());
    List<String> ownRights =
        rights.stream().filter(each -> users.test(KafkaAcl.parse(each).user())).toList();
    return new KafkaAccounts(
        unit,
        brokers,
        logins,
        ownPasswords,
        ownRights,
        false,
        ownSubjects,
        libraries,
        mechanisms,
        true);
  }

  /** What the cluster says about the accounts, and the accounts as a change must name them. */
  public record Reviewed(WantedAccounts wanted, AccountReview review) {}

  /** Returns the query that reads the accounts, and has the time to try each of these passwords. */
  public KafkaQuery.Accounts trying(Map<String, String> tried) {
    return new KafkaQuery.Accounts(
        brokers, logins, tried, READ_MILLIS + LOGIN_MILLIS * tried.size());
  }

  /** Returns the name under which the drift reports a user. */
  public String aspectOf(String user) {
    return KafkaQuery.Accounts.USER + user;
  }

  @Override
  public String id() {
    return "users and rights";
  }

  @Override
  public boolean changesAccess() {
    return true;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    UnitState broker = node.unit(unit);
    Map<String, String> wanted = wanted();
    Drift.Collector drift = new Drift.Collector();
    if (broker.mainPid() == 0) {

      wanted.forEach(
          (what, state) -> drift.add(KafkaResource.ofStopped(broker, "broker", what, state)));
      return drift.drift();
    }
    QueryResult<ClusterAnswer.Accounts> result = node.ask(trying(passwords));
    if (!result.isAnswered()) {
      wanted.forEach((what, state) -> drift.add(KafkaResource.unanswered(what, state)));
      return drift.drift();
    }
    Map<String, String> present = result.answer().states();
    if (onlyAdds) {
      passwords.keySet().stream()
          .filter(user -> !ConnectNames.isAccount(user))
          .map(user -> KafkaQuery.Accounts.USER + user)
          .filter(present::containsKey)
          .forEach(wanted::remove);
    }
    wanted.keySet().forEach(what -> compare(what, present.getOrDefault(what, ""), drift));
    if (!onlyAdds && mechanisms.contains(SaslMechanism.SCRAM_SHA_256)) {
      compareSha256(node, drift);
    }
    if (removesOthers) {
      present.keySet().stream()
          .filter(what -> !wanted.containsKey(what))
          .forEach(what -> drift.add(Difference.removal(what, present.getOrDefault(what, ""))));
    } else if (!onlyAdds && !wanted.keySet().containsAll(present.keySet())) {
      try {
        for (String what : review(node).review().takenAway()) {
          drift.add(Difference.removal(what, GRANTED));
        }
      } catch (IOException e) {
        drift.add(Difference.unanswered("record of ACLs", String.valueOf(e.getMessage()), "read"));
      }
    }
    return drift.drift();
  }

  private static void compare(String what, String state, Drift.Collector drift) {
    if (state.equals(OTHER_PASSWORD)) {
      drift.add(Difference.described(what, "old password", "new password"));
    } else {
      drift.compare(what, state, GRANTED);
    }
  }

  private void compareSha256(NodeView node, Drift.Collector drift) throws IOException {
    int millis = READ_MILLIS + LOGIN_MILLIS * passwords.size();
    QueryResult<ClusterAnswer.Accounts> result =
        node.ask(new LoginQuery.Passwords(logins, SaslMechanism.SCRAM_SHA_256, passwords, millis));
    for (String user : passwords.keySet()) {
      if (result.isAnswered()) {
        compare(
            SHA_256 + user,
            result.answer().states().getOrDefault(KafkaQuery.Accounts.USER + user, ""),
            drift);
      } else {
        drift.add(Difference.unanswered(SHA_256 + user, result.why(), GRANTED));
      }
    }
  }

  /**
   * Compares the accounts with the cluster's record. A connector that the inventory lacks keeps its
   * account until it is deleted, which Connect's topic shows also while no worker runs.
   *
   * @throws IOException if the cluster does not answer
   */
  public Reviewed review(QueryTarget cluster) throws IOException {
    List<String> users = passwords.keySet().stream().sorted().toList();
    Reviewed first =
        review(
            cluster,
            new WantedAccounts(users, subjects, rights, removesOthers, onlyAdds, List.of()));
    if (onlyAdds) {
      return first;
    }
    List<String> deleted = new ArrayList<>(first.review().unlistedServices());
    deleted.remove(ConnectNames.WORKERS_ACCOUNT);
    if (!deleted.isEmpty()) {
      connectors(cluster).forEach(name -> deleted.remove(ConnectNames.ACCOUNT_PREFIX + name));
    }
    return deleted.isEmpty()
        ? first
        : review(cluster, first.wanted().withDeletedConnectors(deleted));
  }

  private Reviewed review(QueryTarget cluster, WantedAccounts wanted) throws IOException {
    return new Reviewed(
        wanted, cluster.ask(new KafkaQuery.ReviewAccounts(brokers, wanted, READ_MILLIS)).orThrow());
  }

  private Set<String> connectors(QueryTarget cluster) throws IOException {
    List<String> failures = new ArrayList<>();
    for (String directory : libraries) {
      QueryResult<ConnectAnswer.Connectors> connectors =
          cluster.ask(
              new MirrorQuery.ReadConfigTopic(
                  ClusterLogin.ofMember(brokers),
                  ConnectNames.CONFIG_TOPIC,
                  directory,
                  READ_MILLIS));
      if (connectors.isAnswered()) {
        return connectors.answer().byName().keySet();
      }
      failures.add(connectors.why());
    }
    throw new IOException("the connectors cannot be read: " + String.join("; ", failures));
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
    changed
        .keySet()
        .removeIf(
            user -> !drift.has(KafkaQuery.Accounts.USER + user) && !drift.has(SHA_256 + user));
    String unused =
        node.change(
            new KafkaQuery.ChangeAccounts(
                brokers,
                changed,
                mechanisms,
                review(node).wanted(),
                CHANGE_MILLIS + 2 * LOGIN_MILLIS * changed.size()));
    BrokerAgreement.await(this, node);
  }
}
