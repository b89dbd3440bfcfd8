package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.resource.kubernetes.ProgramSettings.KUBELET;
import static io.groundwork.agent.resource.kubernetes.ProgramSettings.PROXY;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.PrivateFile;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.KubernetesSettings;
import io.groundwork.agent.resource.UpgradeRecord.Milestone;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Finds the programs of a node whose settings differ from the inventory's. */
public record NodeSettings(Inventory inventory, KubernetesCluster cluster, KubeNode node) {

  private static final int EDITS_MILLIS = 120_000;
  private static final FileLines FLAGS = FileLines.all(ProgramSettings.KUBELET_FLAGS);

  public static List<FactRequest<?>> requests(KubernetesClusterSettings cluster) {
    List<String> programs = new ArrayList<>(List.of(KUBELET, PROXY));
    List<FactRequest<?>> requests = PathState.of(List.of(ProgramSettings.FOLDER));
    for (ControlPlaneServer server : ControlPlaneServer.all(cluster)) {
      programs.add(server.program());
      server.given().files().forEach(file -> requests.add(new PrivateFile(server.path(file))));
    }
    programs.forEach(
        each -> requests.addAll(List.of(record(each), configuration(each), formerFiles(each))));
    requests.add(FLAGS);
    return requests;
  }

  private static FileLines record(String program) {
    return FileLines.all(ProgramSettings.recordPath(program));
  }

  private static FileLines configuration(String program) {
    return new FileLines(
        ProgramSettings.configPath(program), program.equals(KUBELET) ? "" : "    - --");
  }

  /** Leaves the other lines on the node, because they may hold keys. */
  private static FileLines formerFiles(String program) {
    return new FileLines(ProgramSettings.formerFiles(program), "#");
  }

  /** Returns the changes of the members. An interrupted one is first: its program may be down. */
  public static Optional<Stage> maintenance(PlanContext planContext, KubernetesCluster cluster) {
    List<KubeNode> members = cluster.members(planContext);
    var controlPlanes = members.stream().filter(each -> each.settings().controlPlane()).toList();
    List<Stage.Task> tasks = new ArrayList<>();
    Set<String> programs = new TreeSet<>();
    for (KubeNode node : members) {
      NodeSettings settings = new NodeSettings(planContext.inventory(), cluster, node);
      for (KubernetesSettings due : settings.due()) {
        programs.add(due.program());
        Phase phase = new Phase(KubeNode.NAME, "Settings", Map.of(node.name(), List.of(due)));
        List<KubeNode> others = controlPlanes.stream().filter(each -> !each.equals(node)).toList();
        boolean isFirst = settings.isInterrupted(due.program());
        boolean needsOthers = !isFirst && StaticPodManifest.SERVERS.contains(due.program());
        List<Gate> gates = needsOthers ? ControlPlaneCurrent.of(others) : List.of();
        tasks.add(isFirst ? 0 : tasks.size(), new Stage.Task(gates, phase));
      }
    }
    String text = "restart with other settings, one node at a time: " + String.join(", ", programs);
    return tasks.isEmpty() ? Optional.empty() : Optional.of(Stage.maintenance(text, tasks));
  }

  /**
   * Warns if the API server cannot ask a kubelet whose certificate depends on the settings. Such a
   * node is ready all the same.
   */
  public static void checkKubelets(
      PlanContext planContext,
      KubernetesCluster cluster,
      NodeQueries nodeQueries,
      Findings findings) {
    boolean isStrict =
        cluster.settings().apiServer().arguments().containsKey("kubelet-certificate-authority");
    List<Host> nodes =
        cluster.members(planContext).stream()
            .filter(node -> isStrict || node.settings().kubelet().containsKey("serverTLSBootstrap"))
            .map(KubeNode::host)
            .toList();
    if (nodes.isEmpty() || !cluster.canBeAsked(planContext)) {
      return;
    }
    Verdict logs =
        new RestoreGates.LogsReadable(cluster.controlPlane().name(), nodes).check(nodeQueries);
    if (!(logs instanceof Verdict.Pass)) {
      findings.add(
          Finding.warning(
              null,
              KubeadmChecklist.KUBELET_CERTIFICATE,
              "logs of pods cannot be read: " + logs.why(),
              "kubectl exec fails, too, and with it backup and upgrades",
              "With serverTLSBootstrap, approve each node's request: kubectl get csr, then kubectl certificate approve NAME. kubelet-certificate-authority needs that setting on all nodes."));
    }
  }

