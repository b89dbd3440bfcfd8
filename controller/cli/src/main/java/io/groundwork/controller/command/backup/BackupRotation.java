package io.groundwork.controller.command.backup;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.controller.command.backup.BackupFile.SnapshotSource;
import io.groundwork.controller.command.backup.BackupIndex.Kind;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes a backup without losing the former one, and names what has vanished since. */
final class BackupRotation {
  private final BackupFile file;
  private final int keptDays;
  private final Consumer<Event> events;
  private final @Nullable BackupIndex former;

  /** Reads the former backup, and refuses a file that this cluster's backup must not replace. */
  BackupRotation(BackupFile file, String cluster, int keptDays, Consumer<Event> events) {
    this.file = file;
    this.keptDays = keptDays;
    this.events = events;
    this.former = file.requireEarlierBackupOf(cluster);
  }

  /**
   * Writes the file, or its sibling for an incomplete backup, and returns its path.
   *
   * @param hasOlderInventory whether the former backup may have a newer inventory than this one
   */
  Path write(Backup backup, SnapshotSource snapshot, boolean hasOlderInventory) throws IOException {
    file.requireSameClusters(former, backup);
    if (backup.isComplete()) {
      return replace(backup, snapshot, hasOlderInventory);
    }
    BackupFile beside =
        new BackupFile(
            new BackupSiblings(file.path()).incomplete(), file.passphrase(), file.iterations());
    BackupRotation incomplete = new BackupRotation(beside, backup.cluster(), keptDays, events);
    if (incomplete.former != null && incomplete.former.isComplete()) {
      throw beside.notReplaced("it is a complete backup, and the new one is not");
    }
    beside.requireSameClusters(incomplete.former, backup);
    if (former != null) {
      reportVanished(former, BackupIndex.of(backup), file.path());
      note(file.path() + " stays as it is, from " + former.created());
    }
    return incomplete.replace(backup, snapshot, hasOlderInventory);
  }

  private Path replace(Backup backup, SnapshotSource snapshot, boolean hasOlderInventory)
      throws IOException {
    BackupSiblings siblings = new BackupSiblings(file.path());
    BackupIndex next = BackupIndex.of(backup);
    // Groups expire all the time, so they alone keep no further file.
    boolean keepsFormer =
        former != null
            && (!siblings.hasAnyOfDay(next.created())
                || former.vanishedIn(next).keySet().stream().anyMatch(kind -> kind != Kind.GROUP)
                || !next.controlPlanes().containsAll(former.controlPlanes())
                || (hasOlderInventory && !former.fileDigests().equals(next.fileDigests())));
    Path aside = keepsFormer ? siblings.dated(next.created()) : null;
    file.write(backup, snapshot, aside);
    if (former != null) {
      if (aside != null) {
        note("the backup from " + former.created() + " is kept as " + aside);
      }
      reportVanished(former, next, aside);
    }
    deleteExpired(siblings, next.created());
    return file.path();
  }

  private void reportVanished(BackupIndex earlier, BackupIndex next, @Nullable Path kept) {
    earlier
        .vanishedIn(next)
        .forEach((kind, names) ->
            events.accept(
                Finding.warning(
                    null,
                    BackupChecklist.VANISHED,
                    Format.count(names.size(), kind.noun)
                        + " vanished since the backup from "
                        + earlier.created()
                        + ": "
                        + String.join(", ", names),
                    "the new backup cannot bring that back, and earlier ones are deleted in time (--keep "
                        + keptDays
                        + ")",
                    "If that was a mistake, run: groundwork restore "
                        + (kept == null ? "EARLIER_FILE" : ShellWords.word(kept.toString()))
                        + " "
                        + kind.restoreOptions)));
  }

  private void deleteExpired(BackupSiblings siblings, Instant now) {
    try {
      for (Path each : siblings.expired(keptDays, now)) {
        Files.deleteIfExists(each);
        note("deleted " + each + " (--keep " + keptDays + ")");
      }
    } catch (IOException e) {
      events.accept(
          Finding.warning(
              null,
              BackupChecklist.BACKUPS_LEFT,
              "expired backups stay beside " + file.path(),
              ErrorMessages.describe(e),
              "Delete them yourself. The new backup is not affected."));
    }
  }

  private void note(String text) {
    events.accept(new Event.Note(null, "", text));
  }
}
