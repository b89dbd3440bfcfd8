package io.groundwork.controller.component.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class HelmArchiveTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.29.6")
          .set("/components/kubeadm/repository", "{url: 'https://mirror.example.net/kubernetes/'}");

  private void addHelm() {
    cluster.set(
        "/components/kubeadm/archives",
        "[{name: helm, archive: /dist/helm-v4.2.0-linux-amd64.tar.gz}]");
  }

  @Test
  void aControlPlaneGetsHelmBesideItsPackages() {
    List<Resource> before = cluster.resources("kubeadm", "cp1");
    addHelm();
    assertThat(cluster.validate("kubeadm").messagesWithPlace()).isEmpty();
    assertThat(cluster.resources("kubeadm", "cp1"))
        .containsAll(before)
        .contains(new ProgramLinks("/opt/helm/4.2.0", "/usr/local/bin", List.of("helm")));
  }

  @Test
  void aWorkerDoesNotGetHelm() {
    List<Resource> before = cluster.resources("kubeadm", "w1");
    addHelm();
    assertThat(cluster.resources("kubeadm", "w1")).isEqualTo(before);
  }
}
