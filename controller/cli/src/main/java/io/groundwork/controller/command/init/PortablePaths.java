package io.groundwork.controller.command.init;

import io.groundwork.inventory.tree.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shortens the local paths of a new inventory, so that they work in a colleague's clone: relative
 * within the project, with {@code ~} in the home directory. Others, such as /srv/dist, stay.
 *
 * @param folder the inventory's, as an absolute path
 */
public record PortablePaths(Path folder, Path workingDirectory, Path home) {
  /** A setting that names a file or folder of this machine, with its absolute path. */
  private static final Pattern SETTING =
      Pattern.compile(
          "\\b(archive|key|known_hosts|vagrant): (?:\"(/(?:[^\"\\\\]|\\\\[\"\\\\])*)\"|(/[^\\s,}]*))");

  public static PortablePaths of(Path inventory) {
    return new PortablePaths(
        inventory.toAbsolutePath().normalize().resolveSibling(""),
        Path.of("").toAbsolutePath(),
        Path.of(System.getProperty("user.home")));
  }

  /** Rewrites a text that init has generated. Logins and checks before that need absolute paths. */
  public String rewrite(String text) {
    return SETTING.matcher(text).replaceAll(found -> Matcher.quoteReplacement(rewrite(found)));
  }

  private String rewrite(MatchResult found) {
    String written =
        found.group(2) == null ? found.group(3) : found.group(2).replaceAll("\\\\(.)", "$1");
    Path path = Path.of(written.replace("$${", "${")).normalize();
    return relative(path)
        .or(() -> inHome(path))
        .map(each -> found.group(1) + ": " + YamlText.quoted(each.replace("${", "$${")))
        .orElse(found.group());
  }

  /** Returns the way from the inventory to a file of its project; empty for other files. */
  public Optional<String> relative(Path path) {
    Path project = project();
    if (!path.startsWith(project) || home.startsWith(project)) {
      return Optional.empty();
    }
    String way = folder.relativize(path).toString();
    return Optional.of(way.isEmpty() ? "." : way.matches("~.*|.*:.*") ? "./" + way : way);
  }

  private Optional<String> inHome(Path path) {
    return path.startsWith(home) && home.getParent() != null
        ? Optional.of("~/" + home.relativize(path))
        : Optional.empty();
  }

  /** Returns the top of the git repository, or else the working directory above the inventory. */
  private Path project() {
    Path project = folder;
    for (Path each = folder; each != null && !home.startsWith(each); each = each.getParent()) {
      if (Files.exists(each.resolve(".git"))) {
        return each;
      }
      project = each.equals(workingDirectory) ? each : project;
      if (Files.isSymbolicLink(each)) {
        break; // From a link, ".." leads elsewhere.
      }
    }
    return project;
  }
}
