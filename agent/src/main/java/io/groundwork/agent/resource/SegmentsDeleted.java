package io.groundwork.agent.resource;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * The log directories of a stopped broker without their expired segments. As with Kafka's own
 * retention, the oldest go first, and a partition keeps its end offset.
 */
public record SegmentsDeleted(String unit, ExpiredSegments expired) implements Resource {
  @Override
  public String id() {
    return "segments in " + String.join(", ", expired.directories());
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    expired
        .bytes(node)
        .forEach((topic, bytes) -> drift.compare(topic, bytes + " bytes", "deleted"));
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (!node.unit(unit).active().matches("inactive|failed")) {
      throw new IOException(unit + " has been started again, so no segment was deleted");
    }
    for (ExpiredSegments.OfPartition partition : expired.find(node)) {
      List<LogSegment> segments = partition.segments();
      for (int i = 0; i < segments.size(); i++) {
        delete(node, segments.get(i), partition.areAll() && i == segments.size() - 1);
      }
    }
  }

  /** In this order, an interruption leaves a partition that Kafka can load. */
  private static void delete(Node node, LogSegment segment, boolean isActive) throws IOException {
    for (String index : List.of("index", "timeindex", "txnindex")) {
      node.deleteIfPresent(segment.file(index));
    }
    if (isActive) {
      PathStatus log = Objects.requireNonNull(node.stat(segment.file("log")));
      LogSegment next = new LogSegment(segment.directory(), segment.endOffset(node));
      node.write(next.file("log"), new byte[0], log.uid(), log.gid(), log.mode());
      if (next.equals(segment)) {
        return; // It had no complete batch, and has just been emptied.
      }
    }
    node.delete(segment.file("log"));
  }
}
