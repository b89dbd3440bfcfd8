package io.groundwork.controller.command.repair;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaResource;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.User;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.report.FailureKind;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A machine that keeps what is applied to it, and whose units have the guard of their data. */
final class SimulatedHost extends FakeSession {
  static final String LOGS = Damage.BROKER_DATA;
  private static final Map<String, Integer> PORTS =
      Map.of(Broker.UNIT, 9092, Controllers.UNIT, 9093, ZooKeeper.UNIT, 2181, Worker.UNIT, 8083);

  final int brokerId;
  final String address;
  final NavigableMap<String, String> files = new TreeMap<>();
  public List<String> outdatedReplicas = List.of();
  final Set<String> running = new TreeSet<>();

  /** The units that are active, but listen only for metrics. They do not count as running. */
  final Set<String> closed = new TreeSet<>();

  /** The units that need a restart. */
  final Set<String> outdatedUnits = new TreeSet<>();

  /** The units that run on a Java whose package was updated. */
  final Set<String> onFormerJava = new TreeSet<>();

  /** How often restart has started a service. */
  int starts;

  /** The damage that lasts; {@link Damage#REINSTALLED} until the new key is accepted. */
  final Set<Damage> faults = EnumSet.noneOf(Damage.class);

  /** Mount points whose server does not answer. */
  final Set<String> hanging = new TreeSet<>();

  private final SimulatedKafka kafka;
  private final Set<Resource> applied = new HashSet<>();
  DataRecord record = DataRecord.NONE;

  /** The resources that cannot be applied. */
  Predicate<Resource> fails = resource -> false;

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

  record State(
      Map<String, String> files,
      Set<Resource> applied,
      Set<String> running,
      Set<Damage> faults,
      DataRecord record) {}

  State state() {
    return new State(
        Map.copyOf(files), new HashSet<>(applied), Set.copyOf(running), Set.copyOf(faults), record);
  }

  void restore(State state) {
    reinstall();
    files.putAll(state.files());
    applied.addAll(state.applied());
    running.addAll(state.running());
    faults.addAll(state.faults());
    record = state.record();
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
        && disks().stream().noneMatch(this::isDead);
  }

  boolean canStartVoter() {
    String disk = kafka.voterData();
    return !isOff()
        && !faults.contains(Damage.REINSTALLED)
        && !has(Damage.DISK_FULL, disk)
        && !isDead(disk)
        && (!kafka.hasTopic() || !Set.of("myid").containsAll(list(disk)));
  }

  /** An unmounted disk shows no other damage. */
  private boolean has(Damage kind, String directory) {
    return faults.contains(kind.at(directory))
        && (kind == Damage.DISK_UNMOUNTED || !has(Damage.DISK_UNMOUNTED, directory));
  }

