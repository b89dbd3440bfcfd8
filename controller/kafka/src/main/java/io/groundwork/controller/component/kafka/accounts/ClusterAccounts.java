package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaClientComponent;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.logins.BrokerLogins;
import io.groundwork.controller.component.security.AnonymousRights;
import io.groundwork.controller.component.security.AnonymousSettings;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.SecuritySettings.Others;
import io.groundwork.controller.component.security.ServiceAccounts;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The users and ACLs of a cluster, as its inventory lists them. */
public final class ClusterAccounts {
  private static final Function<Inventory, Set<String>> GROUP_OWNERS = ClusterAccounts::groupOwners;
  private static final String ALL = "ALL";
  private static final String ANY = "*";
  private static final int DIGEST_LENGTH = 16;

  private final PlanContext planContext;
  private final Inventory inventory;
  private final Credentials credentials;
  private final Brokers brokers;
  private final SecuritySettings settings;

  public ClusterAccounts(PlanContext planContext, Brokers brokers) {
    this.planContext = planContext;
    this.inventory = planContext.inventory();
    this.credentials = Credentials.of(planContext);
    this.brokers = brokers;
    this.settings = host().settings(SecuritySettings.NAME, SecuritySettings.class);
  }

  private Host host() {
    return brokers.brokerOn(brokers.queryHost()).host();
  }

  /** Returns the phase that creates users and grants ACLs in the running cluster. */
  public Phase phase() {
    KafkaAccounts accounts = resource();
    Set<String> listed = new TreeSet<>(accounts.rights());
    accounts.passwords().keySet().forEach(user -> listed.add(KafkaQuery.Accounts.USER + user));
    List<Resource> resources = new ArrayList<>(List.of(accounts));
    resources.addAll(new ClusterBlocks(inventory, brokers).resources());
    List<Gate> gates = new ArrayList<>();
    gates.add(new ListedAccounts(brokers, listed, accounts.removesOthers()));
    if (accounts.mechanisms().size() > 1) {
      String user =
          accounts.passwords().keySet().stream()
              .filter(
                  name -> settings.users().containsKey(name) && !Credentials.areMadeUp(inventory))
              .findFirst()
              .orElse(null);
      accounts
          .mechanisms()
          .forEach(each -> gates.add(new MechanismWorks(brokers, each, accounts, user)));
    }
    return new Phase(Broker.NAME, "Accounts", Map.of(host().name(), resources)).withGates(gates);
  }

  /** Returns a phase that only adds the ACLs of clients without a login. */
  public Phase anonymousPhase() {
    Resource acls = resource().adding(AnonymousSettings.USER::equals);
    return new Phase(Broker.NAME, "Accounts", Map.of(host().name(), List.of(acls)));
  }

  /**
   * Returns the same phases for a command other than install: they delete no user and no ACL, and
   * change no user's password. Services get their accounts, because their files follow the
   * inventory. Users get nothing, because an older file would bring back what was revoked. For that
   * reason, a file that is known as older changes no service's account or connector either.
   */
  public static List<Phase> leaveToInstall(PlanContext planContext, List<Phase> phases) {
    if (InstalledCluster.of(planContext).hasNewerInventory()) {
      return phases.stream()
          .map(phase ->
              changesAccounts(phase) || phase.has(KafkaConnector.class)
                  ? phase.withoutChanges()
                  : phase)
          .toList();
    }
    return phases.stream()
        .map(phase -> changesAccounts(phase) ? onlyAdding(planContext, phase) : phase)
        .toList();
  }

  /** Checks whether this is the {@link #phase}, also if the run has emptied it. */
  public static boolean changesAccounts(Phase phase) {
    return phase.has(KafkaAccounts.class)
        || phase.gates().stream().anyMatch(ListedAccounts.class::isInstance);
  }

  private static Phase onlyAdding(PlanContext planContext, Phase phase) {
    Set<String> services = ServiceAccounts.with(Map.of(), planContext.inventory()).keySet();
    Map<String, List<Resource>> work = new TreeMap<>();
    phase
        .resourcesByHost()
        .forEach((host, resources) -> {
          for (Resource each : resources) {
            if (each instanceof KafkaAccounts all) {
              work.put(host, List.of(all.adding(services::contains)));
            }
          }
        });
    return phase.withoutChanges().with(work);
  }

