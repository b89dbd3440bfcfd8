package io.groundwork.probe.cluster;

import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterUserScramCredentialsResult;
import org.apache.kafka.clients.admin.CreateAclsResult;
import org.apache.kafka.clients.admin.DeleteAclsResult;
import org.apache.kafka.clients.admin.DescribeAclsResult;
import org.apache.kafka.clients.admin.DescribeFeaturesResult;
import org.apache.kafka.clients.admin.DescribeUserScramCredentialsResult;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListTopicsResult;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.metadata.RemoveUserScramCredentialRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.image.ScramDelta;
import org.apache.kafka.image.ScramImage;

/** The users, ACLs and connectors of a cluster, in memory. It refuses what a controller refuses. */
final class FakeAccounts {
  /** The records that a controller writes for one request. */
  static final int MOST_CHANGES = 10_000;

  /** Ends a run between two changes. */
  static final class KilledException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  final Map<String, Map<ScramMechanism, Integer>> passwords = new TreeMap<>();
  final Set<String> connectors = new HashSet<>();

  /** The level of metadata.version; 0 with ZooKeeper. */
  short metadataVersion = 25;

  boolean hasConfigTopic;
  boolean isConfigTopicOffline;
  int changesUntilKilled = Integer.MAX_VALUE;
  private final Map<AclBindingFilter, AclBinding> acls = new HashMap<>();
  private final ScramDelta metadataLog = new ScramDelta(ScramImage.EMPTY);

