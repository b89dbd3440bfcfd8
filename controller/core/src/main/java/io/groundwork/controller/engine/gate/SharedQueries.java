package io.groundwork.controller.engine.gate;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Sends identical queries of several threads only once. A thread never gets the answer to a query
 * that was sent before it asked, because that answer may be outdated. Threads that ask during a
 * pending query share the next one, which the first of them sends when the pending one has ended.
 */
public final class SharedQueries implements NodeQueries {
  private final NodeQueries nodeQueries;

  /** Held while a query is pending. */
  private final Map<QueryKey, ReentrantLock> pending = new ConcurrentHashMap<>();

  /** The answers of queries that have not been sent yet. */
  private final Map<QueryKey, CompletableFuture<Answer>> next = new ConcurrentHashMap<>();

  private record QueryKey(String host, NodeQuery.ReadOnly<?> query) {}

  public SharedQueries(NodeQueries nodeQueries) {
    this.nodeQueries = nodeQueries;
  }

  @Override
  public Answer send(String host, NodeQuery.ReadOnly<?> query) {
    QueryKey key = new QueryKey(host, query);
    CompletableFuture<Answer> own = new CompletableFuture<>();
    CompletableFuture<Answer> shared = next.putIfAbsent(key, own);
    try {
      return shared == null ? sendShared(key, own) : shared.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Failure("the run was stopped", false);
    } catch (ExecutionException e) {
      throw new IllegalStateException("a shared query must return failures as answers", e);
    }
  }

  /** Queries over a new connection are not shared. */
  @Override
  public QueryResult<HostAnswer.Guard> askOverNewConnection(String host, NodeQuery.Confirm query) {
    return nodeQueries.askOverNewConnection(host, query);
  }

  private Answer sendShared(QueryKey key, CompletableFuture<Answer> own)
      throws InterruptedException {
    Answer answer = new Answer.Failure("the query could not be sent", false);
    ReentrantLock lock = pending.computeIfAbsent(key, k -> new ReentrantLock());
    try {
      lock.lockInterruptibly();
      try {
        // Threads that ask from now on share the query after this one.
        next.remove(key);
        answer = nodeQueries.send(key.host(), key.query());
        return answer;
      } finally {
        lock.unlock();
      }
    } finally {
      var _ = next.remove(key, own);
      own.complete(answer);
    }
  }
}
