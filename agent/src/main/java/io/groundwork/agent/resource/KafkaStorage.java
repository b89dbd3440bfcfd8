package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.TextLines;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The formatted data directories of a Kafka process in a cluster without ZooKeeper. Kafka does not
 * start on a directory without meta.properties, because an empty disk could otherwise cost the
 * cluster its metadata. The installed version's own tool formats them; it never touches a directory
 * that is formatted already.
 *
 * @param directories the data directories
 * @param user the user that the service runs as
 * @param java path of the java program
 * @param libraries class path of the installed version
 * @param config the configuration file of the service
 * @param clusterId the id of the cluster that the directories will belong to
 * @param options further options of the tool, which name the first controllers
 */
public record KafkaStorage(
    List<String> directories,
    String user,
    String java,
    String libraries,
    String config,
    String clusterId,
    List<String> options)
    implements Resource {
  private static final String FILE = "/meta.properties";
  private static final String CLUSTER = "cluster.id=";
  private static final int MOST = 4096;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  public KafkaStorage {
    directories = List.copyOf(directories);
    options = List.copyOf(options);
  }

  @Override
  public String id() {
    return "formatted " + String.join(", ", directories);
  }

  /** Returns false: the content of data directories is left with them. */
  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    for (String directory : directories) {
      String present = clusterId(node, directory);
      if (!present.isEmpty() && !present.equals(clusterId)) {
        throw new IOException(
            directory + " belongs to the Kafka cluster " + present + ", not to " + clusterId);
      }
      drift.compare(directory, present, clusterId);
    }
    return drift.drift();
  }

  /** Returns the cluster id of a formatted directory; empty if it is not formatted. */
  private static String clusterId(NodeView node, String directory) throws IOException {
    if (node.stat(directory + FILE) == null) {
      return "";
    }
    return TextLines.value(node.text(directory + FILE, MOST), CLUSTER)
        .orElseThrow(() -> new IOException(directory + FILE + " has no cluster.id"));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    List<String> argv = new ArrayList<>();
    // As the service's user, so that the files belong to it, and root does not write in its
    // directories.
    argv.addAll(List.of("/sbin/runuser", "-u", user, "--", java));
    argv.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    argv.addAll(List.of("-cp", libraries, "kafka.tools.StorageTool", "format"));
    // An id from ZooKeeper may begin with a dash, and would pass for an option.
    argv.addAll(List.of("--ignore-formatted", "--cluster-id=" + clusterId, "--config", config));
    argv.addAll(options);
    node.run(LIMIT, argv).orThrow("Kafka's storage tool failed");
  }
}
