package io.groundwork.controller.component.kafkaconnect;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PluginScan;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerTopic;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The workers c1 and c2 beside Kafka 4, and what they and Kafka answer. */
public final class TwoWorkers implements NodeQueries {
  public static final String SETTINGS = "/components/kafka-connect";
  public static final String C1 = "10.77.0.21:8083";
  public static final String C2 = "10.77.0.22:8083";

  public final PlanContextBuilder hosts = PlanContextBuilder.kafka4();

  /** The client ids in the group, by member id. */
  public final Map<String, String> members = new TreeMap<>();

  public final Map<String, ConnectorState> connectors = new TreeMap<>();

  /** The classes that each worker has loaded. */
  public final Map<String, List<String>> loaded = new TreeMap<>();

  /** The cleanup policy of the topic with the connectors' settings. */
  public String cleanup = "compact";

  public boolean isRebalancing;
  public boolean answersRest = true;
  public Answer scan = new HostAnswer.Plugins("", List.of(), "not checked");

  public TwoWorkers() {
    hosts.set("/hosts/c1", "{address: 10.77.0.21, roles: [kafka-connect]}");
    hosts.set("/hosts/c2", "{address: 10.77.0.22, roles: [kafka-connect]}");
  }

  /** Starts both workers with the files that are planned now. */
  public TwoWorkers start() {
    for (String host : List.of("c1", "c2")) {
      String record = ServiceStartRecord.copyPath(Worker.UNIT, Worker.PROPERTIES) + "#";
      String unit = hosts.resource(Unit.class, Worker.NAME, host).content();
      properties(host)
          .forEach(
              (name, value) -> hosts.facts(host).file(record + name + "=", name + "=" + value));
      hosts
          .facts(host)
          .file(ServiceStartRecord.path(Worker.UNIT), unit)
          .listener(8083, Worker.UNIT);
    }
    members.putAll(Map.of("first", "connect-" + C1, "second", "connect-" + C2));
    return this;
  }

  public void encrypt(Path folder) {
    hosts.set(
        "/components/security", "{encryption: required, authority: '" + folder + "/authority'}");
    var _ = hosts.preflight("security");
  }

  public Map<String, String> properties(String host) {
    return StartedProperties.parse(hosts.file(Worker.PROPERTIES, Worker.NAME, host).content());
  }

  public Workers workers() {
    return Workers.of(hosts.planContext()).orElseThrow();
  }

  /** Lets a connector run on c1, with one task. */
  public void task(String connector, State state, String worker) {
    String cause = state == State.FAILED ? "IOException: disk full" : null;
    connectors.put(
        connector,
        new ConnectorState(
            "source",
            Map.of(),
            new Instance(State.RUNNING, C1, null),
            List.of(new Instance(state, worker, cause))));
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    if (query instanceof KafkaQuery.Members) {
      return new Answer.Members(isRebalancing, Map.copyOf(members));
    } else if (query instanceof ConnectQuery.Connectors && answersRest) {
      return new ConnectAnswer.Connectors(new TreeMap<>(connectors));
    } else if (query instanceof MirrorQuery.ReadConfigTopic) {
      return new ConnectAnswer.Connectors(new TreeMap<>(connectors));
    } else if (query instanceof TopicQuery.Describe) {
      FakeTopicCluster kafka = new FakeTopicCluster();
      kafka.topic(WorkerTopic.CONFIGS.topic()).own.put("cleanup.policy", cleanup);
      return kafka.answer(host, query);
    } else if (query instanceof ConnectQuery.Plugins) {
      return new ConnectAnswer.Plugins(
          loaded.getOrDefault(host, List.of()).stream()
              .map(name -> new ConnectAnswer.Plugin(name, "source", "1.0"))
              .toList());
    }
    return query instanceof PluginScan ? scan : new Answer.Failure("connection refused", false);
  }
}
