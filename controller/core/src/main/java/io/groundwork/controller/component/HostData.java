package io.groundwork.controller.component;

import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a host's record and its facts say about its data directories.
 *
 * @param record empty if the host has none, or it cannot be read
 * @param problem why the record cannot be read; null if it can
 */
public record HostData(Facts facts, DataRecord record, @Nullable String problem) {

  public static HostData of(Facts facts) {
    var found = facts.find(new FactRequest.RecordOfData());
    try {
      return new HostData(
          facts, found.isEmpty() ? DataRecord.NONE : DataRecord.parse(found.get().text()), null);
    } catch (IOException e) {
      return new HostData(facts, DataRecord.NONE, e.getMessage());
    }
  }

  public Optional<RecordedDirectory> entry(String path) {
    return record.entry(path);
  }

  public List<RecordedDirectory> entries() {
    return record.entries();
  }

  /** Returns the state of a directory; empty if no component of the host has declared it. */
  public Optional<DirectoryState> state(String path) {
    return facts.answer(new FactRequest.DataState(path)) instanceof Fact.Data found
        ? Optional.of(found.state())
        : Optional.empty();
  }

  /** Returns the exports and volumes that are in place, but have lost all their files. */
  public List<String> emptied() {
    return record.filled().stream()
        .filter(path ->
            state(path)
                .filter(now -> now.content() == DirectoryState.Content.EMPTY)
                .filter(now -> entry(path).flatMap(each -> each.difference(now)).isEmpty())
                .isPresent())
        .toList();
  }

  /** Checks whether a service is known to have stored files in a directory that it still uses. */
  public boolean hasBeenFilled(String path) {
    return record.entry(path).filter(each -> each.isInUse() && !each.awaitsFiles()).isPresent();
  }

  /** Checks whether a file with which systemd checks the record was changed or deleted. */
  public boolean isGuardOutdated() {
    return facts.find(new FactRequest.RecordOfData()).stream()
        .anyMatch(found -> !found.outdatedFiles().isEmpty());
  }

  /**
   * Checks whether the guard keeps a unit from starting: its data differs, or has been missing.
   * Only units with data of their own are asked for a hold.
   */
  public boolean isGuardClosed(String unit) {
    return new DataHold(unit)
            .paths().stream().anyMatch(hold -> facts.answer(new PathState(hold)).file() != null)
        || record.entries().stream()
            .filter(each -> each.isInUse() && each.directory().unit().equals(unit))
            .anyMatch(each -> state(each.path()).flatMap(each::difference).isPresent());
  }
}