  private final Admin admin =
      (Admin)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Admin.class},
              (proxy, method, arguments) -> answer(method.getName(), arguments));

  KafkaAccountChanges changes() {
    return new KafkaAccountChanges(admin, new QueryDeadline(60_000));
  }

  AccountReview review(KafkaAccounts accounts) throws IOException {
    return accounts.review(this::ask).review();
  }

  void install(KafkaAccounts accounts) throws Exception {
    Answer _ =
        changes()
            .change(
                new KafkaQuery.ChangeAccounts(
                    "",
                    accounts.passwords(),
                    accounts.mechanisms(),
                    accounts.review(this::ask).wanted(),
                    60_000));
  }

  void clearForNewUsers(KafkaAccounts accounts) throws Exception {
    Answer _ = changes().clearForNewUsers(accounts.review(this::ask).wanted());
  }

  /** Grants ACLs without a record, as an operator or an earlier release does. */
  void grant(String... rights) {
    for (String right : rights) {
      add(AclBindings.of(KafkaAcl.parse(right)));
    }
  }

  void revoke(String right) {
    acls.remove(AclBindings.of(KafkaAcl.parse(right)).toFilter());
  }

  void add(AclBinding acl) {
    acls.put(acl.toFilter(), acl);
  }

  void setPassword(String user, ScramMechanism mechanism, int iterations) {
    passwords.computeIfAbsent(user, name -> new HashMap<>()).put(mechanism, iterations);
    metadataLog.replay(
        new UserScramCredentialRecord().setName(user).setMechanism(mechanism.type()));
  }

  Set<String> users() {
    return withoutPlaceholder(passwords.keySet());
  }

  /** Returns the users that Kafka's own code finds at a start, if there is no snapshot yet. */
  Set<String> usersAfterRestart(ScramMechanism mechanism) {
    return withoutPlaceholder(
        metadataLog.apply().mechanisms().getOrDefault(mechanism, Map.of()).keySet());
  }

  /** Also leaves out the users whose passwords are all random ones in place of deleted ones. */
  private Set<String> withoutPlaceholder(Set<String> users) {
    return users.stream()
        .filter(user -> !user.equals(PlaceholderUser.NAME))
        .filter(user ->
            !Set.copyOf(passwords.getOrDefault(user, Map.of()).values()).equals(Set.of(4099)))
        .collect(Collectors.toSet());
  }

  /** Returns the ACLs that concern clients. */
  List<String> rights() {
    return all().stream()
        .filter(a -> !AccountRecord.isEntry(a))
        .map(AclBindings::describe)
        .toList();
  }

  Set<AclBinding> all() {
    return Set.copyOf(acls.values());
  }

  private Answer ask(NodeQuery.ReadOnly<?> query) {
    if (query instanceof KafkaQuery.ReviewAccounts review) {
      try {
        return changes().review(review.wanted());
      } catch (UnansweredException | InterruptedException e) {
        return new Answer.Failure(e.getMessage(), true);
      }
    }
    Map<String, ConnectorState> byName = new HashMap<>();
    var stopped = new ConnectorState.Instance(ConnectorState.State.STOPPED, null, null);
    connectors.forEach(
        name -> byName.put(name, new ConnectorState("", Map.of(), stopped, List.of())));
    return isConfigTopicOffline
        ? new Answer.Failure("no leader", false)
        : new ConnectAnswer.Connectors(byName);
  }

  private Object answer(String method, Object[] arguments) {
    return switch (method) {
      case "describeUserScramCredentials" -> describeUsers();
      case "describeAcls" ->
          FakeAdmin.create(DescribeAclsResult.class, KafkaFuture.completedFuture(all()));
      case "describeFeatures" -> describeFeatures();
      case "listTopics" -> listTopics();
      case "createAcls" -> {
        limited(arguments[0]).forEach(each -> change(() -> add((AclBinding) each)));
        yield FakeAdmin.create(CreateAclsResult.class, Map.of());
      }
      case "deleteAcls" -> {
        limited(arguments[0]).forEach(each -> change(() -> acls.remove((AclBindingFilter) each)));
        yield FakeAdmin.create(DeleteAclsResult.class, Map.of());
      }
      case "alterUserScramCredentials" -> alterUsers(limited(arguments[0]));
      default -> throw new UnsupportedOperationException(method);
    };
  }

  private static Collection<?> limited(Object changes) {
    if (((Collection<?>) changes).size() > MOST_CHANGES) {
      throw new IllegalArgumentException("too many records for one request");
    }
    return (Collection<?>) changes;
  }

  private void change(Runnable change) {
    if (changesUntilKilled-- == 0) {
      throw new KilledException();
    }
    change.run();
  }

  private Object alterUsers(Collection<?> alterations) {
    Set<String> users = new HashSet<>();
    for (Object each : alterations) {
      String user = ((UserScramCredentialAlteration) each).user();
      if (!users.add(user)) {
        throw new IllegalArgumentException("a user cannot be altered twice in one request");
      }
      if (each instanceof UserScramCredentialUpsertion upsertion) {
        ScramCredentialInfo kind = upsertion.credentialInfo();
        change(() -> setPassword(user, kind.mechanism(), kind.iterations()));
      } else {
        change(() -> deletePassword(user, ((UserScramCredentialDeletion) each).mechanism()));
      }
    }
    return FakeAdmin.create(AlterUserScramCredentialsResult.class, Map.of());
  }

  void deletePassword(String user, ScramMechanism mechanism) {
    if (passwords.getOrDefault(user, new HashMap<>()).remove(mechanism) == null) {
      throw new IllegalArgumentException("no such credential");
    }
    passwords.values().removeIf(Map::isEmpty);
    metadataLog.replay(
        new RemoveUserScramCredentialRecord().setName(user).setMechanism(mechanism.type()));
  }

  private Object describeUsers() {
    var data = new DescribeUserScramCredentialsResponseData();
    passwords.forEach((user, kinds) -> {
      List<CredentialInfo> infos = new ArrayList<>();
      kinds.forEach((mechanism, iterations) ->
          infos.add(new CredentialInfo().setMechanism(mechanism.type()).setIterations(iterations)));
      data.results()
          .add(
              new DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult()
                  .setUser(user)
                  .setCredentialInfos(infos));
    });
    return FakeAdmin.create(
        DescribeUserScramCredentialsResult.class, KafkaFuture.completedFuture(data));
  }

  private Object describeFeatures() {
    var features =
        metadataVersion > 0
            ? Map.of(
                "metadata.version", new FinalizedVersionRange(metadataVersion, metadataVersion))
            : Map.of();
    return FakeAdmin.create(
        DescribeFeaturesResult.class,
        KafkaFuture.completedFuture(
            FakeAdmin.create(FeatureMetadata.class, features, Optional.empty(), Map.of())));
  }

  private Object listTopics() {
    String name = hasConfigTopic ? ConnectNames.CONFIG_TOPIC : "orders";
    return FakeAdmin.create(
        ListTopicsResult.class,
        KafkaFuture.completedFuture(Map.of(name, new TopicListing(name, Uuid.ONE_UUID, false))));
  }
}
