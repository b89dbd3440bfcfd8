package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.controller.component.kafkaconnect.cluster.MirrorSettings;
import io.groundwork.controller.component.metrics.InventoryAlerts.Alert;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;

/** The alerts of the mirrors. */
public final class MirrorAlerts {
  private MirrorAlerts() {}

  /** MirrorMaker measures the lag only while it copies, so a second alert covers the standstill. */
  public static List<Alert> of(Inventory inventory) {
    List<Alert> alerts = new ArrayList<>();
    for (ListedMirror mirror : ListedMirror.all(inventory)) {
      String labels = "{$c,mirror=\"" + mirror.name() + "\"}";
      MirrorSettings.LagLimit limit = mirror.settings().maxLag();
      alerts.add(
          new Alert(
              "MirrorBehind",
              "max by (cluster, mirror) (kafka_mirror_latency_milliseconds"
                  + labels
                  + " > "
                  + limit.duration().toMillis()
                  + ")",
              "the mirror " + mirror.name() + " copies messages that are older than " + limit,
              "Run 'groundwork status'",
              "docs/guides/mirror.md#readiness-of-the-standby"));
      alerts.add(
          new Alert(
              "MirrorStalled",
              "label_replace(absent(kafka_mirror_source_responses_per_second"
                  + labels
                  + " > 0), \"mirror\", \""
                  + mirror.name()
                  + "\", \"\", \"\")",
              "the mirror "
                  + mirror.name()
                  + " of "
                  + inventory.cluster()
                  + " reads nothing from its source",
              "Run 'groundwork status'; after a fail-over, remove the mirror and write these files again",
              "docs/runbooks/runbook-site.md"));
    }
    return alerts;
  }
}
