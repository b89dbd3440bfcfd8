package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses what a controller cannot do if it has a static vote or shares its process with a broker:
 * leave, or start without its copy of the metadata. A static vote belongs to the id, not to the
 * data, so an empty controller could help to elect one that lacks committed changes. Only a rebuild
 * starts it, once the others have shown that they lack none.
 */
record FixedVoters(Host host) {

  /** Returns the refusal to remove such a controller. */
  static Issue removal(Host host, String why) {
    return MemberExit.refuse(
        host,
        why + ", and Groundwork cannot change the voters of such a cluster",
        "Nothing was changed. Keep the host. To replace its machine, run groundwork rebuild.");
  }

  /** Refuses a start without the metadata. */
  Optional<Finding> emptyStart(Facts facts) {
    String setting = Controllers.isCombined(host) ? "kafka.log_dirs" : "kafka-controller.data_dir";
    return hasMetadata(facts)
        ? Optional.empty()
        : Optional.of(
            RollingRestartPolicy.missingData(
                    host.name(),
                    seen(),
                    "it would vote without knowing the cluster's topics",
                    "If a disk is not mounted, mount it. If the data is in another place, correct "
                        + setting
                        + ". If it is lost: groundwork rebuild --host "
                        + host.name())
                .withAdvice(
                    RollingRestartPolicy.dataBack(host.name(), directories().get(0))
                        .or(Premise.DATA_LOST, AdviceStep.run("rebuild", "--host", host.name()))));
  }

  /** Refuses to rebuild a dynamic voter without its directory, to which its vote belongs. */
  Optional<DataLoss> lostVote(Facts facts) {
    return hasMetadata(facts)
        ? Optional.empty()
        : Optional.of(
            new DataLoss(
                host.name(),
                seen(),
                "its vote belongs to the lost directory, and Groundwork gives no new one to a controller in a broker's process",
                "Replace the voter with Kafka's own tools: docs/guides/adopted.md.",
                Set.of()));
  }

  private String seen() {
    return "the controller has no metadata in " + String.join(", ", directories());
  }

  /** A broker keeps them in one of its log directories, unless they have their own. */
  private boolean isInLogDirectories() {
    return Controllers.isCombined(host)
        && !Broker.settings(host).properties().containsKey(RunningProcess.METADATA_DIR);
  }

  List<String> directories() {
    return isInLogDirectories()
        ? Broker.settings(host).logDirs()
        : List.of(Controllers.settings(host).dataDir());
  }

  private boolean hasMetadata(Facts facts) {
    return directories().stream()
        .anyMatch(each ->
            MetaProperties.of(facts, each) != null
                && (!isInLogDirectories()
                    || facts.exists(each + "/" + RunningProcess.METADATA_LOG)));
  }
}