  private List<String> disks() {
    return List.of(LOGS, kafka.voterData());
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
          new SessionException(host(), FailureKind.HOST_KEY_CHANGED, "another key", "Compare it."));
    }
    return this;
  }

  private boolean isVisible(String path) {
    return disks().stream()
        .noneMatch(disk -> path.startsWith(disk + "/") && has(Damage.DISK_UNMOUNTED, disk));
  }

  List<String> list(String directory) {
    return files.subMap(directory + "/", true, directory + "0", false).keySet().stream()
        .filter(this::isVisible)
        .map(path -> path.substring(directory.length() + 1).split("/", 2)[0])
        .distinct()
        .toList();
  }

  private DirectoryState state(String path) {
    String mount = disks().contains(path) && !has(Damage.DISK_UNMOUNTED, path) ? path : "/";
    return new DirectoryState(
        new DirectoryState.FileSystemId(mount, "ext4", null),
        list(path).isEmpty() ? DirectoryState.Content.EMPTY : DirectoryState.Content.FILLED,
        2);
  }

  @Override
  public Facts gatherReadableFacts(List<? extends FactRequest<?>> requests) {
    synchronized (kafka) {
      FactsBuilder now = new FactsBuilder(host(), address).dataRecord(record.text());
      running.forEach(unit -> now.listener(PORTS.get(unit), unit));
      closed.forEach(unit -> now.listener(PORTS.get(unit) + 10_000, unit));
      for (FactRequest<?> request : requests) {
        if (request instanceof FactRequest.OfPath<?> ofPath) {
          read(ofPath, now);
        }
      }
      for (String disk : disks()) {
        if (!has(Damage.DISK_UNMOUNTED, disk)) {
          String device = disk.equals(LOGS) ? "/dev/vdb" : "/dev/vdc";
          now.mount(device, disk, "ext4", has(Damage.DISK_FULL, disk) ? 0 : 20L << 30);
        }
      }
      return now.build(requests);
    }
  }

  private boolean isDead(String path) {
    return !faults.isEmpty()
        && disks().stream()
            .anyMatch(disk -> PathFileSystem.isWithin(path, disk) && has(Damage.DISK_DEAD, disk));
  }

  private boolean isHanging(String path) {
    return hanging.stream().anyMatch(mount -> PathFileSystem.isWithin(path, mount));
  }

  /** The real agent would get an error, or wait for ever. */
  private void requireReadable(Object request) {
    if (faults.isEmpty() && hanging.isEmpty()) {
      return;
    }
    Stream.concat(hanging.stream(), disks().stream().filter(this::isDead))
        .filter(
            bad -> Pattern.compile("[=\\[ ]" + bad + "[/,\\]]").matcher(request.toString()).find())
        .forEach(bad -> kafka.violations.add(host() + " touched " + bad + " for " + request));
  }

  private static Object touchedBy(Resource resource) {
    return switch (resource) {
      case File file -> List.of(file.path());
      case User user -> user.data();
      case User.Reverted user -> user.owned();
      default -> resource instanceof RecordedData data ? data.declared() : resource;
    };
  }

  @Override
  public Condition gatherConditions(ConditionRequest request) {
    requireReadable(request);
    return super.gatherConditions(request);
  }

  private int pid() {
    return 100 + starts;
  }

  @Override
  public Answer send(NodeQuery<?> query) {
    requireReadable(query);
    if (query instanceof ServiceQuery.Log search) {
      return new LogEntries(
          log.stream()
              .filter(each -> search.texts().stream().anyMatch((" " + each.message())::contains))
              .toList());
    }
    return query instanceof NodeQuery.MainProcess ? new Answer.Numeric(pid()) : super.send(query);
  }

  private void read(FactRequest.OfPath<?> request, FactsBuilder into) {
    String path = request.path();
    if (isDead(path)) {
      into.unreadable(path, UnreadablePath.Cause.DEAD, "Input/output error");
    } else if (isHanging(path)) {
      into.unreadable(path, UnreadablePath.Cause.HANGING, "no answer within 15 s");
    } else if (request instanceof FactRequest.DataState) {
      into.data(path, state(path));
    } else if (request instanceof FactRequest.OutdatedReplicas outdated) {
      into.answer(outdated, new Fact.Names(path.equals(LOGS) ? outdatedReplicas : List.of()));
    } else if (files.containsKey(path) && isVisible(path)) {
      into.file(path, files.get(path));
    } else if (!list(path).isEmpty()) {
      into.directory(path, list(path).toArray(String[]::new));
    }
  }

  @Override
  public synchronized List<Observation> observe(List<Resource> resources) {
    synchronized (kafka) {
      return resources.stream().map(each -> new Observation(driftOf(each), 1, null)).toList();
    }
  }

  private Drift driftOf(Resource resource) {
    requireReadable(touchedBy(resource));
    boolean isSame;
    switch (resource) {
      case Service service -> {
        if (outdatedUnits.contains(service.unit())
            || (service.followsJava() && onFormerJava.contains(service.unit()))) {
          return Drift.of(Drift.RESTART, "old", "new");
        }
        return running.contains(service.unit())
                || (closed.contains(service.unit()) && service.hung() == null)
            ? Drift.NONE
            : Drift.of(Drift.RUNNING, "no", "yes");
      }
      case Service.ServiceRestarted restarted -> {
        if (!running.contains(restarted.unit())) {
          return Drift.of(Drift.RUNNING, "no", "yes");
        }
        return restarted.former() == pid() ? Drift.of(Drift.RESTART, "old", "new") : Drift.NONE;
      }
      case ServiceStopped stopped ->
          isSame = !running.contains(stopped.unit()) && !closed.contains(stopped.unit());
      case KafkaStorage storage ->
          isSame =
              storage.directories().stream()
                  .allMatch(each -> list(each).contains("meta.properties"));
      case File file -> {
        if (!files.containsKey(file.path())) {
          return Drift.of("present", "", "file");
        }
        isSame = file.content().equals(files.get(file.path()));
      }
      case KafkaResource _ -> isSame = kafka.stored.contains(stored(resource));
      default ->
          isSame =
              !(resource instanceof RecordedData)
                  && !SimulatedCopies.isMark(resource)
                  && applied.contains(resource);
    }
    return isSame ? Drift.NONE : Drift.of("content", "", "so");
  }

  @Override
  public void apply(List<Resource> resources, ResourceListener listener) {
    for (int i = 0; i < resources.size(); i++) {
      if (fails.test(resources.get(i))) {
        listener.done(i, Drift.NONE, 1, "Input/output error");
        return;
      }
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

  private static String stored(Resource resource) {
    return resource instanceof KafkaAccounts all ? all.rights().toString() : resource.id();
  }

  private void change(Resource resource) {
    applied.add(resource);
    onApplied.accept(resource);
    SimulatedCopies.change(this, resource);
    if (resource instanceof File file) {
      files.put(file.path(), file.content());
    } else if (resource instanceof Unit unit) {
      files.put(unit.startupFile(), unit.content());
    } else if (resource instanceof Service service) {
      start(service);

    } else if (resource instanceof ServiceStopped stopped) {
      stop(stopped.unit());
    } else if (resource instanceof Service.ServiceRestarted restarted) {
      starts++;
      running.add(restarted.unit());
      kafka.settle();
    } else if (resource instanceof Service.ServiceDisabled disabled) {
      stop(disabled.unit());
    } else if (resource instanceof KafkaStorage storage) {
      String id = Kafka4Install.lines(files.get(storage.config()), "node.id=");
      storage
          .directories()
          .forEach(each ->
              files.put(
                  each + "/meta.properties",
                  "version=1\ncluster.id="
                      + storage.clusterId()
                      + "\n"
                      + id.strip()
                      + "\ndirectory.id="
                      + SimulatedCopies.directoryId(id.replaceAll("\\D", ""))));
    } else if (resource instanceof RecordedData data) {
      record =
          data.appliedTo(
              record,
              data.declared().stream()
                  .map(each -> each.directory().path())
                  .collect(Collectors.toMap(path -> path, this::state)));
    } else if (resource instanceof KafkaResource) {
      kafka.stored.add(stored(resource));
    }
  }

  private void start(Service service) {
    String unit = service.unit();
    onFormerJava.remove(unit);
    closed.remove(unit);
    boolean lacksData =
        record.entries().stream()
            .anyMatch(each ->
                each.directory().unit().equals(unit)
                    && each.difference(state(each.path())).isPresent());
    String disk = unit.equals(kafka.voterUnit()) ? kafka.voterData() : LOGS;
    boolean cannotWrite =
        !unit.equals(Worker.UNIT) && (has(Damage.DISK_FULL, disk) || has(Damage.DISK_DEAD, disk));
    if (lacksData || cannotWrite) {
      return;
    }
    service.inputs().stream()
        .filter(files::containsKey)
        .forEach(path -> files.put(service.record() + path, files.get(path)));
    if (unit.equals(Broker.UNIT)) {
      files.putIfAbsent(LOGS + "/meta.properties", "version=0\nbroker.id=" + brokerId);
    } else if (unit.equals(kafka.voterUnit())) {
      String log =
          unit.equals(ZooKeeper.UNIT)
              ? "/version-2/log.1"
              : "/__cluster_metadata-0/" + "0".repeat(20) + ".log";
      if (files.putIfAbsent(disk + log, "") == null) {
        kafka.joinEmpty(this);
      }
    }
    running.add(unit);
    kafka.settle();
  }

  void stop(String unit) {
    running.remove(unit);
    closed.remove(unit);
    kafka.settle();
  }
}
