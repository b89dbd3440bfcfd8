package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;

/**
 * The vote of a Kafka controller. A controller that is added to a running cluster, or whose disk
 * was replaced, only observes until it has been made a voter. The node remembers the id of the
 * directory with which its controller became one, so that the cluster need not be asked in each
 * run.
 *
 * @param controller the node id of the controller
 * @param listener the name of the listener that the controllers use among themselves
 * @param endpoint where the others reach it, as {@link KafkaQuery.AddVoter} takes it
 * @param directory its data directory
 * @param controllers the addresses of all controllers as host:port, separated by commas
 * @param record the file that remembers the directory id
 */
public record KafkaVoter(
    int controller,
    String listener,
    String endpoint,
    String directory,
    String controllers,
    String record)
    implements Resource {
  private static final String KEY = "directory.id=";
  private static final int MOST = 4096;
  private static final int ADD_VOTER_MILLIS = 120_000;

  @Override
  public String id() {
    return "voter " + controller;
  }

  /** Returns false: a reset removes the whole directory of the record. */
  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    String present = directoryId(node);
    String recorded = node.textIfPresent(record, MOST).strip();
    if (present.isEmpty()) {
      return Drift.of(new Difference("directory id", recorded, "of its disk").comparedBy(recorded));
    }
    return new Drift.Collector().compare("directory id", recorded, present).drift();
  }

  /** Returns the id of the data directory; empty while it is not formatted. */
  private String directoryId(NodeView node) throws IOException {
    return node.textIfPresent(directory + "/meta.properties", MOST)
        .lines()
        .filter(line -> line.startsWith(KEY))
        .map(line -> line.substring(KEY.length()).strip())
        .findFirst()
        .orElse("");
  }

  @Override
  public boolean needsProbe() {
    return true;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String present = directoryId(node);
    if (present.isEmpty()) {
      throw new IOException(directory + " is not formatted, or has no directory.id");
    }
    String unused =
        node.change(
            new KafkaQuery.AddVoter(
                controllers, controller, present, listener, endpoint, ADD_VOTER_MILLIS));
    RecordStore.write(node, record, present + "\n");
  }
}
