package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.resource.KafkaMetaPropertiesV0;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The log directories that were formatted during a migration. */
final class KraftDirectories {
  private KraftDirectories() {}

  /**
   * Returns the phase that converts them for ZooKeeper, if there are any. It must run before the
   * controllers leave: afterwards, the preflight checks refuse such directories.
   */
  static List<Phase> conversion(PlanContext planContext) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    for (Host host : planContext.hostsWith(Broker.NAME)) {
      for (String directory : Broker.settings(host).logDirs()) {
        MetaProperties disk = MetaProperties.of(planContext.facts(host), directory);
        if (disk != null && disk.isKraft()) {
          resources
              .computeIfAbsent(host.name(), name -> new ArrayList<>())
              .add(new KafkaMetaPropertiesV0(directory));
        }
      }
    }
    return resources.isEmpty() ? List.of() : List.of(new Phase(Broker.NAME, "Convert", resources));
  }
}
