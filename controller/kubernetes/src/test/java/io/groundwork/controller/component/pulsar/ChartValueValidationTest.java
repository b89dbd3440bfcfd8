package io.groundwork.controller.component.pulsar;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartValueValidationTest {
  private static List<String> problems(String setting, String value) {
    return PlanContextBuilder.example("pulsar.yaml")
        .set("/components/pulsar/" + setting, value)
        .validate("pulsar")
        .messagesWithPlace();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          auth: {authentication: {enabled: false}} | auth would change the authentication
          broker: {configData: {authenticationEnabled: false}} | would change the authentication
          proxy: {configData: {PULSAR_PREFIX_anonymousUserRole: admin}} | would change the authentication
          broker: {configData: {tokenPublicKey: /other}} | would change the authentication
          broker: {extraEnvs: [{name: authorizationEnabled, value: x}]} | authorizationEnabled in broker.extraEnvs would change the authentication
          proxy: {extraVolumeMounts: [{mountPath: /pulsar/keys/}]} | would change the authentication
          persistence: false | persistence would take the data off its volumes
          volumes: {persistence: false} | volumes would take the data off its volumes
          bookkeeper: {volumes: {journal: {size: 1Gi}}} | bookkeeper.volumes would take the data off
          zookeeper: {volumes: null} | zookeeper.volumes would take the data off
          zookeeper: {configData: {PULSAR_PREFIX_dataLogDir: /tmp}} | would take the data off
          bookkeeper: {configData: {ledgerDirectories: /tmp}} | would take the data off
          bookkeeper: {extraVolumeMounts: [{mountPath: /pulsar/data/bookkeeper}]} | would take the data off
          bookkeeper: false | bookkeeper: expected keys and values
          broker: {configData: null} | broker.configData: expected keys and values
          metadataPrefix: /other | would part the messages from their metadata
          components: {oxia: true} | would part the messages from their metadata
          standalone: {enabled: true} | would part the messages from their metadata
          fullnameOverride: other | would rename the pods
          bookkeeper: {component: other} | would rename the pods
          components: {proxy: false} | decides on a part that Groundwork needs
          namespace: other | namespace has a setting of its own
          defaultPulsarImageTag: 4.0.8 | defaultPulsarImageTag has a setting of its own
          auth.authentication.enabled: false | helm ignores the key auth.authentication.enabled
          broker: {resources.requests.cpu: 1} | helm ignores the key resources.requests.cpu
          broker: {configData: {a: [b, c]}} | broker.configData.a: expected a single value
          broker: {configData: {tlsKeyStorePassword: x}} | '''tlsKeyStorePassword'' is a secret'
          extraDeploy: {kind: Service} | extraDeploy: expected a list
          proxy: {replicaCount: 0} | proxy needs at least one pod
          zookeeper: {replicaCount: 2} | ZooKeeper with 2 members survives no more failures
          bookkeeper: {replicaCount: 4} | 4 pods of bookkeeper need volumes on as many hosts, but 3
          bookkeeper: {replicaCount: 1} | each topic needs 2 bookies, but there would be 1
          broker: {configData: {managedLedgerDefaultEnsembleSize: 4}} | each topic needs 4 bookies
          """)
  void aValueThatWouldBreakPulsarIsRefused(String values, String message) {
    assertThat(problems("values", "{" + values + "}"))
        .singleElement()
        .asString()
        .startsWith("components.pulsar.values.")
        .contains(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "broker: {replicaCount: 5, configData: {PULSAR_MEM: -Xmx2g, defaultRetentionSizeInMB: 10}}",
        "broker: {extraVolumeMounts: [{name: plugins, mountPath: /pulsar/database}]}",
        "proxy: {service: {type: NodePort, annotations: {example.net/a: b}}}",
        "broker: {replicaCount: 3.0, extraEnvs: [{name: {a: b}}]}",
        "images: {imagePullSecrets: [registry]}",
        "components: {autorecovery: false, functions: true}",
        "zookeeper: {replicaCount: 1}, labels: {example.net/team: a}, clusterName: west"
      })
  void otherValuesAreAccepted(String values) {
    assertThat(problems("values", "{" + values + "}")).isEmpty();
  }

  @Test
  void aMisspelledPartIsNamed() {
    assertThat(problems("values", "{bookeeper: {gracePeriod: 1}}"))
        .containsExactly(
            "warning at components.pulsar.values.bookeeper: the chart has no value bookeeper, so"
                + " helm ignores it");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pulsar latest", "pulsar:"})
  void anInvalidImageIsRefused(String image) {
    assertThat(problems("image", "'" + image + "'"))
        .containsExactly("components.pulsar.image: '" + image + "' is not a valid image");
  }
}
