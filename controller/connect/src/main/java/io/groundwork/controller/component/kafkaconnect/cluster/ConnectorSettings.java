package io.groundwork.controller.component.kafkaconnect.cluster;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;

import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.agent.secret.PluginSecrets;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.security.UserSettings.Right;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;

/** A connector in the inventory. */
public record ConnectorSettings(
    @Setting(
            doc = "Its Java class, from one of the plug-ins.",
            required = true,
            elsewhere = {"connector.class"})
        String class_,
    @Setting(
            doc = "How many tasks it may run.",
            value = "1",
            min = 1,
            max = 10_000,
            elsewhere = {"tasks.max", "tasksMax"})
        int tasks,
    @Setting(
            doc = "running, paused (its tasks stay and wait), or stopped (it has no tasks).",
            value = "running")
        @OnChange(
            value = NO_RESTART,
            note = "The connector takes the new state.",
            see = "docs/guides/connectors.md")
        Target state,
    @Setting(
            doc =
                "Its ACLs in a cluster with TLS, written like a user's: {shop.*: [create, write]}.",
            value = "{}")
        @OnChange(
            value = NO_RESTART,
            note = "The ACLs change in the running cluster.",
            see = "docs/guides/connectors.md#acls-of-a-connector")
        Map<String, List<Right>> topics,
    @Setting(doc = "Raise this number to give its account another password.", value = "1", min = 1)
        int renewal,
    @Setting(
            doc = "The settings of its class. Secrets go into a file on the workers.",
            value = "{}",
            elsewhere = {"config"})
        Map<String, String> properties)
    implements InventorySecrets.Holder {

  @Override
  public List<String> secrets() {
    return properties.entrySet().stream()
        .flatMap(each -> PluginSecrets.in(each.getKey(), each.getValue()).stream())
        .toList();
  }
}
