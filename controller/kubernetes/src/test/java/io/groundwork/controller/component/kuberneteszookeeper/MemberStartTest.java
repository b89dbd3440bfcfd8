package io.groundwork.controller.component.kuberneteszookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kubernetes.PodScript;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the members' start script as a pod does, with a stand-in for Java. */
class MemberStartTest {
  @TempDir Path root;

  private PodScript pod(String name) throws IOException {
    StatefulService service =
        KubernetesZooKeeper.service(
                PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml").inventory())
            .orElseThrow();
    return new PodScript(root, service, name).program("ZOOKEEPER_HOME", "lib");
  }

  @Test
  void theMemberGetsItsIdFromThePod() throws IOException {
    PodScript pod = pod("zookeeper-2");
    assertThat(pod.run("start.sh")).isZero();
    assertThat(pod.errors()).isEmpty();
    assertThat(Files.readString(pod.data("zookeeper/myid"))).isEqualTo("3\n");
    assertThat(pod.javaCalls()).singleElement().asString().contains("-Xmx512m", "QuorumPeerMain");
  }

  /** New members without data could form a majority while the others still have the old list. */
  @Test
  void aPodThatWasAddedLaterIsNoMember() throws IOException {
    PodScript pod = pod("zookeeper-3");
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors()).contains("zookeeper-3 is no member");
  }

  @Test
  void theDataOfAnotherMemberIsRefused() throws IOException {
    PodScript pod = pod("zookeeper-0");
    Files.createDirectories(pod.data("zookeeper"));
    Files.writeString(pod.data("zookeeper/myid"), "2\n");
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors()).contains("the volume has the data of member 2, but this is member 1");
  }

  @Test
  void anEmptyVolumeOfAnExistingEnsembleNeedsMembersWithTheData() throws IOException {
    PodScript pod = pod("zookeeper-0");
    pod.addConfig("complete", "true");
    pod.addConfig("serving.sh", "exit 1\n");
    assertThat(pod.run("start.sh")).isEqualTo(1);
    assertThat(pod.errors()).contains("the volume of zookeeper-0 is empty");
    pod.addConfig("serving.sh", "[ \"$1\" = zookeeper-2.zookeeper-headless.kafka.svc ]\n");
    assertThat(pod.run("start.sh")).isZero();
  }
}
