package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.command.RestartCommand;
import io.groundwork.controller.command.StartCommand;
import io.groundwork.controller.command.StopCommand;
import io.groundwork.controller.command.VerifyCommand;
import io.groundwork.controller.command.reboot.RebootOperation;
import io.groundwork.controller.command.reboot.RebootOptions;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.recover.RecoverOperation;
import io.groundwork.controller.command.recover.RecoverOptions;
import io.groundwork.controller.command.remove.RemoveOperation;
import io.groundwork.controller.command.status.StatusOperation;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.fixture.DamagedHosts;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Runs the real commands and components on simulated hosts, which it installs first. */
final class DamagedCluster extends DamagedHosts implements HostKeys {
  private static final Map<Shape, DamagedCluster> INSTALLED = new HashMap<>();

  final PlanContextBuilder inventory;
  final SimulatedKafka kafka;
  final RunScenario scenario;
  private final @Nullable Results results;

  enum Mode {
    KRAFT,
    ZOOKEEPER
  }

  /**
   * A kind of cluster.
   *
   * @param voters the number of hosts that also have a controller or ZooKeeper member
   * @param settings values in the inventory, by path
   */
  record Shape(Mode mode, int size, int voters, Map<String, String> settings) {}

  private static PlanContextBuilder inventory(Shape shape) {
    PlanContextBuilder inventory =
        shape.mode() == Mode.KRAFT
            ? PlanContextBuilder.kafka4()
            : PlanContextBuilder.nodes(shape.voters());
    for (int number = inventory.hosts().size() + 1; number <= shape.size(); number++) {
      inventory.addKafka4Node(
          number, number > shape.voters() ? "[kafka]" : "[kafka, kafka-controller]");
    }
    shape.settings().forEach(inventory::set);
    if (shape.settings().containsKey("/components/kafka/combined")) {
      inventory.remove("/components/kafka-controller");
      for (int i = 1; i <= shape.size(); i++) {
        inventory
            .set("/hosts/node" + i + "/roles", "[kafka]")
            .remove("/hosts/node" + i + "/kafka-controller");
      }
    }
    return inventory;
  }

  private DamagedCluster(Shape shape, PlanContextBuilder inventory, @Nullable Results results) {
    this.inventory = inventory;
    this.results = results;
    kafka = new SimulatedKafka(shape.mode() == Mode.KRAFT);
    scenario = new RunScenario(inventory);
    inventory
        .hosts()
        .forEach(name -> kafka.hosts.add(new SimulatedHost(inventory.host(name), kafka)));
    kafka.hosts.forEach(host -> scenario.nodes.put(host.host(), host));
    kafka.quorum.addAll(kafka.hosts.subList(0, shape.voters()));
    kafka.isCombined = Controllers.isCombined(inventory.host("node1"));
    kafka.isStatic = Broker.settings(inventory.host("node1")).adopted();
    if (kafka.isStatic) {
      kafka.quorum.forEach(host -> SimulatedCopies.formatStatic(kafka, host));
    }
  }

  static DamagedCluster installed(Mode mode, int size) {
    return installed(new Shape(mode, size, size, Map.of()));
  }

  static DamagedCluster installed(Shape shape) {
    return installed(shape, null);
  }

  /**
   * Returns a running cluster with a filled topic. Each kind is installed once, and then copied.
   *
   * @param results with these, no command runs twice in the same state, and the inventory is shared
   */
  static synchronized DamagedCluster installed(Shape shape, @Nullable Results results) {
    DamagedCluster original =
        INSTALLED.computeIfAbsent(
            shape,
            kind -> {
              DamagedCluster bare = new DamagedCluster(shape, inventory(shape), null);
              // No process runs that install could take over.
              bare.expect(0, bare.kafka.isStatic ? "recover" : "install");
              return bare;
            });
    DamagedCluster copy =
        new DamagedCluster(shape, results == null ? inventory(shape) : original.inventory, results);
    copy.restore(original.state());
    copy.kafka.createTopic();
    return copy;
  }

  private record State(List<SimulatedHost.State> hosts, SimulatedKafka.State kafka) {}

