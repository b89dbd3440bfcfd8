package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ClusterAnswer.StoredTopics;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.Segments;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.gate.DamageSearch;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The members of the rebuilt host that have damaged files. */
record HostDamage(List<DamagedMember> members) {
  static final HostDamage NONE = new HostDamage(List.of());

  /** Half of a query's time is spent on reading. */
  private static final Duration SEARCH = Duration.ofSeconds(40);

  /**
   * Reads the host's data directories. Segments are read only if nothing else explains why the host
   * needs a rebuild.
   */
  static HostDamage find(RunContext context, Host host, Facts facts) {
    Search search = new Search(context, host, facts);
    List<DamagedMember> members = new ArrayList<>();
    for (String component : context.runInputs().components().keySet()) {
      search.member(component, Segments.NONE).ifPresent(members::add);
    }
    if (members.isEmpty()
        && new InstalledMachine(facts).hasStarted(Broker.UNIT)
        && new MissingData(context, search.alone()).on(host).isEmpty()) {
      Segments segments = facts.isListening(Broker.UNIT) ? Segments.ALL : Segments.FLUSHED;
      search.member(Broker.NAME, segments).ifPresent(members::add);
    }
    return new HostDamage(members);
  }

  /** Returns the host's facts as they will be, once the damaged parts are set aside. */
  Facts without(Facts facts) {
    if (members.isEmpty()) {
      return facts;
    }
    Map<FactRequest<?>, FactAnswer> answers = new HashMap<>(facts.answers());
    members.forEach(member ->
        member
            .parts()
            .forEach(part -> answers.put(new PathState(part.path()), new FactAnswer.Absent())));
    return facts.with(facts.listeners(), answers, facts.former());
  }

  private record Search(RunContext context, Host host, Facts facts) {

    PlanContext alone() {
      return new PlanContext(context.runInputs().inventory(), Map.of(host.name(), facts), Map.of());
    }

    Optional<DamagedMember> member(String component, Segments segments) {
      String unit = component + ".service";
      List<String> directories = new DamageSearch(context).directories(host.name(), unit);
      if (directories.isEmpty() || facts.pendingTakeover(unit) != null) {
        return Optional.empty();
      }
      DamagedFiles found =
          ask(new DamagedFiles.Query(unit, directories, segments, (int) SEARCH.toMillis()));
      if (!found.unverified().isEmpty()) {
        context.note(
            host.name(),
            component,
            "checksums are read for %d s, which left out %s; --replica replaces any partition"
                .formatted(
                    SEARCH.toSeconds() / 2, Format.count(found.unverified().size(), "partition")));
      }
      FileDamage damage = new FileDamage(host.name(), unit, found.files());
      return found.files().isEmpty()
          ? Optional.empty()
          : Optional.of(
              new DamagedMember(component, damage, facts.isListening(unit), topicIds(found)));
    }

    /** Without an answer, the advice is to restore the files that lack their topic's id. */
    private Map<String, String> topicIds(DamagedFiles found) {
      for (DamagedFiles.DamagedFile file : found.files()) {
        if (file.fallback() instanceof DamagedFiles.Fallback.TopicId lost) {
          var query =
              new KafkaQuery.StoredTopics(lost.metadataDirectory(), (int) SEARCH.toMillis());
          return context
              .sessionPool()
              .ask(host.name(), query)
              .mapOrElse(StoredTopics::idsByName, Map.of());
        }
      }
      return Map.of();
    }

    /** A directory that cannot be read is judged by the review, and by the start. */
    private DamagedFiles ask(DamagedFiles.Query query) {
      QueryResult<DamagedFiles> result = context.sessionPool().ask(host.name(), query);
      if (!result.isAnswered()) {
        // No start would notice a lost log.
        context.stopAtError(
            new DamageSearch(context)
                .lostLog(alone(), host.name(), query.unit()).stream().toList());
        context.report(
            Finding.warning(
                host.name(),
                DiskChecklist.DAMAGED_FILE,
                "the files of " + query.unit() + " were not checked",
                result.why(),
                "If the service fails, check its disk: journalctl -k on the host."));
      }
      return result.optional().orElse(DamagedFiles.NONE);
    }
  }
}
