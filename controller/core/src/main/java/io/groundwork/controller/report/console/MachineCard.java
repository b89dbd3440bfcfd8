package io.groundwork.controller.report.console;

import io.groundwork.agent.annotation.NodeOutput;
import io.groundwork.agent.annotation.Unmasked;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine with its processes and data disks.
 *
 * @param otherRoles its roles of which status knows no process
 */
public record MachineCard(
    @Unmasked String name,
    String address,
    @Nullable String rack,
    boolean isReached,
    List<ProcessRow> processes,
    @Unmasked List<String> otherRoles,
    List<DiskBar> disks) {

  /** Whether a process runs. It is unknown on a machine that cannot be reached. */
  public enum Presence {
    RUNNING,
    AWAY,
    UNKNOWN
  }

  /**
   * A member of a cluster.
   *
   * @param version empty if it is unknown
   * @param stop null if it was not checked
   */
  public record ProcessRow(
      @Unmasked String component,
      @Nullable Integer id,
      String version,
      Presence presence,
      boolean isLeader,
      @Nullable StopAnswer stop) {

    /** Describes a member whose cluster has not been asked. */
    public ProcessRow(String component, @Nullable Integer id, String version, Presence presence) {
      this(component, id, version, presence, false, null);
    }

    /** Adds the answers of its cluster. */
    public ProcessRow checked(boolean leads, @Nullable StopAnswer answer) {
      return new ProcessRow(component, id, version, presence, leads, answer);
    }
  }

  /**
   * Whether a member may stop now.
   *
   * @param obstacle why it must not; null if it may
   */
  public record StopAnswer(@NodeOutput @Nullable String obstacle) {}

  /**
   * A file system with data directories.
   *
   * @param free in bytes
   */
  public record DiskBar(List<String> directories, int percent, long free, Level level) {
    /** Adds the directories of another bar of the same file system. */
    public DiskBar sharedWith(DiskBar other) {
      List<String> both = Stream.concat(directories.stream(), other.directories.stream()).toList();
      return new DiskBar(both, percent, free, level);
    }
  }

  public MachineCard with(List<ProcessRow> checked, List<DiskBar> measured) {
    return new MachineCard(name, address, rack, isReached, checked, otherRoles, measured);
  }

  /** Checks whether the machine or one of its processes is away. */
  public boolean isTroubled() {
    return !isReached || processes.stream().anyMatch(each -> each.presence == Presence.AWAY);
  }

  /**
   * Returns whether the machine may stop: only if each running process was checked and may. Returns
   * null if that is unknown.
   */
  public @Nullable StopAnswer stop() {
    List<ProcessRow> running =
        processes.stream().filter(each -> each.presence == Presence.RUNNING).toList();
    return running.stream()
        .flatMap(each -> Stream.ofNullable(each.stop))
        .filter(answer -> answer.obstacle != null)
        .findFirst()
        .orElse(
            !running.isEmpty() && running.stream().allMatch(each -> each.stop != null)
                ? new StopAnswer(null)
                : null);
  }
}
