package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Inventory;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands remove and rebuild gather facts for the whole inventory, and then check it without
 * one host. A fact that only the smaller inventory requests would end them with an internal error.
 */
class RequestedFactsTest {
  @ParameterizedTest
  @ValueSource(strings = {"three-nodes-zookeeper", "connect", "nfs", "kafka-on-kubernetes"})
  void anExampleWithoutOneHostNeedsNoFurtherFacts(String example) {
    assertNoFurtherRequests(PlanContextBuilder.example(example + ".yaml"));
  }

  @Test
  void everyHostOfPulsarIsAskedForTheVolumeOfTheManager() {
    assertNoFurtherRequests(
        PlanContextBuilder.example("pulsar.yaml").set("/components/pulsar/manager", "true"));
  }

  @Test
  void aControllerIsAskedAboutItsTakeoverIfAnyBrokerIsAdopted() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .addKafka4Node(4, "[kafka-controller]")
            .set(
                "/hosts/node4/kafka-controller/jvm_options",
                "[-Djava.security.auth.login.config=/srv/jaas.conf]")
            .set("/hosts/node2/kafka/adopted", "true");

    assertThat(cluster.validate("kafka", "kafka-controller").messages())
        .allMatch(each -> each.startsWith("warning: "));
    assertNoFurtherRequests(cluster);
  }

  private static void assertNoFurtherRequests(PlanContextBuilder cluster) {
    PlanContext whole = cluster.planContext();
    for (String gone : cluster.hosts()) {
      Inventory rest = whole.inventory().filter(host -> !host.name().equals(gone));
      for (var host : cluster.planContext(rest).facts().entrySet()) {
        Set<FactRequest<?>> further = new HashSet<>(host.getValue().answers().keySet());
        further.removeAll(whole.facts().get(host.getKey()).answers().keySet());
        // HostData expects directories whose state was not requested.
        further.removeIf(FactRequest.DataState.class::isInstance);
        assertThat(further).as("%s without %s", host.getKey(), gone).isEmpty();
      }
    }
  }
}
