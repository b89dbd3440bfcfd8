package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Links to the programs of an unpacked tree, in a directory such as /usr/local/bin.
 *
 * @param tree absolute; programs are found anywhere in it
 * @param directory the directory for the links
 * @param names the programs to link; empty for all
 */
public record ProgramLinks(String tree, String directory, List<String> names) implements Resource {
  private static final int DEEPEST = 4;

  public ProgramLinks {
    names = List.copyOf(names);
  }

  @Override
  public String id() {
    return "links " + directory + " to " + tree;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(tree, directory));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    if (node.stat(tree) == null) {
      return Drift.described("present", "", "links to the programs in %s", tree);
    }
    Drift.Collector drift = new Drift.Collector();
    for (Map.Entry<String, String> program : programs(node).entrySet()) {
      String link = directory + "/" + program.getKey();
      PathStatus seen = node.stat(link);
      String is = seen == null ? "" : seen.isLink() ? node.readLink(link) : "a file";
      if (seen != null && seen.isDirectory()) {
        throw new IOException(
            ResourceErrors.describeConflict(node, link, seen, "a link to " + tree));
      }
      drift.compare(program.getKey(), is, program.getValue());
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    ParentDirectories.make(node, directory + "/");
    for (Map.Entry<String, String> program : programs(node).entrySet()) {
      String link = directory + "/" + program.getKey();
      PathStatus seen = node.stat(link);
      String versions = tree.substring(0, tree.lastIndexOf('/') + 1);
      if (seen != null && !(seen.isLink() && node.readLink(link).startsWith(versions))) {
        FileBackup.keep(node, link);
      }
      node.link(link, program.getValue());
    }
  }

  /** Returns the paths of the programs by name. */
  private Map<String, String> programs(NodeView node) throws IOException {
    Map<String, String> found = new TreeMap<>();
    find(node, tree, DEEPEST, found);
    for (String name : names) {
      if (!found.containsKey(name)) {
        throw new IOException(
            tree + " does not contain the program " + name + "; check the archive");
      }
    }
    if (found.isEmpty()) {
      throw new IOException(tree + " does not contain any program; check the archive");
    }
    return found;
  }

  private void find(NodeView node, String in, int deep, Map<String, String> found)
      throws IOException {
    for (String name : node.list(in)) {
      String path = in + "/" + name;
      PathStatus seen = node.stat(path);
      if (seen != null && seen.isDirectory() && deep > 0) {
        find(node, path, deep - 1, found);
      } else if (seen != null && seen.isFile() && (seen.mode() & 0111) != 0 && wanted(name)) {
        found.putIfAbsent(name, path);
      }
    }
  }

  private boolean wanted(String name) {
    return names.isEmpty() || names.contains(name);
  }

  /**
   * Removes the links to the programs of an unpacked tree, and restores programs that were replaced
   * by a link. Links with other targets are kept.
   *
   * @param tree absolute
   * @param directory the directory with the links
   */
  public record Reverted(String tree, String directory) implements Resource {

    @Override
    public String id() {
      return "no links " + directory + " to " + tree;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      Drift.Collector drift = new Drift.Collector();
      for (String link : links(node)) {
        drift.compare(link, "link to " + node.readLink(link), "");
      }
      return drift.drift();
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      for (String link : links(node)) {
        FileBackup.giveBack(node, link);
      }
    }

    private List<String> links(NodeView node) throws IOException {
      PathStatus there = node.stat(directory);
      List<String> links = new ArrayList<>();
      if (there == null || !there.isDirectory()) {
        return links;
      }
      for (String name : node.list(directory)) {
        String path = directory + "/" + name;
        PathStatus seen = node.stat(path);
        if (seen != null && seen.isLink() && node.readLink(path).startsWith(tree + "/")) {
          links.add(path);
        }
      }
      return links;
    }
  }
}
