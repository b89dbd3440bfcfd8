package io.groundwork.agent.resource;

import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds a repository among the operator's sources: apt stops working if one has two keys. */
final class AptSources {
  private static final String PARTS = "/etc/apt/sources.list.d";
  private static final int MOST = 1 << 20;

  private AptSources() {}

  static boolean have(NodeView node, Repository repository) throws IOException {
    List<String> entries = new ArrayList<>();
    for (String name : node.isDirectory(PARTS) ? node.list(PARTS) : List.<String>of()) {
      if (name.matches("(?!groundwork-).*\\.(list|sources)")) {
        String text = node.textIfFile(PARTS + "/" + name, MOST).replaceAll("(?m)^#.*\n|#.*", "");
        entries.addAll(List.of(text.split(name.endsWith(".list") ? "\n" : "\n\\s*\n")));
      }
    }
    List<String> needed = new ArrayList<>(words("deb " + repository.url()));
    repository.suites().forEach(suite -> needed.addAll(words(suite)));
    needed.addAll(repository.components());
    return entries.stream()
        .filter(entry -> !entry.matches("(?is).*Enabled:\\s*(no|false).*"))
        .anyMatch(entry -> words(entry).containsAll(needed));
  }

  /** To apt, neither a scheme nor a last slash makes another source, and ./ is the same as /. */
  private static List<String> words(String entry) {
    return Stream.of(entry.strip().split("\\s+"))
        .map(word -> word.replaceAll("^\\w+:/+|\\.?/$", ""))
        .toList();
  }
}
