package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.RunAbortedException;
import java.util.Map;

/** Asks the machines what the inventory cannot be written without. */
public record Questions(NodeQueries queries, AdoptionFindings findings) {
  static final int MILLIS = 30_000;

  Answer ask(FormerHost host, NodeQuery.ReadOnly query) {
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
    return ask(member.host(), new KafkaQuery.StoredVoters(directory, MILLIS))
            instanceof Answer.Tree stored
        ? stored.data()
        : Map.of();
  }

  /**
   * Returns the answer.
   *
   * @param subject what is read, for the error
   * @throws RunAbortedException if there is none; the reason has been reported
   */
  <A extends Answer> A require(
      FormerHost host, NodeQuery.ReadOnly query, Class<A> type, String subject) {
    Answer answer = ask(host, query);
    if (type.isInstance(answer)) {
      return type.cast(answer);
    }
    findings.refuse(
        host,
        subject + " cannot be read",
        Verdict.closed(answer).why(),
        "See that all members run and answer, and run adopt again.");
    throw new RunAbortedException(subject + " cannot be read");
  }
}
