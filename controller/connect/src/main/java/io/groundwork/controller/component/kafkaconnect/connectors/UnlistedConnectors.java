package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.InstalledWorker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * The connectors that only the cluster has. A missing line never deletes or breaks one.
 *
 * @param stored all connectors of the cluster
 */
public record UnlistedConnectors(
    PlanContext planContext,
    Workers workers,
    List<WantedConnector> wanted,
    Map<String, ConnectorState> stored) {

  /** Names them, and refuses the settings of workers and users that would break connectors. */
  public List<Finding> findings() {
    Map<String, ConnectorState> others = new TreeMap<>(stored);
    wanted.forEach(each -> others.remove(each.name()));
    List<Finding> found = new ArrayList<>(newWorkersGroup());
    if (!others.isEmpty()) {
      found.add(judge(others));
    }
    return found;
  }

  private Finding judge(Map<String, ConnectorState> others) {
    if (workers.login() == Worker.Login.SCRAM) {
      SecuritySettings security = KafkaListeners.settings(workers.all().get(0).host());
      List<String> withAccount = names(others, UnlistedConnectors::hasAccount);
      List<String> replaced =
          withAccount.stream()
              .filter(name -> security.users().containsKey(WantedConnector.account(name)))
              .toList();
      List<String> withoutLogin = names(others, (name, state) -> needsLogin(state));
      boolean wasPlain =
          workers.reachable().stream()
              .anyMatch(each -> each.runningEndpoint().certificate() == null);
      if (security.otherUsers() == SecuritySettings.Others.REMOVE && !withAccount.isEmpty()) {
        return finding(
            Level.ERROR,
            withAccount,
            "with security.other_users: remove, they would lose their accounts and fail");
      } else if (!replaced.isEmpty()) {
        return finding(
            Level.ERROR,
            replaced,
            "security.users has the names of their accounts, which would get other passwords");
      } else if (wasPlain && !withoutLogin.isEmpty()) {
        return finding(Level.ERROR, withoutLogin, "with TLS they need an account, and would fail");
      }
    }
    return finding(
        Level.WARNING,
        List.copyOf(others.keySet()),
        "they stay as they are, and a new worker gets none of their secrets");
  }

  /** The workers restart before any connector changes, so the stored settings count. */
  private List<Finding> newWorkersGroup() {
    String group = ConnectorUsage.workersGroup(planContext.inventory());
    boolean isNew =
        workers.reachable().stream()
            .anyMatch(
                each -> !Objects.equals(group, each.started().get(InstalledWorker.SINK_GROUP)));
    return ConnectorOverlap.among(ConnectorUsage.of(stored, planContext.inventory())).stream()
        .filter(each -> isNew && each.isCausedByWorkers())
        .map(each -> overlap(Level.ERROR, each, "To part them, " + each.remedy() + "."))
        .toList();
  }

  /**
   * Refuses a listed connector that would share a group or a slot with one of them. Two unlisted
   * ones get a warning, because the inventory has no part in that.
   */
  public List<Finding> overlaps() {
    Inventory inventory = planContext.inventory();
    Set<String> listed = WantedConnector.settings(inventory).keySet();
    return ConnectorOverlap.among(ConnectorUsage.after(stored, inventory)).stream()
        .map(each ->
            overlap(
                listed.contains(each.first().name()) ? Level.ERROR : Level.WARNING,
                each,
                "To part them, "
                    + each.remedy()
                    + ". Or delete "
                    + each.second().name()
                    + ", which the inventory does not list: "
                    + removal(each.second().name())))
        .toList();
  }

  private static Finding overlap(Level level, ConnectorOverlap overlap, String action) {
    return new Finding(
        null,
        ConnectChecklist.CONNECTOR_OVERLAP,
        level,
        overlap.seen(),
        overlap.why(),
        action,
        false);
  }

  /** Returns the command that deletes a connector, or the mirror that it is a part of. */
  public static String removal(String name) {
    return "groundwork remove "
        + MirrorSelection.ofConnector(name)
            .map(mirror -> "--mirror " + mirror)
            .orElse("--connector " + ShellWords.word(name));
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
    return new Finding(
        null,
        ConnectChecklist.CONNECTOR_UNLISTED,
        level,
        "connectors that the inventory does not list: " + Format.shortList(names),
        why,
        "List them, or delete each with: " + removal(names.get(0)),
        false);
  }

  /** Returns whether a connector logs in with the account that Groundwork has made for it. */
  static boolean hasAccount(String name, ConnectorState state) {
    return PlannedConnector.LOGINS.stream()
        .anyMatch(login -> SecretsFile.reference(name, login).equals(state.settings().get(login)));
  }
}
