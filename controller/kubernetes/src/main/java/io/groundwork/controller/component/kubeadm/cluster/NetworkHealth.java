package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NAMESPACE;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.READY;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks what pods need of the network, without creating any: forwarding, routes, and the cluster's
 * DNS. Kubernetes calls a node ready without them.
 */
public record NetworkHealth(
    PlanContext planContext, KubernetesCluster cluster, NodeQueries nodeQueries) {
  private static final int CHECK_MILLIS = 20_000;
  private static final int CONNECT_MILLIS = 3000;
  private static final int DNS_PORT = 53;

  /** kubeadm gives the DNS service this address of the services' network. */
  private static final int DNS_INDEX = 10;

  private static final String WAITING = ".status.containerStatuses[*].state.waiting.reason";
  private static final List<String> POD = List.of(READY, NODE, PHASE, WAITING, DELETED);

  private static final List<String> CHECK =
      List.of("/bin/sh", RoutedNetwork.INSTALLED_SCRIPT, "check");

  public static void showTo(ViewerNames names, KubernetesCluster cluster) {
    names.command(CHECK);
    dnsAddress(cluster).ifPresent(address -> names.endpoint(address, DNS_PORT));
  }

  /** Returns none for IPv6, which the routes do not support. */
  private static Optional<String> dnsAddress(KubernetesCluster cluster) {
    String first = cluster.settings().serviceNetwork().firstAddress();
    int last = first.lastIndexOf('.') + 1;
    return last == 0
        ? Optional.empty()
        : Optional.of(
            first.substring(0, last) + (Integer.parseInt(first.substring(last)) + DNS_INDEX));
  }

  /** Checks a node that has joined. */
  public void checkNode(Host host, Findings findings) {
    if (!KubeNode.isMember(host, planContext.facts(host))) {
      return;
    }
    List<String> missing = new ArrayList<>(wrongSettings(host));
    HostCheck check = new HostCheck(findings, host.name(), KubeadmChecklist.POD_NETWORK);
    if (cluster.settings().usesRoutes()
        && !planContext.facts(host).exists(RoutedNetwork.INSTALLED_SCRIPT)) {
      check.warning(
          "the routes and rules of the pods are neither checked nor restored",
          RoutedNetwork.INSTALLED_SCRIPT + " is missing",
          "Run 'groundwork install'.");
    } else if (cluster.settings().usesRoutes()) {

      QueryResult<Answer.Text> result =
          nodeQueries.ask(host.name(), new NodeQuery.Output(CHECK, CHECK_MILLIS));
      if (result.isFailed()) {
        missing.addAll(result.why().lines().toList());
      } else if (!result.isAnswered()) {
        check.warning(
            "the routes and rules of the pods could not be read",
            result.why(),
            "Check whether the host is overloaded, then run the command again.");
      }
    }
    if (!missing.isEmpty()) {
      check.error(
          Format.shortList(missing),
          "connections of its pods fail",
          "Run 'groundwork install'. If that does not help, 'groundwork logs --only kubeadm --limit "
              + host.name()
              + "' shows why.");
    } else if (cluster.settings().usesRoutes()) {
      // The policies of another pod network may keep a node from the pods.
      dnsAddress(cluster).ifPresent(address -> checkDnsFrom(host, address, findings));
    }
  }

  private List<String> wrongSettings(Host host) {
    List<String> wrong = new ArrayList<>();
    KernelRequirements.sysctls(host)
        .forEach((key, wanted) -> {
          String seen =
              planContext
                  .facts(host)
                  .smallText(KernelRequirements.path(key))
                  .orElse("missing")
                  .strip();
          if (!seen.equals(wanted) && !KernelRequirements.isAccepted(host, key)) {
            wrong.add(key + " is " + seen);
          }
        });
    return wrong;
  }

  /** The connection passes kube-proxy's rules, and the network up to a pod of CoreDNS. */
  private void checkDnsFrom(Host host, String address, Findings findings) {
    NodeQuery.Connect connect = new NodeQuery.Connect(address, DNS_PORT, CONNECT_MILLIS);
    QueryResult<Answer.Text> result = nodeQueries.ask(host.name(), connect);
    if (!result.isAnswered() && !nodeQueries.ask(host.name(), connect).isAnswered()) {
      new HostCheck(findings, host.name(), KubeadmChecklist.CLUSTER_DNS)
          .error(
              "the DNS service " + address + " cannot be reached",
              result.why(),
              "Check CoreDNS and kube-proxy (kubectl -n kube-system get pods -o wide), and the firewalls between the nodes.");
    }
  }

  /** Checks that CoreDNS has a ready pod. */
  public void checkCluster(Findings findings) {
    if (cluster.canBeAsked(planContext)) {
      checkDnsPods(findings);
    }
  }

  /** Checks that no NetworkPolicy is ignored. A repair does not fail for that. */
  public void checkPolicies(Findings findings) {
    if (planContext.isRepair()
        || !cluster.settings().usesRoutes()
        || !cluster.canBeAsked(planContext)) {
      return;
    }
    List<String> columns = List.of(NAMESPACE, NAME);
    var query = new KubernetesQuery.Objects("networkpolicies", "", "", columns, CHECK_MILLIS);
    List<String> policies =
        nodeQueries
            .ask(cluster.controlPlane().name(), query)
            .mapOrElse(query::rows, List.<ObjectRow>of())
            .stream()
            .map(policy -> policy.namespace() + "/" + policy.name())
            .toList();
    if (!policies.isEmpty()) {
      Host accepting =
          cluster.controlPlanes().stream()
              .filter(KubeadmChecklist.NETWORK_POLICY::isAcceptedBy)
              .findFirst()
              .orElse(cluster.controlPlane());
      AcceptedLimitations.reportLimitation(
          findings,
          accepting,
          KubeadmChecklist.NETWORK_POLICY,
          "NetworkPolicy without effect: " + Format.shortList(policies),
          "the default pod network lets every pod reach every other",
          "Delete the policies. To enforce them, create the cluster with Calico or Cilium as kubeadm.cluster.network.");
    }
  }

  private void checkDnsPods(Findings findings) {
    Host asked = cluster.controlPlane();
    var query =
        new KubernetesQuery.Objects(
            "pods", ClusterGate.SYSTEM, "k8s-app=kube-dns", POD, ClusterGate.KUBECTL_MILLIS);
    QueryResult<Answer.Text> table = nodeQueries.ask(asked.name(), query);
    String next = "Run: kubectl -n kube-system describe deployments,pods -l k8s-app=kube-dns";
    if (!table.isAnswered()) {
      findings.add(
          Finding.warning(
              null,
              KubeadmChecklist.CLUSTER_DNS,
              "the pods of CoreDNS could not be read",
              table.why(),
              next));
      return;
    }
    // Evicted and ending pods stay in the list after they were replaced.
    List<ObjectRow> pods =
        query.rows(table.answer()).stream()
            .filter(pod ->
                !Set.of("Failed", "Succeeded").contains(pod.text(PHASE)) && !pod.has(DELETED))
            .toList();
    List<String> waiting =
        pods.stream().filter(pod -> !pod.isReady()).map(NetworkHealth::state).toList();
    int ready = pods.size() - waiting.size();
    Level level = ready == 0 ? Level.ERROR : waiting.isEmpty() ? Level.PASS : Level.WARNING;
    String seen = ready + " of " + Format.count(pods.size(), "pod") + " of CoreDNS ready";
    findings.add(
        new Finding(
            null,
            KubeadmChecklist.CLUSTER_DNS,
            level,
            seen,
            String.join(", ", waiting),
            level == Level.PASS ? "" : next,
            false));
  }

  private static String state(ObjectRow pod) {
    return pod.node().isEmpty()
        ? "not scheduled"
        : (pod.has(WAITING) ? pod.text(WAITING) : "not ready") + " on " + pod.node();
  }
}
