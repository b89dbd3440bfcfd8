package io.groundwork.controller.component.kafka;

import io.groundwork.controller.component.MemberComponent.Panel;
import java.util.List;

/** The graphs of the brokers on the dashboard. */
final class BrokerPanels {
  static final List<Panel> ALL =
      List.of(
          new Panel("Messages in per second", "short", "rate(kafka_messagesin_total{$c}[5m])"),
          new Panel("Bytes in", "Bps", "rate(kafka_bytesin_total{$c}[5m])"),
          new Panel("Bytes out", "Bps", "rate(kafka_bytesout_total{$c}[5m])"),
          new Panel(
              "Busiest topics: bytes in",
              "Bps",
              "topk(10, sum by (topic) (kafka_topic_bytesin_per_second{$c}))",
              "{{topic}}"),
          new Panel(
              "Busiest users: bytes in (needs a quota)",
              "Bps",
              "topk(10, sum by (user) (kafka_user_produce_bytes_per_second{$c}))",
              "{{user}}"),
          new Panel(
              "Partitions that lack a replica",
              "short",
              "kafka_replicamanager_underreplicatedpartitions{$c}"),
          new Panel(
              "Slowest 1 % of requests",
              "ms", "max by (request) (kafka_request_p99_milliseconds{$c})", "{{request}}"),
          new Panel(
              "Idle request handlers", "percentunit", "kafka_request_handlers_idle_ratio{$c}"),
          new Panel(
              "Heap", "bytes", "jvm_memory_used_bytes{$c,area=\"heap\"}", "{{host}} {{job}}"));

  private BrokerPanels() {}
}