  KafkaAccounts resource() {
    Map<String, String> passwords = new TreeMap<>();
    Map<String, String> subjects = new TreeMap<>();
    List<KafkaAcl> acls = new ArrayList<>();
    ServiceAccounts.with(settings.users(), inventory)
        .forEach((name, user) -> {
          if (user.login() == Login.PASSWORD) {
            passwords.put(name, credentials.password(name, user));
          } else {
            subjects.put(user.principal(name), subjectDigest(name, user));
          }
          acls.addAll(acls(user.principal(name), user));
          acls.addAll(groupDeletion(inventory, name, user));
        });
    acls.addAll(ofAnonymous(planContext));
    return new KafkaAccounts(
        Broker.UNIT,
        brokers.servers(),
        logins(host()),
        passwords,
        acls.stream().map(KafkaAcl::text).toList(),
        settings.otherUsers() == Others.REMOVE,
        subjects,
        libraries(),
        settings.offeredMechanisms(),
        /* onlyAdds= */ false);
  }

  /** The cluster stores it: another way to compute it would make every such user a new one. */
  private String subjectDigest(String name, UserSettings user) {
    String subject = BrokerLogins.outsideName(inventory, host(), name, user);
    return HexDigest.sha256(subject.getBytes(StandardCharsets.UTF_8)).substring(0, DIGEST_LENGTH);
  }

  /** A new broker gets its link last, and an upgrade is planned before it is unpacked. */
  private List<String> libraries() {
    Broker broker = brokers.brokerOn(brokers.queryHost());
    String product = ProgramDirectory.of(broker.process().facts(), Broker.NAME);
    return Stream.of("current", broker.settings().version().toString())
        .map(version -> TarballService.home(product, version) + "/libs")
        .toList();
  }

  /** Returns the address at which users with a password reach the broker on a host. */
  static String logins(Host host) {
    return "SSL://"
        + IpAddresses.endpoint(host.address(), KafkaListeners.settings(host).scramPort());
  }

  /** Returns the ACLs that the inventory gives all users and services, by their principals. */
  public static Map<String, List<KafkaAcl>> acls(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    Map<String, List<KafkaAcl>> acls = new TreeMap<>();
    inventory.with(SecuritySettings.NAME).stream()
        .limit(1)
        .map(host -> host.settings(SecuritySettings.NAME, SecuritySettings.class).users())
        .flatMap(users -> ServiceAccounts.with(users, inventory).entrySet().stream())
        .forEach(user -> {
          String principal = user.getValue().principal(user.getKey());
          List<KafkaAcl> own = new ArrayList<>(acls(principal, user.getValue()));
          own.addAll(groupDeletion(inventory, user.getKey(), user.getValue()));
          acls.put(principal, own);
        });
    if (AnonymousRights.of(inventory) == AnonymousRights.LISTED) {
      acls.put(AnonymousSettings.USER, ofAnonymous(planContext));
    }
    return acls;
  }

  /** Returns the ACLs that the inventory gives clients without a login. */
  private static List<KafkaAcl> ofAnonymous(PlanContext planContext) {
    if (AnonymousRights.of(planContext.inventory()) != AnonymousRights.LISTED) {
      return List.of();
    }
    return AnonymousSettings.of(planContext.inventory())
        .map(rights -> acls(AnonymousSettings.USER, rights))
        .orElseGet(() -> new DefaultAnonymousAcls(planContext).all());
  }

  /** Returns the ACLs that the inventory gives a user. */
  public static List<KafkaAcl> acls(String name, UserSettings user) {
    List<KafkaAcl> acls = new ArrayList<>();
    if (user.administrator()) {
      for (String type : List.of("TOPIC", "GROUP", "TRANSACTIONAL_ID", "DELEGATION_TOKEN")) {
        acls.add(new KafkaAcl(name, ALL, type, ANY));
      }
      acls.add(onCluster(name, ALL));
      return acls;
    }
    user.topics()
        .forEach((topic, operations) ->
            operations.forEach(each -> acls.add(new KafkaAcl(name, each.name(), "TOPIC", topic))));
    user.groups().forEach(group -> acls.add(new KafkaAcl(name, "READ", "GROUP", group)));
    for (String id : user.transactions()) {
      acls.add(new KafkaAcl(name, "WRITE", "TRANSACTIONAL_ID", id));
    }
    user.cluster().forEach(right -> acls.add(onCluster(name, right.name())));
    return acls;
  }

  private static List<KafkaAcl> groupDeletion(Inventory inventory, String name, UserSettings user) {
    return inventory.once(GROUP_OWNERS).contains(name)
        ? user.groups().stream().map(group -> new KafkaAcl(name, "DELETE", "GROUP", group)).toList()
        : List.of();
  }

  private static Set<String> groupOwners(Inventory inventory) {
    return KafkaClientComponent.all(inventory).stream()
        .flatMap(each -> each.groupOwners(inventory).stream())
        .collect(Collectors.toSet());
  }

  private static KafkaAcl onCluster(String name, String operation) {
    return new KafkaAcl(name, operation, "CLUSTER", "kafka-cluster");
  }
}
