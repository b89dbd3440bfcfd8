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
import java.util.function.BiPredicate;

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
    boolean logsIn = workers.login() == Worker.Login.SCRAM;
    List<String> withAccount = names(others, UnlistedConnectors::hasAccount);
    List<String> withoutLogin = names(others, (name, state) -> needsLogin(state));
    boolean runsPlain =
        workers.running().stream().anyMatch(each -> each.runningEndpoint().certificate() == null);
    if (logsIn && removesOthers(inventory) && !withAccount.isEmpty()) {
      findings.add(
          finding(
              Level.ERROR,
              withAccount,
              "with security.other_users: remove, they would lose their accounts and fail"));
    } else if (logsIn && runsPlain && !withoutLogin.isEmpty()) {
      findings.add(
          finding(
              Level.ERROR, withoutLogin, "with encryption they need an account, and would fail"));
    } else {
      findings.add(
          finding(
              Level.WARNING,
              List.copyOf(others.keySet()),
              "they stay as they are, and a new worker gets none of their secrets"));
    }
  }

  private static List<String> names(
      Map<String, ConnectorState> connectors, BiPredicate<String, ConnectorState> test) {
    return connectors.entrySet().stream()
        .filter(each -> test.test(each.getKey(), each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean needsLogin(ConnectorState state) {
    return state.connector().state() != ConnectorState.State.STOPPED
        && PlannedConnector.LOGINS.stream().noneMatch(state.settings()::containsKey);
  }

  private static Finding finding(Level level, List<String> names, String why) {
    String option =
        MirrorSelection.ofConnector(names.get(0))
            .map(mirror -> "--mirror " + mirror)
            .orElse("--connector " + names.get(0));
    return new Finding(
        null,
        "connector-unlisted",
        level,
        "connectors that the inventory does not list: " + Format.shortList(names),
        why,
        "List them, or delete each with 'groundwork remove " + option + "'.",
        false);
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
