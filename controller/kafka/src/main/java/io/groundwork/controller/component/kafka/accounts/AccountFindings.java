package io.groundwork.controller.component.kafka.accounts;

import static io.groundwork.agent.node.ShellWords.word;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.AccountReview.Acl;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Names the users and ACLs that an install does not remove, with the commands that do. */
record AccountFindings(Brokers brokers, AccountReview review) {
  private static final String CLIENT_FILE = "/root/broker-client.properties";

  /**
   * Names the ACLs of listed users that the inventory lacks, and passwords from before the record.
   */
  List<Finding> surplus() {
    List<Finding> findings = new ArrayList<>();
    byUser(review.unexplained())
        .forEach((user, acls) -> {
          Check check = SecurityChecklist.OTHER_ACLS.about(user);
          if (brokers.reachable().stream().noneMatch(broker -> check.isAcceptedBy(broker.host()))) {
            findings.add(
                Finding.warning(
                    null,
                    SecurityChecklist.ACLS_SURPLUS,
                    user + " has ACLs that the inventory lacks: " + texts(acls),
                    "they stay, because Groundwork has no record of granting them",
                    "List them in the inventory, add 'accept: [%s]' to the brokers, or remove them. %s"
                        .formatted(check, removal(acls))));
          }
        });
    for (String user : review.formerLogins()) {
      findings.add(
          Finding.warning(
              null,
              SecurityChecklist.USER_UNLISTED,
              user + " can still log in with a password that the inventory lacks",
              "it stays, because Groundwork had no record yet of which users it created",
              "List the user in the inventory, or delete its password. "
                  + onBroker(
                      tool("kafka-configs.sh")
                          + " --alter --delete-config SCRAM-SHA-512 --entity-type users --entity-name "
                          + word(user))));
    }
    return findings;
  }

  /** Warns of Connect's accounts in a cluster whose inventory has no workers. */
  List<Finding> ofUnlistedConnect() {
    return review.unlistedServices().contains(ConnectNames.WORKERS_ACCOUNT)
        ? List.of(
            Finding.warning(
                null,
                SecurityChecklist.USER_UNLISTED,
                "the inventory lacks Kafka Connect, whose accounts can still log in: "
                    + Format.shortList(review.unlistedServices()),
                "they stay while its config topic exists, because its workers may only be stopped",
                "List the workers again. To give Connect up, run 'groundwork remove --topic "
                    + ConnectNames.CONFIG_TOPIC
                    + "', then 'groundwork install'."))
        : List.of();
  }

  /** Refuses new users whose name has ACLs that Groundwork may not remove. */
  List<Finding> inherited() {
    List<Finding> findings = new ArrayList<>();
    byUser(review.inherited())
        .forEach((user, acls) ->
            findings.add(
                Finding.error(
                    null,
                    SecurityChecklist.ACLS_INHERITED,
                    "the new user " + user + " would inherit ACLs: " + texts(acls),
                    "its name has them already, and Groundwork has no record of granting them",
                    "Give the user another name, list them in the inventory, or remove them. "
                        + removal(acls))));
    return findings;
  }

  /**
   * Says what stays because the run leaves out the broker from which accounts are changed.
   *
   * @param changesBrokers whether other brokers get their files, and so recognize new users
   */
  List<Finding> leftOut(boolean changesBrokers) {
    String why =
        "accounts are changed with kafka on " + brokers.queryHost() + ", which this run leaves out";
    String action = "Run 'groundwork install' without --limit and --only.";
    if (changesBrokers && !review.replaced().isEmpty()) {
      String seen =
          "new users would have the ACLs of earlier ones: " + Format.shortList(review.replaced());
      return List.of(Finding.error(null, SecurityChecklist.ACLS_INHERITED, seen, why, action));
    }
    String seen =
        "taken out of the inventory, but still in force: " + Format.shortList(review.takenAway());
    return review.takenAway().isEmpty()
        ? List.of()
        : List.of(Finding.warning(null, SecurityChecklist.ACLS_LEFT_OUT, seen, why, action));
  }

  private static Map<String, List<Acl>> byUser(List<Acl> acls) {
    return acls.stream().collect(groupingBy(acl -> acl.right().user(), TreeMap::new, toList()));
  }

  private static String texts(List<Acl> acls) {
    return Format.shortList(acls.stream().map(Acl::text).toList());
  }

  /** The tool applies its other options to every resource, so only equal ones share a command. */
  private String removal(List<Acl> acls) {
    return onBroker(
        acls.stream()
            .collect(
                groupingBy(
                    AccountFindings::options,
                    TreeMap::new,
                    mapping(AccountFindings::resource, joining(" "))))
            .entrySet()
            .stream()
            .map(each -> tool("kafka-acls.sh") + each.getKey() + " " + each.getValue())
            .collect(joining("; ")));
  }

  private static String options(Acl acl) {
    return " --remove --force --allow-principal "
        + word("User:" + acl.right().user())
        + (acl.host().equals("*") ? "" : " --allow-host " + word(acl.host()))
        + " --operation "
        + acl.right().operation().replace("_", "")
        + (acl.isPrefix() ? " --resource-pattern-type prefixed" : "");
  }

  private static String resource(Acl acl) {
    String name = word(acl.right().name());
    return switch (acl.right().type()) {
      case "CLUSTER" -> "--cluster";
      case "USER" -> "--user-principal " + name;
      default -> "--" + acl.right().type().toLowerCase(Locale.ROOT).replace('_', '-') + " " + name;
    };
  }

  private String tool(String name) {
    String servers = brokers.brokerOn(brokers.queryHost()).servers().replace("SSL://", "");
    return name + " --bootstrap-server " + word(servers) + " --command-config " + CLIENT_FILE;
  }

  /**
   * The commands use the broker's key, because the inventory may have no administrator. None has a
   * space at which the console would wrap it.
   */
  private String onBroker(String commands) {
    HostIdentity broker = new HostIdentity(Broker.NAME);
    return "On "
        + brokers.queryHost()
        + ", after sudo -i: /bin/echo -e '"
        + String.join(
            "\\n",
            "security.protocol=SSL",
            "ssl.keystore.type=PEM",
            "ssl.keystore.location=" + broker.keyPath(),
            "ssl.truststore.type=PEM",
            "ssl.truststore.location=" + broker.authorityPath())
        + "'>"
        + CLIENT_FILE
        + "; "
        + commands;
  }
}
