package io.groundwork.controller.lab;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/** A plug-in for brokers that writes a line to their journal when they load it. */
public final class MarkingReporter implements MetricsReporter {
  public static final String MARK = "the marking reporter was loaded";

  @Override
  public void configure(Map<String, ?> properties) {
    System.out.println(MARK);
  }

  @Override
  public void init(List<KafkaMetric> metrics) {}

  @Override
  public void metricChange(KafkaMetric metric) {}

  @Override
  public void metricRemoval(KafkaMetric metric) {}

  @Override
  public void close() {}
}
