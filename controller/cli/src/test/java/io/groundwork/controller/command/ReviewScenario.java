package io.groundwork.controller.command;

import static io.groundwork.controller.engine.RunScenario.archive;
import static io.groundwork.controller.engine.RunScenario.file;
import static io.groundwork.controller.engine.RunScenario.service;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.BackupFile;
import io.groundwork.controller.command.connector.RemoveConnectorOperation;
import io.groundwork.controller.command.connector.RestartConnectorOperation;
import io.groundwork.controller.command.mirror.FailoverOperation;
import io.groundwork.controller.command.mirror.RemoveMirrorOperation;
import io.groundwork.controller.command.reboot.FakeMachine;
import io.groundwork.controller.command.reboot.RebootOperation;
import io.groundwork.controller.command.reboot.RebootOptions;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.rebuild.RebuildOperation.RebuildOptions;
import io.groundwork.controller.command.recover.RecoverOperation;
import io.groundwork.controller.command.recover.RecoverOptions;
import io.groundwork.controller.command.reinstall.Installer;
import io.groundwork.controller.command.reinstall.NewHostKeys;
import io.groundwork.controller.command.reinstall.ReinstallOperation;
import io.groundwork.controller.command.reinstall.ReinstallOptions;
import io.groundwork.controller.command.reinstall.ReinstallOptions.RoundChoice;
import io.groundwork.controller.command.remove.DataDeletionConsent;
import io.groundwork.controller.command.remove.RemoveOperation;
import io.groundwork.controller.command.remove.RemoveOperation.RemoveOptions;
import io.groundwork.controller.command.remove.RemoveTopicOperation;
import io.groundwork.controller.command.reset.ResetOperation;
import io.groundwork.controller.command.restore.DefinitionRestore;
import io.groundwork.controller.command.restore.EtcdRestoreOperation;
import io.groundwork.controller.command.restore.GivenHostKeys;
import io.groundwork.controller.command.restore.RestoreOptions;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Secret;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * The hosts a, b and c with a keeper and a broker each, on which every command has something to do:
 * a file differs that no service reads, and the keeper on c is stopped.
 */
final class ReviewScenario {
  static final Archive RUNTIME = archive("/opt/runtime");
  static final Archive PROGRAM = archive("/opt/keeper");
  static final Service KEEPER = service("keeper");
  static final Service BROKER = service("broker");
  static final String DATA = "/data/keeper";
  private static final File NOTES = file("/etc/notes");

  final RunScenario run = new RunScenario();
  final Map<String, FakeMachine> machines = new LinkedHashMap<>();
  final List<Finding> withoutData = new ArrayList<>();
  final List<Finding> risks = new ArrayList<>();
  final List<String> questions = new ArrayList<>();
  final List<Resource> applied = new CopyOnWriteArrayList<>();
  final FakeComponent keeper;
  boolean dryRun;
  boolean goesBack;
  boolean deletesData;
  Set<String> lost = Set.of();

  ReviewScenario() {
    for (String host : List.of("a", "b", "c")) {
      FakeMachine machine =
          new FakeMachine(run.host(host, "runtime", "keeper", "broker"), run.journal);
      machine.run(KEEPER);
      machine.run(BROKER);
      machine.node.differs(NOTES, "content", "color=red\nsize=1", "color=blue\nsize=1");
      machine.node.differs(new File.Reverted(NOTES.path(), ""), "present");
      Function<NodeQuery<?>, Answer> own = machine.node.answers;
      machine.node.answers =
          query ->
              query instanceof NodeQuery.Connect
                  ? new Answer.Failure("No route to host", false, SystemError.NO_ROUTE)
                  : own.apply(query);
      machine.node.onApplied = machine.node.onApplied.andThen(applied::add);
      machines.put(host, machine);
    }
    machines.get("c").stop(KEEPER.unit());
    run.phase(run.component("runtime", null), "Unpack", RUNTIME);
    keeper = run.component("keeper", "cluster");
    keeper.needs.add("runtime");
    keeper.dataDirectories.add(DATA);
    keeper.rebuildGate = run.open("keeper", "between stages", null);
    run.phase(keeper, "Prepare", PROGRAM, NOTES);
    run.phase(keeper, "Start", false, policy(), List.of(), KEEPER);
    run.phase(run.component("broker", "cluster"), "Start", false, policy(), List.of(), BROKER);
  }

