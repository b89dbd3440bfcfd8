package io.groundwork.controller.component.kuberneteskafka;

import com.google.auto.service.AutoService;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.UnlistedPorts;
import io.groundwork.controller.component.kubeadm.machine.ImageSupply;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.UnlistedWorkload;
import io.groundwork.controller.component.kubernetes.VolumeClaim;
import io.groundwork.controller.component.kubernetes.WorkloadPhases;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs Kafka in the Kubernetes cluster, on the hosts with the role. */
@AutoService(Component.class)
public final class KubernetesKafkaComponent
    implements KubernetesWorkload, RebootHooks, InstalledValues, UnlistedPorts {
  private static final String NAME = KubernetesKafka.NAME;
  private static final int FIRST_NODE_PORT = 30000;
  private static final int LAST_NODE_PORT = 32767;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        NAME, KubernetesKafkaSettings.class, true, false, List.of("kubeadm"));
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    KubernetesKafkaValidation.check(inventory, problems);
  }

  /**
   * Every node forwards the ports of all brokers. The connections between nodes cannot be tested
   * beforehand: while a broker does not run, Kubernetes refuses them, although no firewall does.
   */
  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    int first = KubernetesKafka.settings(host).nodePort();
    return new HostRequirements()
        .ports(
            List.of(
                RequiredPort.tcp("Kafka's node ports", first)
                    .through(first + KubernetesKafka.replicas(inventory) - 1)
                    .fromNetworks(otherNodes(inventory, host))
                    .fromClients()));
  }

  private static List<String> otherNodes(Inventory inventory, Host host) {
    return inventory.with("kubeadm").stream()
        .filter(node -> !node.name().equals(host.name()))
        .map(Host::address)
        .filter(IpAddresses::isLiteral)
        .toList();
  }

  /** A worker opens all node ports anyway, a control plane only those of its roles. */
  @Override
  public void checkClosedPorts(
      PlanContext planContext, Set<Integer> closed, NodeQueries nodeQueries, Findings findings) {
    if (planContext.inventory().with(NAME).isEmpty()) {
      UnlistedWorkload pods = new UnlistedWorkload(planContext, NAME, KubernetesKafka.SERVICE);
      closed.stream()
          .filter(port -> port >= FIRST_NODE_PORT && port <= LAST_NODE_PORT)
          .min(Integer::compare)
          .ifPresent(port -> pods.refuseClosing(port, nodeQueries, findings));
    }
  }

  @Override
  public boolean owns(Inventory inventory, VolumeClaim claim) {
    return KubernetesKafka.service(inventory).filter(claim::belongsTo).isPresent();
  }

  @Override
  public List<ManifestFile> manifests(Inventory inventory) {
    return KubernetesKafka.service(inventory)
        .map(service -> service.manifest() + nodePorts(inventory, service).manifest())
        .map(text -> List.of(new ManifestFile(NAME + ".yaml", text)))
        .orElse(List.of());
  }

  private static BrokerNodePorts nodePorts(Inventory inventory, StatefulService service) {
    return new BrokerNodePorts(service, settings(inventory).nodePort());
  }

  private static KubernetesKafkaSettings settings(Inventory inventory) {
    return KubernetesKafka.settings(inventory.with(NAME).get(0));
  }

  @Override
  public Map<String, String> listedSettings(Host host) {
    return Map.of("namespace", KubernetesKafka.settings(host).namespace());
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.of(
        LiveCheck.EDITS.check((nodeQueries, findings) -> {
          ClusterObjects objects = new ClusterObjects(planContext, nodeQueries);
          KubernetesKafka.service(planContext.inventory())
              .ifPresent(service -> {
                objects.checkNamespace(NAME, service, findings);
                objects.checkReplicas(NAME, service, findings);
                ChrootChange.find(objects, service).ifPresent(findings::add);
              });
        }));
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    KubernetesKafka.service(planContext.inventory())
        .ifPresent(service ->
            new ImageSupply(planContext, nodeQueries, findings)
                .check(host, List.of(service.container().image()), NAME + ".image"));
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    Optional<StatefulService> service = KubernetesKafka.service(inventory);
    Optional<Host> controlPlane = WorkloadPhases.controlPlane(planContext);
    return service.isEmpty() || controlPlane.isEmpty()
        ? List.of()
        : phases(planContext, controlPlane.get(), service.get());
  }

  private List<Phase> phases(PlanContext planContext, Host controlPlane, StatefulService service) {
    KubernetesKafkaSettings settings = settings(planContext.inventory());
    String host = controlPlane.name();
    int first = settings.nodePort();
    PartitionsLed partitionsLed = new PartitionsLed(host, service, first);
    return WorkloadPhases.ofStatefulService(
        planContext,
        NAME,
        controlPlane,
        manifests(planContext.inventory()),
        service,
        List.of(
            WorkloadReady.of(NAME, host, service),
            new BrokersRegistered(host, service, first, settings.isKraft()),
            partitionsLed,
            new MessagesFromOutside(host, service, first),
            new MessagesFromInside(host, service)),
        settings.isKraft() ? List.of(new PartitionsLed.Election(partitionsLed)) : List.of());
  }

  @Override
  public List<Gate> gatesBeforeReboot(PlanContext planContext, Host host) {
    Inventory inventory = planContext.inventory();
    Optional<StatefulService> service = KubernetesKafka.service(inventory);
    Optional<Host> controlPlane = WorkloadPhases.controlPlane(planContext);
    if (service.isEmpty()) {
      return new UnlistedWorkload(planContext, NAME, KubernetesKafka.SERVICE).beforeDraining(host);
    }
    return !host.has(KubeNode.NAME) || controlPlane.isEmpty()
        ? List.of()
        : List.of(
            new OtherPodsInSync(
                controlPlane.get(), service.get(), settings(inventory).nodePort(), host));
  }

  /** Returns the port of each broker at a node; any node forwards any of them. */
  @Override
  public List<String> endpoints(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    if (inventory.with(NAME).isEmpty()) {
      return List.of();
    }
    List<Host> nodes = PodPlacement.of(inventory, NAME).hosts();
    List<String> outside = new ArrayList<>();
    for (int id = 0; id < KubernetesKafka.replicas(inventory); id++) {
      String address = nodes.get(id % nodes.size()).address();
      outside.add(IpAddresses.endpoint(address, settings(inventory).nodePort() + id));
    }
    return List.of(
        "Kafka on Kubernetes  "
            + String.join(",", outside)
            + "; in the cluster "
            + KubernetesKafka.endpoint(inventory).orElseThrow());
  }
}
