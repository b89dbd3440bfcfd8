package io.groundwork.controller.command.backup;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.nfs.NfsHosts;
import io.groundwork.controller.component.security.SecurityComponent;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.report.RunInfo;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Writes a backup of a serving cluster. It takes no lock, so it neither waits for a change nor
 * holds one up. It writes nothing if a cluster does not answer, and an incomplete backup if it
 * knows of a gap.
 *
 * @param inventory as the user has named it: a file or a folder
 * @param keptDays the number of days whose earlier backups stay
 */
public record BackupOperation(BackupFile file, Path inventory, int keptDays) implements Operation {
  private static final String REFUSED = "no backup";

  @Override
  public void run(RunContext context) {
    BackupRotation rotation =
        new BackupRotation(
            file, context.runInputs().inventory().cluster(), keptDays, context::report);
    PlanContext hosts = new ClusterReader(context).read(Access.VERIFY);
    Inventory all = hosts.inventory();
    OperatorFiles files =
        new OperatorFiles(all, context.runInputs().components().values(), file.path());
    Backup.Folder folder = files.collect(inventory);
    if (hosts.facts().isEmpty()) {
      throw new RunAbortedException("no host can be reached");
    }
    new ChangeReview(context, ChangingCommand.RESTORE).identify(hosts);
    requireClustersAuthority(context, hosts);
    List<String> notHeld = new ArrayList<>();
    List<Finding> gaps = new ArrayList<>();
    SecurityComponent.passwordsKeyProblem(all)
        .ifPresent(why ->
            gaps.add(
                gap(
                    "the key of the users' passwords",
                    why,
                    "Copy it from an earlier backup (groundwork restore FILE --files DIR)")));
    Backup.Kafka kafka =
        all.with(Broker.NAME).isEmpty() ? null : kafka(context, hosts, notHeld, gaps);
    notHeld.addAll(notHeldOfOthers(hosts));
    notHeld.addAll(files.notHeld());
    RunInfo run = context.runInputs().runInfo();
    Path written;
    try (EtcdExport etcd = KubernetesCluster.of(all).isEmpty() ? null : etcd(context, hosts)) {
      Backup backup =
          new Backup(
              all.cluster(),
              run.startedAt().truncatedTo(ChronoUnit.SECONDS),
              run.version(),
              folder,
              kafka,
              etcd == null ? null : etcd.etcd(),
              notHeld,
              gaps.stream().map(each -> each.seen() + ": " + each.why()).toList());
      context.throwIfCancelled();
      written =
          rotation.write(
              backup,
              etcd == null ? out -> {} : etcd,
              InstalledCluster.of(hosts).hasNewerInventory());
      backup.summarize().forEach(line -> context.note(null, "", line));
    } catch (IOException e) {
      throw context.refuse(
          null,
          file.path() + " was not written",
          ErrorMessages.describe(e),
          "Check the free space there, then run the command again.");
    }
    context.note(
        null,
        "",
        "wrote "
            + written
            + ", and read it back. Keep it, and its passphrase, away from this machine");
    gaps.forEach(context::report);
    hosts.facts().keySet().forEach(context.hostOutcomes()::markComplete);
  }

  private static Finding gap(String lacked, String why, String remedy) {
    return Finding.error(
        null,
        BackupChecklist.BACKUP_INCOMPLETE,
        "the backup is incomplete, and lacks " + lacked,
        why,
        remedy + ", then run the command again.");
  }

  /** A CA that the cluster does not use must not replace the right one in the last backup. */
  private static void requireClustersAuthority(RunContext context, PlanContext hosts) {
    Findings findings = new Findings();
    new SecurityComponent().preflightConditions(hosts, Map.of(), findings);
    context.stopAtError(findings.all());
  }

  /**
   * Reads the ids of the topics before the offsets, so that no offset is saved with the id of a
   * later topic.
   */
  private static Backup.Kafka kafka(
      RunContext context, PlanContext hosts, List<String> notHeld, List<Finding> gaps) {
    KafkaReader reader = KafkaReader.of(context, hosts, REFUSED);
    BackupAnswer.Catalog catalog = reader.catalog();
    if (catalog.groupGap() != null) {
      gaps.add(
          gap(
              "any consumer group that Kafka does not list now",
              catalog.groupGap(),
              "Run groundwork start, or follow 'groundwork status'"));
    }
    var groups = context.executor().start(() -> reader.groups(catalog.groups(), catalog));
    BackupAnswer.Accounts accounts = reader.accounts();
    List<Backup.Topic> topics = reader.topics(catalog);
    List<String> users = Objects.requireNonNullElse(accounts.users(), List.of());
    List<String> others =
        users.stream().filter(user -> !accounts.ownUsers().contains(user)).toList();
    notHeld.add(
        "messages, also the state of Kafka Connect and of transactions; a mirror copies messages");
    notHeld.add("the brokers' settings that were changed without the inventory");
    if (!others.isEmpty()) {
      notHeld.add(
          "the passwords of users that the inventory cannot create again: "
              + String.join(", ", others));
    }
    if (accounts.users() == null) {
      notHeld.add(
          (accounts.quotas() == null ? "quotas and " : "")
              + "SCRAM users, which this release of Kafka does not list");
    }
    if (!catalog.otherGroups().isEmpty()) {
      notHeld.add("the positions of share groups: " + Format.shortList(catalog.otherGroups()));
    }
    return new Backup.Kafka(
        catalog.clusterId(),
        topics,
        Objects.requireNonNullElse(accounts.acls(), List.of()),
        Set.copyOf(accounts.granted()),
        Set.copyOf(accounts.claimed()),
        Objects.requireNonNullElse(accounts.quotas(), List.of()),
        users,
        accounts.ownUsers(),
        HostExecutor.join(groups));
  }

  private static List<String> notHeldOfOthers(PlanContext hosts) {
    Inventory all = hosts.inventory();
    List<String> lines = new ArrayList<>();
    if (!NfsHosts.servers(all).isEmpty()) {
      lines.add("the files in NFS exports");
    }
    if (KubernetesCluster.of(all).isPresent()) {
      lines.add(
          "the volumes of pods, and so the topics and offsets of Kafka or Pulsar on Kubernetes");
      KubeNode.controlPlanes(all).stream()
          .filter(hosts::isUnreachable)
          .forEach(host ->
              lines.add(
                  "the files of the control plane "
                      + host.name()
                      + ", which could not be reached"));
    }
    return lines;
  }

  private static EtcdExport etcd(RunContext context, PlanContext hosts) {
    return EtcdExport.take(context, hosts)
        .orThrow(why ->
            context.refuse(
                null,
                REFUSED,
                "there is no snapshot of etcd: " + why,
                "Nothing was changed. 'groundwork status' shows the cause. Remove it, then run the command again."));
  }
}
