package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.CertificateFile;
import io.groundwork.agent.resource.kubernetes.KubeadmOutput;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import io.groundwork.agent.resource.system.Systemctl;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Certificates of a control plane that stay valid for some time. kubeadm renews all of them. The
 * servers read some only at their start, so an annotation in their manifests restarts them: that
 * works with every container runtime, and no interruption leaves a server stopped.
 *
 * <p>If a certificate may have expired, the kubelet restarts, too: a kubelet that has not reached
 * the API server since its start does not replace pods.
 *
 * @param days for which all must be valid
 */
public record KubernetesCertificates(int days) implements Resource {
  /** An empty file that marks a renewal as unfinished. The last step deletes it. */
  public static final String STARTED = RecordStore.FOLDER + "/kubernetes-renewal-incomplete";

  private static final int LONGEST = 1 << 16;
  private static final Duration LIMIT = Duration.ofMinutes(5);

  @Override
  public String id() {
    return "certificates of the control plane";
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return driftAt(Instant.now().plus(Duration.ofDays(days)), node);
  }

  private Drift driftAt(Instant due, NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    for (CertificateFile file : CertificateFile.RENEWED) {
      if (node.stat(file.path()) != null) {
        file.expiry(new String(node.read(file.path(), LONGEST), StandardCharsets.UTF_8))
            .filter(due::isAfter)
            .ifPresent(end ->
                drift.add(
                    Difference.described(
                        file.name(), "valid until %s", "valid for over %2$s days", end, days)));
      }
    }
    if (node.stat(STARTED) != null) {
      drift.compare("renewal", "incomplete", "complete");
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String now = Instant.now().toString();
    List<StaticPodManifest> manifests = new ArrayList<>();
    for (StaticPodManifest manifest : StaticPodManifest.all(node)) {
      manifests.add(manifest.withRenewal(now));
    }
    boolean mayHaveExpired = !driftAt(Instant.now(), node).equals(Drift.NONE);
    RecordStore.write(node, STARTED, "");
    CommandResult result = node.run(LIMIT, List.of("kubeadm", "certs", "renew", "all"));
    if (!result.ok()) {
      throw new IOException("kubeadm certs renew failed: " + KubeadmOutput.errors(result.output()));
    }
    for (StaticPodManifest manifest : manifests) {
      byte[] content = manifest.text().getBytes(StandardCharsets.UTF_8);
      node.write(StaticPodManifest.path(manifest.server()), content, 0, 0, 0600);
    }
    if (mayHaveExpired) {
      Systemctl.run(node, "restart", "kubelet.service");
    }
    node.delete(STARTED);
  }
}
