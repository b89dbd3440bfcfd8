package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.util.List;
import java.util.Optional;

/**
 * Measures whether freed space has reached Kafka's user. ext4 keeps a share for root. Once root has
 * written into it, whatever is deleted refills that share first.
 */
record RootShare(RunControl run) {
  private static final int MEASURE_MILLIS = 30_000;

  /** Names the brokers that still cannot write, and ends the run if none of these can. */
  void requireRoom(List<FullBroker> brokers) {
    List<Finding> findings = brokers.stream().flatMap(each -> measure(each).stream()).toList();
    Event.Level level = findings.size() == brokers.size() ? Event.Level.ERROR : Event.Level.WARNING;
    run.stopAtError(findings.stream().map(each -> each.withLevel(level)).toList());
  }

  /** Without an answer, the gate on the broker's start decides. */
  private Optional<Finding> measure(FullBroker broker) {
    return run.nodeQueries()
        .ask(broker.host(), new NodeQuery.DiskUsage(broker.directories(), MEASURE_MILLIS))
        .map(Answer.Disks::disks)
        .optional()
        .filter(disks -> !disks.isEmpty() && disks.stream().allMatch(each -> each.free() == 0))
        .flatMap(disks ->
            PathFileSystem.findMount(broker.broker().process().facts(), disks.get(0).directory()))
        .filter(mount -> mount.type().startsWith("ext"))
        .map(mount -> finding(broker.host(), mount));
  }

  private static Finding finding(String host, Facts.Mount mount) {
    return Finding.error(
        host,
        TopicChecklist.DISK_FULL,
        "space was freed on " + mount.path() + ", but the user kafka still has none",
        "%s keeps a share for root, by default 5 %% (%s), and root has written into it; files of root must go, which 'find %s -xdev -user root -size +10M' lists"
            .formatted(mount.type(), Format.bytes(mount.size() / 20), mount.path()),
        Advice.of(
            HostTask.ENLARGE_DISK.on(host, mount.path()),
            AdviceStep.run("start"),
            AdviceStep.run("install")));
  }
}
