package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.KubeadmOutput;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The membership of this machine in a Kubernetes cluster, which kubeadm creates or joins. A machine
 * that is a member is never changed. If an earlier attempt was interrupted, what it left is removed
 * first, but never a cluster that may already be in use.
 *
 * @param config the configuration file for kubeadm; {@code @token@}, {@code @ca-hash@} and {@code
 *     @certificate-key@} stand for the credentials
 * @param controlPlane whether the machine runs a control plane
 * @param ignored names of kubeadm's checks whose errors are accepted
 * @param socket of the container runtime
 * @param issuer the host that issues the credentials for joining; empty for the first control plane
 * @param issuerConfig kubeadm's configuration of the issuer; only for control planes that join
 * @param credentials by name; known only while this is applied
 */
public record KubernetesMember(
    String config,
    boolean controlPlane,
    List<String> ignored,
    String socket,
    String issuer,
    String issuerConfig,
    Map<String, String> credentials)
    implements Resource, Resource.NeedsCredentials {

  /** Exists while kubeadm works, and after it was interrupted. */
  public static final String STARTED = RecordStore.FOLDER + "/kubernetes-member-incomplete";

  /**
   * kubeadm join writes this file when etcd has a further member. After that, it only labels the
   * node.
   */
  public static final String ETCD = "/etc/kubernetes/manifests/etcd.yaml";

  /** Where etcd keeps its data on a control plane. */
  public static final String ETCD_DATA = StaticPodManifest.ETCD_DATA;

  /**
   * kubeadm init replaces the kubelet's first certificate by this one in kubelet.conf when the API
   * server works. After that, it only installs the add-ons.
   */
  public static final String LAST_CERTIFICATE = "kubelet-client-current.pem";

  static final String KUBELET = "/etc/kubernetes/kubelet.conf";

  private static final List<String> LAST_OF_INIT = List.of("addon", "all");
  private static final List<String> LAST_OF_JOIN =
      List.of("control-plane-join", "mark-control-plane");

  /** kubeadm reports this if it has only checked the machine. What it found there must stay. */
  private static final String NOTHING_CHANGED = "error execution phase preflight";

  private static final String CONFIG = "/run/groundwork-kubeadm.yaml";
  private static final int LONGEST_KUBELET = 1 << 16;
  private static final int CREDENTIAL_MILLIS = 60_000;

  /** Includes pulling the images of a control plane over a slow connection. */
  private static final Duration LIMIT = Duration.ofMinutes(20);

  public KubernetesMember {
    ignored = List.copyOf(ignored);
    credentials = Map.copyOf(credentials);
  }

  @Override
  public String id() {
    return issuer.isEmpty() ? "Kubernetes cluster" : "Kubernetes node";
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(controlPlane, socket, context.deletesData()));
  }

  @Override
  public boolean servesOtherHosts() {
    return true;
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofUnit("kubelet.service", 0, List.of());
  }

  @Override
  public NodeQuery<ClusterAnswer.Credentials> credentialsQuery() {
    return new KubernetesQuery.JoinCredentials(issuerConfig, CREDENTIAL_MILLIS);
  }

  @Override
  public KubernetesMember withCredentials(Map<String, String> issued) {
    return new KubernetesMember(
        config, controlPlane, ignored, socket, issuer, issuerConfig, issued);
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    boolean joined = node.stat(KUBELET) != null;
    // A worker is complete as soon as its kubelet has joined.
    boolean isComplete = !controlPlane || node.stat(STARTED) == null;
    String seen = !joined ? "no" : isComplete ? "yes" : "incomplete";
    return new Drift.Collector().compare("member", seen, "yes").drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    boolean interrupted = node.stat(STARTED) != null;
    List<String> command = new ArrayList<>(List.of("kubeadm", issuer.isEmpty() ? "init" : "join"));
    if (interrupted && isInUse(node)) {
      command.add("phase");
      command.addAll(issuer.isEmpty() ? LAST_OF_INIT : LAST_OF_JOIN);
    } else if (interrupted) {
      requireNoAcceptedData(node);
      KubeadmReset.run(node, socket);
    }
    RecordStore.write(node, STARTED, "");
    String text = config;
    for (Map.Entry<String, String> credential : credentials.entrySet()) {
      text = text.replace("@" + credential.getKey() + "@", credential.getValue());
    }
    node.write(CONFIG, text.getBytes(StandardCharsets.UTF_8), 0, 0, 0600);
    try {
      command.add("--config=" + CONFIG);
      if (!ignored.isEmpty() && !command.contains("phase")) {
        command.add("--ignore-preflight-errors=" + String.join(",", ignored));
      }
      CommandResult result = node.run(LIMIT, command);
      if (!result.ok()) {
        if (result.output().contains(NOTHING_CHANGED)) {
          node.delete(STARTED);
        }
        throw new IOException(problem(result.output()));
      }
    } finally {
      node.delete(CONFIG);
    }
    node.delete(STARTED);
  }

  /**
   * Requires that etcd had no data before the interrupted attempt, because kubeadm reset deletes
   * them. Administrators who restore a backup accept such data.
   */
  private void requireNoAcceptedData(NodeView node) throws IOException {
    if (ignored.contains("DirAvailable--var-lib-etcd") && node.stat(ETCD) != null) {
      throw new IOException(
          "kubeadm was interrupted, and its reset would delete the data in /var/lib/etcd that the"
              + " inventory accepts; run kubeadm reset, restore the data, and run the command"
              + " again");
    }
  }

  /**
   * Returns whether an interrupted kubeadm has created a cluster that works, or a control plane
   * whose etcd the others need.
   */
  private boolean isInUse(NodeView node) throws IOException {
    if (!issuer.isEmpty()) {
      return node.stat(KUBELET) != null && node.stat(ETCD) != null;
    }
    return node.stat(KUBELET) != null
        && new String(node.read(KUBELET, LONGEST_KUBELET), StandardCharsets.UTF_8)
            .contains(LAST_CERTIFICATE);
  }

  /** Returns the errors in kubeadm's output, without credentials. */
  private String problem(String output) {
    String text = KubeadmOutput.errors(output);
    for (String credential : credentials.values()) {
      text = text.replace(credential, KubeadmOutput.MASK);
    }
    return "kubeadm " + (issuer.isEmpty() ? "init" : "join") + " failed: " + text + advice(text);
  }

  private static String advice(String errors) {
    if (errors.contains("JWS signature") || errors.contains("Unauthorized")) {
      return "; the token has expired, perhaps because the clocks of the hosts differ;"
          + " run the command again, each run creates a new one";
    }
    if (errors.contains("etcd cluster is not healthy")) {
      return "; if this machine was reinstalled, etcd still lists it: run groundwork rebuild --host with its name";
    }
    return KubeadmOutput.imageAdvice(errors);
  }

  /**
   * Removes this machine from a cluster that Groundwork created. The data of a control plane is
   * deleted only on request.
   */
  public record Reverted(boolean controlPlane, String socket, boolean deletesData)
      implements Resource {

    @Override
    public String id() {
      return "no Kubernetes node";
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      boolean stays = controlPlane && !deletesData;
      return stays || !isMember(node) ? Drift.NONE : Drift.of("member", "yes", "no");
    }

    private static boolean isMember(NodeView node) throws IOException {
      return node.stat(KUBELET) != null || node.stat(STARTED) != null;
    }

    @Override
    public List<String> leftovers(NodeView node) throws IOException {
      return controlPlane && !deletesData && isMember(node)
          ? List.of("Kubernetes control plane (its data is deleted only with --delete-data)")
          : List.of();
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      KubeadmReset.run(node, socket);
      if (node.stat(STARTED) != null) {
        node.delete(STARTED);
      }
    }
  }
}
