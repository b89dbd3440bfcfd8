package io.groundwork.controller.component.kuberneteskafka;

import com.google.auto.service.AutoService;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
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
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kubeadm.machine.ImageSupply;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.component.kubernetes.NodePortServices;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.UnlistedWorkload;
import io.groundwork.controller.component.kubernetes.VolumeClaim;
import io.groundwork.controller.component.kubernetes.WorkloadPhases;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs Kafka in the Kubernetes cluster, on the hosts with the role. */
@AutoService(Component.class)
public final class KubernetesKafkaComponent
    implements AccessControl, KubernetesWorkload, RebootHooks, InstalledValues, UnlistedPorts {
  private static final String NAME = KubernetesKafka.NAME;
  private static final int FIRST_NODE_PORT = 30000;
  private static final int LAST_NODE_PORT = 32767;

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        NAME, KubernetesKafkaSettings.class, true, false, List.of("kubeadm"));
  }

  @Override
  public List<Admission> admissions(Host host) {
    return WorkloadRules.admissions(NAME, KubernetesKafka.settings(host).nodePort());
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
    Integer first = KubernetesKafka.settings(host).nodePort();
    if (first == null) {
      return new HostRequirements();
    }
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
        .map(service -> manifests(service, settings(inventory).nodePort()))
        .orElse(List.of());
  }

  private static List<ManifestFile> manifests(StatefulService service, @Nullable Integer nodePort) {
    String ports = nodePort == null ? "" : new BrokerNodePorts(service, nodePort).manifest();
    return List.of(new ManifestFile(NAME + ".yaml", service.manifest() + ports));
  }

  private static NodePortServices nodePorts(PlanContext planContext) {
    KubernetesKafkaSettings settings = settings(planContext.inventory());
    String names = KubernetesKafka.SERVICE + "-(\\d{1,4})-external";
    return new NodePortServices(
        planContext, NAME, settings.namespace(), names, settings.nodePort());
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
    if (planContext.inventory().with(NAME).isEmpty()) {
      return LiveChecks.NONE;
    }
    return LiveChecks.of(
        nodePorts(planContext).exposure(),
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
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    names.add(Part.NAMESPACE, KubernetesKafka.settings(host).namespace());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    Host controlPlane = WorkloadPhases.controlPlane(planContext).orElse(null);
    if (inventory.with(NAME).isEmpty() || controlPlane == null) {
      return List.of();
    }
    NodePortServices nodePorts = nodePorts(planContext);
    List<Phase> phases = new ArrayList<>(nodePorts.review(controlPlane));
    phases.addAll(phases(planContext, controlPlane, nodePorts.first()));
    return phases;
  }

  private static List<Phase> phases(
      PlanContext planContext, Host controlPlane, @Nullable Integer first) {
    KubernetesKafkaSettings settings = settings(planContext.inventory());
    StatefulService service = KubernetesKafka.service(planContext.inventory(), first).orElseThrow();
    String host = controlPlane.name();
    PartitionsLed partitionsLed = new PartitionsLed(host, service, first);
    return WorkloadPhases.ofStatefulService(
        planContext,
        NAME,
        controlPlane,
        manifests(service, first),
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
                controlPlane.get(), service.get(), nodePorts(planContext).first(), host));
  }

  /** Returns the port of each broker at a node; any node forwards any of them. */
  @Override
  public List<String> endpoints(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    if (inventory.with(NAME).isEmpty()) {
      return List.of();
    }
    String inside = "in the cluster " + KubernetesKafka.endpoint(inventory).orElseThrow();
    Integer first = nodePorts(planContext).first();
    if (first == null) {
      return List.of("Kafka on Kubernetes  " + inside);
    }
    List<Host> nodes = PodPlacement.of(inventory, NAME).hosts();
    List<String> outside = new ArrayList<>();
    for (int id = 0; id < KubernetesKafka.replicas(inventory); id++) {
      String address = nodes.get(id % nodes.size()).address();
      outside.add(IpAddresses.endpoint(address, first + id));
    }
    return List.of("Kafka on Kubernetes  " + String.join(",", outside) + "; " + inside);
  }
}
