package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What makes a broker or controller refuse the retired keys of single hosts: Groundwork's trust
 * manager and principal builder at its mTLS listeners. Kafka itself has no revocation lists.
 */
public record KeyRefusal(PlanContext planContext, Host host, String service) {
  /** The property with the path of the list. */
  public static final String LIST = "groundwork.refused.keys";

  /**
   * The prefix of the jars' names. Each service has its own jar, so removing a role deletes only
   * that one.
   */
  public static final String JARS = "refused-keys-";

  private static final String BUILDER = "io.groundwork.login.MemberPrincipalBuilder";
  private static final String PROVIDERS = "security.providers";
  private static final String ALGORITHM = "ssl.trustmanager.algorithm";

  private static final Function<Inventory, Boolean> IS_POSSIBLE = KeyRefusal::hasNoConflict;

  /**
   * Checks whether members can use the classes: no property conflicts, and no listener is adopted.
   */
  public static boolean isPossible(Inventory inventory) {
    return inventory.once(IS_POSSIBLE);
  }

  private static boolean hasNoConflict(Inventory inventory) {
    return Stream.concat(
                inventory.with(Broker.NAME).stream()
                    .map(host -> Broker.settings(host).properties()),
                inventory.with(Controllers.NAME).stream()
                    .map(host -> Controllers.settings(host).properties()))
            .flatMap(properties -> properties.entrySet().stream())
            .noneMatch(KeyRefusal::conflicts)
        && inventory.with(Broker.NAME).stream().allMatch(host -> KeptListeners.of(host).isEmpty())
        && inventory.with(Controllers.NAME).stream()
            .allMatch(host -> Controllers.keptListener(host) == null);
  }

  /**
   * Checks whether a property names another class for the same job, or changes which clients show a
   * certificate.
   */
  private static boolean conflicts(Map.Entry<String, String> property) {
    return property.getKey().endsWith(PrincipalBuilder.SETTING)
        ? PrincipalBuilder.isPlugIn(property.getValue())
        : Stream.of(PROVIDERS, ALGORITHM, "ssl.engine.factory.class", "ssl.client.auth")
            .anyMatch(property.getKey()::endsWith);
  }

  private boolean isUsed() {
    return new HostIdentity(service).readsRefusedKeys(planContext, host);
  }

  /** Another name restarts the members, as {@link LoginJar#PATH} does. */
  private String jarPath() {
    return LoginJar.DIRECTORY + "/" + JARS + "1-" + service + ".jar";
  }

  /** Returns the properties for a listener that accepts the certificates of hosts. */
  Map<String, String> lines(String listener) {
    return isUsed()
        ? Map.of(
            ListenerLines.prefix(listener) + PrincipalBuilder.SETTING,
            BUILDER,
            ListenerLines.prefix(listener) + ALGORITHM,
            "Groundwork",
            ListenerLines.prefix(listener) + PROVIDERS,
            "io.groundwork.login.MemberTrustProvider",
            LIST,
            new HostIdentity(service).refusedPath())
        : Map.of();
  }

  List<Resource> files() {
    return isUsed()
        ? List.of(
            LoginJar.FOLDER,
            new BinaryFile(
                jarPath(), LoginJar.of(planContext.inventory()).file().content(), "root", "0644"))
        : List.of();
  }

  /** Returns a class path with the classes, if the process needs them. */
  public String classPath(String others, KafkaListeners listeners) {
    return listeners.wanted().isEncrypted() && isUsed() ? others + ":" + jarPath() : others;
  }
}
