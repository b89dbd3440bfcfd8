package io.groundwork.controller.component;

import io.groundwork.agent.data.DataEvidence;
import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.node.DirectoryState;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the facts of a host say about its data directories.
 *
 * @param record empty if the host has none, or it cannot be read
 * @param problem why the record cannot be read; null if it can
 */
public record HostData(Facts facts, DataRecord record, @Nullable String problem) {

  public static HostData of(Facts facts) {
    FileFact file = facts.files().get(DataEvidence.RECORD);
    try {
      return new HostData(
          facts, file == null ? DataRecord.NONE : DataRecord.parse(file.content()), null);
    } catch (IOException e) {
      return new HostData(facts, DataRecord.NONE, e.getMessage());
    }
  }

  /** Returns the state of a directory; empty if no component of the host has declared it. */
  public Optional<DirectoryState> state(String path) {
    return Optional.ofNullable(facts.files().get(DataEvidence.directory(path)))
        .map(fact -> DirectoryState.parse(fact.content()));
  }

  /** Checks whether a service is known to have stored files in a directory that it still uses. */
  public boolean hasBeenFilled(String path) {
    return record.entry(path).filter(each -> each.isInUse() && !each.awaitsFiles()).isPresent();
  }

  /** Checks whether a file with which systemd checks the record was changed or deleted. */
  public boolean isGuardOutdated() {
    FileFact file = facts.files().get(DataEvidence.RECORD);
    return file != null && !file.entries().isEmpty();
  }

  /** Checks whether the guard keeps a unit from starting: its data differs, or has been missing. */
  public boolean isGuardClosed(String unit) {
    return new DataHold(unit).paths().stream().anyMatch(facts.files()::containsKey)
        || record.entries().stream()
            .filter(each -> each.isInUse() && each.directory().unit().equals(unit))
            .anyMatch(each -> state(each.path()).flatMap(each::difference).isPresent());
  }
}
