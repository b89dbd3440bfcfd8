package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ProblemRecorder;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks properties of zoo.cfg against the version that the inventory installs. */
class ZooKeeperPropertiesTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private List<String> problems(String version, String properties) {
    cluster.set("/components/zookeeper/version", version);
    cluster.set("/components/zookeeper/properties", "{" + properties + "}");
    return cluster.validate("zookeeper").messagesWithHint();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.8.4  | ticktime                       | tickTime
          3.8.4  | maxClientCnxn                  | maxClientCnxns
          3.8.4  | zookeeper.snapCount            | snapCount
          3.5.10 | metricsProvider.httpPort       | it exists from 3.6 on
          3.8.4  | leader.maxConcurrentSnapshots  | remove it: 3.6 was the first release without it
          """)
  void aNameThatTheVersionDoesNotHaveIsAnError(String version, String name, String hint) {
    assertThat(problems(version, name + ": 1"))
        .containsExactly("ZooKeeper " + version + " does not have '" + name + "' [" + hint + "]");
  }

  /** The documentation has this name, the program another one. */
  @Test
  void anUnknownNameThatResemblesNoOtherIsAWarning() {
    assertThat(problems("3.8.4", "requestThrottleLimit: 100"))
        .containsExactly("warning: ZooKeeper 3.8.4 does not have 'requestThrottleLimit'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          initLimit        | 10s  | expected a whole number from 1 to 2147483647
          admin.serverPort | http | expected a whole number from 1 to 65535; default: 8080
          skipACL          | true | expected one of: yes, no; default: no
          sslQuorum        | yes  | expected true or false; default: false
          """)
  void anInvalidValueIsAnError(String name, String value, String hint) {
    assertThat(problems("3.8.4", name + ": " + value))
        .containsExactly("'" + value + "' is not valid for " + name + " [" + hint + "]");
  }

  @Test
  void whatOnlyAnOptionOfJavaCanSetIsAnError() {
    assertThat(problems("3.8.4", "jute.maxbuffer: 4194304"))
        .singleElement()
        .satisfies(p -> assertThat(p).contains("-Djute.maxbuffer=VALUE to jvm_options"));
  }

  @Test
  void propertiesOfPlugInsAndPartsAreAccepted() {
    assertThat(
            problems(
                "3.8.4",
                """
                authProvider.1: com.example.Provider,
                example.realm: a,
                metricsProvider.className: org.apache.zookeeper.metrics.PrometheusMetricsProvider,
                metricsProvider.httpPort: 7000,
                ssl.quorum.keyStore.location: /etc/zookeeper/keys.pem,
                quorum.auth.enableSasl: false,
                4lw.commands.whitelist: '*'
                """))
        .isEmpty();
  }

  /** The templates and defaults of Groundwork must fit every version that they are used with. */
  @ParameterizedTest
  @CsvSource({"3.5.10, false", "3.6.4, true", "3.7.2, false", "3.8.4, true", "3.9.5, true"})
  void everyVersionKnowsWhatGroundworkWrites(String version, String dynamic) throws IOException {
    cluster.set("/components/zookeeper/version", version);
    cluster.set(
        "/components/zookeeper/archive", "/dist/apache-zookeeper-" + version + "-bin.tar.gz");
    cluster.set("/components/zookeeper/dynamic_reconfig", dynamic);
    Properties written = new Properties();
    written.load(
        new StringReader(cluster.file("/etc/zookeeper/zoo.cfg", "zookeeper", "node1").content()));

    Map<String, String> properties = new TreeMap<>();
    written.stringPropertyNames().forEach(n -> properties.put(n, written.getProperty(n)));
    Inventory inventory = cluster.inventory();
    ProblemRecorder problems = new ProblemRecorder();
    ZooKeeperProperties.check(
        inventory,
        new SettingProblems(inventory, problems, ZooKeeper.NAME),
        host -> ZooKeeper.settings(host).version(),
        host -> properties);
    assertThat(properties).containsKeys("dataDir", "clientPort", "tickTime");
    assertThat(problems.messages()).isEmpty();
  }
}
