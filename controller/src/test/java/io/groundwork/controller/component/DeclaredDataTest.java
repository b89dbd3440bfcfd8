package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Plans every component on sample clusters, and compares its data with what it declares. */
class DeclaredDataTest {

  @Test
  void everyComponentDeclaresExactlyItsDataDirectories() {
    List<Component> components =
        ServiceLoader.load(Component.class).stream().map(ServiceLoader.Provider::get).toList();
    Map<String, Boolean> isPlanned = new TreeMap<>();
    for (PlanContextBuilder cluster : clusters()) {
      PlanContext planContext = cluster.planContext();
      for (Component component : components) {
        String name = component.schema().name();
        List<Host> hosts = planContext.hostsWith(name);
        isPlanned.merge(name, !hosts.isEmpty(), Boolean::logicalOr);
        List<Phase> phases = hosts.isEmpty() ? List.of() : component.phases(planContext);
        for (Host host : hosts) {
          assertThat(component.requirements(planContext.inventory(), host).dataDirectories())
              .as("HostRequirements.data of %s on %s", name, host.name())
              .containsExactlyInAnyOrderElementsOf(data(phases, host));
        }
      }
    }
    // These run no service of their own.
    isPlanned.keySet().removeAll(Set.of("metrics", "security", "playbook"));
    assertThat(isPlanned).as("components that clusters() has").doesNotContainValue(false);
  }

  private static List<PlanContextBuilder> clusters() {
    return List.of(
        PlanContextBuilder.threeNodes()
            .set("/components/zookeeper/properties", "{dataLogDir: /log}"),
        PlanContextBuilder.kafka4()
            .set("/hosts/node1/roles", "[kafka, kafka-controller, kafka-connect]")
            .set(
                "/components/node-exporter",
                "{version: 1.8.2, archive: /dist/node_exporter.tar.gz}")
            .set("/hosts/node2/roles", "[kafka, kafka-controller, node-exporter]"),
        PlanContextBuilder.example("kafka-on-kubernetes.yaml"),
        PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml"),
        PlanContextBuilder.example("pulsar.yaml"));
  }

  /** Groundwork's own records hold no service's data. kubeadm itself creates etcd's directory. */
  private static Set<String> data(List<Phase> phases, Host host) {
    Set<String> paths = new TreeSet<>();
    for (Phase phase : phases) {
      for (Resource resource : phase.resourcesByHost().getOrDefault(host.name(), List.of())) {
        if (resource instanceof Directory directory
            && directory.data()
            && !directory.path().startsWith("/var/lib/groundwork/")) {
          paths.add(directory.path());
        } else if (resource instanceof KubernetesMember member && member.controlPlane()) {
          paths.add(KubernetesMember.ETCD_DATA);
        }
      }
    }
    return paths;
  }
}