  private State state() {
    return new State(kafka.hosts.stream().map(SimulatedHost::state).toList(), kafka.state());
  }

  private void restore(State state) {
    for (int i = 0; i < kafka.hosts.size(); i++) {
      kafka.hosts.get(i).restore(state.hosts().get(i));
    }
    kafka.restore(state.kafka());
  }

  /** The results of commands, by the state in which they ran, for clusters with one inventory. */
  static final class Results {
    private record Result(Ending ending, List<Event> problems, State after) {}

    private final Map<List<Object>, Result> known = new HashMap<>();
  }

  SimulatedHost host(String name) {
    return (SimulatedHost) scenario.nodes.get(name);
  }

  List<String> running(String unit) {
    return inventory.hosts().stream().filter(name -> host(name).running.contains(unit)).toList();
  }

  /** Follows the advice until all replicas are in sync, with the messages of the best survivor. */
  void repair(String command) {
    kafka.stopProducers();
    long survived = IntStream.range(0, 3).mapToLong(kafka::messages).max().orElseThrow();
    reach(command);
    assertThat(survived).isPositive();
    assertThat(kafka.inSync())
        .as(journal())
        .map(kafka::messages)
        .containsExactly(survived, survived, survived);
    assertThat(kafka.hosts)
        .as(journal())
        .allMatch(host -> host.running.size() == inventory.host(host.host()).roles().size());
  }

  @Override
  protected void inflict(String name, Damage damage) {
    SimulatedHost host = host(name);
    if (damage.erasesHost()) {
      host.reinstall();
    } else if (damage.erasesReplicas()) {
      host.erase(SimulatedHost.LOGS);
    } else if (damage.erasesVoter()) {
      host.erase(kafka.voterData());
    }
    host.faults.add(damage);
    if (host.isOff()) {
      host.running.clear();
    }
    host.stop(damage.hitsVoter() ? kafka.voterUnit() : Broker.UNIT);
  }

  @Override
  protected void mend(String name, Damage damage) {
    host(name).faults.remove(damage);
    if (damage == Damage.MACHINE_DOWN) {
      host(name).boot();
    } else if (damage.kind() == Damage.DISK_DEAD) {
      host(name).faults.remove(damage.hitsVoter() ? Damage.VOTER_DISK_FULL : Damage.DISK_FULL);
    }
  }

  @Override
  protected void stopUnit(String name, String unit) {
    host(name).stop(unit);
  }

  @Override
  protected String fingerprint(String name) {
    return FakeHostKeys.NEW;
  }

  @Override
  public Comparison compare(Host host) {
    host(host.name()).requireOn();
    FakeHostKeys keys = new FakeHostKeys();
    if (!host(host.name()).faults.contains(Damage.REINSTALLED)) {
      keys.known = FakeHostKeys.NEW;
    }
    return keys.compare(host);
  }

  @Override
  public Optional<Path> accept(Host host, HostKeys.Key key) {
    host(host.name()).faults.remove(Damage.REINSTALLED);
    return Optional.empty();
  }

  @Override
  protected Ending execute(List<String> command) {
    if (results == null) {
      return simulate(command);
    }
    Results.Result result =
        results.known.computeIfAbsent(
            List.of(command, state()),
            key -> new Results.Result(simulate(command), problems(), state()));
    scenario.events.clear();
    scenario.events.addAll(result.problems());
    restore(result.after());
    return result.ending();
  }

  /**
   * Runs a command line. With shared results, the scenario then has only its problems as events.
   */
  int exit(String commandLine) {
    return run(List.of(commandLine.split(" "))).exit();
  }

  private List<Event> problems() {
    return scenario.events(Event.class).stream()
        .filter(event ->
            event instanceof Event.Failed
                || (event instanceof Finding found && found.advice() != null))
        .toList();
  }

