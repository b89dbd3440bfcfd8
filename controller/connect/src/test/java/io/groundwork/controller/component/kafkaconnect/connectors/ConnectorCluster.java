package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Two running workers, c1 and c2, beside Kafka 4. The inventory has the connector shop. */
public final class ConnectorCluster implements NodeQueries {
  public static final String SHOP = "/components/kafka-connect/connectors/shop";
  public static final String POSTGRES = "io.debezium.connector.postgresql.PostgresConnector";
  public static final Instance RUNNING = new Instance(State.RUNNING, "10.77.0.21:8083", null);
  public static final Instance FAILED =
      new Instance(State.FAILED, "10.77.0.22:8083", "PSQLException: FATAL: no database");

  public final PlanContextBuilder hosts = PlanContextBuilder.kafka4();
  public final Map<String, ConnectorState> present = new TreeMap<>();
  public final List<NodeQuery<?>> queries = new CopyOnWriteArrayList<>();
  public final List<ConnectAnswer.Position> offsets = new CopyOnWriteArrayList<>();
  public boolean keepsOffsets;
  public Answer verdict = new ConnectAnswer.Validation(List.of(), List.of());
  public Answer awaited = new Answer.Text("running, 1 of 1 task running");

  public ConnectorCluster() {
    hosts.set(
        SHOP,
        "{class: "
            + POSTGRES
            + ", properties: {database.hostname: db1, database.password: hunter2}}");
    for (int number = 1; number <= 2; number++) {
      hosts.set("/hosts/c" + number, "{address: 10.77.0.2" + number + ", roles: [kafka-connect]}");
    }
    List.of("c1", "c2").forEach(host -> hosts.facts(host).listener(8083, Worker.UNIT));
  }

  public void encrypt(Path folder) {
    hosts.set(
        "/components/security",
        "{encryption: required, authority: '" + folder.resolve("authority") + "'}");
    var _ = hosts.preflight("security");
  }

  /** Adds a running connector, whatever its tasks do. */
  public void runs(String name, Map<String, String> settings, Instance... tasks) {
    present.put(name, new ConnectorState("source", settings, RUNNING, List.of(tasks)));
  }

  Workers workers() {
    return Workers.of(hosts.planContext()).orElseThrow();
  }

  Connectors connectors() {
    return new Connectors(
        hosts.planContext(), workers(), WantedConnector.listed(hosts.inventory()));
  }

  KafkaConnector shop() {
    return hosts.resource(KafkaConnector.class, Worker.NAME, "c1");
  }

  File secrets(String host) {
    return hosts.file(SecretsFile.path("shop"), Worker.NAME, host);
  }

  /** Gives workers the files that are planned now. */
  void writeSecrets(String... workers) {
    List<File> files = List.of(workers).stream().map(this::secrets).toList();
    for (int i = 0; i < workers.length; i++) {
      String stamp = files.get(i).content().lines().toList().get(1);
      hosts.facts(workers[i]).file(SecretsFile.request("shop"), stamp);
    }
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    return answer(query);
  }

  public Answer answer(NodeQuery<?> query) {
    queries.add(query);
    if (query instanceof ConnectQuery.Connectors) {
      return new ConnectAnswer.Connectors(new TreeMap<>(present));
    } else if (query instanceof ConnectQuery.Plugins) {
      return new ConnectAnswer.Plugins(
          List.of(
              new ConnectAnswer.Plugin(POSTGRES, "source", "3.7"),
              new ConnectAnswer.Plugin(
                  "org.apache.kafka.connect.json.JsonConverter", "converter", null)));
    } else if (query instanceof ConnectQuery.Validate) {
      return verdict;
    } else if (query instanceof ConnectQuery.Await) {
      return awaited;
    } else if (query instanceof ConnectQuery.Offsets) {
      return new ConnectAnswer.Offsets(List.copyOf(offsets));
    } else if (query instanceof ConnectQuery.DeleteOffsets && !keepsOffsets) {
      offsets.clear();
    } else if (query instanceof ConnectQuery.Delete delete) {
      present.remove(delete.name());
    }
    return query instanceof ConnectQuery
        ? new Answer.Text("done")
        : new Answer.Failure("not here", true);
  }
}
