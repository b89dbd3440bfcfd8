package io.groundwork.controller.component.kafka;

import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaLiftedBlocks;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings.Bind;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings;
import io.groundwork.controller.component.security.CompanyUsers;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.controller.component.zookeeper.ZooKeeperListeners;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what an inventory would open in a Kafka cluster: plaintext, listeners, users and ACLs. */
final class KafkaOpenings {
  private KafkaOpenings() {}

  /**
   * One member with more than the inventory's encryption is enough, as in an interrupted change.
   */
  static Optional<Issue> encryption(PlanContext planContext) {
    KafkaListeners kafka = KafkaListeners.of(planContext);
    ZooKeeperListeners zookeeper = ZooKeeperListeners.of(planContext);
    if (kafka.present().compareTo(kafka.wanted()) <= 0
        && zookeeper.present().compareTo(zookeeper.wanted()) <= 0) {
      return Optional.empty();
    }
    boolean hasBrokers = !planContext.inventory().with(Broker.NAME).isEmpty();
    String present =
        (hasBrokers ? kafka.present() : zookeeper.present()).isPlain() ? "both" : "required";
    boolean keepsTls = kafka.wanted().isEncrypted();
    return Optional.of(
        new Issue(
            "this inventory lowers the encryption from "
                + present
                + (keepsTls ? " to both" : " to none"),
            keepsTls
                ? "clients could connect without TLS, and without a login"
                : "everybody could read, change and delete all data, without a login",
            "To keep it, set security.encryption to " + present + "."));
  }

  static List<Admission> listeners(Host host) {
    List<Admission> all = new ArrayList<>();
    Broker.settings(host)
        .listeners()
        .forEach((name, listener) ->
            all.add(
                new Admission(
                    listener.network() == null ? Admission.EVERYBODY : listener.network().text(),
                    "use a listener with login: " + listener.login().word(),
                    own -> withoutListener(own, name))));
    if (Broker.settings(host).bind() == Bind.ALL) {
      all.add(
          new Admission(
              Admission.EVERYBODY,
              "reach the broker on every interface",
              own -> SettingOverride.with(own, Broker.NAME, "bind", Bind.ADDRESS)));
    }
    return all;
  }

  private static Host withoutListener(Host host, String name) {
    Map<String, ListenerSettings> rest = new LinkedHashMap<>(Broker.settings(host).listeners());
    rest.remove(name);
    return SettingOverride.with(host, Broker.NAME, "listeners", rest);
  }

  static List<String> rights(PlanContext planContext, List<Planned> plan) {
    if (!KafkaListeners.of(planContext).present().isPreferred()) {
      return List.of(); // No ACL is in force.
    }
    List<String> all = new ArrayList<>();
    for (Planned each : plan) {
      List<Difference> drift = each.drift().differences();
      if (each.resource() instanceof KafkaAccounts accounts) {
        all.addAll(
            drift.stream().anyMatch(Difference::couldNotBeRead)
                ? List.of(
                    "perhaps users and ACLs, which cannot be compared until the brokers answer (groundwork start)")
                : accounts(accounts, drift));
      } else if (each.resource() instanceof KafkaLiftedBlocks) {
        drift.forEach(block -> all.add("the deny-write ACL " + block.what() + " ends"));
      }
    }
    CompanyUsers.withOtherSubject(planContext, plan)
        .forEach(user -> all.add("an earlier subject logs in as " + user));
    return all;
  }

  /** Leaves out the ACLs that only say in other words, or in part, what is allowed now. */
  private static List<String> accounts(KafkaAccounts wanted, List<Difference> drift) {
    Set<String> missing = new HashSet<>();
    List<KafkaAcl> removed = new ArrayList<>();
    for (Difference each : drift) {
      if (each.seen().isEmpty()) {
        missing.add(each.what());
      } else if (each.kind() == Difference.Kind.REMOVAL
          && !KafkaAcl.holder(each.what()).equals(each.what())) {
        removed.add(KafkaAcl.parse(each.what()));
      }
    }
    List<KafkaAcl> allowed =
        wanted.rights().stream().map(KafkaAcl::parse).filter(acl -> !acl.isDenied()).toList();
    List<KafkaAcl> present =
        Stream.concat(removed.stream(), allowed.stream())
            .filter(acl -> !acl.isDenied() && !missing.contains(acl.text()))
            .toList();
    List<String> all = new ArrayList<>();
    wanted.passwords().keySet().stream()
        .filter(user -> missing.contains(wanted.aspectOf(user)))
        .forEach(user -> all.add("the user " + user + " can log in"));
    allowed.stream()
        .filter(acl -> missing.contains(acl.text()))
        .filter(acl -> present.stream().noneMatch(other -> includes(other, acl)))
        .forEach(acl -> all.add(acl.text()));
    removed.stream()
        .filter(KafkaAcl::isDenied)
        .filter(deny -> allowed.stream().anyMatch(acl -> overlap(acl, deny)))
        .forEach(deny -> all.add("the ACL '" + deny.text() + "' ends"));
    return all;
  }

  private static boolean includes(KafkaAcl wide, KafkaAcl narrow) {
    return includesOperation(wide, narrow) && includesName(wide, narrow);
  }

  private static boolean overlap(KafkaAcl one, KafkaAcl other) {
    return (includesOperation(one, other) || includesOperation(other, one))
        && (includesName(one, other) || includesName(other, one));
  }

  private static boolean includesOperation(KafkaAcl wide, KafkaAcl narrow) {
    return wide.user().equals(narrow.user())
        && wide.type().equals(narrow.type())
        && (wide.operation().equals("ALL") || wide.operation().equals(narrow.operation()));
  }

  private static boolean includesName(KafkaAcl wide, KafkaAcl narrow) {
    String name = wide.name();
    return name.endsWith("*")
        ? narrow.name().startsWith(name.substring(0, name.length() - 1))
        : name.equals(narrow.name());
  }
}
