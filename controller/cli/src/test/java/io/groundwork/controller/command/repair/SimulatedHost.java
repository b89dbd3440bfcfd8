package io.groundwork.controller.command.repair;

import io.groundwork.agent.data.DataEvidence;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A machine that keeps what is applied to it, and whose units have the guard of their data. */
final class SimulatedHost extends FakeSession {
  static final String LOGS = "/var/lib/kafka";
  private static final Map<String, Integer> PORTS =
      Map.of(Broker.UNIT, 9092, Controllers.UNIT, 9093, ZooKeeper.UNIT, 2181);

  final int brokerId;
  final String address;
  final Map<String, String> files = new TreeMap<>();
  final Set<String> running = new TreeSet<>();

  /** The damage that lasts; {@link Damage#REINSTALLED} until the new key is accepted. */
  final Set<Damage> faults = EnumSet.noneOf(Damage.class);

  private final SimulatedKafka kafka;
  private final Set<Resource> applied = new HashSet<>();
  private DataRecord record = DataRecord.NONE;

  SimulatedHost(Host host, SimulatedKafka kafka) {
    super(host.name(), new ActionJournal());
    this.brokerId = Broker.settings(host).id();
    this.address = host.address();
    this.kafka = kafka;
    answers = query -> kafka.answer(this, query);
  }

  void erase(String directory) {
    files.keySet().removeIf(path -> path.startsWith(directory + "/"));
  }

  void reinstall() {
    files.clear();
    applied.clear();
    running.clear();
    faults.clear();
    record = DataRecord.NONE;
  }

  void copy(SimulatedHost other) {
    files.putAll(other.files);
    applied.addAll(other.applied);
    running.addAll(other.running);
    record = other.record;
  }

  void boot() {
    applied.stream()
        .filter(Service.class::isInstance)
        .map(Service.class::cast)
        .forEach(this::start);
  }

  boolean isOff() {
    return faults.contains(Damage.MACHINE_DOWN) || faults.contains(Damage.MACHINE_LOST);
  }

  boolean isUsable() {
    return !isOff()
        && !faults.contains(Damage.REINSTALLED)
        && (!faults.contains(Damage.DISK_DEAD) || faults.contains(Damage.DISK_UNMOUNTED));
  }

  void requireOn() {
    if (isOff()) {
      throw new SessionException.NoAnswerException(host(), "unreachable", "no route", "Check SSH.");
    }
  }

  @Override
  public Session open() {
    requireOn();
    if (faults.contains(Damage.REINSTALLED)) {
      throw new SessionException.HostKeyException(
          host(),
          new SessionException(
              host(), SessionException.HOST_KEY_CHANGED, "another key", "Compare it."));
    }
    return this;
  }

  private boolean isVisible(String path) {
    return !faults.contains(Damage.DISK_UNMOUNTED) || !path.startsWith(LOGS + "/");
  }

  List<String> list(String directory) {
    return files.keySet().stream()
        .filter(path -> path.startsWith(directory + "/") && isVisible(path))
        .map(path -> path.substring(directory.length() + 1).split("/", 2)[0])
        .distinct()
        .toList();
  }

  private DirectoryState state(String path) {
    String mount = path.equals(LOGS) && !faults.contains(Damage.DISK_UNMOUNTED) ? LOGS : "/";
    return new DirectoryState(
        new DirectoryState.FileSystemId(mount, "ext4", null),
        list(path).isEmpty() ? DirectoryState.Content.EMPTY : DirectoryState.Content.FILLED,
        2);
  }

  @Override
  public Facts gatherReadableFacts(List<String> evidence) {
    synchronized (kafka) {
      FactsBuilder now =
          new FactsBuilder(host(), address)
              .file(DataEvidence.RECORD, record.text())
              .file(Facts.DISK_CONTENTS, "");
      running.forEach(unit -> now.listener(PORTS.get(unit), unit));
      evidence.forEach(request -> read(request, now));
      if (!faults.contains(Damage.DISK_UNMOUNTED)) {
        now.mount("/dev/vdb", LOGS, "ext4", faults.contains(Damage.DISK_FULL) ? 0 : 20L << 30);
        if (faults.contains(Damage.DISK_DEAD)) {
          now.unreadable(LOGS, UnreadablePath.Cause.DEAD, "Input/output error");
        }
      }
      return now.build();
    }
  }

