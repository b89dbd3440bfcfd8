package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EtcdAnswer.NodeFiles;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Defines how all control planes get the snapshot of a backup:
 *
 * <ol>
 *   <li>One without the cluster's keys is prepared as for kubeadm. It gets its files from the
 *       backup.
 *   <li>Each turns the snapshot into the data of a new member, while the cluster still runs.
 *   <li>All stop before any gets these data, so that no two states of the cluster serve at once.
 *   <li>All kubelets restart.
 * </ol>
 *
 * <p>A run that is repeated does all of this again.
 *
 * @param hosts has all control planes
 * @param saved the files of the control planes in the backup, by host
 * @param present those that they have now
 */
public record EtcdRestore(
    PlanContext hosts, Map<String, NodeFiles> saved, Map<String, NodeFiles> present) {
  public static final String REFUSED = "etcd was not restored";

  private static final int LONG_MILLIS = 1_200_000;
  private static final Pattern TAG = Pattern.compile(":v?([0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4})");

  public List<KubeNode> controlPlanes() {
    return KubeNode.all(hosts).stream().filter(node -> node.settings().controlPlane()).toList();
  }

  /** Returns the control planes that get their files from the backup. */
  public List<KubeNode> rebuilt() {
    return controlPlanes().stream()
        .filter(node ->
            !node.isMember() || isForeign(node) || present(node).manifest("etcd").text().isEmpty())
        .toList();
  }

  private List<KubeNode> workers() {
    return KubeNode.all(hosts).stream()
        .filter(node -> !node.settings().controlPlane() && node.isMember())
        .toList();
  }

  boolean isForeign(KubeNode node) {
    return node.isMember()
        && saved.values().stream()
            .noneMatch(
                files -> files.text(ClusterPreflight.AUTHORITY).strip().equals(authority(node)));
  }

  private String authority(KubeNode node) {
    return node.settings().controlPlane()
        ? present(node).text(ClusterPreflight.AUTHORITY).strip()
        : ClusterPreflight.authority(node);
  }

  NodeFiles present(KubeNode node) {
    return Objects.requireNonNull(present.get(node.name()));
  }

  /** Returns the files with which a control plane will start. */
  NodeFiles files(KubeNode node) {
    return rebuilt().contains(node)
        ? Objects.requireNonNull(saved.get(node.name()))
        : present(node);
  }

  /**
   * Returns why the backup does not fit these machines.
   *
   * @param cluster the name in the backup
   */
  public Optional<Issue> refusal(String cluster) {
    return new EtcdRestoreChecks(this).refusal(cluster);
  }

  /** Returns what to do about a backup from before an upgrade or a change of keys. */
  public List<Finding> warnings() {
    EtcdRestoreChecks checks = new EtcdRestoreChecks(this);
    return Stream.concat(checks.keyWarning().stream(), checks.versionWarning().stream()).toList();
  }

  static Optional<String> tag(StaticPodManifest manifest) {
    return TAG.matcher(manifest.image()).results().map(found -> found.group(1)).findFirst();
  }

  static String peerUrl(NodeFiles files) {
    return files.manifest("etcd").option("initial-advertise-peer-urls");
  }

  /**
   * Returns those phases of an install that come before kubeadm, without its check for an unused
   * machine.
   */
  public static List<Phase> beforeKubeadm(List<Phase> phases) {
    return phases.stream()
        .takeWhile(phase -> !phase.has(KubernetesMember.class))
        .takeWhile(phase -> phase.gates().stream().noneMatch(ControlPlaneReady.class::isInstance))
        .map(phase -> phase.component().equals(KubeNode.NAME) ? phase.withGates(List.of()) : phase)
        .toList();
  }

  /** Returns the phase that gives a node its pod network, without its gates. */
  public static List<Phase> network(List<Phase> phases) {
    return phases.stream()
        .filter(phase ->
            phase.gates().stream()
                .anyMatch(gate -> gate instanceof NodesReady ready && !ready.listedSuffices()))
        .map(phase -> phase.withGates(List.of()))
        .toList();
  }

  /**
   * Returns by how much the revision rises, so that no client takes the restored objects for those
   * that it has seen. The time in milliseconds also exceeds the rise of an earlier restore.
   *
   * @return 0 if a member's etcd is too old for that
   */
  public long revisionBump(Instant now) {
    boolean isTooOld =
        controlPlanes().stream()
            .flatMap(node -> tag(files(node).manifest("etcd")).stream())
            .anyMatch(tag -> Version.parse(tag).compareTo(Version.parse("3.5.10")) < 0);
    return isTooOld ? 0 : now.toEpochMilli();
  }

  /** Returns the steps that stop nothing, once each control plane has the snapshot. */
  public List<Step> prepareSteps(String sha256, long bump) {
    String members =
        controlPlanes().stream()
            .map(node -> files(node).manifest("etcd").option("name") + "=" + peerUrl(files(node)))
            .collect(Collectors.joining(","));
    List<String> common =
        new ArrayList<>(
            List.of(
                "--initial-cluster=" + members,
                "--initial-cluster-token=groundwork-" + UUID.randomUUID()));
    if (bump > 0) {
      common.addAll(List.of("--bump-revision=" + bump, "--mark-compacted"));
    }
    return steps(
        controlPlanes(),
        "snapshot unpacked",
        node -> {
          StaticPodManifest etcd = files(node).manifest("etcd");
          List<String> options = new ArrayList<>(common);
          options.addAll(
              List.of(
                  "--name=" + etcd.option("name"),
                  "--initial-advertise-peer-urls=" + peerUrl(files(node))));
          String config =
              new KubeadmConfig(KubernetesCluster.of(hosts).orElseThrow(), node, false).text();
          return new EtcdQuery.PrepareData(
              sha256, etcd.image(), node.usesDocker(), config, options, LONG_MILLIS);
        });
  }

  /**
   * @param aside the name of the directory that gets the present data
   */
  public List<Step> replaceSteps(String aside) {
    List<Step> steps =
        new ArrayList<>(
            steps(
                controlPlanes(),
                "control plane stopped",
                node -> new EtcdQuery.StopServers(LONG_MILLIS)));
    steps.addAll(
        steps(
            controlPlanes(),
            "data of etcd replaced",
            node ->
                new EtcdQuery.ReplaceData(
                    aside,
                    rebuilt().contains(node) ? files(node).files() : List.of(),
                    LONG_MILLIS)));
    return steps;
  }

  public List<Step> startSteps() {
    return restarts(controlPlanes());
  }

  /** Returns the gates that pass once every API server answers from the restored data. */
  public List<Gate> servingGates(long bump) {
    return controlPlanes().stream()
        .<Gate>map(node -> new RestoreGates.RevisionReached(node.name(), bump))
        .toList();
  }

  /** Returns the steps for the other nodes, once the API answers. */
  public List<Step> nodeSteps() {
    List<Step> steps = new ArrayList<>(restarts(workers()));
    List<String> listed =
        hosts.inventory().with(KubeNode.NAME).stream().map(KubeNode::nodeName).toList();
    steps.add(new FormerNodesDeleted(controlPlanes().get(0).name(), listed));
    return steps;
  }

  /**
   * Returns the gates that verify the cluster. The test of the network needs a pod on every node.
   */
  public List<Gate> finalGates() {
    KubeNode first = controlPlanes().get(0);
    List<Host> nodes =
        Stream.concat(controlPlanes().stream(), workers().stream()).map(KubeNode::host).toList();
    List<Gate> gates = new ArrayList<>();
    if (nodes.size() == hosts.inventory().with(KubeNode.NAME).size()) {
      String domain = KubernetesCluster.of(hosts.inventory()).orElseThrow().settings().dnsDomain();
      gates.add(new PodsConnected(first.name(), nodes, List.of(), first.sandboxImage(), domain));
    }
    controlPlanes().forEach(node -> gates.add(new ControlPlaneReady(node.host())));
    gates.add(new NodesReady(first.name(), nodes, false));
    gates.add(new RestoreGates.LogsReadable(first.name(), nodes));
    return gates;
  }

  private static List<Step> restarts(List<KubeNode> nodes) {
    return steps(nodes, "kubelet restarted", node -> new EtcdQuery.RestartKubelet(LONG_MILLIS));
  }

  private static List<Step> steps(
      List<KubeNode> nodes, String name, Function<KubeNode, EtcdQuery<Answer.Text>> query) {
    return nodes.stream()
        .<Step>map(node ->
            new ClusterChange(
                name + " on " + node.name(), Duration.ofMinutes(1), node.name(), query.apply(node)))
        .toList();
  }
}
