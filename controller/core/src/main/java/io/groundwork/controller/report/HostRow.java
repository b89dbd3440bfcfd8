package io.groundwork.controller.report;

import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A host in the table of {@code status}.
 *
 * @param leading the roles in which it leads its quorum
 * @param versions of its members, without repetitions
 * @param away the roles whose members do not serve
 * @param partitions how many it leads; null if it has no broker, or if that is unknown
 * @param diskPercent of its fullest data disk; null if none was measured
 * @param obstacle why it must not stop; empty otherwise
 */
public record HostRow(
    @Unmasked String name,
    @Unmasked List<String> roles,
    @Unmasked List<String> leading,
    List<String> versions,
    State state,
    @Unmasked List<String> away,
    @Nullable Integer partitions,
    @Nullable Integer diskPercent,
    Stop stop,
    @NodeOutput String obstacle) {
  /** How a host is. Of several states that apply, it has the first. */
  public enum State {
    NOT_READ,
    MEMBER_AWAY,
    ERROR,
    WARNING,
    OK
  }

  /** Whether the clusters can do without all members on the host. */
  public enum Stop {
    YES,
    NO,
    UNKNOWN,
    /** No member runs there. */
    NO_MEMBER
  }
}
