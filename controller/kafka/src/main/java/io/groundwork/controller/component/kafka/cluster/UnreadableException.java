package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Verdict;

/** Thrown if the state of a cluster or of a host cannot be read now. */
public final class UnreadableException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String why;
  private final boolean isPermanent;

  /** Creates the exception for a state that may be readable at the next attempt. */
  public UnreadableException(String why) {
    this(new Verdict.NotYet(why));
  }

  /** Creates the exception from the verdict that a gate should give. */
  public UnreadableException(Verdict closed) {
    super(closed.why());
    this.why = closed.why();
    this.isPermanent = closed instanceof Verdict.Never;
  }

  /** Returns the answer of a query that must have one. */
  public static <A> A expect(QueryResult<A> result) throws UnreadableException {
    return result.orThrow(why -> new UnreadableException(Verdict.closed(result)));
  }

  public String why() {
    return why;
  }

  /** Returns the verdict of a gate that needs this state. */
  public Verdict verdict() {
    return isPermanent ? new Verdict.Never(why) : new Verdict.NotYet(why);
  }
}
