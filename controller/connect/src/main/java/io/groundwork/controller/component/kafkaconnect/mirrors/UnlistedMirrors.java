package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorRecord.Failover;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafkaconnect.checklist.ConnectChecklist;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Reports the fail-overs of the mirrors that only the cluster has. Their sources are not asked,
 * because only the inventory has the logins.
 */
public record UnlistedMirrors(Inventory inventory, Workers workers) {
  /** Returns the findings for status and verify; none while no broker runs, which those report. */
  public List<Finding> findings(NodeQueries nodeQueries) {
    if (!ClusterTopics.canBeRead(workers.brokers())) {
      return List.of();
    }
    QueryResult<MirrorAnswer.Target> target =
        new StandbyQueries(workers, nodeQueries).target(MirrorSelection.named(""));
    if (!target.isAnswered()) {
      return List.of(
          Finding.error(
              null,
              ConnectChecklist.MIRROR,
              "it is unknown whether the cluster has recorded a fail-over",
              target.why(),
              "Check the brokers with 'groundwork status'."));
    }
    List<Finding> found = new ArrayList<>();
    new TreeMap<>(target.answer().mirrors())
        .forEach((name, stored) -> {
          Failover failover = stored.failover();
          if (failover != null && ListedMirror.named(inventory, name).isEmpty()) {
            found.addAll(describe(name, failover));
          }
        });
    return found;
  }

  private static List<Finding> describe(String name, Failover failover) {
    FailoverReport report = new FailoverReport(name, failover);
    if (!failover.isComplete()) {
      return List.of(
          report.unfinished(
              "Run 'groundwork failover "
                  + name
                  + "' again. It names the lines that this inventory lacks."));
    }
    String summary =
        report.summary()
            + "; the inventory does not list it, so the former source was not asked for later messages";
    List<Finding> found = new ArrayList<>();
    found.add(
        new Finding(
            null, ConnectChecklist.NAMED_MIRROR.about(name), Level.PASS, summary, "", "", false));
    found.addAll(report.losses());
    return found;
  }
}
