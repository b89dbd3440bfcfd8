package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Owner;
import io.groundwork.controller.component.kafkaconnect.cluster.InstalledWorker;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Properties;

/** Reads the brokers' addresses that a connector has in its file of secrets, from the workers. */
public record SecretAddresses(PlanContext planContext, NodeQueries nodeQueries) {
  private static final int READ_FILE_MILLIS = 10_000;

  /**
   * Returns the connections that the connector's settings do not show. Asks nothing if it has none.
   *
   * @throws IOException if a worker's host does not answer
   */
  public List<Connection> of(ConnectorUsage connector, Owner owner) throws IOException {
    List<String> hidden =
        connector.brokerSettings().stream()
            .filter(each ->
                SecretsFile.reference(connector.name(), each)
                    .equals(connector.settings().get(each)))
            .toList();
    // Others may have made the connector, with a name that is none of a file.
    if (hidden.isEmpty() || !ConnectorValidation.NAME.matcher(connector.name()).matches()) {
      return List.of();
    }
    Properties secrets = read(SecretsFile.path(connector.name()));
    return hidden.stream()
        .map(each -> connector.connection(each, secrets.getProperty(each, ""), owner).secret())
        .toList();
  }

  /** A worker that has joined later lacks the file of an unlisted connector. */
  private Properties read(String path) throws IOException {
    Properties secrets = new Properties();
    for (InstalledWorker worker : InstalledWorker.all(planContext)) {
      String host = worker.host().name();
      QueryResult<Answer.Text> content =
          nodeQueries.ask(host, new NodeQuery.ConfigurationText(path, READ_FILE_MILLIS));
      if (content.isAnswered()) {
        secrets.load(new StringReader(content.answer().text()));
        break;
      } else if (!content.isFailed()) {
        throw new IOException(host + ": " + content.why());
      }
    }
    return secrets;
  }
}
