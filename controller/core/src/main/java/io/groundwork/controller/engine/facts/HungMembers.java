package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.HungProcess;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.ClosedProcess;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.diagnosis.FailureCause;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;

/**
 * Finds the members that run with closed ports and make no progress. The facts then show them as
 * stopped, and the start of their service replaces the process. A member is hung if:
 *
 * <ul>
 *   <li>none of its ports is open. A port for metrics or JMX does not count;
 *   <li>its component sees neither work nor a wait for others, and its last step is a minute old;
 *   <li>between two looks, it hardly reads, opens or closes files, and does not wait for a disk.
 * </ul>
 *
 * <p>Processor time and the growth of its log prove nothing: a hung broker may log thousands of
 * lines a second. The journal then drops lines, so the log file is read. If a host does not answer
 * a question, its member is not hung.
 */
public record HungMembers(RunContext context, PlanContext hosts) {
  /** The marks of the log entries that explain a hung member. */
  public static final List<String> ERRORS = List.of(" ERROR ", " FATAL ");

  private static final long IDLE_SECONDS = 60;
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(5);

  /** A younger process is not watched, so that a usual start delays no command. */
  private static final long YOUNG_SECONDS = 10;

  /** A stuck broker goes on reading its controller's answers, some kilobytes a second. */
  private static final long PROGRESS_BYTES = 256 << 10;

  private static final int PROGRESS_FILES = 10;
  private static final int LOG_MEGABYTES = 100;
  private static final int QUERY_MILLIS = 30_000;

  /** Returns the hosts with their hung members. It watches an idle one for up to a minute. */
  public PlanContext find() {
    return mark((host, unit) -> true, IDLE_SECONDS);
  }

  /** Marks the members that have been idle long enough already, for a repeated reading. */
  public PlanContext findAtOnce() {
    return mark((host, unit) -> true, 0);
  }

  /** Looks again at those of an earlier reading. The user has agreed to no others. */
  PlanContext findAmong(PlanContext earlier) {
    return mark((host, unit) -> earlier.facts(host).hung(unit) != null, 0);
  }

  private PlanContext mark(BiPredicate<Host, String> isAsked, long patience) {
    Map<String, Facts> facts = new LinkedHashMap<>(hosts.facts());
    Map<Suspect, CompletableFuture<Optional<HungProcess>>> watches = new LinkedHashMap<>();
    for (MemberComponent component : context.components(MemberComponent.class)) {
      String unit = component.schema().name() + ".service";
      for (Host host : hosts.hostsWith(component.schema().name())) {
        if (isAsked.test(host, unit)
            && new InstalledMachine(hosts.facts(host)).hasStarted(unit)
            && hosts.facts(host).pendingTakeover(unit) == null
            && !listens(component, host)) {
          Suspect suspect = new Suspect(component, host.name(), unit, ports(component, host));
          if (!suspect.ports().isEmpty()) {
            watches.put(suspect, context.executor().start(() -> watch(suspect, patience)));
          }
        }
      }
    }
    watches.forEach((suspect, watch) ->
        HostExecutor.join(watch)
            .ifPresent(hung ->
                facts.computeIfPresent(
                    suspect.host(), (host, own) -> own.withHung(suspect.unit(), hung))));
    return watches.isEmpty() ? hosts : hosts.withFacts(facts);
  }

  private record Suspect(
      MemberComponent component, String host, String unit, List<Integer> ports) {}

  private List<Integer> ports(MemberComponent component, Host host) {
    return component.servedPorts(hosts, host).stream().map(PortResults.Target::port).toList();
  }

  private boolean listens(MemberComponent component, Host host) {
    List<Integer> ports = ports(component, host);
    return hosts.facts(host).listeners().stream().anyMatch(each -> ports.contains(each.port()));
  }

  /** Checks whether a component that starts before this one cannot serve it. */
  private boolean lacksOthers(MemberComponent own) {
    Inventory inventory = hosts.inventory();
    return context.runInputs().playbook().plays().stream()
        .map(Play::component)
        .takeWhile(name -> !name.equals(own.schema().name()))
        .anyMatch(name ->
            context.runInputs().components().get(name) instanceof MemberComponent other
                && !inventory.with(name).isEmpty()
                && Objects.equals(other.cluster(inventory), own.cluster(inventory))
                && !other.servesWith(
                    inventory,
                    host -> hosts.facts().containsKey(host.name()) && listens(other, host)));
  }

