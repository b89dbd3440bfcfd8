package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The log levels of a running process. Once they are set, the copy from its start is replaced, so
 * that no restart is due.
 *
 * @param configuration the logging configuration with these levels
 */
public record KafkaLogLevels(String unit, File configuration, NodeQuery<Answer.Text> change)
    implements KafkaResource {
  /** Returns the level of a logger or of its nearest ancestor; the root has the empty name. */
  public static @Nullable String inherited(Map<String, String> levels, String logger) {
    return logger.isEmpty() || levels.containsKey(logger)
        ? levels.get(logger)
        : inherited(levels, logger.substring(0, Math.max(0, logger.lastIndexOf('.'))));
  }

  @Override
  public String id() {
    return "log levels of " + unit;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return node.unit(unit).mainPid() > 0 && copy().observe(node).has("content")
        ? Drift.of("in force", "former", "current")
        : Drift.NONE;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    try {
      String unused = node.change(change);
    } catch (IOException e) {
      throw new IOException(e.getMessage() + "; 'groundwork restart' sets them, too", e);
    }
    copy().apply(node, drift);
  }

  private File copy() {
    return File.ofRecord(RecordStore.started(unit) + configuration.path(), configuration.content());
  }
}
