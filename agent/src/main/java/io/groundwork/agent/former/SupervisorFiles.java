package io.groundwork.agent.former;

import io.groundwork.agent.former.FormerStarter.SupervisorProgram;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The sections of Supervisor's configuration file, and of the files that it includes.
 *
 * @param sections in the order in which Supervisor reads them
 */
record SupervisorFiles(List<Section> sections) {
  private static final Pattern HEADER = Pattern.compile("\\[([^]]+)].*");
  private static final Pattern VALUE = Pattern.compile("([^=:\\s]+)\\s*[=:](.*)");
  private static final Pattern VARIABLE = Pattern.compile("%\\((here|ENV_\\w+)\\)s");

  /**
   * @param name for example program:kafka
   * @param file its real path
   */
  record Section(String name, String file, Map<String, String> values) {
    int number(String key, int otherwise) {
      String value = values.getOrDefault(key, "");
      return value.matches("[0-9]{1,6}") ? Integer.parseInt(value) : otherwise;
    }
  }

  /**
   * @param environment of supervisord
   */
  static SupervisorFiles read(MachineFiles files, String main, Map<String, String> environment)
      throws IOException {
    List<Section> sections = new ArrayList<>(parse(files, files.real(main)));
    String here = MachineFiles.parent(main);
    Set<String> included = new LinkedHashSet<>();
    for (Section include : new SupervisorFiles(sections).named("include")) {
      String patterns =
          VARIABLE
              .matcher(include.values().getOrDefault("files", ""))
              .replaceAll(variable ->
                  Matcher.quoteReplacement(
                      variable.group(1).equals("here")
                          ? here
                          : environment.getOrDefault(variable.group(1).substring(4), "")));
      for (String pattern : patterns.split("\\s+", -1)) {
        for (String path : expand(files, Path.of(here).resolve(pattern))) {
          included.add(files.real(path));
        }
      }
    }
    included.remove(files.real(main));
    for (String file : included) {
      sections.addAll(parse(files, file));
    }
    return new SupervisorFiles(sections);
  }

  List<Section> named(String name) {
    return sections.stream().filter(section -> section.name().equals(name)).toList();
  }

  private static List<String> expand(MachineFiles files, Path pattern) {
    List<String> paths = List.of("/");
    for (Path part : pattern.normalize()) {
      PathMatcher matcher = matcher(part.toString());
      paths =
          paths.stream()
              .flatMap(directory -> files.children(directory).stream())
              .filter(path -> part.toString().startsWith(".") || !path.matches(".*/\\.[^/]*"))
              .filter(path -> matcher.matches(Path.of(MachineFiles.name(path))))
              .toList();
    }
    return paths;
  }

  /** Python takes a malformed pattern literally. */
  private static PathMatcher matcher(String pattern) {
    try {
      return FileSystems.getDefault().getPathMatcher("glob:" + pattern);
    } catch (PatternSyntaxException e) {
      return path -> path.toString().equals(pattern);
    }
  }

  private static List<Section> parse(MachineFiles files, String file) throws IOException {
    String text = files.text(file);
    List<Section> sections = new ArrayList<>();
    Map<String, String> values = new HashMap<>();
    String key = null;
    for (String whole : text == null ? List.<String>of() : text.lines().toList()) {
      // An interrupted take-over may have disabled the section of a program that still runs.
      String line =
          whole
              .replaceFirst("^" + SupervisorProgram.mark("\\S+"), "")
              .replaceFirst("(^|\\s)[;#].*", "");
      Matcher header = HEADER.matcher(line);
      Matcher value = VALUE.matcher(line);
      if (header.matches()) {
        values = new HashMap<>();
        key = null;
        sections.add(new Section(header.group(1), file, values));
      } else if (value.matches()) {
        key = value.group(1).toLowerCase(Locale.ROOT);
        values.put(key, value.group(2).strip());
      } else if (key != null && !line.isBlank()) {
        values.merge(key, line.strip(), (first, next) -> first + " " + next);
      }
    }
    return sections;
  }
}
