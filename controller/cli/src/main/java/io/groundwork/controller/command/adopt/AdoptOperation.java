package io.groundwork.controller.command.adopt;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.controller.command.init.NamedHosts;
import io.groundwork.controller.command.init.PortablePaths;
import io.groundwork.controller.command.init.StarterArchives;
import io.groundwork.controller.command.init.SudoPassword;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.adoption.AdoptionFindings;
import io.groundwork.controller.component.kafka.adoption.FormerHost;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.preflight.VulnerabilityCheck;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Connects to the machines, finds their processes, writes the inventory, and validates it.
 *
 * @param isSharedAccepted whether ZooKeeper may hold the data of other programs
 */
public record AdoptOperation(
    NamedHosts named,
    SudoPassword sudo,
    OutputFiles files,
    StarterArchives archives,
    boolean isSharedAccepted)
    implements Operation {
  private static final int SEARCH_MILLIS = 60_000;

  /**
   * Returns an inventory that only says how to log in.
   *
   * @throws InvalidInputException if the hosts cannot stand in one inventory
   */
  public Inventory logins(List<ComponentSchema> schemas) {
    return named.logins("adopt", sudo, schemas);
  }

  private static List<Problem> errors(LoadResult read) {
    return read.problems().stream().filter(p -> p.severity() == Problem.Severity.ERROR).toList();
  }

  @Override
  public void run(RunContext context) {
    EventSink events = context.runInputs().events();
    PlanContext reached = new ClusterReader(context).read(Access.READ);
    if (!reached.unreachable().isEmpty()) {
      throw new RunAbortedException("not all hosts can be reached");
    }
    List<FormerHost> hosts =
        HostExecutor.awaitAll(
            named.hosts().stream()
                .map(host -> context.executor().start(() -> survey(context, reached, host)))
                .toList());
    AdoptionFindings findings = new AdoptionFindings(events);
    InventoryDraft draft =
        new Adoption(context.sessionPool(), archives, files, findings)
            .describe(FormerHost.withOwnNames(hosts), isSharedAccepted);
    context.throwIfCancelled();
    List<String> ssh =
        named.sshWithKnownKeys().stream()
            .map(PortablePaths.of(files.inventory())::rewrite)
            .toList();
    files.write(draft.text(ssh, sudo, files.cluster()));
    reached.facts().keySet().forEach(context.hostOutcomes()::markComplete);
    findings.reportWarnings();
    boolean isValid = validate(context.components(), events);
    files
        .nextSteps(isValid, sudo)
        .forEach(line -> events.add(new Event.PlanDetail(null, "adopt", line)));
  }

  private static FormerHost survey(RunContext context, PlanContext reached, NamedHost host) {
    FormerProcesses found =
        context
            .sessionPool()
            .ask(host.name(), new FormerProcesses.Query(SEARCH_MILLIS))
            .orThrow(
                why -> context.refuse(host.name(), "processes not found", why, "Run adopt again."));
    Facts facts = Objects.requireNonNull(reached.facts().get(host.name()));
    return new FormerHost(host.name(), host, facts, found);
  }

  /** Reads the file as install will, and names the known holes of its versions. */
  private boolean validate(Collection<Component> components, EventSink events) {
    LoadResult read =
        InventoryLoader.load(
            files.inventory(),
            components.stream().map(Component::schema).toList(),
            SecretSource.ofThisMachine());
    Inventory written = read.draft();
    if (written != null) {
      components.forEach(component -> component.validate(written, read.checks()));
    }
    errors(read).forEach(problem -> events.add(new Event.ProblemFound(problem)));
    if (read.hasErrors()) {
      return false;
    }
    VulnerabilityCheck.check(new PlanContext(read.inventory(), Map.of(), Map.of()), components)
        .forEach(events::add);
    return true;
  }
}
