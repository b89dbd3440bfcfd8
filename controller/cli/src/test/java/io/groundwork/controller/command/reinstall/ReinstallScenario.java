package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.MachineLayout;
import io.groundwork.agent.node.MachineLayout.DataLocation;
import io.groundwork.agent.node.MachineLayout.KeptFileSystem;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.User;
import io.groundwork.controller.command.reboot.FakeMachine;
import io.groundwork.controller.command.reinstall.ReinstallOptions.RoundChoice;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureKind;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.session.SessionException.HostKeyException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The brokers a, b and c, each with a data disk, and a program that gives them new systems. */
@Timeout(60)
abstract class ReinstallScenario implements HostKeys {
  static final List<String> HOSTS = List.of("a", "b", "c");
  static final Service BROKER = RunScenario.service("broker");
  static final String DATA = "/data/broker";
  static final KeptFileSystem DISK =
      new KeptFileSystem(
          "/data", "u1", "xfs", "noatime,nobarrier", 5_000_000, false, List.of(), null);
  static final DataLocation KEPT =
      new DataLocation(
          DATA, "/data", true, null, new NodeView.Account("broker", 996, 994), null, null);

  final RunScenario scenario = new RunScenario();
  final Map<String, FakeMachine> machines = new TreeMap<>();
  final Map<String, String> known = new ConcurrentHashMap<>();
  final Map<String, String> presented = new ConcurrentHashMap<>();
  final Map<String, String> given = new TreeMap<>();
  final List<Map<String, String>> calls = new ArrayList<>();
  final List<Resource> applied = new CopyOnWriteArrayList<>();
  final FakeComponent broker = scenario.component("broker", "cluster");
  @TempDir Path folder;
  String operator = "ann";
  boolean again;
  final AtomicInteger keyScans = new AtomicInteger();
  Consumer<String> onLogin = host -> {};
  UserConsent consent = UserConsent.GIVEN;
  Function<String, Optional<String>> program = this::replaceSystem;

  ReinstallScenario() {
    for (String host : HOSTS) {
      FakeMachine machine = new FakeMachine(scenario.host(host, "broker"), scenario.journal);
      machines.put(host, machine);
      machine.run(BROKER);
      layOut(host, DISK, KEPT, 3);
      dataIs(host, "/data", Content.FILLED);
      machine.node.diskContents = "DEVNAME=/dev/sdb\nTYPE=xfs\nUUID=u1\n";
      machine.node.onApplied = machine.node.onApplied.andThen(applied::add);
      machine.node.afterApplying.put("disk /data", node -> dataIs(host, "/data", Content.FILLED));
      presented.put(host, fingerprint(host, 0));
    }
    known.putAll(presented);
    broker.dataDirectories.add(DATA);
    scenario.phase(
        broker, "Prepare", new User("broker", "broker", "/var/lib/broker", List.of(DATA)));
    scenario.phase(
        broker,
        "Start",
        false,
        (hosts, queries) -> hosts,
        List.of(scenario.open("broker", "in sync", null)),
        BROKER);
  }

  void layOut(String host, KeptFileSystem disk, DataLocation data, int processor) {
    machines.get(host).layout =
        new MachineLayout(
            List.of("/dev/disk/by-id/wwn-1"),
            List.of("/dev/disk/by-id/wwn-2"),
            List.of(),
            List.of(disk),
            List.of(data),
            processor);
  }

  void dataIs(String host, String mount, Content content) {
    node(host)
        .facts
        .data(
            DATA,
            new DirectoryState(new DirectoryState.FileSystemId(mount, "xfs", null), content, 7));
  }

  FakeSession node(String host) {
    return machines.get(host).node;
  }

  Optional<String> replaceSystem(String host) {
    scenario.journal.add(host + " is reinstalled");
    node(host).facts.machineId("new-" + calls.size()).wipe("/var/lib/groundwork");
    machines.get(host).stop(BROKER.unit());
    node(host).differs(new ExistingDisk("UUID=u1", "/data", "noatime,nofail", null), "mounted");
    dataIs(host, "/", Content.MISSING);
    presented.put(host, fingerprint(host, calls.size()));
    try {
      Files.writeString(
          Path.of(calls.get(calls.size() - 1).get("GROUNDWORK_HOST_KEY_FILE")),
          presented.get(host) + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Optional.empty();
  }

  /** Lets the program do something more after it has replaced the system. */
  void afterReplacing(Consumer<String> more) {
    program =
        host -> {
          Optional<String> result = replaceSystem(host);
          more.accept(host);
          return result;
        };
  }

  int reinstall() {
    return run((environment, timeout, cancellation) -> {
      calls.add(environment);
      return program.apply(environment.get("GROUNDWORK_HOST"));
    });
  }

  int survey() {
    return run(null);
  }

  int abandon() {
    return run(null, RoundChoice.ABANDON);
  }

  private int run(@Nullable Installer installer) {
    return run(installer, again ? RoundChoice.AGAIN : RoundChoice.CONTINUE);
  }

  private int run(@Nullable Installer installer, RoundChoice choice) {
    scenario.exit = new ExitCodes(installer == null ? ExitCodes.WOULD_CHANGE : ExitCodes.FAILED);
    scenario.events.clear();
    scenario.forgetCancellation();
    Operation operation =
        new ReinstallOperation(
            new ReinstallOptions(
                installer,
                Duration.ofMinutes(5),
                choice,
                installer == null ? folder.toString() : null,
                consent),
            new NewHostKeys(this, given, folder.resolve(operator)));
    scenario.run(context -> operation.run(context.withConnector(this::login)));
    return scenario.exit();
  }

  private Session login(Host host) {
    if (!known.get(host.name()).equals(presented.get(host.name()))) {
      throw new HostKeyException(
          host.name(), new SessionException(host.name(), FailureKind.HOST_KEY_CHANGED, "", ""));
    }
    onLogin.accept(host.name());
    return node(host.name()).open();
  }

  List<String> calledFor() {
    return calls.stream().map(each -> each.get("GROUNDWORK_HOST")).toList();
  }

  String output() {
    return scenario.events.stream()
        .filter(each ->
            each instanceof Event.Note
                || each instanceof Event.Finding
                || each instanceof Event.Failed)
        .toList()
        .toString();
  }

  boolean serves(String host) {
    return !node(host).drift.containsKey(BROKER.id());
  }

  static String fingerprint(String host, int system) {
    return "SHA256:" + host.repeat(42) + system;
  }

  @Override
  public HostKeys.Comparison compare(Host host) {
    keyScans.incrementAndGet();
    var old = List.of(new HostKeys.Key("ssh-ed25519", "", known.get(host.name())));
    var now = List.of(new HostKeys.Key("ssh-ed25519", "", presented.get(host.name())));
    return new HostKeys.Comparison(host.address(), folder, old, now, old.equals(now));
  }

  @Override
  public Optional<Path> accept(Host host, HostKeys.Key key) {
    known.put(host.name(), key.fingerprint());
    return Optional.empty();
  }
}
