package io.groundwork.controller.component.kafkaconsole;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.KubernetesPassword;
import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;

class KafkaConsoleTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  private String deployment() {
    return cluster
        .file("/etc/kubernetes/groundwork/kafka-console.yaml", "kafka-console", "node1")
        .content();
  }

  @Test
  void withoutAPasswordTheConsoleHasAGeneratedOneAndIsReadOnly() {
    assertThat(deployment())
        .contains("KAFKA_CLUSTERS_0_READONLY, value: \"true\"", "value: \"kafka.kafka.svc:9092\"")
        .contains("AUTH_TYPE, value: LOGIN_FORM", "secretKeyRef: {name: kafka-console-read-only,");
    assertThat(cluster.resource(KubernetesPassword.class, "kafka-console", "node1").name())
        .isEqualTo("kafka-console-read-only");
  }

  @Test
  void thePasswordIsInASecretAndNeverShown() {
    cluster.set("/components/kafka-console/password", "geheim");
    assertThat(deployment())
        .contains("AUTH_TYPE", "secretKeyRef")
        .doesNotContain("READONLY", "geheim", "read-only");
    assertThat(cluster.resources("kafka-console", "node1"))
        .noneMatch(KubernetesPassword.class::isInstance);
    File secret =
        cluster.file(
            "/etc/kubernetes/groundwork/kafka-console-password.yaml", "kafka-console", "node1");
    assertThat(secret.content()).contains("password: \"Z2VoZWlt\"");
    assertThat(secret.secrets()).contains(secret.content());
    assertThat(cluster.resource(KubernetesObjects.class, "kafka-console", "node1").manifest())
        .isEmpty();
  }

  @Test
  void theConsoleCanShowBrokersOnPlainMachines() {
    cluster.set("/components/kafka-console/brokers", "10.0.0.1:9092,10.0.0.2:9092");
    assertThat(deployment()).contains("value: \"10.0.0.1:9092,10.0.0.2:9092\"");
  }
}