  private void read(String request, FactsBuilder into) {
    String[] parts = request.split("#", 2);
    String content = isVisible(parts[0]) ? files.get(parts[0]) : null;
    if (content != null) {
      into.file(request, parts.length == 1 ? content : Kafka4Install.lines(content, parts[1]));
    } else if (request.startsWith(DataEvidence.directory(""))) {
      into.file(request, state(request.substring(request.indexOf('/'))).text());
    } else if (!list(request).isEmpty()) {
      into.directory(request, list(request).toArray(String[]::new));
    }
  }

  @Override
  public synchronized List<Observation> observe(List<Resource> resources) {
    synchronized (kafka) {
      return resources.stream().map(each -> new Observation(driftOf(each), 1, null)).toList();
    }
  }

  private Drift driftOf(Resource resource) {
    boolean isSame;
    if (resource instanceof Service service) {
      return running.contains(service.unit()) ? Drift.NONE : Drift.of(Drift.RUNNING, "no", "yes");
    } else if (resource instanceof ServiceStopped stopped) {
      isSame = !running.contains(stopped.unit());
    } else if (resource instanceof KafkaStorage storage) {
      isSame =
          storage.directories().stream().allMatch(each -> list(each).contains("meta.properties"));
    } else if (resource instanceof File file) {
      isSame = file.content().equals(files.get(file.path()));
    } else if (resource instanceof KafkaResource) {
      isSame = kafka.stored.contains(resource.id());
    } else {
      isSame = !(resource instanceof RecordedData) && applied.contains(resource);
    }
    return isSame ? Drift.NONE : Drift.of("content", "", "so");
  }

  @Override
  public void apply(List<Resource> resources, ResourceListener listener) {
    for (int i = 0; i < resources.size(); i++) {
      Drift before;
      synchronized (kafka) {
        before = driftOf(resources.get(i));
        if (!before.isEmpty()) {
          change(resources.get(i));
        }
      }
      listener.done(i, before, 1, null);
    }
  }

  private void change(Resource resource) {
    applied.add(resource);
    if (resource instanceof File file) {
      files.put(file.path(), file.content());
    } else if (resource instanceof Unit unit) {
      files.put(unit.startupFile(), unit.content());
    } else if (resource instanceof Service service) {
      start(service);

    } else if (resource instanceof ServiceStopped stopped) {
      stop(stopped.unit());
    } else if (resource instanceof KafkaStorage storage) {
      String id = Kafka4Install.lines(files.get(storage.config()), "node.id=");
      storage
          .directories()
          .forEach(
              each ->
                  files.put(
                      each + "/meta.properties",
                      "version=1\ncluster.id=" + storage.clusterId() + "\n" + id));
    } else if (resource instanceof RecordedData data) {
      record =
          data.appliedTo(
              record,
              data.declared().stream()
                  .map(each -> each.directory().path())
                  .collect(Collectors.toMap(path -> path, this::state)));
    } else if (resource instanceof KafkaResource) {
      kafka.stored.add(resource.id());
    }
  }

  private void start(Service service) {
    String unit = service.unit();
    boolean lacksData =
        record.entries().stream()
            .anyMatch(
                each ->
                    each.directory().unit().equals(unit)
                        && each.difference(state(each.path())).isPresent());
    boolean cannotWrite =
        unit.equals(Broker.UNIT)
            && (faults.contains(Damage.DISK_FULL) || faults.contains(Damage.DISK_DEAD));
    if (lacksData || cannotWrite) {
      return;
    }
    service.inputs().stream()
        .filter(files::containsKey)
        .forEach(path -> files.put(service.record() + path, files.get(path)));
    if (unit.equals(Broker.UNIT)) {
      files.putIfAbsent(LOGS + "/meta.properties", "version=0\nbroker.id=" + brokerId);
    } else if (unit.equals(ZooKeeper.UNIT)) {
      files.put("/var/lib/zookeeper/version-2/log.1", "");
    }
    running.add(unit);
    kafka.settle();
  }

  void stop(String unit) {
    running.remove(unit);
    kafka.settle();
  }
}
