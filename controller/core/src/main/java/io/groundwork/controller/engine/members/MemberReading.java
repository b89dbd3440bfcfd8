package io.groundwork.controller.engine.members;

import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One member with its state. The lists are empty unless it is down.
 *
 * @param gone its directories that lack their data
 * @param diskErrors such as a full disk, or a lost log
 */
public record MemberReading(
    ClusterMember member, MemberState state, List<GoneDirectory> gone, List<Finding> diskErrors) {
  public String host() {
    return member.host();
  }

  /** Checks whether a member that is down was ever started on its system. */
  public boolean hasRun() {
    return state != MemberState.NEVER_RUN;
  }

  /** Returns the errors that keep it from starting, without those of the excused directories. */
  public List<Finding> damage(Predicate<GoneDirectory> isExcused) {
    return Stream.concat(
            gone.stream().filter(isExcused.negate()).map(each -> each.finding(Level.ERROR)),
            diskErrors.stream())
        .toList();
  }

  /** Returns the member after a search has found damaged files. */
  MemberReading withDamagedFiles() {
    return (state.isDown() || state == MemberState.PLANNED) && !state.lacksData()
        ? new MemberReading(member, MemberState.DAMAGED, gone, diskErrors)
        : this;
  }
}
