package io.groundwork.agent.resource;

import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds a repository among the operator's sources: apt stops working if one has two keys. */
final class AptSources {
  private static final String PARTS = "/etc/apt/sources.list.d";
  private static final int MOST = 1 << 20;

  private AptSources() {}

  static boolean have(NodeView node, Repository repository) throws IOException {
    List<String> needed = new ArrayList<>(words("deb " + repository.url()));
    repository.suites().forEach(suite -> needed.addAll(words(suite)));
    needed.addAll(repository.components());
    return entries(node).keySet().stream().anyMatch(entry -> words(entry).containsAll(needed));
  }

  /** Returns the operator's entries that are in force, each with its file. */
  static Map<String, String> entries(NodeView node) throws IOException {
    List<String> paths = new ArrayList<>(List.of("/etc/apt/sources.list"));
    if (node.isDirectory(PARTS)) {
      node.list(PARTS).forEach(name -> paths.add(PARTS + "/" + name));
    }
    paths.removeIf(path -> path.contains("/groundwork-") || !path.matches(".*\\.(list|sources)"));
    Map<String, String> entries = new TreeMap<>();
    for (String path : paths) {
      String text = node.textIfFile(path, MOST).replaceAll("(?m)^#.*\n|#.*", "");
      Stream.of(text.split(path.endsWith(".list") ? "\n" : "\n\\s*\n"))
          .filter(entry -> !entry.matches("(?is).*Enabled:\\s*(no|false).*"))
          .forEach(entry -> entries.put(entry, path));
    }
    return entries;
  }

  /** To apt, neither a scheme nor a last slash makes another source, and ./ is the same as /. */
  private static List<String> words(String entry) {
    return Stream.of(entry.strip().split("\\s+"))
        .map(word -> word.replaceAll("^\\w+:/+|\\.?/$", ""))
        .toList();
  }
}
