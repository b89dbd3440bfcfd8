package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.component.kafka.KafkaControllerComponent;
import io.groundwork.controller.component.zookeeper.ZooKeeperComponent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Inventory;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Checks which components belong to the same cluster. */
class ComponentClusterTest {

  @Test
  void brokersAndTheirEnsembleFormOneCluster() {
    Inventory inventory = PlanContextBuilder.threeNodes().planContext().inventory();
    assertThat(new KafkaComponent().cluster(inventory))
        .isNotNull()
        .isEqualTo(new ZooKeeperComponent().cluster(inventory));
  }

  @Test
  void brokersAndControllersFormOneClusterWithoutZooKeeper() {
    Inventory inventory = PlanContextBuilder.kafka4().planContext().inventory();
    assertThat(new KafkaComponent().cluster(inventory))
        .isEqualTo(new KafkaControllerComponent().cluster(inventory))
        .isNotEqualTo(new ZooKeeperComponent().cluster(inventory));
  }

  @Test
  void componentsWithoutMembersFormNoCluster() {
    assertThat(ServiceLoader.load(Component.class))
        .filteredOn(component -> !component.schema().isRole())
        .isNotEmpty()
        .noneMatch(ClusteredComponent.class::isInstance);
  }
}
