package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.checklist.AdoptionChecklist;
import io.groundwork.controller.component.kafka.cluster.ControllerListener;
import io.groundwork.controller.component.kafka.cluster.KeptListener;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.controller.FormerKraft;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects the properties of a broker or controller for the inventory, so that the same values stay
 * in force. Nothing is corrected: a misspelt line has no effect today, and must get none.
 */
record KafkaLines(
    FormerCluster cluster,
    FoundMember member,
    ServiceSettings settings,
    AdoptionFindings findings) {
  /** Groundwork derives them from settings, or reads them from the running process. */
  private static final Set<String> DERIVED =
      Set.of(
          "broker.id",
          "broker.id.generation.enable",
          "node.id",
          "log.dir",
          "log.dirs",
          "zookeeper.connect",
          "process.roles");

  /** Groundwork's defaults for them are lower than Kafka's on fewer than three brokers. */
  private static final Set<String> BY_BROKERS =
      Set.of(
          "offsets.topic.replication.factor",
          "transaction.state.log.replication.factor",
          "transaction.state.log.min.isr",
          "share.coordinator.state.topic.replication.factor",
          "share.coordinator.state.topic.min.isr");

  Map<String, String> ofBroker(BrokerReports reports) {
    StoredValues stored = StoredValues.of(member, reports);
    stored.report(settings, findings);
    Map<String, String> lines = stored.inForce();
    pinAdvertisedName(lines, reports.registered().getOrDefault(member.id(), ""));
    pinVoterName(lines, reports);
    return select(
        new KeptListeners(lines).forInventory(member.host().name(), address()),
        Set.copyOf(stored.names()));
  }

  /** A default stays where the controller would otherwise get the brokers' value. */
  Map<String, String> ofController(BrokerReports reports) {
    FoundMember broker =
        cluster.brokers().stream()
            .min(
                Comparator.comparing((FoundMember each) -> !each.host().equals(member.host()))
                    .thenComparing(each -> each.host().name()))
            .orElseThrow();
    Map<String, String> ofBroker = StoredValues.of(broker, reports).inForce();
    Map<String, String> lines =
        member.kraft().controllerProperties(ofBroker, member.host().name(), address());
    for (String name : lines.keySet()) {
      if (!member.properties().containsKey(name)) {
        settings.comments.put(
            name, "the default, which it runs with; it would get the brokers' value");
      }
    }
    pinVoterName(lines, reports);
    return select(
        new KeptListeners(lines).forInventory(member.host().name(), address()), ofBroker.keySet());
  }

  private String address() {
    return cluster.address(member.host());
  }

  private Map<String, String> select(Map<String, String> lines, Set<String> keptIfDefault) {
    lines
        .keySet()
        .removeIf(
            name -> DERIVED.contains(name) || (member.isKraft() && FormerKraft.isLeftOut(name)));
    lines
        .entrySet()
        .removeIf(line ->
            (isDefault(line.getKey(), line.getValue()) && !keptIfDefault.contains(line.getKey()))
                || isLeftOut(line.getKey(), line.getValue()));
    return lines;
  }

  /** Without listeners, the inventory would mean Groundwork's own. */
  private boolean isDefault(String name, String value) {
    return !name.equals(KeptListeners.LISTENERS)
        && !(BY_BROKERS.contains(name) && cluster.brokers().size() < 3)
        && KafkaProperties.isDefault(name, value, member.version());
  }

  private boolean isLeftOut(String name, String value) {
    String shown = name + "=" + (ReferencedFiles.isSecret(name, value) ? "..." : value);
    if (name.endsWith("replication.factor")
        && value.matches("\\+?[0-9]{1,9}")
        && Integer.parseInt(value) > cluster.brokers().size()) {
      settings.remarks.add("Left out, because there are fewer brokers: " + shown);
      return true;
    }
    if (!KafkaProperties.isRead(name, member.version())) {
      return isLeftOutAsUnknown(name, value, shown);
    }
    if (value.matches("(?s).*\\s#.*") && !ReferencedFiles.isSecret(name, value)) {
      findings.warn(
          member.host(),
          AdoptionChecklist.PROPERTY,
          "the comment is part of the value: " + shown,
          "in Kafka's files, # begins a comment only at the start of a line",
          "The inventory keeps the value. Correct it after the take-over.");
    }
    return false;
  }

  /** A name that resembles none of Kafka's stays, because a plug-in may read it. */
  private boolean isLeftOutAsUnknown(String name, String value, String shown) {
    Violation problem = KafkaProperties.problem(name, value, member.version());
    if (problem == null || problem.isWarning()) {
      return false;
    }
    String advice = Objects.requireNonNullElse(problem.hint(), "remove it");
    String hint = advice.contains(" ") ? advice : "did you mean " + advice + "?";
    settings.remarks.add("Left out, because Kafka ignores it: " + shown + " (" + hint + ")");
    findings.warn(
        member.host(),
        AdoptionChecklist.PROPERTY,
        problem.message() + " (" + hint + ")",
        "the line has no effect, and correcting it would change the cluster",
        "The inventory has it as a comment. Set it after the take-over, if it is wanted.");
    return true;
  }

  /**
   * Writes down the name that a broker advertises by default. Java derives it from /etc/hosts, to
   * which Groundwork adds the hosts.
   */
  private void pinAdvertisedName(Map<String, String> lines, String registered) {
    KeptListeners listeners = new KeptListeners(Map.copyOf(lines));
    boolean isDefaultName =
        listeners.advertised(listeners.reached()).filter(own -> own.host() == null).isPresent();
    if (!isDefaultName || registered.isEmpty()) {
      return;
    }
    boolean isSet = lines.containsKey(KeptListeners.ADVERTISED);
    lines.put(
        KeptListeners.ADVERTISED,
        listeners.entries(isSet ? KeptListeners.ADVERTISED : KeptListeners.LISTENERS).stream()
            .filter(entry -> isSet || !isForControllers(listeners, entry))
            .map(entry -> entry.replace("://:", "://" + IpAddresses.bracketed(registered) + ":"))
            .collect(Collectors.joining(",")));
    settings.comments.put(KeptListeners.ADVERTISED, "the name that the broker advertises today");
  }

  /**
   * Does the same for a voter of a dynamic quorum, which tells the others its name at each start.
   */
  private void pinVoterName(Map<String, String> lines, BrokerReports reports) {
    ControllerListener listener = ControllerListener.of(member.listeners());
    if (listener == null || !listener.advertised().isOnEveryAddress()) {
      return;
    }
    String name = listener.bound().name();
    String stored = reports.voters().get(member.id() + "/" + name);
    if (stored == null) {
      return;
    }
    KeptListeners listeners = new KeptListeners(Map.copyOf(lines));
    boolean isSet = lines.containsKey(KeptListeners.ADVERTISED);
    List<String> entries =
        new ArrayList<>(
            listeners.entries(isSet ? KeptListeners.ADVERTISED : KeptListeners.LISTENERS));
    entries.removeIf(entry ->
        isSet
            ? KeptListener.parse(entry).filter(each -> each.name().equals(name)).isPresent()
            : isForControllers(listeners, entry));
    entries.add(name + "://" + stored);
    lines.put(KeptListeners.ADVERTISED, String.join(",", entries));
    settings.comments.putIfAbsent(
        KeptListeners.ADVERTISED, "the name under which the other controllers know it today");
  }

  private static boolean isForControllers(KeptListeners listeners, String entry) {
    return KeptListener.parse(entry)
        .filter(each -> listeners.isForControllers(each.name()))
        .isPresent();
  }
}