  private Optional<HungProcess> watch(Suspect suspect, long patience) {
    ProcessWork before = look(suspect);
    OptionalLong first =
        before.ageSeconds() < YOUNG_SECONDS ? OptionalLong.empty() : idleSeconds(suspect, before);
    if (first.isEmpty() || first.getAsLong() + patience < IDLE_SECONDS) {
      return Optional.empty();
    }
    long idle = first.getAsLong();
    context.report(
        new Event.HostActivity(
            suspect.host(), "watching " + suspect.unit() + ", whose ports are closed"));
    do {
      context.throwIfCancelled();
      context.runInputs().ticker().pause(BETWEEN_LOOKS);
      ProcessWork now = look(suspect);
      OptionalLong idleNow =
          hasAdvanced(before, now) ? OptionalLong.empty() : idleSeconds(suspect, now);
      if (idleNow.isEmpty() || idleNow.getAsLong() < idle) {
        return Optional.empty();
      }
      before = now;
      idle = idleNow.getAsLong();
    } while (idle < IDLE_SECONDS);
    return Optional.of(
        new HungProcess(before.pid(), suspect.ports(), SecretWords.mask(error(suspect, before))));
  }

  private ProcessWork look(Suspect suspect) {
    var query = new ProcessWork.Query(suspect.unit(), suspect.ports(), QUERY_MILLIS);
    return context.sessionPool().ask(suspect.host(), query).optional().orElse(ProcessWork.NONE);
  }

  private static boolean hasAdvanced(ProcessWork before, ProcessWork now) {
    return now.pid() != before.pid()
        || now.readBytes() - before.readBytes() >= PROGRESS_BYTES
        || Math.abs(now.openFiles() - before.openFiles()) >= PROGRESS_FILES
        || (now.waitsForDisk() && before.waitsForDisk());
  }

  /** Returns the seconds since its last step; empty while it works or waits, or if unknown. */
  private OptionalLong idleSeconds(Suspect suspect, ProcessWork work) {
    MemberComponent component = suspect.component();
    return log(suspect, work, component.loggedSteps())
        .mapOrElse(
            steps -> component.idleSeconds(new ClosedProcess(work, steps, lacksOthers(component))),
            OptionalLong.empty());
  }

  /** Returns the entries of this process that have one of the texts, the newest first. */
  private QueryResult<List<Entry>> log(Suspect suspect, ProcessWork work, List<String> texts) {
    var query = new ServiceQuery.Log(work.log(), texts, LOG_MEGABYTES, QUERY_MILLIS);
    return context
        .sessionPool()
        .ask(suspect.host(), query)
        .map(log -> log.all().stream().filter(e -> e.ageSeconds() < work.ageSeconds()).toList());
  }

  /** The last error often only announces the end, so the last one with an exception follows. */
  private String error(Suspect suspect, ProcessWork work) {
    List<Entry> errors = log(suspect, work, ERRORS).optional().orElse(List.of());
    if (errors.isEmpty()) {
      return withoutLoggedError(suspect, work);
    }
    List<String> quoted = new ArrayList<>(List.of(quote(errors.get(0))));
    errors.stream()
        .filter(each -> !each.exception().isEmpty())
        .findFirst()
        .filter(each -> !each.equals(errors.get(0)))
        .ifPresent(each -> quoted.add(quote(each)));
    return "its last error, " + String.join("; before that, ", quoted);
  }

  /** The exception that ends the main thread is only in the journal. A blocked start has none. */
  private String withoutLoggedError(Suspect suspect, ProcessWork work) {
    return context
        .sessionPool()
        .ask(suspect.host(), new NodeQuery.UnitWork(suspect.unit(), QUERY_MILLIS))
        .optional()
        .flatMap(unit -> FailureCause.of("", unit.journal()))
        .map(cause -> "its journal has: " + cause.line())
        .or(() ->
            log(suspect, work, suspect.component().loggedSteps()).orElse(List.of()).stream()
                .findFirst()
                .map(step -> "its last step, " + quote(step)))
        .orElse("no error was found in " + work.log());
  }

  private static String quote(Entry error) {
    return Format.age(error.ageSeconds())
        + " ago: "
        + error.message()
        + (error.exception().isEmpty() ? "" : ", caused by " + error.exception());
  }
}
