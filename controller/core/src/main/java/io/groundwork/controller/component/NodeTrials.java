package io.groundwork.controller.component;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;

/** Runs queries that write test data of their own. Only a {@link TrialGate} gets this. */
public interface NodeTrials extends NodeQueries {

  /** Returns what the node replies, unchecked. Callers use {@link #attempt}. */
  Answer sendTrial(String host, NodeQuery.Trial<?> query);

  default <A extends Answer> QueryResult<A> attempt(String host, NodeQuery.Trial<A> query) {
    return QueryResult.of(query, sendTrial(host, query));
  }
}