  private RollingRestartPolicy policy() {
    return new RollingRestartPolicy() {
      @Override
      public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
        return hosts;
      }

      @Override
      public List<Finding> membersWithoutData(
          List<String> starting, List<String> restarting, NodeQueries nodeQueries) {
        return withoutData;
      }

      @Override
      public List<Finding> availabilityRisks(List<String> hosts, NodeQueries nodeQueries) {
        return risks;
      }
    };
  }

  FakeSession node(String host) {
    return run.nodes.get(host);
  }

  /** Gives every host the record of a cluster. */
  void record(String cluster, Map<String, List<String>> marks) {
    run.nodes.forEach((host, node) ->
        node.facts.file(
            ClusterRecord.REQUEST,
            new ClusterRecord(cluster, host + ".test", marks).file().content()));
  }

  /** Gives every host the record of these hosts, which have all roles. */
  void recordHosts(String... names) {
    List<InstalledHost> all =
        Stream.of(names)
            .map(name ->
                new InstalledHost(
                    name,
                    name + ".test",
                    List.of("broker", "keeper", "runtime"),
                    Map.of("keeper.directories", List.of(DATA))))
            .toList();
    String text = new InstalledHosts(1, all).file().content();
    run.nodes.values().forEach(node -> node.facts.file(InstalledHosts.REQUEST, text));
  }

  /** Records further members of the cluster on a host, which the inventory does not know. */
  void recordRoles(String host, String... roles) {
    Stream.of(roles).forEach(role -> run.component(role, "cluster"));
    InstalledHost installed = new InstalledHost(host, host + ".test", List.of(roles), Map.of());
    node(host)
        .facts
        .file(InstalledHosts.REQUEST, new InstalledHosts(1, List.of(installed)).file().content());
  }

  /** Makes the keeper an adopted one, with its members on a, b and c in these stages. */
  void adopt(FormerMember.Stage... stages) {
    keeper.takeovers.clear();
    keeper.takeovers.add(
        new TakeoverTarget(KEEPER.unit(), TakeoverTarget.Role.BROKER, List.of(DATA)));
    for (int i = 0; i < stages.length; i++) {
      FakeSession node = node("abc".substring(i, i + 1));
      node.facts.former(
          KEEPER.unit(), stages[i], FormerProcessBuilder.kafka("1", "log.dirs=" + DATA).build());
      if (stages[i] == FormerMember.Stage.TAKEN_OVER) {
        node.facts.file(ServiceStartRecord.path(KEEPER.unit()), "[Service]");
        node.differs(new HandBack(KEEPER.unit()), "restart");
      }
    }
  }

  /** Runs a command. Those that talk to Kafka end after the review, because there is none. */
  void run(ChangingCommand command) {
    try {
      run.run(operation(command));
    } catch (InvalidInputException e) {
      run.events.add(e.failure());
    }
  }

  private Operation operation(ChangingCommand command) {
    UserConsent consent = questions::add;
    String[] flags = dryRun ? new String[] {"--dry-run"} : new String[0];
    DataDeletionConsent deletion = deletesData ? new DataDeletionConsent("c", text -> "") : null;
    return switch (command) {
      case INSTALL ->
          dryRun
              ? new PlanCommand()
              : CommandLine.populateCommand(
                  new InstallCommand(consent), goesBack ? new String[] {"--go-back"} : flags);
      case RESTART -> CommandLine.populateCommand(new RestartCommand(), flags);
      case START -> new StartCommand();
      case STOP -> CommandLine.populateCommand(new StopCommand(), flags);
      case REBOOT ->
          new RebootOperation(
              new RebootOptions(null, false, Duration.ofMinutes(1), dryRun, consent));
      case REINSTALL -> reinstall(consent);
      case REBALANCE ->
          new RebalanceOperation(
              new RebalanceOperation.RebalanceOptions(
                  1, RebalanceOperation.Measure.replicas, dryRun, consent));
      case REMOVE_HOST ->
          new RemoveOperation(new RemoveOptions("c", 1, dryRun, deletion, consent)).losing(lost);
      case REMOVE_DEAD_HOST ->
          RemoveOperation.ofDeadHost(
              new RemoveOptions("c", 1, dryRun, null, consent), host -> Optional.empty());
      case REMOVE_MIRROR -> new RemoveMirrorOperation("prod", dryRun, consent);
      case FAILOVER ->
          new FailoverOperation("prod", MirrorRecord.Failover.Kind.PLANNED, dryRun, consent);
      case REMOVE_TOPIC -> new RemoveTopicOperation("orders", dryRun, consent);
      case REMOVE_CONNECTOR -> new RemoveConnectorOperation("shop", dryRun, consent);
      case RESTART_CONNECTOR -> new RestartConnectorOperation("shop", dryRun, consent);
      case REBUILD ->
          new RebuildOperation(
              new RebuildOptions(
                  "c",
                  FakeHostKeys.NEW,
                  deletesData ? Set.of("orders") : lost,
                  Set.of(),
                  dryRun,
                  consent),
              trustedKeys());
      case RECOVER ->
          new RecoverOperation(
              new RecoverOptions(
                  Set.of(),
                  deletesData ? Set.of("orders") : lost,
                  Map.of(),
                  Set.of(),
                  dryRun,
                  consent),
              trustedKeys());
      case RESTORE -> new DefinitionRestore(restoreOptions(consent), null);
      case RESTORE_ETCD ->
          new EtcdRestoreOperation(
              restoreOptions(consent),
              new BackupFile(Path.of("backup"), new Secret("")),
              new GivenHostKeys(Map.of(), trustedKeys()),
              Set.of());
      case RESET ->
          new ResetOperation(!dryRun, deletesData ? "test" : null, true, consent).losing(lost);
      case HAND_BACK -> new ResetOperation(!dryRun, null, true, consent);
    };
  }

  private RestoreOptions restoreOptions(UserConsent consent) {
    return new RestoreOptions(
        new Backup("test", Instant.EPOCH, "", Backup.Folder.NONE, null, null, List.of(), List.of()),
        dryRun,
        consent);
  }

  static FakeHostKeys trustedKeys() {
    FakeHostKeys keys = new FakeHostKeys();
    keys.known = FakeHostKeys.NEW;
    return keys;
  }

  /** Returns the errors that were reported, each as one text. */
  List<String> errors() {
    return run.events(Event.class).stream()
        .filter(RunContext::isError)
        .map(Event::toString)
        .toList();
  }

  List<String> changes() {
    return run.journal.of(" apply ");
  }

  private Operation reinstall(UserConsent consent) {
    FakeHostKeys kept = new FakeHostKeys();
    kept.known = FakeHostKeys.NEW;
    Installer installer =
        (environment, timeout, cancellation) -> {
          String host = environment.get("GROUNDWORK_HOST");
          node(host).facts.machineId("new-" + host);
          return Optional.empty();
        };
    return new ReinstallOperation(
        new ReinstallOptions(
            dryRun ? null : installer, Duration.ofMinutes(1), RoundChoice.CONTINUE, null, consent),
        new NewHostKeys(kept, Map.of(), run.cache));
  }
}
