package io.groundwork.controller.component.kafkaconnect;

import io.groundwork.controller.component.MemberComponent.Panel;
import io.groundwork.controller.component.metrics.InventoryAlerts.Alert;
import java.util.List;

/** The graphs and alerts for the metrics that the template kafkaconnect/jmx.yaml names. */
final class WorkerMetrics {
  static final List<Panel> PANELS =
      List.of(
          new Panel(
              "Tasks of Kafka Connect",
              "short",
              "sum by (state) (kafka_connect_tasks{$c})",
              "{{state}}"),
          new Panel(
              "Records through connectors",
              "ops",
              "sum by (connector) (rate(kafka_connect_records_total{$c}[5m]))",
              "{{connector}}"));

  /**
   * A worker does not count a task as failed if it could not create it, as with an invalid login.
   * Such a task leaves its metrics of errors behind, and has none of records on any worker.
   */
  private static final String TASKS_NOT_CREATED =
      "count by (cluster, connector) (kafka_connect_skipped_records_total{$c}"
          + " unless on (connector, task) kafka_connect_records_total{$c}"
          + " and on (connector) kafka_connect_connector{$c,state=\"running\"})";

  static final List<Alert> ALERTS =
      List.of(
          new Alert(
              "ConnectTaskFailed",
              "sum by (cluster, connector) ({__name__=~\"kafka_connect_(tasks|connector)\",$c,state=\"failed\"}) > 0 or "
                  + TASKS_NOT_CREATED,
              "connector {{ $labels.connector }} or a task of it has failed, and does not restart by itself",
              "Run 'groundwork status' for the cause",
              "docs/guides/connectors.md#failed-tasks"),
          new Alert(
              "ConnectRebalancing",
              "kafka_connect_rebalancing{$c} > 0",
              "the worker on {{ $labels.host }} has been sharing out tasks for a minute",
              "Run 'groundwork status', and read the worker's log",
              "docs/guides/connect.md#restarts-of-workers"));

  private WorkerMetrics() {}
}
