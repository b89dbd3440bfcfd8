package io.groundwork.probe.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KafkaRight;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.mirror.WriteBlocks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Reads and changes the users and rights of a Kafka cluster. */
public final class KafkaAccountChanges {
  private static final String GRANTED = "granted";
  private static final String USER = "User:";
  private static final String ANY = "*";

  /** Twice Kafka's least number: a stolen hash costs more to guess, a login still takes ms. */
  private static final int ITERATIONS = 8192;

  /** Users who are logged in at the same time; each has its own client. */
  private static final int LOGINS = 8;

  /** Rights for each request. A controller refuses an operation with more than 10,000 records. */
  private static final int CHANGES = 1000;

  private final Admin admin;
  private final QueryDeadline deadline;

  public KafkaAccountChanges(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public Answer read(KafkaQuery.Accounts query) throws UnansweredException, InterruptedException {
    Map<String, String> found = new TreeMap<>();
    List<String> known = new ArrayList<>();
    for (String user : users().keySet()) {
      found.put(KafkaQuery.Accounts.USER + user, "not listed");
      if (query.passwords().containsKey(user)) {
        known.add(user);
      }
    }
    for (int i = 0; i < known.size(); i += LOGINS) {
      logIn(query, known.subList(i, Math.min(i + LOGINS, known.size())), found);
    }
    bindings().keySet().forEach(right -> found.put(right, GRANTED));
    return new Answer.Tree(found);
  }

  private Map<String, UserScramCredentialsDescription> users()
      throws UnansweredException, InterruptedException {
    return AdminFutures.get(admin.describeUserScramCredentials().all(), "listing users", deadline);
  }

  private void logIn(KafkaQuery.Accounts query, List<String> users, Map<String, String> found)
      throws UnansweredException, InterruptedException {
    Map<String, Admin> clients = new TreeMap<>();
    try {
      for (String user : users) {
        String password = String.valueOf(query.passwords().get(user));
        clients.put(
            user,
            Admin.create(KafkaClientProperties.login(query.logins(), user, password, deadline)));
      }
      Map<String, KafkaFuture<String>> logins = new TreeMap<>();
      clients.forEach((user, client) -> logins.put(user, client.describeCluster().clusterId()));
      for (Map.Entry<String, KafkaFuture<String>> login : logins.entrySet()) {
        AdminFutures.await(
            login.getValue(),
            "logging in as " + login.getKey(),
            SaslAuthenticationException.class,
            deadline);
        boolean isRefused = login.getValue().isCompletedExceptionally();
        found.put(
            KafkaQuery.Accounts.USER + login.getKey(),
            isRefused ? "has another password" : GRANTED);
      }
    } finally {
      clients.values().forEach(client -> client.close(Duration.ZERO));
    }
  }

  /** Returns all rights of the cluster by their text, except the blocks of fail-overs. */
  private Map<String, AclBinding> bindings() throws UnansweredException, InterruptedException {
    Map<String, AclBinding> bindings = new TreeMap<>();
    for (AclBinding binding :
        WriteBlocks.without(
            AdminFutures.get(
                admin.describeAcls(AclBindingFilter.ANY).values(), "listing rights", deadline))) {
      bindings.put(describe(binding), binding);
    }
    return bindings;
  }

  /** Describes a right like {@link KafkaRight#text}, with what only others use at the end. */
  static String describe(AclBinding binding) {
    ResourcePattern pattern = binding.pattern();
    AccessControlEntry entry = binding.entry();
    boolean isPrefix = pattern.patternType() == PatternType.PREFIXED;
    String user =
        entry.principal().startsWith(USER)
            ? entry.principal().substring(USER.length())
            : entry.principal();
    String text =
        new KafkaRight(
                user,
                entry.operation().name(),
                pattern.resourceType().name(),
                pattern.name() + (isPrefix ? ANY : ""))
            .text();
    return text
        + (entry.permissionType() == AclPermissionType.DENY ? ", denied" : "")
        + (entry.host().equals(ANY) ? "" : ", from " + entry.host());
  }

  public Answer change(KafkaQuery.ChangeAccounts query)
      throws UnansweredException, InterruptedException {
    changeUsers(query);
    Map<String, AclBinding> present = bindings();
    Map<String, AclBinding> missing = new HashMap<>();
    Set<String> wanted = new TreeSet<>();
    for (String right : query.rights()) {
      wanted.add(right);
      missing.put(right, binding(KafkaRight.parse(right)));
    }
    missing.keySet().removeAll(present.keySet());
    for (List<AclBinding> page : AdminPages.split(missing.values(), CHANGES)) {
      Void unused = AdminFutures.get(admin.createAcls(page).all(), "granting rights", deadline);
    }
    List<AclBindingFilter> others = new ArrayList<>();
    present.forEach(
        (text, binding) -> {
          if (!wanted.contains(text)) {
            others.add(binding.toFilter());
          }
        });
    if (query.removesOthers()) {
      for (List<AclBindingFilter> page : AdminPages.split(others, CHANGES)) {
        Collection<AclBinding> unused =
            AdminFutures.get(admin.deleteAcls(page).all(), "removing rights", deadline);
      }
    }
    return new Answer.Text("changed users and rights");
  }

  private void changeUsers(KafkaQuery.ChangeAccounts query)
      throws UnansweredException, InterruptedException {
    List<UserScramCredentialAlteration> alterations = new ArrayList<>();
    ScramCredentialInfo kind = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, ITERATIONS);
    query
        .passwords()
        .forEach(
            (user, password) ->
                alterations.add(new UserScramCredentialUpsertion(user, kind, password)));
    if (query.removesOthers()) {
      users()
          .forEach(
              (user, description) -> {
                if (!query.users().contains(user)) {
                  description
                      .credentialInfos()
                      .forEach(
                          info ->
                              alterations.add(
                                  new UserScramCredentialDeletion(user, info.mechanism())));
                }
              });
    }
    if (!alterations.isEmpty()) {
      Void unused =
          AdminFutures.get(
              admin.alterUserScramCredentials(alterations).all(), "changing users", deadline);
    }
  }

  private static AclBinding binding(KafkaRight right) {
    boolean isPrefix = right.name().endsWith(ANY) && right.name().length() > 1;
    String name = isPrefix ? right.name().substring(0, right.name().length() - 1) : right.name();
    return new AclBinding(
        new ResourcePattern(
            ResourceType.valueOf(right.type()),
            name,
            isPrefix ? PatternType.PREFIXED : PatternType.LITERAL),
        new AccessControlEntry(
            USER + right.user(),
            ANY,
            AclOperation.valueOf(right.operation()),
            AclPermissionType.ALLOW));
  }
}
