package io.groundwork.agent.query;

/** One node, which answers queries that change nothing. */
public interface QueryTarget {

  /** Returns what the node replies, unchecked. Callers use {@link #ask}. */
  Answer send(NodeQuery.ReadOnly<?> query);

  default <A extends Answer> QueryResult<A> ask(NodeQuery.ReadOnly<A> query) {
    return QueryResult.of(query, send(query));
  }
}
