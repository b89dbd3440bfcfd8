package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.docs.AllComponents;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans every component on sample clusters, and compares its data with what it declares. */
class DeclaredDataTest {

  @Test
  void everyComponentDeclaresExactlyItsDataDirectories(@TempDir Path authority) {
    for (PlanContextBuilder cluster : AllComponents.clusters(authority)) {
      PlanContext planContext = cluster.planContext();
      for (Component component : AllComponents.components()) {
        String name = component.schema().name();
        List<Host> hosts = planContext.hostsWith(name);
        List<Phase> phases = hosts.isEmpty() ? List.of() : component.phases(planContext);
        for (Host host : hosts) {
          assertThat(component.requirements(planContext.inventory(), host).dataDirectories())
              .as("HostRequirements.data of %s on %s", name, host.name())
              .containsExactlyInAnyOrderElementsOf(data(phases, host));
        }
      }
    }
  }

  /** A read-only or full file system is no fault of an export. */
  @Test
  void anExportNeedNotBeWritable() {
    PlanContextBuilder cluster = PlanContextBuilder.example("nfs.yaml");
    Host server =
        cluster.inventory().hosts().values().stream()
            .filter(host -> host.roles().contains("nfs"))
            .findFirst()
            .orElseThrow();
    HostRequirements requirements =
        PlanContextBuilder.component("nfs").requirements(cluster.inventory(), server);

    assertThat(requirements.dataDirectories()).isNotEmpty();
    assertThat(requirements.writtenDirectories()).isEmpty();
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
