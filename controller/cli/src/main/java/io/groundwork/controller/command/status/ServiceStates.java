package io.groundwork.controller.command.status;

import io.groundwork.agent.data.DiskWait;
import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.HungProcess;
import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The services that the gates of the clusters depend on: which ones run, in which version, and
 * since when the others have been away.
 */
public final class ServiceStates {

  private static final int SYSTEMD_MILLIS = 5000;

  /** The program and the command, without options. */
  private static final Pattern SHORT_COMMAND = Pattern.compile("^(\\S+ \\S+).*", Pattern.DOTALL);

  private final RunContext context;
  private final PlanContext planContext;

  /** The services by their component. */
  private final Map<String, List<Suspect>> services = new LinkedHashMap<>();

  ServiceStates(RunContext context, PlanContext planContext, List<Gate> gates) {
    this.context = context;
    this.planContext = planContext;
    for (Gate gate : gates) {
      List<Suspect> known = services.computeIfAbsent(gate.component(), name -> new ArrayList<>());
      gate.suspects().stream()
          .filter(service -> service.port() > 0 && !known.contains(service))
          .forEach(known::add);
    }
  }

  /** Returns whether a gate of the component depends on a service of the host. */
  public boolean hasService(String component, String host) {
    return services.getOrDefault(component, List.of()).stream()
        .anyMatch(service -> service.host().equals(host));
  }

  /** Returns whether all services of a component run on the host. */
  public boolean isServing(String component, String host) {
    return services.getOrDefault(component, List.of()).stream()
        .filter(service -> service.host().equals(host))
        .allMatch(this::isListening);
  }

  /** Returns whether all hosts of a component were reached, and none of its services runs. */
  boolean isDown(String component) {
    List<Suspect> all = services.getOrDefault(component, List.of());
    return !all.isEmpty()
        && all.stream().noneMatch(this::isListening)
        && planContext.inventory().with(component).stream()
            .allMatch(host -> planContext.facts().containsKey(host.name()));
  }

  /** Returns whether the services of a component run on more than half of its hosts. */
  boolean hasMajority(String component) {
    long running =
        planContext.hostsWith(component).stream()
            .filter(host -> isServing(component, host.name()))
            .count();
    return Quorum.of(planContext.inventory().with(component)).isMajority(running);
  }

  /** Returns whether all hosts were reached, and all their services run. */
  boolean areAllListening() {
    return planContext.unreachable().isEmpty()
        && services.values().stream().flatMap(List::stream).allMatch(this::isListening);
  }

  /** The port may belong to a container that the unit has started. */
  private boolean isListening(Suspect service) {
    Facts facts = planContext.facts().get(service.host());
    return facts != null
        && facts.listeners().stream().anyMatch(listener -> listener.port() == service.port());
  }

  /** Returns a line for each component, and one for each service that does not run. */
  List<StatusLine> lines() {
    List<StatusLine> lines = new ArrayList<>();
    List<CompletableFuture<StatusLine>> away = new ArrayList<>();
    services.forEach((component, all) -> {
      if (!all.isEmpty()) {
        lines.add(summary(component, all, List.of()));
      }
      all.stream()
          .filter(service -> !isListening(service))
          .forEach(
              service -> away.add(context.executor().start(() -> describe(component, service))));
    });
    lines.addAll(HostExecutor.awaitAll(away));
    return lines;
  }

  /**
   * Counts again where members do not serve although their ports are open.
   *
   * @param outages returns their hosts for a component
   */
  List<StatusLine> summariesWithout(Function<String, List<String>> outages) {
    return services.entrySet().stream()
        .filter(each -> !each.getValue().isEmpty() && !outages.apply(each.getKey()).isEmpty())
        .map(each -> summary(each.getKey(), each.getValue(), outages.apply(each.getKey())))
        .toList();
  }

  private StatusLine summary(String component, List<Suspect> all, List<String> out) {
    SortedMap<String, TreeSet<String>> versions = new TreeMap<>();
    int running = 0;
    for (String host : all.stream().map(Suspect::host).distinct().toList()) {
      if (isServing(component, host) && !out.contains(host)) {
        running++;
        versions.computeIfAbsent(version(component, host), version -> new TreeSet<>()).add(host);
      }
    }
    long members =
        planContext.inventory().with(component).stream()
            .filter(host -> isMember(component, host))
            .count();
    String text = running + " of " + members + " running";
    if (versions.size() == 1) {
      text += versions.firstKey().isEmpty() ? "" : ", version " + versions.firstKey();
    } else {
      List<String> each = new ArrayList<>();
      versions.forEach((version, hosts) -> each.add(version + " on " + String.join(", ", hosts)));
      text += each.isEmpty() ? "" : ": " + String.join("; ", each);
    }
    return new StatusLine(
        component, null, StatusKind.MEMBERS, running == members ? Level.PASS : Level.ERROR, text);
  }

