package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.shared.service.KeptFiles;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The template model for a member's zoo.cfg.
 *
 * @param dataDir its data directory
 * @param clientPort its port for unencrypted clients; null if there is none
 * @param servers the lines of all members; empty for a standalone server, or if they are in a
 *     separate file
 * @param properties the remaining lines
 */
public record ZooCfg(
    String dataDir, @Nullable Integer clientPort, List<String> servers, List<String> properties) {

  /**
   * Defaults that the inventory can override: time limits in ticks from ZooKeeper's sample
   * configuration; automatic deletion of old snapshots; no admin server, because its port 8080 is
   * often in use.
   */
  static final Map<String, String> DEFAULTS =
      Map.of(
          "tickTime", "2000",
          "initLimit", "10",
          "syncLimit", "5",
          "autopurge.snapRetainCount", "3",
          "autopurge.purgeInterval", "24",
          "admin.enableServer", "false");

  static ZooCfg of(Ensemble ensemble, Member member, MembershipMode mode, KeptFiles.Access kept) {
    Map<String, String> properties = new TreeMap<>(kept.rewrite(member.settings().properties()));
    MetricsEndpoint metrics = MetricsEndpoint.of(member.host(), ZooKeeper.NAME);
    if (metrics != null) {
      properties.put(
          "metricsProvider.className",
          "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider");
      properties.put("metricsProvider.httpPort", Integer.toString(metrics.port()));
    }
    if (mode == MembershipMode.DYNAMIC) {
      properties.putAll(DynamicReconfig.PROPERTIES);
    }
    properties.putAll(member.listeners().lines(member.host()));
    return of(
        member.settings().dataDir(),
        member.listeners().plainPort(member.host()),
        servers(ensemble, mode),
        properties);
  }

  /** Creates the model with these properties, and defaults for all others. */
  public static ZooCfg of(
      String dataDir,
      @Nullable Integer clientPort,
      List<String> servers,
      Map<String, String> given) {
    Map<String, String> properties = new TreeMap<>(DEFAULTS);
    properties.putAll(given);
    return new ZooCfg(dataDir, clientPort, servers, PropertiesFormat.lines(properties));
  }

  private static List<String> servers(Ensemble ensemble, MembershipMode mode) {
    if (ensemble.isStandalone() || mode == MembershipMode.DYNAMIC) {
      return List.of();
    }
    return mode == MembershipMode.PORTS
        ? ensemble.members().stream().map(Member::lineWithClientPort).toList()
        : ensemble.members().stream().map(Member::line).toList();
  }
}
