package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.DELETED;
import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.NODE;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/** Passes when each node has pulled each {@code test_image}, for a pod that starts no program. */
record ImagesPulled(String controlPlane, List<String> pods) implements ClusterGate, TrialGate {
  private static final String IMAGE = ".status.containerStatuses[0].imageID";
  private static final String REASON = ".status.containerStatuses[0].state.waiting.reason";
  private static final String MESSAGE = ".status.containerStatuses[0].state.waiting.message";
  private static final List<String> COLUMNS = List.of(NAME, NODE, DELETED, IMAGE, REASON, MESSAGE);
  private static final String POD =
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: groundwork-pull-%x, namespace: kube-system, labels: {app: groundwork-pull}}
      spec:
        nodeName: "%s"
        restartPolicy: Never
        tolerations: [{operator: Exists}]
        containers: [{name: pull, image: "%s", imagePullPolicy: Always, command: [/nothing]}]
      """;

  static List<Gate> of(String controlPlane, List<Host> nodes) {
    List<String> pods = new ArrayList<>();
    for (Host host : nodes) {
      for (var entry : KubeNode.settings(host).registries().entrySet()) {
        if (entry.getValue().testImage() != null) {
          String image = entry.getKey() + "/" + entry.getValue().testImage();
          pods.add(POD.formatted((host.name() + image).hashCode(), KubeNode.nodeName(host), image));
        }
      }
    }
    return pods.isEmpty() ? List.of() : List.of(new ImagesPulled(controlPlane, pods));
  }

  @Override
  public String name() {
    return "test images pulled";
  }

  /** The pod says why its pull has failed. The kubelet's log would only add unrelated errors. */
  @Override
  public List<Suspect> suspects() {
    return List.of();
  }

  /** The pods stay between the attempts, until all pulls have succeeded or one has failed. */
  @Override
  public Verdict attempt(NodeTrials trials) {
    String manifest = String.join("---\n", pods);
    var creation = new KubernetesQuery.Temporary(manifest, false, KUBECTL_MILLIS);
    var deletion = new KubernetesQuery.Temporary(manifest, true, KUBECTL_MILLIS);
    Verdict verdict =
        Verdict.of(
            trials.attempt(controlPlane, creation),
            done -> evaluate(trials, "pods", "app=groundwork-pull", COLUMNS, this::pulled));
    return verdict instanceof Verdict.NotYet
        ? verdict
        : Verdict.of(trials.attempt(controlPlane, deletion), done -> verdict);
  }

  private Verdict pulled(List<ObjectRow> rows) {
    int pulled = 0;
    for (ObjectRow row : rows) {
      // Pods of an earlier check may be left, or still be ending.
      if (!row.has(DELETED) && pods.stream().anyMatch(pod -> pod.contains(row.name() + ","))) {
        if (row.text(REASON).contains("Image")) {
          return new Verdict.Never(
              row.node() + ": " + row.text(MESSAGE) + ". Correct kubeadm.registries.");
        }
        pulled += row.has(IMAGE) ? 1 : 0;
      }
    }
    String count = pulled + " of " + pods.size() + " pulls";
    return pulled == pods.size() ? new Verdict.Pass(count) : new Verdict.NotYet(count);
  }
}
