package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.Gate.StartupProgress;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.Map;

/** Passes when the member serves in a role that fits its ensemble. */
record MemberServing(Ensemble ensemble, Member member) implements ZooKeeperGate {

  @Override
  public String name() {
    return "member serving";
  }

  @Override
  public String host() {
    return member.name();
  }

  @Override
  public Suspect suspect() {
    return member.suspect();
  }

  @Override
  public StartupProgress startupProgress() {
    return new MemberStartupProgress(member);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    SrvrReply reply = SrvrReply.of(member, nodeQueries);
    if (!reply.isServing()) {
      return new Verdict.NotYet(reply.why());
    }
    boolean alone = reply.mode().equals("standalone");
    if (alone != ensemble.isStandalone()) {
      return new Verdict.NotYet(
          "it serves as "
              + reply.mode()
              + ", but the inventory has "
              + ensemble.members().size()
              + " members");
    }
    String of = alone ? "" : " of " + ensemble.members().size();
    return new Verdict.Pass(reply.mode() + of + ", zxid " + reply.zxid());
  }

  /**
   * Reads a member's startup progress from its log. Before it serves, a member reads its last
   * snapshot and copies missing transactions from the leader, or a complete snapshot if it is far
   * behind. The patterns match the messages of ZooKeeper 3.5 to 3.10.
   */
  private record MemberStartupProgress(Member member) implements StartupProgress {
    private static final Map<String, String> STEPS =
        Map.of(
            "Reading snapshot ", "reading its snapshot",
            "Getting a snapshot from leader", "copying a snapshot from the leader",
            "Getting a diff from the leader", "copying missing transactions from the leader",
            "Snapshotting: ", "writing a snapshot");

    /**
     * Enough for a snapshot, which has a few gigabytes at most. The limit ends a copy that fails
     * and restarts repeatedly.
     */
    @Override
    public Duration maxDuration() {
      return Duration.ofHours(1);
    }

    @Override
    public String describeProgress(String words) {
      String far = "";
      int last = -1;
      for (Map.Entry<String, String> step : STEPS.entrySet()) {
        int at = words.lastIndexOf(step.getKey());
        if (at > last) {
          last = at;
          far = step.getValue();
        }
      }
      return far;
    }

    @Override
    public boolean isComplete(NodeQueries nodeQueries) {
      return SrvrReply.of(member, nodeQueries).isServing();
    }
  }
}
