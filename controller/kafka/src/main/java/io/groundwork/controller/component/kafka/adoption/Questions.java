package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.report.RunAbortedException;
import java.util.Map;

/** Asks the machines what the inventory cannot be written without. */
public record Questions(NodeQueries queries, AdoptionFindings findings) {
  static final int QUERY_MILLIS = 30_000;

  <A extends Answer> QueryResult<A> ask(FormerHost host, NodeQuery.ReadOnly<A> query) {
    return queries.ask(host.typed().name(), query);
  }

  /**
   * Returns the voters in a member's metadata as host:port, by ID/LISTENER. Only the controllers of
   * a dynamic quorum have them.
   */
  Map<String, String> storedVoters(FoundMember member) {
    if (!member.process().isController() || !member.version().atLeast("3.9")) {
      return Map.of();
    }
    String directory = member.kraft().metadataDirectory().path();
    return ask(member.host(), new KafkaQuery.StoredVoters(directory, QUERY_MILLIS))
        .mapOrElse(ClusterAnswer.Voters::addresses, Map.of());
  }

  /**
   * Returns the answer.
   *
   * @param subject what is read, for the error
   * @throws RunAbortedException if there is none; the reason has been reported
   */
  <A extends Answer> A require(FormerHost host, NodeQuery.ReadOnly<A> query, String subject) {
    QueryResult<A> answer = ask(host, query);
    if (answer.isAnswered()) {
      return answer.answer();
    }
    findings.refuse(
        host,
        subject + " cannot be read",
        answer.why(),
        "See that all members run and answer, and run adopt again.");
    throw new RunAbortedException(subject + " cannot be read");
  }
}
