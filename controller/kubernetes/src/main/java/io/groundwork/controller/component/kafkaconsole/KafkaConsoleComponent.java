package io.groundwork.controller.component.kafkaconsole;

import com.google.auto.service.AutoService;
import io.groundwork.agent.resource.KubernetesPassword;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kubeadm.machine.ImageSupply;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import io.groundwork.controller.component.kubernetes.NodePortServices;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.WorkloadChecklist;
import io.groundwork.controller.component.kubernetes.WorkloadPhases;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.controller.component.kuberneteskafka.KubernetesKafka;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a web console for Kafka in the Kubernetes cluster: Kafbat UI. */
@AutoService(Component.class)
public final class KafkaConsoleComponent
    implements AccessControl, KubernetesWorkload, InstalledValues {
  private static final String NAME = ConsoleManifest.NAME;
  private static final String LOCKED_OUT =
      "the console connects without TLS, which these brokers refuse";
  private static final String ALLOW_PLAINTEXT =
      "set security.encryption to both or none, which lets every client in without a login";

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, KafkaConsoleSettings.class, true, false, List.of("kubeadm"));
  }

  private static KafkaConsoleSettings settings(Host host) {
    return host.settings(NAME, KafkaConsoleSettings.class);
  }

  @Override
  public List<Admission> admissions(Host host) {
    return WorkloadRules.admissions(NAME, settings(host).nodePort());
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    if (inventory.with(NAME).isEmpty()) {
      return;
    }
    WorkloadRules.requireCluster(inventory, problems, NAME);
    WorkloadRules.requireSameSettings(inventory, problems, NAME);
    SettingProblems settings = new SettingProblems(inventory, problems, NAME);
    settings.check(host -> WorkloadRules.image(settings(host).image()), "image");
    settings.check(host -> WorkloadRules.namespace(settings(host).namespace()), "namespace");
    settings.check(host -> WorkloadRules.nodePorts(settings(host).nodePort(), 1), "node_port");
    settings.check(host -> user(settings(host).user()), "user");
    settings.check(host -> brokers(inventory), "brokers");
    settings.check(host -> password(settings(host).password()), "password");
  }

  /** The console's health does not depend on Kafka, so no gate would notice this. */
  private static boolean isLockedOut(Inventory inventory) {
    List<String> servers = List.of(servers(inventory).split(",", -1));
    return SecuritySettings.wanted(inventory) == EncryptionStage.REQUIRED
        && inventory.with("kafka").stream().anyMatch(host -> servers.contains(broker(host)));
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    if (planContext.inventory().with(NAME).isEmpty()) {
      return LiveChecks.NONE;
    }
    return LiveChecks.of(
        nodePorts(planContext).exposure(),
        LiveCheck.PROTECTION.check((on, findings) -> {
          if (isLockedOut(planContext.inventory())) {
            findings.add(
                Finding.error(
                    null,
                    WorkloadChecklist.CONSOLE_LOCKED_OUT,
                    LOCKED_OUT,
                    "security.encryption is required, which is also its default",
                    "Remove the role " + NAME + ", or " + ALLOW_PLAINTEXT + "."));
          }
        }));
  }

  private static NodePortServices nodePorts(PlanContext planContext) {
    KafkaConsoleSettings settings = settings(planContext.inventory().with(NAME).get(0));
    return new NodePortServices(
        planContext, NAME, settings.namespace(), NAME + "()", settings.nodePort());
  }

  /** Spring reads {NAME} at the beginning as a hash's algorithm, and fills in ${NAME}. */
  private static @Nullable Violation password(@Nullable Secret password) {
    return password != null && password.reveal().matches("(?s)\\{.+}.*|.*\\$\\{.+}.*")
        ? Violation.warning(
            "the console gives the braces in this password a meaning",
            "use a password without braces, unless it is a hash such as {bcrypt}…")
        : null;
  }

  private static @Nullable Violation user(String name) {
    return name.matches("[\\w.@-]+")
        ? null
        : new Violation("'" + name + "' is not a valid login name", "expected letters and digits");
  }

  private static @Nullable Violation brokers(Inventory inventory) {
    String brokers = servers(inventory);
    return brokers.matches("[\\w.:\\[\\]-]+:\\d+(,[\\w.:\\[\\]-]+:\\d+)*")
        ? null
        : new Violation(
            brokers.isEmpty()
                ? "the console has no Kafka to connect to"
                : "'" + brokers + "' is not a list of brokers",
            "set HOST:PORT,HOST:PORT, or give hosts the role kubernetes-kafka or kafka");
  }

  /** Returns the brokers of the inventory as HOST:PORT,...; empty if there are none. */
  private static String servers(Inventory inventory) {
    String given = settings(inventory.with(NAME).get(0)).brokers();
    return given != null
        ? given
        : KubernetesKafka.endpoint(inventory)
            .orElseGet(() ->
                PodPlacement.of(inventory, "kafka").hosts().stream()
                    .map(KafkaConsoleComponent::broker)
                    .collect(Collectors.joining(",")));
  }

  private static String broker(Host host) {
    int port = host.settings("kafka", KafkaSettings.class).port();
    return IpAddresses.endpoint(host.address(), port);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    return new HostRequirements()
        .ports(
            Stream.ofNullable(settings(host).nodePort())
                .map(port -> RequiredPort.tcp("the port of Kafka's console", port).fromClients())
                .toList());
  }

  @Override
  public List<ManifestFile> manifests(Inventory inventory) {
    List<Host> hosts = inventory.with(NAME);
    return hosts.isEmpty() ? List.of() : manifests(inventory, settings(hosts.get(0)).nodePort());
  }

  private static List<ManifestFile> manifests(Inventory inventory, @Nullable Integer nodePort) {
    ConsoleManifest console =
        new ConsoleManifest(
            settings(inventory.with(NAME).get(0)),
            PodPlacement.of(inventory, NAME),
            inventory.cluster(),
            servers(inventory),
            nodePort);
    List<ManifestFile> manifests = new ArrayList<>();
    if (console.hasPassword()) {
      String secret = Templates.render("kubernetes/console-password.yaml", console);
      manifests.add(new ManifestFile(NAME + "-password.yaml", secret, true));
    }
    manifests.add(
        new ManifestFile(NAME + ".yaml", Templates.render("kubernetes/console.yaml", console)));
    return manifests;
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    new ImageSupply(planContext, nodeQueries, findings)
        .check(host, List.of(settings(host).image()), NAME + ".image");
  }

  @Override
  public Map<String, String> listedSettings(Host host) {
    return Map.of("namespace", settings(host).namespace());
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    Inventory inventory = planContext.inventory();
    Host host = WorkloadPhases.controlPlane(planContext).orElse(null);
    if (inventory.with(NAME).isEmpty() || host == null) {
      return List.of();
    }
    KafkaConsoleSettings settings = settings(inventory.with(NAME).get(0));
    List<Resource> resources = new ArrayList<>(List.of(WorkloadPhases.directory()));
    if (settings.password() == null) {
      resources.add(
          new KubernetesPassword(
              settings.namespace(), ConsoleManifest.GENERATED, StatefulService.selector(NAME)));
    }
    NodePortServices nodePorts = nodePorts(planContext);
    manifests(inventory, nodePorts.first())
        .forEach(manifest -> resources.addAll(WorkloadPhases.objects(planContext, manifest)));
    List<Phase> phases = new ArrayList<>(nodePorts.review(host));
    phases.add(
        WorkloadPhases.phase(
            planContext, NAME, "Apply", host, resources, List.of(ready(inventory, host))));
    return phases;
  }

  private static WorkloadReady ready(Inventory inventory, Host controlPlane) {
    return new WorkloadReady(
        NAME,
        controlPlane.name(),
        "deployment",
        settings(inventory.with(NAME).get(0)).namespace(),
        NAME);
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return PodPlacement.of(planContext.inventory(), NAME).hosts().stream()
        .limit(1)
        .map(host -> "Kafka's console  " + access(host, nodePorts(planContext).first()))
        .toList();
  }

  private static String access(Host host, @Nullable Integer nodePort) {
    KafkaConsoleSettings settings = settings(host);
    return (nodePort == null
            ? "kubectl port-forward -n " + settings.namespace() + " service/" + NAME + " 8080"
            : "http://" + IpAddresses.endpoint(host.address(), nodePort))
        + (settings.password() == null ? "; login: groundwork client --console -o DIR" : "");
  }
}
