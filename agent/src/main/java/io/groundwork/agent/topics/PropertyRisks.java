package io.groundwork.agent.topics;

import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.PropertyEffect.Kind;
import io.groundwork.agent.topics.PropertyEffect.Scope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds what edits of topics' properties cost, as their {@link PropertyEffect} says. */
final class PropertyRisks {
  private final TopicReader reader;
  private final List<TopicRisk> withoutEffect = new ArrayList<>();
  private final Map<String, List<Edit>> byProperty = new TreeMap<>();

  private record Edit(WantedTopic topic, TopicState state, PropertyEffect effect, String value) {}

  PropertyRisks(TopicReader reader) {
    this.reader = reader;
  }

  /** Adds the changed properties of an existing topic. */
  void add(WantedTopic topic, TopicState state, Map<String, String> changed) {
    String tiering = TopicState.REMOTE_STORAGE;
    boolean isTiered = Boolean.parseBoolean(changed.getOrDefault(tiering, state.setting(tiering)));
    changed.forEach((name, value) -> {
      PropertyEffect effect = PropertyEffect.of(Scope.TOPIC, name).orElse(null);
      if (effect == null) {
        return; // Kafka rejects it.
      }
      if (effect.kind() == Kind.TIERED && !isTiered && !topic.isTiered()) {
        withoutEffect.add(new TopicRisk.NoEffect(topic.name(), name, tiering + ": true"));
      } else if (effect.kind() == Kind.COMPACTED
          && !RetentionPolicy.of(state, changed).compacts()) {
        withoutEffect.add(new TopicRisk.NoEffect(topic.name(), name, "cleanup: compact"));
      } else if (effect.trigger() != null) {
        byProperty
            .computeIfAbsent(name, key -> new ArrayList<>())
            .add(new Edit(topic, state, effect, value));
      }
    });
  }

  List<TopicRisk> risks() throws IOException {
    List<TopicRisk> risks = new ArrayList<>(withoutEffect);
    for (Map.Entry<String, List<Edit>> each : byProperty.entrySet()) {
      RiskyValue cause = RiskyValue.ofProperty(each.getKey());
      List<Edit> losing = losing(each.getKey(), each.getValue());
      List<String> counted =
          losing.stream()
              .filter(edit -> edit.effect().kind() != Kind.UNCLEAN)
              .map(edit -> edit.topic().name())
              .toList();
      Map<String, TopicContents> contents =
          counted.isEmpty() ? Map.of() : reader.measure(counted, Map.of());
      for (Edit edit : losing) {
        risk(edit, cause, contents.get(edit.topic().name())).ifPresent(risks::add);
      }
    }
    return risks;
  }

  private List<Edit> losing(String property, List<Edit> edits) throws IOException {
    Map<String, String> inForce =
        reader.values(edits.stream().map(edit -> edit.topic().name()).toList(), property);
    return edits.stream()
        .filter(edit -> {
          String former = inForce.getOrDefault(edit.topic().name(), edit.effect().initial());
          return edit.effect().isLoss(former, edit.value());
        })
        .toList();
  }

  private static Optional<TopicRisk> risk(
      Edit edit, RiskyValue cause, @Nullable TopicContents contents) {
    String topic = edit.topic().name();
    boolean isAccepted = edit.topic().accepted().contains(cause);
    if (edit.effect().kind() == Kind.UNCLEAN) {
      int offline = edit.state().offline();
      return Optional.of(new TopicRisk.UncleanElection(topic, offline, offline > 0 && !isAccepted));
    }
    return Optional.ofNullable(contents)
        .map(edit.effect().kind() == Kind.REMOTE ? Deletion::ofRemote : Deletion::ofCompaction)
        .filter(deletion -> deletion.messages() > 0)
        .map(lost -> new TopicRisk.DeletedMessages(topic, lost, List.of(cause), !isAccepted));
  }
}
