package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.UpgradeRecord.Milestone;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.KubeadmOutput;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.agent.resource.system.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The part of a node that {@code kubeadm upgrade} changes: its control plane, if it has one, and
 * the kubelet's configuration. kubeadm must have the new version already. It can be repeated after
 * an interruption.
 *
 * @param isFirst whether this is the control plane that upgrades the cluster's configuration, too
 * @param ignored names of kubeadm's checks whose errors are accepted
 */
public record KubeadmUpgrade(String from, String to, boolean isFirst, List<String> ignored)
    implements Resource {
  public static final int KUBELET_PORT = 10250;

  /** Includes pulling images, and the five minutes that kubeadm gives each of four servers. */
  private static final Duration LIMIT = Duration.ofMinutes(45);

  /** kubeadm reports one of these if it has only checked the cluster. */
  private static final Pattern NOTHING_CHANGED =
      Pattern.compile(
          "error execution phase preflight|\\[preflight] Some fatal errors|\\[upgrade/version] FATAL");

  /**
   * kubeadm's preflight gives a Job 15 seconds. After a restart of the API server, the controller
   * manager and the scheduler can be idle for a minute, although their pods are ready.
   */
  private static final Pattern SLOW_JOB =
      Pattern.compile("\\[ERROR CreateJob].* did not complete in ");

  /**
   * If etcd has its new version already, kubeadm restarts it for its certificates, but does not
   * wait for that. It then fails like this if the API server is silent for a minute.
   */
  private static final String ETCD_RESTARTS = "fatal error creating etcd client";

  private static final Duration ETCD_LIMIT = Duration.ofMinutes(5);
  private static final Duration KUBECTL_LIMIT = Duration.ofMinutes(1);
  private static final int SLOW_JOB_ATTEMPTS = 6;

  public KubeadmUpgrade {
    ignored = List.copyOf(ignored);
  }

  @Override
  public String id() {
    return isFirst ? "upgrade of the cluster" : "upgrade of the node";
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofUnit("kubelet.service", KUBELET_PORT, List.of());
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return new UpgradeRecord(from, to, Milestone.CONFIGURED).drift(node);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    boolean hasBegun = node.stat(UpgradeRecord.PATH) != null;
    new UpgradeRecord(from, to, Milestone.STARTED).write(node);
    List<String> command = new ArrayList<>(List.of("kubeadm", "upgrade"));
    command.addAll(isFirst ? List.of("apply", "v" + to, "--yes") : List.of("node"));
    if (node.stat(ProgramSettings.KUBELET_PATCH) != null) {
      command.add("--patches=" + ProgramSettings.folder(ProgramSettings.KUBELET));
    }
    if (!ignored.isEmpty()) {
      command.add("--ignore-preflight-errors=" + String.join(",", ignored));
    }
    CommandResult result = run(node, command);
    if (!result.ok() && result.output().contains(ETCD_RESTARTS) && awaitApiServer(node)) {
      hasBegun = true;
      command.add("--etcd-upgrade=false");
      result = run(node, command);
    }
    if (!result.ok()) {
      if (!hasBegun && NOTHING_CHANGED.matcher(result.output()).find()) {
        // The inventory may return to the former version.
        node.delete(UpgradeRecord.PATH);
      }
      String errors = KubeadmOutput.errors(result.output());
      throw new IOException(
          "kubeadm upgrade failed: " + errors + KubeadmOutput.imageAdvice(errors));
    }
    new UpgradeRecord(from, to, Milestone.CONFIGURED).write(node);
  }

  private static CommandResult run(Node node, List<String> command) throws IOException {
    CommandResult result = node.run(LIMIT, command);
    for (int attempts = 1; attempts < SLOW_JOB_ATTEMPTS && failedOnSlowJob(result); attempts++) {
      result = node.run(LIMIT, command);
    }
    return result;
  }

  private static boolean failedOnSlowJob(CommandResult result) {
    return !result.ok() && SLOW_JOB.matcher(result.output()).find();
  }

  private static boolean awaitApiServer(Node node) throws IOException {
    List<String> ready = Kubectl.command("get", "--raw=/readyz", "--request-timeout=10s");
    return Polling.until(ETCD_LIMIT, () -> node.run(KUBECTL_LIMIT, ready).ok());
  }
}
