package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.ChartRevision;
import io.groundwork.agent.resource.kubernetes.Helm;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.agent.resource.kubernetes.ReleaseObjects;
import io.groundwork.agent.resource.kubernetes.ReleaseObjects.Initialization;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A release of a Helm chart, installed with the helm of a control plane node. Its state is read
 * from the cluster, so it does not matter who ran helm: the chart's values add a ConfigMap {@code
 * NAME-groundwork} that identifies them, and helm's last revision must have succeeded.
 *
 * @param name of the release, and the label {@code release} of its pods
 * @param chart its name in a repository, or a directory on the node; empty to remove the release
 * @param source options that name the repository and the version of the chart
 * @param values path of the values file on the node, written by an earlier resource
 * @param revision what the ConfigMap contains when the release has these values
 * @param initialization null if the chart has none
 */
public record HelmRelease(
    String name,
    String namespace,
    String chart,
    List<String> source,
    String values,
    String revision,
    @Nullable Initialization initialization)
    implements Resource {
  private static final String INSTALLED = "installed";
  private static final Duration LIMIT = Duration.ofMinutes(15);

  public HelmRelease {
    source = List.copyOf(source);
  }

  @Override
  public String id() {
    return "Helm release " + name;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new HelmRelease(name, namespace, "", List.of(), "", "", null));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    if (node.stat(Kubectl.ADMIN) == null) {
      return chart.isEmpty()
          ? Drift.NONE
          : Drift.described("cluster", "not created yet", "this release");
    }
    ReleaseObjects objects = new ReleaseObjects(node, name, namespace);
    Optional<ChartRevision> last = objects.lastRevision();
    if (chart.isEmpty()) {
      return last.isEmpty() ? Drift.NONE : Drift.of("release", INSTALLED, "");
    }
    String state =
        last.map(each -> each.isDeployed() ? INSTALLED : each.status().text()).orElse("");
    Drift.Collector drift =
        new Drift.Collector()
            .compare("release", state, INSTALLED)
            .compare("values", last.isEmpty() ? "" : objects.markedValues(), revision);
    if (last.isPresent() && initialization != null) {
      for (String job : objects.failedJobs(initialization)) {
        drift.compare("job " + job, "failed", "repeated");
      }
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (chart.isEmpty()) {
      helm(node, List.of("helm", "uninstall", name, "--namespace=" + namespace));
      return;
    }
    List<String> command = new ArrayList<>(List.of("helm", "upgrade", "--install", name, chart));
    command.addAll(source);
    command.addAll(List.of("--namespace=" + namespace, "--values=" + values));
    ReleaseObjects objects = new ReleaseObjects(node, name, namespace);
    Optional<ChartRevision> last = objects.lastRevision();
    if (last.isEmpty()) {
      helm(node, command);
      return;
    }
    if (last.get().isPending()) {
      throw Helm.occupied(last.get().status().text(), last.get().secret(), namespace);
    }
    if (initialization != null && !objects.isDone(initialization)) {
      // A job cannot be changed. Without the marker, the drift stays if helm does not get to run.
      List<String> outdated = new ArrayList<>(List.of("configmap/" + objects.marker()));
      initialization.jobs().forEach(job -> outdated.add("job/" + job));
      delete(node, outdated);
      command.add("--set=" + initialization.value() + "=true");
    }
    boolean hasWaitingPods = objects.hasWaitingPods();
    helm(node, command);
    if (hasWaitingPods) {
      // A StatefulSet would replace them one by one, and only while each new pod becomes ready.
      delete(
          node,
          List.of(
              "pods",
              // kubectl can take a new pod for the old one of its name, and wait in vain.
              "--wait=false",
              "--selector=" + objects.podSelector(),
              "--field-selector=status.phase=" + ReleaseObjects.WAITING));
    }
  }

  private void delete(Node node, List<String> objects) throws IOException {
    List<String> argv = new ArrayList<>(Kubectl.command("delete"));
    argv.addAll(objects);
    argv.addAll(List.of("--namespace=" + namespace, "--ignore-not-found", "--timeout=2m"));
    CommandResult result = node.run(LIMIT, argv);
    if (!result.ok()) {
      throw new IOException(
          "what an earlier attempt left cannot be deleted: " + Kubectl.problem(result.output()));
    }
  }

  /** Runs a command, which is given without credentials, as a user would run it, too. */
  private void helm(Node node, List<String> command) throws IOException {
    if (!Helm.isInstalled(node)) {
      throw new IOException(
          "helm is not installed on this machine; everything else is ready: add helm to kubeadm.archives, or "
              + (chart.isEmpty()
                  ? "run this where helm is"
                  : "copy " + values + " to a machine with helm, run this there")
              + ", then run groundwork again: "
              + String.join(" ", command));
    }
    CommandResult result = node.run(LIMIT, Helm.authorized(command));
    if (!result.ok()) {
      throw new IOException(Helm.error(result.output()));
    }
  }
}
