package io.groundwork.controller.command.restore;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.Backup.LocalFile;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.local.SecretsInGit;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.EventSink;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes the operator's files of a backup below a folder, where only their owner can read them. It
 * replaces no file, and follows no link below the folder.
 */
record FileRestore(Backup.Folder saved, Path folder, EventSink events) {
  private static final String HOST = "local";
  private static final String COMPONENT = "files";

  /**
   * @throws InvalidInputException if something is in the way; nothing has been written then
   */
  void run(boolean dryRun) {
    if (saved.files().isEmpty()) {
      throw new InvalidInputException(
          "--files", "this backup has only etcd", "Use one that 'groundwork backup' has written.");
    }
    try {
      requireFreePlaces();
      SavedSecrets secrets = new SavedSecrets(saved);
      if (!dryRun) {
        createIgnored(secrets.folders());
      }
      int written = 0;
      for (LocalFile file : saved.files()) {
        boolean isMissing = !Files.exists(target(file));
        if (isMissing && !dryRun) {
          write(file);
          written++;
        }
        Event.Outcome outcome =
            !isMissing
                ? Event.Outcome.SAME
                : dryRun ? Event.Outcome.WOULD_CHANGE : Event.Outcome.CHANGED;
        events.add(
            new Event.ResourceDone(
                HOST,
                COMPONENT,
                "Restore",
                "file " + target(file),
                outcome,
                isMissing ? List.of(new Difference("present", "", "file")) : List.of(),
                0,
                null));
      }
      warnOfOtherPlaces();
      SecretsInGit.exclude(secrets.paths().stream().map(folder::resolve).toList())
          .forEach(events::add);
      if (!dryRun) {
        events.add(
            new Event.Note(
                HOST,
                COMPONENT,
                "wrote "
                    + written
                    + " of "
                    + Format.count(saved.files().size(), "file")
                    + " below "
                    + folder
                    + ". Next: groundwork plan -i "
                    + ShellWords.word(folder.resolve(saved.inventory()).toString())));
      }
    } catch (IOException e) {
      throw new InvalidInputException(
          "--files " + folder,
          ErrorMessages.describe(e),
          "Remove the cause, or give another folder. Then run the command again.");
    }
  }

  private void createIgnored(List<Path> subfolders) throws IOException {
    for (Path each : subfolders.stream().map(folder::resolve).filter(Files::notExists).toList()) {
      Files.createDirectories(each, PosixFilePermissions.asFileAttribute(mode("rwx")));
      SecretsInGit.ignore(each, SecretsInGit.EVERYTHING);
    }
  }

  private Path target(LocalFile file) {
    return folder.resolve(file.name());
  }

  private void requireFreePlaces() throws IOException {
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new IOException("it is not a folder");
    }
    Set<String> obstacles = new TreeSet<>();
    for (LocalFile file : saved.files()) {
      Path target = target(file);
      if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)
          && (Files.isSymbolicLink(target) || !hasContent(target, file))) {
        obstacles.add(file.name());
      }
      for (Path parent = target.resolveSibling("");
          !parent.equals(folder);
          parent = parent.resolveSibling("")) {
        if (Files.exists(parent, LinkOption.NOFOLLOW_LINKS)
            && !Files.isDirectory(parent, LinkOption.NOFOLLOW_LINKS)) {
          obstacles.add(folder.relativize(parent).toString());
        }
      }
    }
    if (!obstacles.isEmpty()) {
      throw new InvalidInputException(
          "--files " + folder,
          "these exist there with other content, or are links, and may be newer than the backup: "
              + Format.shortList(List.copyOf(obstacles)),
          "Nothing was changed. Give an empty folder, or move them away.");
    }
  }

  private static boolean hasContent(Path path, LocalFile file) throws IOException {
    return Files.isRegularFile(path)
        && Files.size(path) == file.content().length
        && Arrays.equals(Files.readAllBytes(path), file.content());
  }

  /** A killed run leaves no part of a file under its name, so that it can be repeated. */
  private void write(LocalFile file) throws IOException {
    Path parent = target(file).resolveSibling("");
    if (!Files.isDirectory(parent)) {
      Files.createDirectories(parent, PosixFilePermissions.asFileAttribute(mode("rwx")));
    }
    Path part = Files.createTempFile(parent, ".groundwork-", ".part");
    try {
      Files.write(part, file.content(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      Files.setPosixFilePermissions(
          part, mode(file.isExecutable() && isProgram(file) ? "rwx" : "rw-"));
      Files.move(part, target(file));
    } finally {
      Files.deleteIfExists(part);
    }
  }

  /** On some file systems, such as those shared with Windows, every file is executable. */
  private static boolean isProgram(LocalFile file) {
    String start =
        new String(
            file.content(), 0, Math.min(4, file.content().length), StandardCharsets.ISO_8859_1);
    return start.startsWith("#!") || start.equals("\177ELF");
  }

  private static Set<PosixFilePermission> mode(String owner) {
    return PosixFilePermissions.fromString(owner + "------");
  }

  /** The inventory is restored as it was written, so its paths may lead elsewhere. */
  private void warnOfOtherPlaces() throws IOException {
    Path origin = Path.of(saved.origin());
    for (LocalFile file : saved.files()) {
      Path former = Path.of(file.origin());
      if (file.isOutside()) {
        Path relative = folder.resolve(origin.relativize(former)).normalize();
        if (!hasContent(former, file) && !hasContent(relative, file)) {
          warn(
              former + " was outside the inventory's folder",
              "only " + target(file) + " has it now",
              "Copy it to where the inventory expects it, or correct that path.");
        }
      } else if (!folder.equals(origin)
          && new String(file.content(), StandardCharsets.UTF_8).contains(origin + "/")) {
        warn(
            target(file) + " names the former folder " + origin,
            "its files are in " + folder + " now",
            "Correct these paths, or restore into the former folder.");
      }
    }
  }

  private void warn(String seen, String why, String next) {
    events.add(Event.Finding.warning(HOST, BackupChecklist.FILE_PLACE, seen, why, next));
  }
}
