package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.report.Refusal;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A component whose services are clients of Kafka, and keep their state in topics. */
public interface KafkaClientComponent extends Component {

  /** Returns its topics, which are planned like those of the inventory; empty without hosts. */
  Map<String, TopicSettings> topics(Inventory inventory);

  /** Returns why a topic must not be deleted, and what to do instead; null if it may. */
  @Nullable Refusal deletionBlockedBy(
      PlanContext planContext, String topic, NodeQueries nodeQueries);

  static List<KafkaClientComponent> all(Inventory inventory) {
    return Components.of(inventory).stream()
        .filter(KafkaClientComponent.class::isInstance)
        .map(KafkaClientComponent.class::cast)
        .toList();
  }
}
