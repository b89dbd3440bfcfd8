package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The connectors that only the cluster has. A missing line never deletes or breaks one. */
public record UnlistedConnectors(Workers workers, List<WantedConnector> wanted) {

  /** Names the connectors that the inventory lacks, and refuses what would break them. */
  public void check(Inventory inventory, NodeQueries nodeQueries, Findings findings) {
    Map<String, ConnectorState> others =
        new TreeMap<>(
            ClusterConnectors.ifAnswering(workers, nodeQueries)
                .map(ClusterConnectors::byName)
                .orElse(Map.of()));
    wanted.forEach(each -> others.remove(each.name()));
    if (others.isEmpty()) {
      return;
    }
    List<String> withAccount =
        others.entrySet().stream()
            .filter(each -> hasAccount(each.getKey(), each.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    boolean losesAccount =
        !withAccount.isEmpty() && workers.login() == Worker.Login.SCRAM && removesOthers(inventory);
    List<String> named = losesAccount ? withAccount : List.copyOf(others.keySet());
    findings.add(
        new Finding(
            null,
            "connector-unlisted",
            losesAccount ? Level.ERROR : Level.WARNING,
            "connectors that the inventory does not list: " + Format.shortList(named),
            losesAccount
                ? "with security.other_users: remove, they would lose their accounts and fail"
                : "they stay as they are, and a new worker gets none of their secrets",
            "List them, or delete each with 'groundwork remove "
                + MirrorSelection.ofConnector(named.get(0))
                    .map(mirror -> "--mirror " + mirror)
                    .orElse("--connector " + named.get(0))
                + "'.",
            false));
  }

  /** Returns whether a connector logs in with the account that Groundwork has made for it. */
  static boolean hasAccount(String name, ConnectorState state) {
    return PlannedConnector.LOGINS.stream()
        .anyMatch(login -> SecretsFile.reference(name, login).equals(state.settings().get(login)));
  }

  private static boolean removesOthers(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .map(host -> host.settings(SecuritySettings.NAME, SecuritySettings.class))
        .anyMatch(settings -> settings.otherUsers() == SecuritySettings.Others.REMOVE);
  }
}
