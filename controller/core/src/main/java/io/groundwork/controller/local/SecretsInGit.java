package io.groundwork.controller.local;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.report.Event.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the secrets that are written on the operator's machine from being committed. */
public final class SecretsInGit {
  public static final String IGNORE_FILE = ".gitignore";
  public static final List<String> EVERYTHING = List.of("*");

  private static final int LIMIT_SECONDS = 20;

  private SecretsInGit() {}

  /** Checks whether a folder can get a .gitignore. One that exists is never edited. */
  public static boolean canIgnore(Path folder) {
    return Files.isWritable(folder)
        && Files.notExists(folder.resolve(IGNORE_FILE), LinkOption.NOFOLLOW_LINKS);
  }

  /** Gives a folder a .gitignore, also outside a work tree: git init may come later. */
  public static Path ignore(Path folder, List<String> patterns) throws IOException {
    Path file =
        Files.createFile(
            folder.resolve(IGNORE_FILE),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return Files.writeString(
        file,
        "# Written by Groundwork: secrets stay out of git.\n" + String.join("\n", patterns) + "\n");
  }

  /** Warns of those of these files that git tracks, or would add. */
  public static List<Finding> warnings(Collection<Path> secrets) {
    return inspect(secrets, Untracked.NAMED);
  }

  /** Makes this clone ignore files that a command has just written, and warns of tracked ones. */
  public static List<Finding> exclude(Collection<Path> secrets) {
    return inspect(secrets, Untracked.EXCLUDED);
  }

  private enum Untracked {
    NAMED,
    EXCLUDED
  }

  private static List<Finding> inspect(Collection<Path> secrets, Untracked handling) {
    Map<Path, List<String>> byFolder = new TreeMap<>();
    for (Path file : secrets) {
      if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        byFolder
            .computeIfAbsent(file.toAbsolutePath().resolveSibling(""), key -> new ArrayList<>())
            .add(String.valueOf(file.getFileName()));
      }
    }
    List<Finding> warnings = new ArrayList<>();
    byFolder.forEach((folder, names) -> {
      try {
        warnings.addAll(askGit(folder.toRealPath(), names, handling));
      } catch (IOException e) {
        warnings.add(
            warning(
                "it is unknown whether git ignores",
                folder,
                names,
                ErrorMessages.describe(e),
                "Check with 'git status' that no commit takes these secrets."));
      }
    });
    return warnings;
  }

  private static List<Finding> askGit(Path folder, List<String> names, Untracked handling)
      throws IOException {
    if (Stream.iterate(folder, Objects::nonNull, Path::getParent)
        .noneMatch(each -> Files.exists(each.resolve(".git")))) {
      return List.of();
    }
    List<String> arguments =
        new ArrayList<>(
            List.of("ls-files", "-zt", "--cached", "--others", "--exclude-standard", "--"));
    arguments.addAll(names);
    List<String> tracked = new ArrayList<>();
    List<String> untracked = new ArrayList<>();
    for (String entry : git(folder, arguments).split("\0", -1)) {
      if (!entry.isEmpty()) {
        (entry.charAt(0) == '?' ? untracked : tracked).add(entry.substring(2));
      }
    }
    if (handling == Untracked.EXCLUDED && !untracked.isEmpty()) {
      addToExcludeFile(folder, untracked);
      // A line with an exclamation mark in a .gitignore wins over that file.
      return askGit(folder, names, Untracked.NAMED);
    }
    List<Finding> warnings = new ArrayList<>();
    String ignore = "List each in " + folder.resolve(IGNORE_FILE);
    if (!tracked.isEmpty()) {
      String files = tracked.stream().map(ShellWords::word).collect(Collectors.joining(" "));
      warnings.add(
          warning(
              "git tracks",
              folder,
              tracked,
              "everybody who can read the repository gets these secrets",
              ignore
                  + ", then run in that folder: git rm --cached -- "
                  + files
                  + ". Other clones lose these files at their next pull. If a commit was shared, replace the secrets: docs/runbooks/runbook-key.md."));
    }
    if (!untracked.isEmpty()) {
      warnings.add(
          warning(
              "git does not ignore",
              folder,
              untracked,
              "'git add' would take these secrets",
              ignore + ", or keep it outside the work tree."));
    }
    return warnings;
  }

  private static void addToExcludeFile(Path folder, List<String> names) throws IOException {
    List<String> answer =
        git(folder, List.of("rev-parse", "--show-prefix", "--git-path", "info/exclude"))
            .lines()
            .toList();
    Path file = folder.resolve(answer.getLast());
    Files.createDirectories(file.resolveSibling(""));
    String patterns =
        names.stream()
            .map(name -> "\n/" + (answer.getFirst() + name).replaceAll("[\\\\*?\\[ ]", "\\\\$0"))
            .collect(Collectors.joining("", "", "\n"));
    Files.writeString(file, patterns, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static String git(Path folder, List<String> arguments) throws IOException {
    // A repository can name any program as its monitor.
    List<String> argv =
        new ArrayList<>(List.of("git", "-c", "core.fsmonitor=", "--literal-pathspecs"));
    argv.addAll(arguments);
    ProcessBuilder git = new ProcessBuilder(argv).directory(folder.toFile());
    // Git sets these for its hooks, relative to another folder.
    git.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
    return LocalProgram.run(git, LIMIT_SECONDS).outOrThrow();
  }

  private static Finding warning(
      String what, Path folder, List<String> names, String why, String next) {
    return Finding.warning(
        null,
        ProgramChecklist.SECRET_IN_GIT,
        what + " " + String.join(", ", names) + " in " + folder,
        why,
        next);
  }
}
