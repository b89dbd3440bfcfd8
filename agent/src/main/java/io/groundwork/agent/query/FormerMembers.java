package io.groundwork.agent.query;

import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import java.util.List;

/** The members on a node that are taken over from another installation, or have been. */
public record FormerMembers(List<FormerMember> members) implements Answer {

  /** Looks for the former members of these services. */
  public record Query(List<TakeoverTarget> targets, int timeoutMillis)
      implements NodeQuery<FormerMembers>, NodeQuery.ReadOnly<FormerMembers> {}
}
