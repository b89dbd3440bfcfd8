package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaControllerRetired;
import io.groundwork.agent.resource.KafkaMetaPropertiesV0;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.KafkaVoter;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three brokers with ZooKeeper, whose facts change as the planned resources would change their
 * machines. A run can be cut short after any number of changes.
 */
final class SimulatedMigration {
  private static final String CONTROLLER_DATA = "/var/lib/kafka-controller/";

  final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  /** The starts and stops of services, each as host and unit. */
  final List<String> journal = new ArrayList<>();

  private final Map<String, String> files = new TreeMap<>();
  private final Map<String, String> started = new TreeMap<>();
  private final Set<String> applied = new HashSet<>();

  SimulatedMigration() {
    this("3.9.2");
  }

  SimulatedMigration(String version) {
    version(version);
    for (String host : cluster.hosts()) {
      cluster.facts(host).file("/proc/sys/kernel/random/uuid", "random of " + host);
      listen(host);
    }
    List<Phase> phases = cluster.phases(Broker.NAME);
    for (String host : cluster.hosts()) {
      cluster
          .facts(host)
          .directory("/var/lib/kafka", ".lock", "meta.properties")
          .file("/var/lib/kafka/meta.properties", metaPropertiesV0(host));
    }
    apply(phases, Integer.MAX_VALUE);
    journal.clear();
  }

  private String metaPropertiesV0(String host) {
    return "version=0\ncluster.id=old\nbroker.id=" + Broker.settings(cluster.host(host)).id();
  }

  SimulatedMigration version(String version) {
    cluster
        .set("/components/kafka/version", version)
        .set("/components/kafka/archive", "/dist/kafka_2.13-" + version + ".tgz");
    return this;
  }

  /** Sets kafka.metadata, with a controller on every host. */
  SimulatedMigration want(String metadata) {
    int id = 3000;
    for (String host : cluster.hosts()) {
      cluster
          .set("/hosts/" + host + "/roles", "[zookeeper, kafka, kafka-controller]")
          .set("/hosts/" + host + "/kafka-controller/id", "" + id++);
    }
    cluster.set("/components/kafka/metadata", metadata);
    return this;
  }

  /** Installs these stages, one after the other. */
  SimulatedMigration install(String... stages) {
    for (String stage : stages) {
      want(stage).run(Integer.MAX_VALUE);
    }
    journal.clear();
    return this;
  }

  List<Stage> steps() {
    return ((ClusteredComponent) PlanContextBuilder.component(Controllers.NAME))
        .stages(cluster.planContext());
  }

  /** Returns the errors of the preflight checks about the migration. */
  List<Finding> refusals() {
    return FindingText.errors(cluster.preflight(Broker.NAME, Controllers.NAME)).stream()
        .filter(finding -> finding.id().startsWith("kafka"))
        .toList();
  }

  /** Applies the steps, up to this number of changes, and returns how many there were. */
  int run(int most) {
    return apply(steps().stream().flatMap(step -> step.phases().stream()).toList(), most);
  }

  /** Applies what follows the steps in an install, and returns the number of changes. */
  int finish() {
    return apply(finalPhases().toList(), Integer.MAX_VALUE);
  }

  /** Replaces a machine by an empty one. */
  void lose(String host) {
    cluster.reinstall(host);
    files.keySet().removeIf(key -> key.startsWith(host));
    started.keySet().removeIf(key -> key.startsWith(host));
    applied.removeIf(key -> key.startsWith(host));
  }

  /** Gives one host the inventory's stage, without any steps. */
  void rebuild(String host) {
    apply(
        finalPhases()
            .map(phase ->
                phase.with(Map.of(host, phase.resourcesByHost().getOrDefault(host, List.of()))))
            .toList(),
        Integer.MAX_VALUE);
  }

  private Stream<Phase> finalPhases() {
    return Stream.of(Controllers.NAME, Broker.NAME).flatMap(name -> cluster.phases(name).stream());
  }

  /** Returns the files that the running processes were started with, by host and unit. */
  Map<String, String> running() {
    return Map.copyOf(started);
  }

  String file(String host, String path) {
    return files.get(host + path);
  }

  private int apply(List<Phase> phases, int most) {
    int changes = 0;
    for (Phase phase : phases) {
      for (Map.Entry<String, List<Resource>> host : phase.resourcesByHost().entrySet()) {
        for (Resource resource : host.getValue()) {
          if (changes < most && apply(host.getKey(), resource)) {
            changes++;
          }
        }
      }
    }
    return changes;
  }

  /** Returns whether the next run can see a change. */
  private boolean apply(String host, Resource resource) {
    FactsBuilder facts = cluster.facts(host);
    if (resource instanceof File file) {
      files.put(host + file.path(), file.content());
      facts.file(file.path(), file.content());
    } else if (resource instanceof Unit unit) {
      files.put(host + unit.startupFile(), unit.content());
    } else if (resource instanceof KafkaStorage storage
        && storage.config().equals(Controllers.PROPERTIES)
        && applied.add(host + " formatted")) {
      facts.file(
          CONTROLLER_DATA + "meta.properties",
          "version=1\ncluster.id="
              + storage.clusterId()
              + "\nnode.id="
              + Controllers.settings(cluster.host(host)).id());
      journal.add(host + " formatted " + String.join(" ", storage.options()));
      return true;
    } else if (resource instanceof KafkaMetaPropertiesV0 converted) {
      facts.file(converted.directory() + "/meta.properties", metaPropertiesV0(host));
      journal.add(host + " converts " + converted.directory());
      return true;
    } else if (resource instanceof KafkaVoter && applied.add(host + " voter")) {
      facts.file(StorageFormat.VOTER, "disk");
      return true;
    } else if (resource instanceof Service service) {
      return start(host, service);
    } else if (resource instanceof ServiceDisabled disabled
        && started.remove(host + " " + disabled.unit()) != null) {
      facts.wipe(ServiceUnit.enabledLink(disabled.unit()));
      listen(host);
      journal.add(host + " stops " + disabled.unit());
      return true;
    } else if (resource instanceof KafkaControllerRetired retired) {
      facts.wipe(CONTROLLER_DATA);
      retired.forgotten().forEach(facts::wipe);
      applied.remove(host + " voter");
      return applied.remove(host + " formatted");
    }
    return false;
  }

  private boolean start(String host, Service service) {
    String inputs =
        service.inputs().stream().map(path -> file(host, path)).collect(Collectors.joining());
    if (inputs.equals(started.put(host + " " + service.unit(), inputs))) {
      return false;
    }
    FactsBuilder facts = cluster.facts(host);
    String config = service.unit().equals(Broker.UNIT) ? Broker.PROPERTIES : Controllers.PROPERTIES;
    for (String path : List.of(config, ServiceUnit.path(service.unit()))) {
      Kafka4Install.copyAtStart(facts, service.record(), Map.of(path, file(host, path)));
    }
    facts.link(ServiceUnit.enabledLink(service.unit()));
    listen(host);
    journal.add(host + " starts " + service.unit());
    return true;
  }

  private void listen(String host) {
    FactsBuilder facts = cluster.facts(host).withoutListeners().listener(2181, ZooKeeper.UNIT);
    Map.of(Broker.UNIT, 9092, Controllers.UNIT, 9093)
        .forEach((unit, port) -> {
          if (started.containsKey(host + " " + unit)) {
            facts.listener(port, unit);
          }
        });
  }
}