  /** A component that applies to every host, as NFS does, has its services only on some. */
  private boolean isMember(String component, Host host) {
    Component its = context.runInputs().components().get(component);
    return its == null
        || !its.schema().isOnEveryHost()
        || hasService(component, host.name())
        || (host.roles().contains(component) && planContext.unreachable().contains(host.name()));
  }

  /** Returns the version that a service of the component was started with; empty if unknown. */
  public String version(String component, String name) {
    Component its = context.runInputs().components().get(component);
    Host host = planContext.inventory().hosts().get(name);
    ServiceStartRecord started =
        services.getOrDefault(component, List.of()).stream()
            .filter(service -> service.host().equals(name))
            .flatMap(service ->
                InstalledCluster.of(planContext).machine(name).lastStart(service.unit()).stream())
            .findFirst()
            .orElse(null);
    if (started == null || its == null || host == null) {
      return "";
    }
    return its.requirements(planContext.inventory(), host).archives().stream()
        .map(archive -> started.version(archive.component()))
        .filter(Objects::nonNull)
        .map(Version::toString)
        .findFirst()
        .orElse("");
  }

  private StatusLine describe(String component, Suspect service) {
    HungProcess hung =
        planContext.facts().getOrDefault(service.host(), Facts.NONE).hung(service.unit());
    if (hung != null) {
      String text =
          service.unit()
              + " is hung: it runs with closed ports, and makes no progress; "
              + hung.error();
      return new StatusLine(component, service.host(), StatusKind.HUNG, Level.ERROR, text)
          .followedBy(
              "Run 'groundwork start'. If the inventory is the cause, correct it, and run 'groundwork install'.");
    }
    QueryResult<HostAnswer.UnitActivity> unit =
        context
            .sessionPool()
            .ask(service.host(), new NodeQuery.UnitWork(service.unit(), SYSTEMD_MILLIS));
    String wait = new DiskWait(service.unit()).name();
    if (unit.matches(HostAnswer.UnitActivity::isDown)
        && context
            .sessionPool()
            .ask(service.host(), new NodeQuery.UnitWork(wait, SYSTEMD_MILLIS))
            .matches(seen -> seen.active().equals("active"))) {
      String text = service.unit() + " waits for its disk, and starts once that is mounted";
      return new StatusLine(component, service.host(), StatusKind.AWAY, Level.ERROR, text)
          .followedBy("Bring back the disk that this names on the host: journalctl -b -u " + wait);
    }
    String text = unit.mapOrElse(seen -> service.unit() + describe(seen, service), unit.why());
    StatusKind kind =
        unit.matches(seen -> !seen.isInstalled()) ? StatusKind.NOT_INSTALLED : StatusKind.AWAY;
    return new StatusLine(component, service.host(), kind, Level.ERROR, text + lastRun(service));
  }

  private static String describe(HostAnswer.UnitActivity unit, Suspect service) {
    if (!unit.isInstalled()) {
      return " is not installed";
    }
    String text =
        " is " + unit.active() + (unit.sub().equals(unit.active()) ? "" : " (" + unit.sub() + ")");
    if (unit.downSeconds() != null) {
      return text + " for " + Format.age(unit.downSeconds());
    }
    return unit.pid() == 0 ? text : text + ", but port " + service.port() + " is closed";
  }

  /** Returns the last run that changed the host, which may explain why a service is away. */
  private String lastRun(Suspect service) {
    try {
      List<RunNote> runs = context.sessionPool().session(service.host()).readHistory().runs();
      if (runs.isEmpty()) {
        return "";
      }
      RunNote last = runs.get(runs.size() - 1);
      long seconds = (System.currentTimeMillis() - last.began()) / 1000;
      return "; last change there: "
          + SHORT_COMMAND.matcher(last.command()).replaceFirst("$1")
          + " by "
          + last.user()
          + ", "
          + Format.age(Math.max(0, seconds))
          + " ago";
    } catch (SessionException | IllegalStateException e) {
      // The line above says already that the host does not answer.
      return "";
    }
  }
}
