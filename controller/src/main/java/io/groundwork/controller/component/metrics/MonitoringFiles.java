package io.groundwork.controller.component.metrics;

import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.nodeexporter.NodeExporterComponent;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The model of the files for Prometheus and Grafana.
 *
 * @param cluster the label of all targets
 */
public record MonitoringFiles(String cluster, List<Target> targets) {
  private static final String NODE = "node-exporter";

  /** An endpoint with its labels. */
  public record Target(String job, String host, String address) {}

  /**
   * A graph on the dashboard.
   *
   * @param unit Grafana's name of the unit
   * @param query for Prometheus; {@code $c} stands for the selection of the cluster
   */
  public record Panel(String title, String unit, String query, String legend) {}

  /** Collects the endpoints of all hosts. */
  public static MonitoringFiles of(Inventory inventory) {
    List<Target> targets = new ArrayList<>();
    for (Host host : inventory.hosts().values()) {
      if (host.has(NODE)) {
        targets.add(new Target(NODE, host.name(), NodeExporterComponent.address(host)));
      }
      MetricsEndpoint.all(host)
          .forEach(e -> targets.add(new Target(e.component(), host.name(), e.address())));
    }
    return new MonitoringFiles(inventory.cluster(), targets);
  }

  /** Checks whether any host has metrics of this component. */
  public boolean has(String job) {
    return targets.stream().anyMatch(target -> target.job().equals(job));
  }

  /** Returns the selection of this cluster in a query. */
  public String selection() {
    return "cluster=\"" + cluster + "\"";
  }

  /** Returns the graphs for the components that have metrics. */
  public List<Panel> panels() {
    List<Panel> panels = new ArrayList<>();
    panels.add(new Panel("Endpoints that answer", "short", "sum by (job) (up{$c})", "{{job}}"));
    if (has("kafka")) {
      panels.addAll(
          List.of(
              perHost("Messages in per second", "short", "rate(kafka_messagesin_total{$c}[5m])"),
              perHost("Bytes in", "Bps", "rate(kafka_bytesin_total{$c}[5m])"),
              perHost("Bytes out", "Bps", "rate(kafka_bytesout_total{$c}[5m])"),
              perHost(
                  "Partitions that lack a replica",
                  "short",
                  "kafka_replicamanager_underreplicatedpartitions{$c}"),
              new Panel(
                  "Slowest 1 % of requests",
                  "ms", "max by (request) (kafka_request_p99_milliseconds{$c})", "{{request}}"),
              perHost(
                  "Idle request handlers", "percentunit", "kafka_request_handlers_idle_ratio{$c}"),
              new Panel(
                  "Heap", "bytes", "jvm_memory_used_bytes{$c,area=\"heap\"}", "{{host}} {{job}}")));
    }
    if (has("zookeeper")) {
      panels.add(perHost("ZooKeeper: waiting requests", "short", "outstanding_requests{$c}"));
    }
    if (has(NODE)) {
      panels.add(
          new Panel(
              "Disk space in use",
              "percentunit",
              "1 - node_filesystem_avail_bytes{$c,fstype!~\"tmpfs|overlay\"} /"
                  + " node_filesystem_size_bytes",
              "{{host}} {{mountpoint}}"));
      panels.add(
          perHost(
              "CPU in use",
              "percentunit",
              "1 - avg by (host) (rate(node_cpu_seconds_total{$c,mode=\"idle\"}[5m]))"));
    }
    return panels;
  }

  private static Panel perHost(String title, String unit, String query) {
    return new Panel(title, unit, query, "{{host}}");
  }

  /** Returns the content of each file by its name. */
  public Map<String, String> texts() {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put("targets.yaml", Templates.render("metrics/targets.yaml", this));
    texts.put("alerts.yaml", Templates.render("metrics/alerts.yaml", this));
    texts.put("prometheus.yaml", Templates.render("metrics/prometheus.yaml", this));
    texts.put("dashboard.json", Templates.render("metrics/dashboard.json", this));
    return texts;
  }
}
