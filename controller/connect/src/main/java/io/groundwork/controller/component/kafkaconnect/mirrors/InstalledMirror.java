package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A mirror as the receiving cluster has it. Its connectors say what it copies now, and its record
 * what it has ever copied. Reading it needs neither the source nor the inventory's lines.
 *
 * @param stored made from the connectors if the record was deleted
 * @param isRecorded whether the cluster has the record
 */
public record InstalledMirror(
    MirrorRecord stored, boolean isRecorded, MirrorAnswer.Connectors connectors) {

  /** Reads it; empty if the cluster has neither its record nor its connector. */
  public static Optional<InstalledMirror> read(
      Workers workers, String name, NodeQueries nodeQueries) throws IOException {
    StandbyQueries standby = new StandbyQueries(workers, nodeQueries);
    return of(name, standby.stored(name).orElse(null), standby.connectors(name));
  }

  static Optional<InstalledMirror> of(
      String name, @Nullable MirrorRecord stored, MirrorAnswer.Connectors connectors) {
    if (stored != null) {
      return Optional.of(new InstalledMirror(stored, true, connectors));
    }
    return Optional.ofNullable(connectors.messages())
        .flatMap(connector -> connector.asRecord(name))
        .map(made -> new InstalledMirror(made, false, connectors));
  }

  /** Checks whether a fail-over or a removal has stopped it for good. */
  public boolean isRetired() {
    return connectors.messages() != null && connectors.messages().isRetired();
  }

  /**
   * Returns what it copies.
   *
   * @param listed gives the values that the cluster does not show
   */
  public MirrorSelection selection(MirrorSelection listed) {
    MirrorConnector messages = connectors.messages();
    MirrorConnector checkpoints = connectors.checkpoints();
    MirrorSelection recorded = listed.withTopics(stored.topics(), listed.exclude());
    MirrorSelection copied = messages == null ? recorded : messages.over(recorded);
    NamePatterns groups = listed.groups();
    NamePatterns ownGroups = listed.ownGroups();
    if (checkpoints != null) {
      groups = Objects.requireNonNullElse(checkpoints.groups(), groups);
      ownGroups = Objects.requireNonNullElse(checkpoints.ownGroups(), ownGroups).plus(ownGroups);
    } else if (messages != null && connectors.groups().isEmpty()) {
      // A connector that was deleted would have left the groups of its task.
      groups = NamePatterns.NONE;
    }
    return new MirrorSelection(
        stored.name(), copied.topics(), copied.exclude(), groups, ownGroups, stored.prefix());
  }

  /** Says what it copies from where. */
  public String describe() {
    MirrorSelection all = selection(MirrorSelection.named(stored.name()));
    return NameSample.of(all.topics().all())
        + (all.exclude().all().isEmpty() ? "" : " without " + NameSample.of(all.exclude().all()))
        + " from "
        + stored.origin().servers();
  }

  /** Returns its block for an inventory that does not list it. */
  public String lines() {
    MirrorSelection all = selection(MirrorSelection.named(stored.name()));
    return "%s: {from: {brokers: \"%s\"}, %s, %s, %s, %s}"
        .formatted(
            stored.name(),
            stored.origin().servers(),
            line("topics", all.topics()),
            line("exclude", all.exclude()),
            line("groups", all.groups()),
            namesLine());
  }

  String namesLine() {
    return "names: " + (stored.prefix().isEmpty() ? "same" : "prefixed");
  }

  /** Writes a setting as YAML. */
  static String line(String setting, NamePatterns names) {
    return names.all().stream()
        .map(name -> name.matches("\\w[\\w.*-]*") ? name : "'" + name.replace("'", "''") + "'")
        .collect(Collectors.joining(", ", setting + ": [", "]"));
  }
}
