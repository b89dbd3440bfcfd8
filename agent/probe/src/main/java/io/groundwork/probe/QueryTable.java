package io.groundwork.probe;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The handlers of the probe, by the type of query. */
final class QueryTable {
  private final Map<Class<?>, Handler<NodeQuery<?>, ?>> handlers = new HashMap<>();

  /** Answers one type of query. */
  interface Handler<Q, A extends Answer> {
    A answer(Q query, QueryDeadline deadline) throws UnansweredException, InterruptedException;
  }

  /** Adds a handler that returns the query's type of answer, and throws its failures. */
  <A extends Answer, Q extends NodeQuery<A>> void on(Class<Q> type, Handler<Q, A> handler) {
    onUnchecked(type, handler);
  }

  /** Adds a handler that may return an {@link Answer.Failure}, so that its type is not checked. */
  <Q extends NodeQuery<?>> void onUnchecked(Class<Q> type, Handler<Q, ?> handler) {
    handlers.put(type, (query, deadline) -> handler.answer(type.cast(query), deadline));
  }

  @Nullable Handler<NodeQuery<?>, ?> handler(NodeQuery<?> query) {
    return handlers.get(query.getClass());
  }

  Set<Class<?>> types() {
    return Set.copyOf(handlers.keySet());
  }
}