  private Ending simulate(List<String> command) {
    scenario.events.clear();
    scenario.forgetCancellation();
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    scenario.limit = values(command, "--limit");
    scenario.only = values(command, "--only");
    boolean startsVoters = Set.of("start", "install", "recover").contains(command.get(0));
    kafka.isMajorityStarting = () -> startsVoters && canStartMajority() && hasGateWaited();
    scenario.run(operation(command));
    assertThat(kafka.violations).as("%s\n%s", command, journal()).isEmpty();
    List<Offer> offers = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (Event event : scenario.events(Event.class)) {
      Offer offer = offer(event);
      if (offer != null) {
        offers.add(offer);
        problems.add(event.toString());
      }
    }
    offers.removeIf(each -> each.advice() == null);
    return new Ending(command, scenario.exit(), offers, String.join("\n", problems));
  }

  /** The answer changes during a run, because recover gives the empty voters a copy. */
  private boolean canStartMajority() {
    return kafka.quorum.stream()
            .filter(each -> kafka.voters().contains(each) || isChangeable(each))
            .count()
        > kafka.quorum.size() / 2;
  }

  private boolean hasGateWaited() {
    return !scenario.events(Event.GateWaiting.class).isEmpty();
  }

  private boolean isChangeable(SimulatedHost host) {
    return host.canStartVoter()
        && (scenario.only.isEmpty()
            || scenario.only.contains(kafka.voterUnit().replace(".service", "")))
        && (scenario.limit.isEmpty() || scenario.limit.contains(host.host()));
  }

  private static @Nullable Offer offer(Event event) {
    if (event instanceof Event.Failed failed) {
      return new Offer(failed.host(), failed.advice());
    } else if (event instanceof Finding finding && RunContext.isError(finding)) {
      return new Offer(finding.host(), finding.advice());
    }
    return event instanceof Event.GateChecked gate && gate.why() != null
        ? new Offer(gate.host(), gate.advice())
        : null;
  }

  private Operation operation(List<String> command) {
    return switch (command.get(0)) {
      case "install" -> new InstallCommand();
      case "start" -> CommandLine.populateCommand(new StartCommand(), "--yes");
      case "restart" -> CommandLine.populateCommand(new RestartCommand(), "--yes");
      case "status" -> new StatusOperation(false, new RunLogs(Path.of("/nonexistent")));
      case "plan" -> new PlanCommand();
      case "verify" -> new VerifyCommand();
      case "stop" -> CommandLine.populateCommand(new StopCommand(), "--yes");
      case "reboot" ->
          new RebootOperation(
              new RebootOptions(
                  null,
                  false,
                  Duration.ofMinutes(1),
                  command.contains("--dry-run"),
                  UserConsent.GIVEN));
      case "rebuild" ->
          new RebuildOperation(
              new RebuildOperation.RebuildOptions(
                  values(command, "--host").get(0),
                  values(command, "--host-key").stream().findFirst().orElse(null),
                  Set.copyOf(values(command, "--lose")),
                  Set.of(),
                  false,
                  UserConsent.GIVEN),
              this);
      case "recover" ->
          new RecoverOperation(
              new RecoverOptions(
                  Set.copyOf(values(command, "--gone")),
                  Set.copyOf(values(command, "--lose")),
                  values(command, "--host-key").stream()
                      .map(each -> each.split("=", 2))
                      .collect(Collectors.toMap(each -> each[0], each -> each[1])),
                  Set.of(),
                  command.contains("--dry-run"),
                  UserConsent.GIVEN),
              this);
      case "remove" -> {
        var options =
            new RemoveOperation.RemoveOptions(
                values(command, "--host").get(0), 1 << 20, false, null, UserConsent.GIVEN);
        yield command.contains("--gone")
            ? RemoveOperation.ofDeadHost(options, gone -> Optional.empty())
            : new RemoveOperation(options)
                .onlyRole(values(command, "--role").stream().findFirst().orElse(null));
      }
      default -> throw new AssertionError("not simulated: " + command + "\n" + journal());
    };
  }

  private static List<String> values(List<String> command, String option) {
    return IntStream.range(1, command.size())
        .filter(at -> command.get(at - 1).equals(option))
        .mapToObj(command::get)
        .flatMap(value -> Stream.of(value.split(",")))
        .toList();
  }
}
