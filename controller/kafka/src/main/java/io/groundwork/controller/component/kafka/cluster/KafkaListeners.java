package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of a cluster's brokers and controllers. The first one of a process is the one that
 * members use among themselves.
 *
 * @param present the stage of the running members, which decides how they can be reached
 * @param wanted the stage to configure; it is the present one or follows it, except in a plan that
 *     needs several steps
 */
public record KafkaListeners(EncryptionStage present, EncryptionStage wanted) {
  public static final KafkaListeners PLAIN =
      new KafkaListeners(EncryptionStage.OFF, EncryptionStage.OFF);

  public static final String CONTROLLER = "CONTROLLER";
  public static final String ENCRYPTED_CONTROLLER = "CONTROLLER_TLS";
  public static final String CERTIFICATE = "CERTIFICATE";
  public static final String SCRAM = "SCRAM";

  public static final Map<String, String> PROTOCOLS =
      Map.of(
          "PLAINTEXT",
          "PLAINTEXT",
          CONTROLLER,
          "PLAINTEXT",
          CERTIFICATE,
          "SSL",
          SCRAM,
          "SASL_SSL",
          ENCRYPTED_CONTROLLER,
          "SSL");

  private static final Function<PlanContext, KafkaListeners> READ = KafkaListeners::read;

  /** Returns the listeners of a cluster, as its inventory and its running members say. */
  public static KafkaListeners of(PlanContext planContext) {
    return planContext.once(READ);
  }

  private static KafkaListeners read(PlanContext planContext) {
    EncryptionStage wanted = SecuritySettings.wanted(planContext.inventory());
    Set<EncryptionStage> members = EnumSet.noneOf(EncryptionStage.class);
    for (Host host : planContext.inventory().hosts().values()) {
      Facts facts = planContext.facts().getOrDefault(host.name(), Facts.NONE);
      if (host.has(Broker.NAME) && KeptListeners.of(host).isEmpty()) {
        add(RunningProcess.ofBroker(facts), members);
      }
      if (host.has(Controllers.NAME)) {
        add(RunningProcess.ofController(facts), members);
      }
    }
    boolean isEncrypted = members.stream().anyMatch(EncryptionStage::isEncrypted);
    if (isEncrypted && planContext.inventory().with(SecuritySettings.NAME).isEmpty()) {
      throw new InvalidInputException(
          "components.security",
          "it is missing in the inventory, but the running Kafka cluster uses TLS",
          "Add it again. To switch TLS off, set components.security.encryption to none.");
    }
    EncryptionStage present = EncryptionStage.present(members, wanted);
    return new KafkaListeners(present, planContext.inventory().keepsStages() ? present : wanted);
  }

  private static void add(RunningProcess process, Collection<EncryptionStage> members) {
    EncryptionStage stage = stage(process);
    if (stage != null) {
      members.add(stage);
    }
  }

  /** Returns the stage that a process was started in; null if it has no known listener. */
  private static @Nullable EncryptionStage stage(RunningProcess process) {
    List<String> protocols = new ArrayList<>();
    for (KeptListener listener : new KeptListeners(process.properties().values()).bound()) {
      String protocol = PROTOCOLS.get(listener.name());
      if (protocol != null) {
        protocols.add(protocol);
      }
    }
    if (protocols.isEmpty()) {
      return null;
    }
    boolean isPlainFirst = protocols.get(0).equals("PLAINTEXT");
    if (protocols.stream().allMatch(protocols.get(0)::equals)) {
      return isPlainFirst ? EncryptionStage.OFF : EncryptionStage.REQUIRED;
    }
    if (!protocols.contains("PLAINTEXT")) {
      return EncryptionStage.REQUIRED;
    }
    return isPlainFirst ? EncryptionStage.OFFERED : EncryptionStage.PREFERRED;
  }

  /** Returns the intermediate steps that a running cluster must take, one after the other. */
  public List<KafkaListeners> steps() {
    return EncryptionStage.steps(present, wanted, KafkaListeners::new);
  }

  /** Returns the listeners once all members have reached the wanted stage. */
  public KafkaListeners afterInstall() {
    return new KafkaListeners(wanted, wanted);
  }

  /** Describes the step for display. */
  public String describe() {
    return wanted.describeChangeFrom(present);
  }

  /** Checks whether Groundwork reaches the members over encrypted connections. */
  public boolean isReachedEncrypted() {
    return present.isPreferred();
  }

  /** Returns what precedes an address at which Groundwork reaches a member. */
  public String scheme() {
    return isReachedEncrypted() ? "SSL://" : "";
  }

  /** Returns these addresses for a client, separated by commas. */
  public String servers(List<ServiceAddress> addresses) {
    return String.join(",", addresses.stream().map(address -> scheme() + address).toList());
  }

  /** Returns the name of the listener at which Groundwork reaches a controller. */
  public String reachedControllerName() {
    return isReachedEncrypted() ? ENCRYPTED_CONTROLLER : CONTROLLER;
  }

  /** Returns the name of the listener at which Groundwork reaches a broker. */
  public String brokerName() {
    return isReachedEncrypted() ? CERTIFICATE : "PLAINTEXT";
  }

  /** Returns the port at which members answer before and after the change. */
  public int port(Host host, int plain) {
    return isReachedEncrypted() ? settings(host).certificatePort() : plain;
  }

  /** Returns the same for a controller. */
  public int controllerPort(Host host, int plain) {
    return isReachedEncrypted() ? settings(host).controllerPort() : plain;
  }

  /** Returns the name of the listener at which brokers find the controllers. */
  public String controllerName() {
    return wanted.isPreferred() ? ENCRYPTED_CONTROLLER : CONTROLLER;
  }

  /** Returns the address at which members find a controller once they have restarted. */
  public String controllerAddress(Host host) {
    int plain = Controllers.settings(host).port();
    int port = wanted.isPreferred() ? settings(host).controllerPort() : plain;
    return IpAddresses.endpoint(host.address(), port);
  }

  public static SecuritySettings settings(Host host) {
    return host.settings(SecuritySettings.NAME, SecuritySettings.class);
  }
}
