package io.groundwork.controller.component;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;

/** Sends requests that change a cluster. Only a {@link Step} gets this. */
public interface NodeChanges extends NodeQueries {

  /** Returns what the node replies, unchecked. Callers use {@link #change}. */
  Answer sendChange(String host, NodeQuery<?> query);

  default <A extends Answer> QueryResult<A> change(String host, NodeQuery<A> query) {
    return QueryResult.of(query, sendChange(host, query));
  }
}
