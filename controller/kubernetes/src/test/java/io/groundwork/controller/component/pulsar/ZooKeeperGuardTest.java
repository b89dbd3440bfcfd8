package io.groundwork.controller.component.pulsar;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kubeadm.node.YamlValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script from the ConfigMap, with shell functions in place of the network. */
class ZooKeeperGuardTest {
  @ParameterizedTest
  @CsvSource({
    "snapshot.0, no answer, 0",
    "currentEpoch, Mode: follower, 0",
    "currentEpoch, Mode: leader, 0",
    "currentEpoch, Mode: read-only, 1",
    "currentEpoch, not currently serving requests, 1"
  })
  void aMemberWithoutDataStartsOnlyIfTheOthersServe(
      String file, String reply, int exit, @TempDir Path data) throws Exception {
    Files.createFile(Files.createDirectory(data.resolve("version-2")).resolve(file));
    String network =
        """
        sleep() { :; }
        hostname() { echo members.svc; }
        nc() { [ "$(cat) $3:$4" = 'srvr zk-2.members.svc:2181' ] && echo "$reply"; }
        """;
    String script =
        YamlValues.parse(ZooKeeperGuard.manifest("pulsar").text())
            .at("/data/empty-volume.sh")
            .asString("");
    ProcessBuilder pod = new ProcessBuilder("sh", "-c", network + script);
    pod.environment()
        .putAll(
            Map.of(
                "dataDir", data.toString(), "ZOOKEEPER_SERVERS", "zk-0,zk-1,zk-2", "reply", reply));

    assertThat(pod.start().waitFor()).isEqualTo(exit);
  }
}
