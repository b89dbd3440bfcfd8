package io.groundwork.controller.component;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.User;
import io.groundwork.agent.resource.ZooKeeperMembership;
import io.groundwork.agent.resource.ZooKeeperSuperUser;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Compares the planned resources of whole hosts, as text, with the files in
 * src/test/resources/golden. With -Dgolden.write=true it rewrites the files, so that the
 * differences can be reviewed.
 */
class PlannedResourcesTest {
  private static final List<String> ORDER =
      List.of("hosts", "jdk", "zookeeper", "kafka-controller", "kafka", "kubeadm");

  @Test
  void threeNodesWithZooKeeperAndKafka() throws IOException {
    expect("three-node1.txt", text(PlanContextBuilder.threeNodes().planContext(), "node1"));
  }

  @Test
  void anEnsembleWithDynamicReconfiguration() throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster.set("/components/zookeeper/dynamic_reconfig", "true");
    cluster.set("/hosts/node2/roles", "[zookeeper]");
    expect("dynamic-node2.txt", text(cluster.planContext(), "node2"));
  }

  @Test
  void threeNodesWithKafka4AndControllers() throws IOException {
    expect("kafka4-node1.txt", text(PlanContextBuilder.kafka4().planContext(), "node1"));
  }

  @Test
  void aStandaloneNode() throws IOException {
    expect("one-node1.txt", text(PlanContextBuilder.nodes(1).planContext(), "node1"));
  }

  @Test
  void anOlderZooKeeperLogsThroughLog4j() throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.nodes(1);
    cluster.set(
        "/components/zookeeper",
        """
        version: 3.6.4
        archive: /dist/apache-zookeeper-3.6.4-bin.tgz
        sha512: %s
        heap: 256m
        client_port: 12181
        peer_port: 12888
        election_port: 13888
        data_dir: /data/zk
        properties: {autopurge.purgeInterval: 1, dataLogDir: /log/zk}
        """
            .formatted("d".repeat(128)));
    cluster.set("/hosts/node1/zookeeper/id", "7");
    expect("older-zookeeper-node1.txt", text(cluster.planContext(), "node1"));
  }

  @Test
  void aKubernetesControlPlaneFromArchives() throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.kubernetesNodes("1.29.6");
    cluster.set(
        "/components/kubeadm/archives",
        """
        - {name: kubeadm, archive: /dist/kubeadm}
        - {name: kubelet, archive: /dist/kubelet}
        - {name: kubectl, archive: /dist/kubectl}
        - {name: containerd, archive: /dist/containerd-2.0.1-linux-amd64.tar.gz}
        - {name: runc, archive: /dist/runc.amd64}
        - {name: cni-plugins, archive: /dist/cni-plugins-linux-amd64-v1.4.0.tgz}
        """);
    expect("kubeadm-archives-cp1.txt", text(cluster.planContext(), "cp1"));
  }

  @Test
  void aKubernetesWorkerFromPackages() throws IOException {
    expect(
        "kubeadm-packages-w1.txt",
        text(PlanContextBuilder.kubernetesNodes("1.29.6").planContext(), "w1"));
  }

  @Test
  void aKubernetesWorkerWithDocker() throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.kubernetesNodes("1.22.4");
    cluster.set("/components/kubeadm/runtime", "docker");
    expect("kubeadm-docker-w1.txt", text(cluster.planContext(), "w1"));
  }

  @Test
  void aKubernetesClusterWithRoutesBetweenTheNodes() throws IOException {
    PlanContextBuilder cluster = PlanContextBuilder.kubernetesNodes("1.31.4");
    cluster.set("/components/kubeadm/cluster", "{images: [{file: /dist/kubernetes.tar}]}");
    cluster.set("/hosts/w1/kubeadm/labels", "{disk: ssd}");
    cluster.set("/hosts/w1/kubeadm/taints", "[dedicated=kafka:NoSchedule]");
    expect("kubernetes-cluster-cp1.txt", text(cluster.planContext(), "cp1"));
    expect("kubernetes-cluster-w1.txt", text(cluster.planContext(), "w1"));
  }

  private static String text(PlanContext planContext, String host) {
    StringBuilder out = new StringBuilder();
    for (String name : ORDER) {
      if (planContext.inventory().with(name).isEmpty()) {
        continue;
      }
      Component component = PlanContextBuilder.component(name);
      for (Phase phase : component.phases(planContext)) {
        out.append("== ").append(name).append(": ").append(phase.title());
        out.append(phase.runsAhead() ? " (ahead)" : "").append('\n');
        phase.resourcesByHost().getOrDefault(host, List.of()).forEach(r -> describe(out, r));
        phase
            .gates()
            .forEach(g ->
                out.append("gate ")
                    .append(g.name())
                    .append(g.host() == null ? "" : " on " + g.host())
                    .append(g.writes() ? ", writes" : "")
                    .append('\n'));
        phase.steps().forEach(step -> out.append("step ").append(step.name()).append('\n'));
      }
      component.endpoints(planContext).forEach(e -> out.append("endpoint ").append(e).append('\n'));
    }
    return out.toString();
  }

  private static void describe(StringBuilder out, Resource resource) {
    out.append(resource.id()).append('\n');
    if (resource instanceof File f) {
      out.append("  ")
          .append(f.owner())
          .append(':')
          .append(f.group())
          .append(' ')
          .append(f.mode())
          .append('\n');
      // Of a repair script, only the variables depend on the inventory.
      f.content()
          .lines()
          .filter(l -> !f.path().startsWith("/etc/systemd/groundwork-") || l.matches("\\w+='.*"))
          .forEach(l -> out.append("  | ").append(l).append('\n'));
    } else if (resource instanceof Unit u) {
      u.content().lines().forEach(l -> out.append("  | ").append(l).append('\n'));
    } else if (resource instanceof KubernetesMember member) {
      member.config().lines().forEach(l -> out.append("  | ").append(l).append('\n'));
    } else if (resource instanceof Directory
        || resource instanceof Packages
        || resource instanceof ProgramLinks
        || resource instanceof User
        || resource instanceof Service
        || resource instanceof ZooKeeperMembership
        || resource instanceof ZooKeeperSuperUser
        || resource instanceof HostsFile) {
      out.append("  ").append(resource).append('\n');
    }
  }

  private static void expect(String name, String text) throws IOException {
    Path file = Path.of("src/test/resources/golden", name);
    if (Boolean.getBoolean("golden.write")) {
      Files.writeString(file, text, UTF_8);
    }
    assertThat(text).isEqualTo(Files.readString(file, UTF_8));
  }
}
