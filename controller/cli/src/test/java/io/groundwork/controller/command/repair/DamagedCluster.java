package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.StartCommand;
import io.groundwork.controller.command.StopCommand;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.component.kafka.cluster.Broker;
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
import io.groundwork.controller.session.HostKeys;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** Runs the real commands and components on simulated hosts, which it installs first. */
final class DamagedCluster extends DamagedHosts implements HostKeys {
  private static final Map<List<Object>, DamagedCluster> INSTALLED = new HashMap<>();

  final PlanContextBuilder inventory;
  final SimulatedKafka kafka;
  final RunScenario scenario;

  enum Mode {
    KRAFT,
    ZOOKEEPER
  }

  private DamagedCluster(Mode mode, int size) {
    inventory = mode == Mode.KRAFT ? PlanContextBuilder.kafka4() : PlanContextBuilder.nodes(size);
    for (int number = inventory.hosts().size() + 1; number <= size; number++) {
      inventory.addKafka4Node(number, "[kafka, kafka-controller]");
    }
    kafka = new SimulatedKafka(mode == Mode.KRAFT);
    scenario = new RunScenario(inventory);
    inventory
        .hosts()
        .forEach(name -> kafka.hosts.add(new SimulatedHost(inventory.host(name), kafka)));
    kafka.hosts.forEach(host -> scenario.nodes.put(host.host(), host));
  }

  /**
   * Returns a running cluster with a filled topic. Each kind is installed once, and then copied.
   */
  static synchronized DamagedCluster installed(Mode mode, int size) {
    DamagedCluster original =
        INSTALLED.computeIfAbsent(
            List.of(mode, size),
            kind -> {
              DamagedCluster bare = new DamagedCluster(mode, size);
              bare.expect(0, "install");
              return bare;
            });
    DamagedCluster copy = new DamagedCluster(mode, size);
    copy.kafka.hosts.forEach(each -> each.copy(original.host(each.host())));
    copy.kafka.stored.addAll(original.kafka.stored);
    copy.kafka.createTopic();
    return copy;
  }

  SimulatedHost host(String name) {
    return (SimulatedHost) scenario.nodes.get(name);
  }

  List<String> running(String unit) {
    return inventory.hosts().stream().filter(name -> host(name).running.contains(unit)).toList();
  }

  /** Follows the advice until all replicas are in sync, with the messages of the best survivor. */
  void repair(String command) {
    kafka.isWrittenTo = false;
    long survived = IntStream.range(0, 3).mapToLong(kafka::messages).max().orElseThrow();
    reach(command);
    assertThat(survived).isPositive();
    assertThat(kafka.inSync())
        .as(journal())
        .map(kafka::messages)
        .containsExactly(survived, survived, survived);
    assertThat(kafka.hosts).as(journal()).allMatch(host -> host.running.size() == 2);
  }

  @Override
  protected void inflict(String name, Damage damage) {
    SimulatedHost host = host(name);
    if (damage.erasesHost()) {
      host.reinstall();
    } else if (damage.erasesReplicas()) {
      host.erase(SimulatedHost.LOGS);
    }
    host.faults.add(damage);
    if (host.isOff()) {
      host.running.clear();
    }
    host.stop(Broker.UNIT);
  }

  @Override
  protected void mend(String name, Damage damage) {
    host(name).faults.remove(damage);
    if (damage == Damage.MACHINE_DOWN) {
      host(name).boot();
    } else if (damage == Damage.DISK_DEAD) {
      host(name).faults.remove(Damage.DISK_FULL);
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
    scenario.events.clear();
    scenario.forgetCancellation();
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    scenario.limit = values(command, "--limit");
    scenario.only = values(command, "--only");
    boolean startsMajority =
        Set.of("start", "install").contains(command.get(0))
            && kafka.hosts.stream()
                    .filter(each -> kafka.voters().contains(each) || isChangeable(each))
                    .count()
                > kafka.hosts.size() / 2;
    kafka.isMajorityStarting =
        () -> startsMajority && !scenario.events(Event.GateWaiting.class).isEmpty();
    scenario.run(operation(command));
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

  private boolean isChangeable(SimulatedHost host) {
    return host.isUsable() && (scenario.limit.isEmpty() || scenario.limit.contains(host.host()));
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
      case "stop" -> CommandLine.populateCommand(new StopCommand(), "--yes");
      case "rebuild" ->
          new RebuildOperation(
              new RebuildOperation.RebuildOptions(
                  values(command, "--host").get(0),
                  values(command, "--host-key").stream().findFirst().orElse(null),
                  Set.copyOf(values(command, "--lose")),
                  false,
                  UserConsent.GIVEN),
              this);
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
