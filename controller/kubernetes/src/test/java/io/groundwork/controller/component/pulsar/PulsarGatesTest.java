package io.groundwork.controller.component.pulsar;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.FakeApiServer;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the gates that ask Pulsar itself, against a cluster with two pods of each service. */
class PulsarGatesTest implements NodeTrials {
  private final PlanContextBuilder cluster = PlanContextBuilder.example("pulsar.yaml");

  /** The status of the bookie on each host. */
  private final Map<String, String> bookies = new HashMap<>(Map.of("w1", "1", "w2", "1"));

  /** The answers of the tools, by a word of their command line. Others succeed. */
  private final Map<String, Answer> answers = new HashMap<>();

  private final List<String> commands = new ArrayList<>();
  private String readyBookies = "2";
  private String secondAddress = "10.244.2.5";
  private String sent = "";
  private int secondProxyStatus = 401;

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    if (query instanceof NodeQuery.Metric metric) {
      assertThat(metric.host()).isEqualTo(host.equals("w1") ? "10.244.1.5" : secondAddress);
      return new Answer.Text(metric.name() + "{cluster=\"pulsar 1\"} " + bookies.get(host));
    }
    if (query instanceof NodeQuery.HttpStatus) {
      return new Answer.Numeric(host.equals("w2") ? secondProxyStatus : 401);
    }
    KubernetesQuery.Objects objects = (KubernetesQuery.Objects) query;
    if (objects.columns().contains(".status.podIP")) {
      String name = "pulsar-" + objects.selector().replaceFirst(".*component=", "");
      return listOf(
          "%s-0\tw1\t10.244.1.5\t8080\n%s-1\tw2\t%s\t8080".formatted(name, name, secondAddress));
    }
    String counts =
        "spec: {replicas: 2}, status: {observedGeneration: 1, updatedReplicas: 2, readyReplicas: %s}";
    return new FakeApiServer()
        .put("StatefulSet", "pulsar-bookie", counts.formatted(readyBookies))
        .put("StatefulSet", "pulsar-proxy", counts.formatted(2))
        .pod(
            "pulsar-bookie-1",
            "pulsar-bookie",
            "containerStatuses: [{state: {waiting: {reason: ErrImageNeverPull, message: absent}}}]")
        .send(host, query);
  }

  @Override
  public Answer sendTrial(String host, NodeQuery.Trial<?> query) {
    List<String> command = ((KubernetesQuery.Run) query).command();
    commands.add(String.join(" ", command).replaceFirst(".* bin/", ""));
    if (command.contains("--messages")) {
      sent = command.get(command.indexOf("--messages") + 1);
    }
    return command.stream()
        .filter(answers::containsKey)
        .map(answers::get)
        .findFirst()
        .orElse(new Answer.Text(command.contains("read") ? "content:" + sent : ""));
  }

  private Verdict check(String name) {
    Gate gate =
        cluster.gates("pulsar").stream()
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    Verdict verdict = gate instanceof TrialGate trial ? trial.attempt(this) : gate.check(this);
    // What follows a word like 'token' and a colon would be masked.
    assertThat(SecretWords.mask(verdict.why())).isEqualTo(verdict.why());
    return verdict;
  }

  private void fail(String word, String output) {
    answers.put(word, new Answer.Failure(output, false));
  }

  @Test
  void eachBookieIsAskedFromItsOwnHost() {
    assertThat(check("bookies writable")).isEqualTo(new Verdict.Pass("2 of 2 bookies writable"));
  }

  @Test
  void aReadOnlyBookieIsNamedWithItsHost() {
    bookies.put("w2", "0.0");
    Verdict verdict = check("bookies writable");
    assertThat(verdict).isInstanceOf(Verdict.Never.class);
    assertThat(verdict.why())
        .startsWith("read-only: pulsar-bookie-1 on w2;")
        .contains("free space");
  }

  @Test
  void anOpenProxyIsNoticedWithoutWriting() {
    assertThat(check("proxies authenticate")).isInstanceOf(Verdict.Pass.class);
    secondProxyStatus = 503;
    assertThat(check("proxies authenticate")).isInstanceOf(Verdict.NotYet.class);
    secondProxyStatus = 200;
    assertThat(check("proxies authenticate"))
        .isInstanceOf(Verdict.Never.class)
        .extracting(Verdict::why)
        .asString()
        .startsWith("pulsar-proxy-1 lets anyone");
    assertThat(commands).isEmpty();
  }

  @Test
  void aBookieMayStillRegister() {
    bookies.put("w1", "-1");
    assertThat(check("bookies writable"))
        .isEqualTo(new Verdict.NotYet("pulsar-bookie-0 is not registered in ZooKeeper"));
  }

  @Test
  void bookiesThatCannotStartEndTheWaitOfBothGates() {
    readyBookies = "1";
    assertThat(check("pulsar-bookie pods ready"))
        .isEqualTo(
            new Verdict.Never("1 of 2 pods ready; pod pulsar-bookie-1: ErrImageNeverPull: absent"));
    assertThat(check("bookies writable"))
        .isEqualTo(new Verdict.Never("not all pods of bookie are ready"));
  }

  @Test
  void everyBrokerIsChecked() {
    assertThat(check("brokers healthy"))
        .isEqualTo(new Verdict.Pass("2 of 2 brokers pass their health check"));
    fail(
        "http://10.244.2.5:8080",
        "Picked up JAVA_TOOL_OPTIONS: -Xss1m; INFO: AutoConfiguredOpenTelemetrySdk found; Not enough bookies");
    assertThat(check("brokers healthy"))
        .isEqualTo(new Verdict.NotYet("pulsar-broker-1: Not enough bookies"));
  }

  @Test
  void aBrokerWithoutAnAddressIsAwaited() {
    secondAddress = "";
    assertThat(check("brokers healthy"))
        .isEqualTo(new Verdict.NotYet("pulsar-broker-1 has no address with a port called http"));
  }

  @Test
  void withTlsTheTokenGoesToNoPlainPort() {
    cluster.set("/components/pulsar/values", "{tls: {enabled: true}}");
    assertThat(check("brokers healthy")).isInstanceOf(Verdict.Pass.class);
    assertThat(commands).containsExactly("pulsar-admin brokers healthcheck");
  }

  @Test
  void theMessageIsReadBackAndItsTopicDeleted() {
    assertThat(check("message through proxy")).isInstanceOf(Verdict.Pass.class);
    String topic = commands.get(0).replace("pulsar-admin topics create ", "");
    assertThat(commands).allMatch(command -> command.endsWith(" " + topic));
    assertThat(commands).last().isEqualTo("pulsar-admin topics delete --force " + topic);
  }

  @Test
  void anotherMessageProvesNothing() {
    answers.put("read", new Answer.Text("content:hello"));
    assertThat(check("message through proxy"))
        .isEqualTo(new Verdict.NotYet("the message was sent, but the reader did not get it"));
  }

  @Test
  void theTopicIsDeletedAfterAFailureToo() {
    fail("produce", "command terminated with exit code 124");
    assertThat(check("message through proxy"))
        .isEqualTo(new Verdict.NotYet("the message cannot be sent: no result after 90 s"));
    assertThat(commands).last().asString().startsWith("pulsar-admin topics delete");
  }

  @Test
  void aTopicThatStaysIsReported() {
    fail("delete", "HTTP 500");
    assertThat(check("message through proxy").why()).endsWith("cannot be deleted: HTTP 500");
  }

  @Test
  void aProxyThatAcceptsAnyoneClosesTheGate() {
    Verdict verdict = check("token required");
    assertThat(verdict).isInstanceOf(Verdict.Never.class);
    assertThat(verdict.why()).startsWith("Pulsar accepts messages without a token");
  }

  @Test
  void onlyARefusalShowsThatATokenIsRequired() {
    fail("produce", "PulsarClientException$AuthenticationException: Failed to authenticate");
    assertThat(check("token required")).isInstanceOf(Verdict.Pass.class);
    fail("produce", "PulsarClientException$UnsupportedAuthenticationException: no such class");
    assertThat(check("token required")).isInstanceOf(Verdict.NotYet.class);
    fail(
        "produce",
        "2026-01-05T10:00:00,123+0000 [main] ERROR org.apache.pulsar.client.cli.PulsarClientTool -"
            + " Connection refused; at org.apache.pulsar.Client.connect(Client.java:1)");
    assertThat(check("token required"))
        .isEqualTo(
            new Verdict.NotYet(
                "a client without a token fails for another reason: Connection refused"));
  }
}
