package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Deletes the files of the listed connectors that no longer have a secret. */
public record UnusedSecrets(Connectors connectors) {
  /** Returns the phase that must follow the connectors' changes; none without such a file. */
  public List<Phase> phases(NodeQueries nodeQueries) {
    Workers workers = connectors.workers();
    List<PlannedConnector> withFile =
        connectors.all().stream()
            .filter(each -> workers.reachable().stream().anyMatch(each::hasFormerSecrets))
            .toList();
    if (withFile.isEmpty()) {
      return List.of();
    }
    ClusterConnectors cluster = ClusterConnectors.ifAnswering(workers, nodeQueries).orElse(null);
    if (cluster == null) {
      // An unlisted connector may refer to the file.
      return List.of();
    }
    // Every worker is named, so a --limit without the one that changes the connectors drops the
    // phase.
    Map<String, List<Resource>> files = new LinkedHashMap<>();
    for (Worker worker : workers.reachable()) {
      files.put(
          worker.name(),
          withFile.stream()
              .filter(each -> each.hasFormerSecrets(worker))
              .map(each -> each.wanted().name())
              .filter(name -> !staysInUse(name, cluster))
              .<Resource>map(name -> new BinaryFile.Reverted(SecretsFile.path(name)))
              .toList());
    }
    return List.of(new Phase(Worker.NAME, "Unused secrets", files));
  }

  /** Unlisted connectors keep their settings, and so does a mirror that has failed over. */
  private boolean staysInUse(String name, ClusterConnectors cluster) {
    Map<String, Map<String, String>> after = new HashMap<>();
    connectors.all().forEach(each -> after.put(each.wanted().name(), each.stored()));
    cluster
        .byName()
        .forEach((other, state) -> {
          if (state.isRetired() || !after.containsKey(other)) {
            after.put(other, state.settings());
          }
        });
    return after.values().stream()
        .flatMap(settings -> settings.values().stream())
        .anyMatch(value -> value.contains(SecretsFile.path(name)));
  }
}
