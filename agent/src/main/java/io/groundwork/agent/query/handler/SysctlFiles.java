package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.ConfigurationLine;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the files that override Groundwork's kernel settings at a boot. As sysctl.d(5) describes,
 * the files of all directories are read in the order of their names, and the last value counts.
 * {@code sysctl --system} reads /etc/sysctl.conf after all of them.
 */
final class SysctlFiles {
  private static final String LAST = "/etc/sysctl.conf";

  /** A setting, followed by its other names. */
  private static final List<String> FORWARDING =
      List.of("net.ipv4.ip_forward", "net.ipv4.conf.all.forwarding", "net.ipv4.conf.*.forwarding");

  /** Overrides it for the interfaces that appear later, such as those of pods. */
  private static final String DEFAULT_FORWARDING = "net.ipv4.conf.default.forwarding";

  /** A dash before the key only means that errors are ignored. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("\\s*-?(?<key>[^\\s#;=]+)\\s*=(?<value>.*)");

  private final NodeView view;

  SysctlFiles(NodeView view) {
    this.view = view;
  }

  Answer answer(NodeQuery.SysctlOverrides query) {
    Map<String, List<ConfigurationLine>> overrides = new TreeMap<>();
    try {
      SortedMap<String, String> files = ConfigurationLine.files(view, "sysctl.d");
      for (Map.Entry<String, String> setting : query.settings().entrySet()) {
        Sysctl ours = new Sysctl(setting.getKey(), setting.getValue());
        overrides.put(ours.key(), overriding(ours, linesAfter(ours.file(), files)));
      }
    } catch (IOException e) {
      return new Answer.Failure(ResourceErrors.describe(e), false);
    }
    overrides.values().removeIf(List::isEmpty);
    return new HostAnswer.SysctlOverrides(overrides);
  }

  private List<ConfigurationLine> linesAfter(String ours, SortedMap<String, String> files)
      throws IOException {
    List<ConfigurationLine> lines = new ArrayList<>();
    for (String file : files.tailMap(ours.substring(ours.lastIndexOf('/') + 1) + '\0').values()) {
      PathStatus status = view.stat(file);
      boolean isLast =
          status != null
              && status.isLink()
              && Path.of(file)
                  .resolveSibling(view.readLink(file))
                  .normalize()
                  .equals(Path.of(LAST));
      if (!isLast) {
        lines.addAll(ConfigurationLine.read(view, file));
      }
    }
    lines.addAll(ConfigurationLine.read(view, LAST));
    return lines;
  }

  /** Returns all lines that must go, not only the last: the one before it would count then. */
  private static List<ConfigurationLine> overriding(Sysctl ours, List<ConfigurationLine> later) {
    boolean isForwarding = FORWARDING.contains(dotted(ours.key()));
    List<ConfigurationLine> found =
        differing(isForwarding ? FORWARDING : List.of(dotted(ours.key())), ours.value(), later);
    if (isForwarding) {
      found.addAll(differing(List.of(DEFAULT_FORWARDING), ours.value(), later));
    }
    return found;
  }

  /** Returns the assignments to these keys after the last one with the wanted value. */
  private static List<ConfigurationLine> differing(
      List<String> keys, String value, List<ConfigurationLine> lines) {
    List<ConfigurationLine> found = new ArrayList<>();
    for (ConfigurationLine line : lines) {
      Matcher assignment = ASSIGNMENT.matcher(line.text());
      if (assignment.matches() && keys.contains(dotted(assignment.group("key")))) {
        if (normal(assignment.group("value")).equals(normal(value))) {
          found.clear();
        } else {
          found.add(line);
        }
      }
    }
    return found;
  }

  /** A key can be written with dots or with slashes. */
  private static String dotted(String key) {
    return key.replaceFirst("^/", "").replace('/', '.');
  }

  private static String normal(String value) {
    return value.strip().replaceAll("\\s+", " ");
  }
}
