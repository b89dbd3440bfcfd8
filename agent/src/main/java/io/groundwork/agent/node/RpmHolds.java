package io.groundwork.agent.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads which packages dnf or yum exclude from all transactions: those in the {@code exclude}
 * option of the main section (dnf also accepts {@code excludepkgs}).
 */
public final class RpmHolds {
  private static final int MOST = 1 << 20;
  private static final String REPOSITORIES = "/etc/yum.repos.d";
  private static final Pattern SECTION = Pattern.compile("(?m)^\\[([\\w.:-]+)]");
  private static final Pattern OPTION = Pattern.compile("(exclude|excludepkgs)\\s*[=:](.*)");

  private RpmHolds() {}

  /** Returns the configuration file of dnf or yum. */
  public static String configurationFile(String manager) {
    return manager.equals("dnf") ? "/etc/dnf/dnf.conf" : "/etc/yum.conf";
  }

  /**
   * Returns the options that switch excludes off. dnf5 has only the setting, and yum only the flag.
   *
   * @param places repositories, main, or all
   */
  public static List<String> ignoring(String manager, List<String> places) {
    return manager.equals("dnf")
        ? List.of(
            "--setopt=disable_excludes="
                + String.join(",", places)
                + (places.contains("all") ? ",*" : ""))
        : places.stream().map(each -> "--disableexcludes=" + each).toList();
  }

  static List<String> heldPackages(Path file, Collection<String> names) throws IOException {
    if (!Files.isRegularFile(file)) {
      return List.of();
    }
    try (var in = Files.newInputStream(file)) {
      List<String> patterns = patterns(new String(in.readNBytes(MOST), StandardCharsets.UTF_8));
      return names.stream().filter(n -> patterns.stream().anyMatch(p -> matches(p, n))).toList();
    }
  }

  /**
   * Returns the repositories that exclude one of the packages. Kubernetes' instructions hold its
   * packages in this way.
   */
  public static List<String> excludingRepositories(NodeView node, Collection<String> names)
      throws IOException {
    List<String> repositories = new ArrayList<>();
    for (String file :
        node.stat(REPOSITORIES) == null ? List.<String>of() : node.list(REPOSITORIES)) {
      String path = REPOSITORIES + "/" + file;
      if (file.endsWith(".repo")) {
        String text = node.textIfFile(path, MOST);
        SECTION
            .matcher(text)
            .results()
            .map(section -> section.group(1))
            .filter(id ->
                patterns(text, id).stream()
                    .anyMatch(p -> names.stream().anyMatch(name -> matches(p, name))))
            .forEach(repositories::add);
      }
    }
    return repositories;
  }

  /** Returns the excluded patterns in the main section of a configuration. */
  public static List<String> patterns(String text) {
    return patterns(text, "main");
  }

  private static List<String> patterns(String text, String section) {
    List<String> patterns = new ArrayList<>();
    boolean inside = false;
    boolean ours = false;
    for (String line : text.split("\n", -1)) {
      if (line.startsWith("[")) {
        inside = line.strip().equals("[" + section + "]");
        ours = false;
        continue;
      }
      var option = OPTION.matcher(line);
      // Indented lines continue the previous option.
      boolean further = ours && !line.isBlank() && Character.isWhitespace(line.charAt(0));
      ours = inside && (further || option.matches());
      if (ours) {
        String value = further ? line : option.group(2);
        patterns.addAll(List.of(value.strip().split("[\\s,]+", -1)));
      }
    }
    patterns.removeIf(String::isEmpty);
    return patterns;
  }

  /** Returns whether a pattern with * and ? matches the name. */
  private static boolean matches(String pattern, String name) {
    StringBuilder regex = new StringBuilder();
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      regex.append(c == '*' ? ".*" : c == '?' ? "." : Pattern.quote(String.valueOf(c)));
    }
    return name.matches(regex.toString());
  }
}
