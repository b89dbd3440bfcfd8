package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.node.TextLines;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A log directory whose meta.properties has version 0, the only one that a broker without
 * controllers accepts. Kafka's storage tool writes version 1. KRaft accepts both, so the broker may
 * run or restart meanwhile.
 */
public record KafkaMetaPropertiesV0(String directory) implements Resource {
  private static final int MOST = 4096;

  @Override
  public String id() {
    return "format of " + path();
  }

  /** Returns false: the content of data directories is left with them. */
  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    drift.compare(
        "version", TextLines.value(node.textIfPresent(path(), MOST), "version=").orElse("0"), "0");
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    PathStatus seen = node.stat(path());
    if (seen == null || !seen.isFile()) {
      throw new IOException(path() + " is not a regular file: replace it by a copy");
    }
    String text =
        node.text(path(), MOST)
            .replaceFirst("(?m)^version=1$", "version=0")
            .replaceFirst("(?m)^node\\.id=", "broker.id=");
    node.write(path(), text.getBytes(StandardCharsets.UTF_8), seen.uid(), seen.gid(), seen.mode());
  }

  private String path() {
    return directory + "/meta.properties";
  }
}
