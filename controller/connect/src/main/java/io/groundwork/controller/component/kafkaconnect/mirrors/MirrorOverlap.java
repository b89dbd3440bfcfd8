package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Group;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Storage;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Topic;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorUsage;
import io.groundwork.controller.component.kafkaconnect.connectors.WantedConnector;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a star of a mirror from selecting a group or topic that a connector of this cluster owns. A
 * name that the inventory writes out is selected on purpose, for a connector that is to continue
 * here after a fail-over.
 *
 * @param stored all connectors of the cluster
 */
public record MirrorOverlap(ListedMirror mirror, Map<String, ConnectorState> stored) {

  public List<Finding> findings(KafkaOwnership owned) {
    MirrorSelection selection = mirror.selection();
    ConnectorState messages = stored.get(selection.messagesConnector());
    if (messages != null && messages.isRetired()) {
      return List.of();
    }
    List<Finding> found = new ArrayList<>();
    if (selection.groups().all().isEmpty() && stored.containsKey(selection.groupsConnector())) {
      found.add(
          Finding.warning(
              null,
              ConnectChecklist.MIRROR_OVERLAP,
              mirror + " still copies consumer offsets, although groups is empty",
              "install leaves the connector " + selection.groupsConnector() + " as it is",
              "To copy none, list a pattern that matches no group, and that the source lets the mirror read."));
    }
    for (Group group : owned.groups()) {
      if (selection.hasGroup(group.name())
          && selection.writesAny(group.topics())
          && !selection.groups().literals().contains(group.name())) {
        found.add(refusal(group));
      }
    }
    for (Topic topic : owned.topics()) {
      if (topic.storage() != Storage.COPY
          && selection.writes(topic.name())
          && !selection.copies().literals().contains(topic.name())) {
        found.add(refusal(topic, selection));
      }
    }
    ConnectorUsage.listed(mirror.inventory())
        .forEach(sink -> sink.group().flatMap(group -> warning(sink, group)).ifPresent(found::add));
    return found;
  }

  private Finding refusal(Group group) {
    return Finding.error(
        null,
        ConnectChecklist.MIRROR_OVERLAP,
        mirror + " selects the group " + group.name() + " of " + group.owner().name(),
        "whenever that is stopped or has failed, it would get the source's offsets and skip messages",
        "A star leaves out the groups of listed sinks. " + group.owner().release());
  }

  private Finding refusal(Topic topic, MirrorSelection selection) {
    return Finding.error(
        null,
        ConnectChecklist.MIRROR_OVERLAP,
        mirror + " would write to " + topic.name(),
        topic.use(),
        "Add "
            + topic.name().substring(selection.prefix().length())
            + " to "
            + mirror.place()
            + ".exclude. To copy the source's on purpose, write its name under topics.");
  }

  /** Warns of a listed sink that is to run with offsets from the source. */
  private Optional<Finding> warning(ConnectorUsage sink, String group) {
    MirrorSelection selection = mirror.selection();
    if (!selection.writesAny(sink.reads()) || !runs(sink)) {
      return Optional.empty();
    }
    if (selection.hasGroup(group)) {
      return Optional.of(
          Finding.warning(
              null,
              ConnectChecklist.MIRROR_OVERLAP,
              mirror + " sets the offsets of " + sink + ", which runs here",
              "whenever it has failed, it gets the source's offsets and skips messages",
              "Set its state to stopped until the fail-over, or delete "
                  + group
                  + " from "
                  + mirror.place()
                  + ".groups."));
    }
    return !stored.containsKey(sink.name()) && isCopiedNow(group)
        ? Optional.of(
            Finding.warning(
                null,
                ConnectChecklist.MIRROR_OVERLAP,
                "the new "
                    + sink
                    + " has the group "
                    + group
                    + ", which "
                    + mirror
                    + " has selected",
                "if the source has such a group, the sink starts at its offsets",
                "To read everything, give it another consumer.override.group.id."))
        : Optional.empty();
  }

  private boolean runs(ConnectorUsage sink) {
    return WantedConnector.listed(mirror.inventory()).stream()
        .anyMatch(each ->
            each.name().equals(sink.name()) && each.state() != ConnectorState.Target.STOPPED);
  }

  private boolean isCopiedNow(String group) {
    ConnectorState groups = stored.get(mirror.selection().groupsConnector());
    return groups != null
        && NamePatterns.ofRegularExpressions(groups.settings().getOrDefault("groups", ""))
            .matches(group);
  }
}
