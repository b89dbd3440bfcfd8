package io.groundwork.controller.docs;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * What each service of a plan starts with. A service restarts if that differs: the files that its
 * unit reads, or the template of its pods.
 */
final class PlannedServices {
  static final String PODS = "pods";
  private static final YAMLMapper YAML = new YAMLMapper();

  private record Key(String place, String service) {}

  private final Map<Key, Object> inputs = new HashMap<>();

  PlannedServices(PlanContextBuilder cluster) {
    PlanContext context = cluster.planContext();
    Map<String, List<Resource>> byHost = new HashMap<>();
    for (Component component : AllComponents.components()) {
      if (!context.hostsWith(component.schema().name()).isEmpty()) {
        component.phases(context).stream()
            .flatMap(phase -> phase.resourcesByHost().entrySet().stream())
            .forEach(each ->
                byHost
                    .computeIfAbsent(each.getKey(), host -> new ArrayList<>())
                    .addAll(each.getValue()));
      }
    }
    byHost.forEach(this::add);
  }

  /** Returns the services of both plans that start with something else in this one. */
  Set<String> restartedSince(PlannedServices before) {
    Set<String> services = new TreeSet<>();
    before.inputs.forEach((key, former) -> {
      if (!inputs.getOrDefault(key, former).equals(former)) {
        services.add(key.service());
      }
    });
    return services;
  }

  private void add(String host, List<Resource> resources) {
    for (Resource resource : resources) {
      if (resource instanceof Service service) {
        inputs.put(
            new Key(host, service.unit().replace(".service", "")),
            List.of(
                service,
                resources.stream()
                    .filter(service::reads)
                    .map(each -> each instanceof File file ? file.content() : each)
                    .toList()));
      } else if (resource instanceof KubernetesObjects objects) {
        documents(objects.manifest()).stream()
            .filter(object -> object.path("spec").has("template"))
            .forEach(object ->
                inputs.put(
                    new Key(object.at("/metadata/name").asString(""), PODS),
                    object.at("/spec/template")));
      }
    }
  }

  private static List<JsonNode> documents(String manifest) {
    return YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifest).readAll();
  }
}