  /** Refuses an upgrade that would drop what was set by hand. A doubt is only a warning. */
  public void checkEdits(NodeQueries queries, Findings findings) {
    NodeVersion version = new NodeVersion(node);
    String wanted = version.wanted().text();
    if (version.record().stream().anyMatch(r -> r.hasReached(wanted, Milestone.CONFIGURED))) {
      return;
    }
    List<String> own = new ArrayList<>();
    all().forEach(s -> s.wanted().values().keySet().forEach(k -> own.add(s.program() + " " + k)));
    String script = Templates.verbatim(NodeSettings.class, "manual-edits.sh");
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "manual-edits"));
    command.addAll(List.of(KubeNode.nodeName(node.host()), node.criSocket()));
    command.addAll(List.of(version.oldest().orElseThrow().text(), String.join("\n", own)));
    var answer = queries.ask(node.name(), new NodeQuery.Output(command, EDITS_MILLIS));
    HostCheck check = new HostCheck(findings, node.name(), KubeadmChecklist.MANUAL_EDITS);
    String why = "kubeadm writes the kubelet's configuration and the servers' manifests anew";
    String next = "Put your edits into the inventory (docs/guides/kubernetes-settings.md), or ";
    if (!answer.isAnswered()) {
      check.warning("edits by hand cannot be found: " + answer.why(), why, next + "repeat them.");
    }
    for (String line : answer.mapOrElse(Answer.Text::text, "").lines().toList()) {
      String seen = "the upgrade would drop edits of " + line.substring(line.indexOf(' ') + 1);
      if (line.startsWith("vital ")) {
        check.error(seen, why, next + "the ConfigMap kubeadm-config: data depend on them.");
      } else if (line.startsWith("edited ") && !node.accepts(KubeadmChecklist.MANUAL_EDITS)) {
        check.error(
            seen,
            why,
            next
                + "undo them. To give them up, add "
                + KubeadmChecklist.MANUAL_EDITS.id()
                + " to accept.");
      } else if (line.matches("(edited|differs) .*")) {
        check.warning(seen, why, next + "repeat them afterwards.");
      }
    }
  }

  List<KubernetesSettings> due() {
    return all().stream().filter(this::isDue).toList();
  }

  /** Returns what is due for another reason than an edit on the node. */
  List<KubernetesSettings> notInForce() {
    return all().stream().filter(each -> differs(each, "", each.wanted().files()::get)).toList();
  }

  List<KubernetesSettings> all() {
    // The settings change before an upgrade, so the kubeadm of the former version reads them.
    Optional<Version> version = node.isMember() ? new NodeVersion(node).oldest() : Optional.empty();
    var minor = version.flatMap(KubernetesMinorVersion::of).orElse(node.minorVersion());
    KubeNode running = new KubeNode(node.host(), node.settings(), minor, node.facts());
    KubeadmConfig config = new KubeadmConfig(cluster, running, false);
    ObjectNode kubelet = YamlValues.of(node.settings().kubelet());
    Map<String, String> files = Map.of(ProgramSettings.KUBELET_PATCH, kubelet.toString());
    String fields = kubelet.isEmpty() ? "" : YamlValues.text(kubelet);
    List<KubernetesSettings> all = new ArrayList<>();
    Map<String, String> values = values(kubelet);
    node.settings().kubeletArguments().forEach((name, value) -> values.put("--" + name, value));
    all.add(of(KUBELET, new ProgramSettings(values, files, fields, config.text())));
    if (node.settings().controlPlane()) {
      ControlPlaneServer.all(cluster.settings())
          .forEach(each -> all.add(of(each.program(), server(each, config))));
      ObjectNode proxy = YamlValues.of(cluster.settings().proxy());
      files = Map.of(ProgramSettings.folder(PROXY) + "/removal.json", removal(proxy).toString());
      all.add(of(PROXY, new ProgramSettings(values(proxy), files, config.proxy(), config.text())));
    }
    return all;
  }

  private KubernetesSettings of(String program, ProgramSettings wanted) {
    List<String> accepted = List.copyOf(node.host().accept());
    return new KubernetesSettings(
        program,
        wanted,
        KubeNode.nodeName(node.host()),
        node.isMember(),
        accepted,
        cluster.controlPlanes().size());
  }

  private ProgramSettings server(ControlPlaneServer server, KubeadmConfig config) {
    Map<String, String> values = new TreeMap<>();
    Map<String, String> files = new TreeMap<>();
    server.arguments().forEach((name, value) -> values.put("--" + name, value));
    if (!server.given().names().isEmpty()) {
      values.put("names", String.join(" ", new TreeSet<>(server.given().names())));
    }
    for (String file : server.given().files()) {
      String text = ControlPlaneServer.read(inventory, file);
      files.put(server.path(file), text);
      values.put(server.path(file), HexDigest.sha256(text.getBytes(StandardCharsets.UTF_8)));
    }
    return new ProgramSettings(values, files, config.section(server), config.text());
  }

  private static Map<String, String> values(ObjectNode fields) {
    Map<String, String> values = new TreeMap<>();
    fields.properties().forEach(each -> values.put(each.getKey(), each.getValue().toString()));
    return values;
  }

  /** Returns the merge patch that removes these fields. */
  private static ObjectNode removal(ObjectNode fields) {
    ObjectNode patch = fields.objectNode();
    for (Map.Entry<String, JsonNode> each : fields.properties()) {
      patch.set(each.getKey(), each.getValue() instanceof ObjectNode map ? removal(map) : null);
    }
    return patch;
  }

  private boolean isInterrupted(String program) {
    return node.facts().text(formerFiles(program)).isPresent();
  }

  private boolean isDue(KubernetesSettings each) {
    String present = node.facts().text(configuration(each.program())).orElse("");
    if (each.program().equals(KUBELET)) {
      present += node.facts().text(FLAGS).orElse("");
    }
    return differs(each, present, path -> node.facts().text(new PrivateFile(path)).orElse(""));
  }

  private boolean differs(
      KubernetesSettings each, String present, Function<String, @Nullable String> files) {
    String record =
        node.facts().text(record(each.program())).orElse(ProgramSettings.recordText(Map.of()));
    try {
      return isInterrupted(each.program())
          || !each.wanted().drift(ProgramSettings.parseRecord(record), present, files).isEmpty();
    } catch (IOException e) {
      return true; // The resource reports why its record cannot be read.
    }
  }
}
