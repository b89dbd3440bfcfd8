package io.groundwork.controller.component.kafka.edits;

import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.resource.KafkaTopics.Route;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.topics.Acceptance;
import io.groundwork.agent.topics.PropertyEffect;
import io.groundwork.agent.topics.PropertyEffect.Kind;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.topics.BrokerAcceptances;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares the entries of kafka.accept with the edits of properties, and records them as used. */
public record AcceptedEdits(PlanContext planContext, Brokers brokers) {
  /** Returns what is wrong with an entry, or null. */
  public static @Nullable Violation validate(KafkaSettings settings, String text) {
    Acceptance entry = BrokerAcceptances.parse(text).orElse(null);
    if (entry == null || effect(settings, entry).isEmpty()) {
      return new Violation(
          "'" + text + "' cannot be accepted for the brokers",
          "expected an entry that plan has named, such as offsets.retention.minutes/1440");
    }
    return isCurrent(settings, entry)
        ? null
        : Violation.warning(
            "'" + text + "' accepts nothing: " + entry.setting() + " does not have this value",
            "remove it; the plan says if the present value must be accepted");
  }

  private static Optional<PropertyEffect> effect(KafkaSettings settings, Acceptance entry) {
    return PropertyEdit.effect(entry.setting(), settings.properties())
        .filter(effect -> effect.trigger() != null || effect.kind() == Kind.RETENTION);
  }

  private static boolean isCurrent(KafkaSettings settings, Acceptance entry) {
    if (entry.setting().equals(RunningProcess.UNCLEAN_ELECTION)) {
      return entry.value().equalsIgnoreCase("true"); // The line may be the controllers' own.
    }
    String stated = settings.properties().get(entry.setting());
    return effect(settings, entry)
        .filter(effect -> stated != null || PropertyEdit.isAnyChange(effect))
        .filter(effect -> entry.value().equals(word(effect, stated)))
        .isPresent();
  }

  private static String word(PropertyEffect effect, @Nullable String value) {
    return value == null || PropertyEdit.isAnyChange(effect)
        ? BrokerAcceptances.CHANGED
        : BrokerAcceptances.word(value);
  }

  /** Returns the entries that name a present value. */
  private List<Acceptance> entries() {
    return brokers.all().stream()
        .map(Broker::settings)
        .flatMap(settings ->
            settings.accept().stream()
                .flatMap(text -> BrokerAcceptances.parse(text).stream())
                .filter(entry -> isCurrent(settings, entry)))
        .distinct()
        .toList();
  }

  /** Checks for an entry that is unused, or was used for a part of the brokers. */
  boolean accepts(PropertyEdit edit) {
    return new BrokerAcceptances(planContext, brokers)
            .accepts(edit.name(), word(edit.effect(), edit.wanted()), edit.isUnderWay())
        && entries().stream().anyMatch(entry -> entry.setting().equals(edit.name()));
  }

  /** Returns the first entry for an edit that is not used. */
  String nextEntry(PropertyEdit edit) {
    return new BrokerAcceptances(planContext, brokers)
        .nextEntry(edit.name(), word(edit.effect(), edit.wanted()));
  }

  /** Returns the phase after the restarts that records the entries as used. */
  public Optional<Phase> record() {
    List<Acceptance> entries = entries();
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    Resource record =
        new KafkaAcceptances(Broker.UNIT, brokers.servers(), Route.ANY_BROKER, entries);
    brokers.reachable().forEach(broker -> work.put(broker.name(), List.of(record)));
    return entries.isEmpty()
        ? Optional.empty()
        : Optional.of(new Phase(Broker.NAME, "Accepted edits", work));
  }
}
