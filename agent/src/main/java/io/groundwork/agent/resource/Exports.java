package io.groundwork.agent.resource;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.system.ExportsText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Directories that the node exports over NFS, both in /etc/exports.d/groundwork.exports and in the
 * running server (/var/lib/nfs/etab). Other exports are not changed, but a path that they already
 * export is an error. Without exports, the file is deleted. Exported data is never touched.
 *
 * @param exports distinct pairs of path and client
 * @param live whether the running server must have them too, not only the file
 */
public record Exports(List<Export> exports, boolean live) implements Resource {
  /** The file with the exports. */
  public static final String PATH = "/etc/exports.d/groundwork.exports";

  private static final String DIRECTORY = "/etc/exports.d";
  private static final String BY_HAND = "/etc/exports";
  private static final String LIVE = "/var/lib/nfs/etab";
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final int MOST = 4 << 20;

  /**
   * An exported directory and the clients that may mount it.
   *
   * @param path absolute, without blanks
   * @param client an address, a network, a name, or *
   * @param options as in exports(5)
   */
  public record Export(String path, String client, List<String> options) {
    public Export {
      options = List.copyOf(options);
    }

    String line() {
      return path + " " + client + "(" + String.join(",", options) + ")";
    }
  }

  public Exports {
    exports = List.copyOf(exports);
  }

  @Override
  public String id() {
    return "exports " + PATH;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Exports(List.of(), false));
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofUnit("nfs-server.service", 0, List.of("/etc/exports.d"));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    refuseForeign(node);
    Drift.Collector drift = new Drift.Collector();
    drift.compare("content", text(node, PATH), text());
    List<ExportsText.Entry> served = ExportsText.entries(text(node, LIVE));
    for (Export export : live ? exports : List.<Export>of()) {
      drift.compare(
          "export " + export.path() + " to " + export.client(),
          ActiveExports.seen(export, served),
          ActiveExports.wanted(export));
    }
    return drift.drift();
  }

  private void refuseForeign(NodeView node) throws IOException {
    List<String> files = new ArrayList<>(List.of(BY_HAND));
    if (node.stat(DIRECTORY) != null) {
      for (String name : node.list(DIRECTORY)) {
        if (name.endsWith(".exports") && !PATH.equals(DIRECTORY + "/" + name)) {
          files.add(DIRECTORY + "/" + name);
        }
      }
    }
    for (String file : files) {
      for (ExportsText.Entry entry : ExportsText.entries(text(node, file))) {
        if (exports.stream().anyMatch(e -> e.path().equals(entry.path()))) {
          throw new IOException(
              entry.path()
                  + " is already exported by "
                  + file
                  + "; remove it there, or from the inventory");
        }
      }
    }
  }

  /**
   * Withdraws removed exports before the file changes: until then, the file identifies them as
   * exports of Groundwork.
   */
  @Override
  public void apply(Node node, Drift drift) throws IOException {
    List<ExportsText.Entry> before = ExportsText.entries(text(node, PATH));
    if (exports.isEmpty()) {
      withdraw(node, before);
      node.delete(PATH);
      return;
    }
    DataRecord record = DataRecord.read(node);
    for (Export export : exports) {
      record.requireInPlace(node, export.path());
    }
    withdraw(node, before.stream().filter(b -> !isWanted(b)).toList());
    ParentDirectories.make(node, PATH);
    node.write(PATH, text().getBytes(StandardCharsets.UTF_8), 0, 0, 0644);
    if (live) {
      exportAgain(node);
    }
  }

  private static void exportAgain(Node node) throws IOException {
    CommandResult commandResult = node.run(LIMIT, List.of("exportfs", "-ra"));
    if (!commandResult.ok()) {
      throw new IOException("exportfs -ra failed: " + commandResult.output().strip());
    }
  }

  private boolean isWanted(ExportsText.Entry entry) {
    return exports.stream()
        .anyMatch(e -> e.path().equals(entry.path()) && e.client().equals(entry.client()));
  }

  private static void withdraw(Node node, List<ExportsText.Entry> gone) throws IOException {
    List<ExportsText.Entry> served = ExportsText.entries(text(node, LIVE));
    for (ExportsText.Entry entry : gone) {
      if (served.stream().noneMatch(l -> l.path().equals(entry.path()))) {
        continue;
      }
      String what = entry.client() + ":" + entry.path();
      CommandResult commandResult = node.run(LIMIT, List.of("exportfs", "-u", what));
      if (!commandResult.ok()) {
        throw new IOException("exportfs -u " + what + " failed: " + commandResult.output().strip());
      }
    }
  }

  private String text() {
    return exports.isEmpty()
        ? ""
        : "# Written by Groundwork; changes here are overwritten.\n"
            + exports.stream().map(e -> e.line() + "\n").collect(Collectors.joining());
  }

  private static String text(NodeView node, String path) throws IOException {
    PathStatus seen = node.stat(path);
    if (seen == null) {
      return "";
    }
    if (!seen.isFile()) {
      throw new IOException(ResourceErrors.describeConflict(node, path, seen, "a file"));
    }
    return new String(node.read(path, MOST), StandardCharsets.UTF_8);
  }
}
