package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ZooKeeperLiveChecksTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  @Test
  void aMissingClassIsNamedBeforeAMemberStops() {
    cluster.set("/components/zookeeper/properties", "{serverCnxnFactory: com.example.Factory}");
    Findings findings = new Findings();

    new ZooKeeperLiveChecks(cluster.planContext())
        .run(
            LiveCheck.START,
            new LiveCheck.Start(
                cluster.host("node1"),
                List.of(),
                (host, query) -> new HostAnswer.Classes(Map.of(), null)),
            findings);

    assertThat(FindingText.problems(findings.all()))
        .containsExactly(
            "E node1 property-class: serverCnxnFactory names the class com.example.Factory, which is not on the class path");
  }

  @Test
  void theDiskOfTheTransactionLogIsADataDisk() {
    cluster.set("/components/zookeeper/properties", "{dataLogDir: /log/zk}");

    assertThat(
            new ZooKeeperComponent()
                .requirements(cluster.inventory(), cluster.host("node1"))
                .dataDirectories())
        .contains("/log/zk");
  }
}
