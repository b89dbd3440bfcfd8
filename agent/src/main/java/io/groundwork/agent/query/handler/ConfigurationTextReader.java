package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;

/** Reads the configuration file of a service. */
final class ConfigurationTextReader {

  private static final int MOST = 1 << 20;

  private ConfigurationTextReader() {}

  static Answer answer(NodeQuery.ConfigurationText query, NodeView view) {
    try {
      return new Answer.Text(view.text(query.path(), MOST));
    } catch (IOException e) {
      return new Answer.Failure(
          query.path() + " cannot be read: " + ResourceErrors.describe(e), true);
    }
  }
}
