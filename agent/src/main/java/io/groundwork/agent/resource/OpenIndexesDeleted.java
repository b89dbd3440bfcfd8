package io.groundwork.agent.resource;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The log directories of a stopped broker without indexes that were never closed; Kafka builds them
 * again. After a recovery that failed on a full disk, Kafka may skip the next one. It then reads
 * the timestamp 0 from such an index, and its retention deletes the segment.
 */
public record OpenIndexesDeleted(List<String> directories) implements Resource {
  @Override
  public String id() {
    return "open indexes in " + String.join(", ", directories);
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return new Drift.Collector()
        .compare("segments", Integer.toString(find(node).size()), "0")
        .drift();
  }

  private List<LogSegment> find(NodeView node) throws IOException {
    List<LogSegment> open = new ArrayList<>();
    for (String directory : directories) {
      for (String name : node.list(directory)) {
        String partition = directory + "/" + name;
        PathStatus status = node.stat(partition);
        if (ExpiredSegments.topicOf(name).isEmpty() || status == null || !status.isDirectory()) {
          continue;
        }
        for (LogSegment segment : LogSegment.among(partition, node.list(partition))) {
          if (segment.hasOpenTimeIndex(node)) {
            open.add(segment);
          }
        }
      }
    }
    return open;
  }

  /** It is the missing offset index that makes Kafka recover a segment. */
  @Override
  public void apply(Node node, Drift drift) throws IOException {
    for (LogSegment segment : find(node)) {
      node.deleteIfPresent(segment.file("index"));
      node.delete(segment.file("timeindex"));
    }
  }
}
