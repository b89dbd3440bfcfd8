package io.groundwork.agent.query.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds the files that override Groundwork's kernel settings at a boot. As sysctl.d(5) describes,
 * the files of all directories are read in the order of their names, and the last value counts.
 * {@code sysctl --system} reads /etc/sysctl.conf after all of them.
 */
final class SysctlFiles {
  /** Of files with the same name, only the one in the first of these directories is read. */
  private static final List<String> DIRECTORIES =
      List.of(
          "/etc/sysctl.d",
          "/run/sysctl.d",
          "/usr/local/lib/sysctl.d",
          "/usr/lib/sysctl.d",
          "/lib/sysctl.d");

  private static final String LAST = "/etc/sysctl.conf";
  private static final int MOST = 1 << 20;

  /** A dash before the key only means that errors are ignored. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\s*-?(?<key>[^\\s#;=]+)\\s*=(?<value>.*)");

  private final NodeView view;

  SysctlFiles(NodeView view) {
    this.view = view;
  }

  Answer answer(NodeQuery.SysctlOverrides query) {
    Map<String, String> overrides = new TreeMap<>();
    try {
      SortedMap<String, String> files = files();
      for (Map.Entry<String, String> setting : query.settings().entrySet()) {
        Sysctl ours = new Sysctl(setting.getKey(), setting.getValue());
        String name = ours.file().substring(ours.file().lastIndexOf('/') + 1);
        List<String> later = new ArrayList<>(files.tailMap(name + '\0').values());
        later.add(LAST);
        for (String file : later) {
          for (String value : values(file, ours.key())) {
            if (value.equals(normal(ours.value()))) {
              overrides.remove(ours.key());
            } else {
              overrides.put(ours.key(), file + " sets " + value);
            }
          }
        }
      }
    } catch (IOException e) {
      return new Answer.Failure(ResourceErrors.describe(e), false);
    }
    return new HostAnswer.SysctlOverrides(overrides);
  }

  /** Returns the paths by the names of the files. */
  private SortedMap<String, String> files() throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (String directory : DIRECTORIES) {
      for (String name : view.stat(directory) == null ? List.<String>of() : view.list(directory)) {
        if (name.endsWith(".conf") && !name.startsWith(".")) {
          files.putIfAbsent(name, directory + "/" + name);
        }
      }
    }
    return files;
  }

  /** Returns the values that a file gives a key, in their order. */
  private List<String> values(String file, String key) throws IOException {
    PathStatus status = view.stat(file);
    if (status == null || (status.isLink() && view.readLink(file).equals("/dev/null"))) {
      return List.of();
    }
    try {
      return new String(view.read(file, MOST), UTF_8)
          .lines()
          .map(ASSIGNMENT::matcher)
          .filter(line -> line.matches() && dotted(line.group("key")).equals(dotted(key)))
          .map(line -> normal(line.group("value")))
          .toList();
    } catch (NoSuchFileException e) {
      return List.of(); // a link without its target
    }
  }

  /** A key can be written with dots or with slashes. */
  private static String dotted(String key) {
    return key.replaceFirst("^/", "").replace('/', '.');
  }

  private static String normal(String value) {
    return value.strip().replaceAll("\\s+", " ");
  }
}
