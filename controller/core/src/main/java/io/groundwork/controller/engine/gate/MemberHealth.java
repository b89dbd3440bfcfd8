package io.groundwork.controller.engine.gate;

import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.ProcessHealth.Crash;
import io.groundwork.agent.query.ProcessHealth.LostLog;
import io.groundwork.agent.query.ProcessHealth.Use;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.diagnosis.FailureCause;
import io.groundwork.controller.diagnosis.RecognizedCause;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks what no gate sees of a member: that it runs as it was installed, answers new connections,
 * has not crashed, and is far from the limits of its process.
 */
public record MemberHealth(RunContext context, PlanContext hosts) {
  private static final int QUERY_MILLIS = 40_000;
  private static final int NEAR_PERCENT = 80;
  private static final Duration REMEMBERED = Duration.ofDays(7);

  /** Returns the findings about the selected members, by component. */
  public Map<String, List<Finding>> findings() {
    Map<String, List<CompletableFuture<List<Finding>>>> checks = new LinkedHashMap<>();
    context
        .runInputs()
        .components()
        .forEach((name, component) -> {
          List<Host> members =
              hosts.hostsWith(name).stream()
                  .filter(host -> context.changeableHosts().contains(host.name()))
                  .toList();
          if (context.selectedComponents().contains(name) && !members.isEmpty()) {
            List<CompletableFuture<List<Finding>>> own = new ArrayList<>();
            if (component instanceof MemberComponent member) {
              own.add(
                  context
                      .executor()
                      .start(
                          () -> new MemberConnections(context, hosts, member).findings(members)));
            }
            LiveChecks live = component.liveChecks(hosts);
            for (Host host : members) {
              if (component instanceof MemberComponent) {
                own.add(context.executor().start(() -> process(host, name + ".service")));
                own.add(context.executor().start(() -> lostLog(host, name + ".service")));
              }
              live.at(LiveCheck.HOST_HEALTH, new LiveCheck.OnHost(host, context.sessionPool()))
                  .forEach(
                      check -> own.add(context.executor().start(() -> Findings.of(check).all())));
            }
            checks.put(name, own);
          }
        });
    Map<String, List<Finding>> findings = new LinkedHashMap<>();
    checks.forEach((name, own) ->
        findings.put(name, HostExecutor.awaitAll(own).stream().flatMap(List::stream).toList()));
    return findings;
  }

  private List<Finding> lostLog(Host host, String unit) {
    return new DamageSearch(context)
        .ofRunning(hosts, host.name(), unit, Event.Level.WARNING).stream().toList();
  }

  private List<Finding> process(Host host, String unit) {
    QueryResult<ProcessHealth> result =
        context.sessionPool().ask(host.name(), new ProcessHealth.Query(unit, QUERY_MILLIS));
    if (!result.isAnswered()) {
      return List.of(
          Finding.warning(
              host.name(),
              MemberChecklist.NO_ANSWER,
              "the crashes and limits of " + unit + " could not be read",
              result.why(),
              "Run on the host: systemctl status " + unit));
    }
    ProcessHealth health = result.answer();
    return Stream.of(
            Stream.ofNullable(health.crash()).flatMap(crash -> crashed(host, unit, crash)),
            notAsInstalled(host, unit, health),
            Stream.ofNullable(health.lostLog()).map(log -> logMoved(host, unit, log)),
            Stream.ofNullable(health.isJavaUpdated() ? restartDue(host, unit) : null),
            near(
                host,
                unit,
                health.files(),
                "file descriptors",
                "Look for clients that leak connections, or raise LimitNOFILE with a drop-in and restart it."),
            near(
                host,
                unit,
                health.maps(),
                "memory maps",
                "Raise vm.max_map_count, or keep fewer log segments."))
        .flatMap(each -> each)
        .toList();
  }

  private static Finding logMoved(Host host, String unit, LostLog log) {
    return Finding.warning(
        host.name(),
        MemberChecklist.LOG_MOVED,
        switch (log.cause()) {
          case MOVED -> unit + " writes its log to " + log.file();
          case OTHER_OWNER ->
              unit + " cannot write " + log.file() + ", which belongs to another user";
        },
        "another program, such as logrotate without copytruncate, has taken the file away",
        "Exclude the directory from that program, and delete the server.log that it may have created. Then run 'groundwork restart --only %s --limit %s'."
            .formatted(unit.replace(".service", ""), host.name()));
  }

  private static Finding restartDue(Host host, String unit) {
    return Finding.warning(
        host.name(),
        MemberChecklist.RESTART_DUE,
        "a restart of " + unit + " is due: Java's package was updated",
        "the process lacks the update, and may fail when it loads one of the new files",
        "Run 'groundwork install', which restarts one member at a time.");
  }

  private static Stream<Finding> notAsInstalled(Host host, String unit, ProcessHealth health) {
    List<String> seen = new ArrayList<>();
    if (!health.startsAtBoot()) {
      seen.add(unit + " is not enabled");
    }
    if (!health.changed().isEmpty()) {
      seen.add(
          "changed or deleted since " + unit + " started: " + Format.shortList(health.changed()));
    }
    Advice advice = Advice.of(AdviceStep.run("install"));
    return seen.stream()
        .map(each ->
            Finding.error(
                    host.name(),
                    MemberChecklist.NOT_AS_INSTALLED,
                    each,
                    "after a crash or a reboot, it may not come back as it runs now",
                    advice)
                .withLevel(Event.Level.WARNING));
  }

  private Stream<Finding> crashed(Host host, String unit, Crash crash) {
    long age = Math.max(0, hosts.facts(host).clockMillis() / 1000 - crash.epochSecond());
    if (age > REMEMBERED.toSeconds()) {
      return Stream.of();
    }
    Optional<RecognizedCause> cause = FailureCause.of("", crash.log());
    String seen =
        "%s crashed %sat %s, %s ago, and systemd started it again"
            .formatted(
                unit,
                crash.count() == 1 ? "" : crash.count() + " times, last ",
                Instant.ofEpochSecond(crash.epochSecond()),
                Format.age(age));
    String next =
        cause
            .filter(known -> !known.name().isEmpty())
            // A cause that stops every start is mended once the member serves.
            .filter(known -> !known.isPermanent() || !hosts.facts(host).isListening(unit))
            .map(known -> known.nextOn(host.name()) + " ")
            .orElse("");
    return Stream.of(
        Finding.warning(
            host.name(),
            MemberChecklist.CRASHED,
            seen,
            cause
                .map(RecognizedCause::meaning)
                .orElse(
                    crash.log().equals(ViewerScope.HIDDEN)
                        ? "its cause is in the journal"
                        : "the journal shows no cause"),
            next
                + "For its log, run on the host: journalctl -r -u "
                + unit
                + " --until @"
                + (crash.epochSecond() + 1)));
  }

  private static Stream<Finding> near(
      Host host, String unit, @Nullable Use use, String what, String next) {
    return use == null || use.used() * 100 < use.limit() * NEAR_PERCENT
        ? Stream.of()
        : Stream.of(
            Finding.warning(
                host.name(),
                MemberChecklist.PROCESS_LIMIT,
                unit + " uses " + use.used() + " of " + use.limit() + " " + what,
                "it fails at the limit",
                next));
  }
}
