package io.groundwork.agent.resource;

import static io.groundwork.agent.query.objects.ObjectRow.READY_REPLICAS;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.KubernetesObject;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Whether CoreDNS passes names outside the cluster on to the name servers of its node. kubeadm
 * configures that, and CoreDNS then does not start on a node without a name server.
 *
 * <p>Forwarding is switched off by limiting it to a domain that does not exist. Unlike a comment,
 * that survives an upgrade by kubeadm, and shows later runs what to switch on again. It is never
 * switched off for a CoreDNS that runs.
 *
 * @param forwards whether the nodes have name servers that pods can reach
 */
public record ClusterDns(boolean forwards) implements Resource {
  private static final String ON = "forward . /etc/resolv.conf";
  private static final String OFF = "forward no-name-server.invalid 127.0.0.1:9";
  private static final String NAMESPACE = "kube-system";

  private static final int KUBECTL_MILLIS = 30_000;
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @Override
  public String id() {
    return "DNS service of the cluster";
  }

  /** Returns false: it disappears with the cluster. */
  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  /** Finds no drift if the API server does not answer, which the gate after it reports. */
  @Override
  public Drift observe(NodeView node) throws IOException {
    boolean isCreated = node.stat(Kubectl.ADMIN) != null;
    if (forwards) {
      return isCreated && corefile(node).contains(OFF)
          ? Drift.of("forwarding", "off", "on")
          : Drift.NONE;
    }
    return !isCreated || (corefile(node).contains(ON) && isDown(node))
        ? Drift.of("forwarding", "on", "off")
        : Drift.NONE;
  }

  /** Returns CoreDNS's configuration; empty if it is unknown. */
  private static String corefile(NodeView node) {
    String path = "/api/v1/namespaces/" + NAMESPACE + "/configmaps/coredns";
    String json =
        node.ask(new KubernetesQuery.Read(path, KUBECTL_MILLIS)).mapOrElse(Answer.Text::text, "");
    return KubernetesObject.parse(json).text("data", "Corefile");
  }

  private static boolean isDown(NodeView node) {
    List<String> ready = List.of(READY_REPLICAS);
    KubernetesQuery.Objects query =
        new KubernetesQuery.Objects(
            "deployments", NAMESPACE, "k8s-app=kube-dns", ready, KUBECTL_MILLIS);
    return node.ask(query)
        .matches(
            table -> query.rows(table).stream().allMatch(row -> row.number(READY_REPLICAS) == 0));
  }

  /**
   * Replaces the pods, too: they keep the name servers that their node had when they were created.
   * In this order, CoreDNS recovers by itself if a run ends between the two commands.
   */
  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String corefile = corefile(node);
    if (corefile.isEmpty()) {
      throw new IOException("the ConfigMap coredns in " + NAMESPACE + " cannot be read");
    }
    if (forwards) {
      restart(node);
      store(node, corefile.replace(OFF, ON));
    } else {
      store(node, corefile.replace(ON, OFF));
      restart(node);
    }
  }

  private static void store(Node node, String corefile) throws IOException {
    String patch =
        "--patch=" + new KubernetesObject(Map.of("data", Map.of("Corefile", corefile))).toJson();
    kubectl(node, "patch", "configmap/coredns", "--namespace=" + NAMESPACE, patch);
  }

  private static void restart(Node node) throws IOException {
    kubectl(node, "rollout", "restart", "deployment/coredns", "--namespace=" + NAMESPACE);
  }

  private static void kubectl(Node node, String... arguments) throws IOException {
    CommandResult result = node.run(LIMIT, Kubectl.command(arguments));
    if (!result.ok()) {
      throw new IOException("kubectl failed: " + Kubectl.problem(result.output()));
    }
  }
}
