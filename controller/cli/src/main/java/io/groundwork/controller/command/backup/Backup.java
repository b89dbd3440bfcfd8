package io.groundwork.controller.command.backup;

import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.BackupAnswer.Quota;
import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.controller.command.checklist.BackupChecklist;
import io.groundwork.controller.component.kubeadm.cluster.ClusterPreflight;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The content of a backup. Only the snapshot of etcd is too large for the memory, and stays in the
 * file.
 *
 * @param version of the Groundwork that wrote it
 * @param kafka null if no host has the role kafka
 * @param etcd null without a Kubernetes cluster
 * @param notHeld what the cluster or its operator has besides, for people
 * @param gaps what it should hold and lacks, for people; none in a complete backup
 */
public record Backup(
    String cluster,
    Instant created,
    String version,
    Folder folder,
    @Nullable Kafka kafka,
    @Nullable Etcd etcd,
    List<String> notHeld,
    List<String> gaps) {

  /**
   * The operator's files.
   *
   * @param origin the absolute path of the inventory's folder
   * @param inventory the value for -i, relative to that folder
   */
  public record Folder(String origin, String inventory, List<LocalFile> files) {
    public static final Folder NONE = new Folder("", "", List.of());
  }

  /**
   * A file of the operator.
   *
   * @param name its path below the inventory's folder; {@link #OUTSIDE} and its absolute path if it
   *     was elsewhere
   * @param origin its absolute path
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record LocalFile(String name, String origin, boolean isExecutable, byte[] content) {
    public static final String OUTSIDE = "outside";

    public boolean isOutside() {
      return name.equals(OUTSIDE + origin);
    }
  }

  /**
   * What Kafka stores besides messages.
   *
   * @param granted the ACLs that Groundwork manages
   * @param claimed digests of the ACLs of others that Groundwork had removed before
   * @param users those with a SCRAM password, which Kafka does not reveal
   * @param ownUsers those that Groundwork manages, whatever their login
   */
  public record Kafka(
      String clusterId,
      List<Topic> topics,
      List<Acl> acls,
      Set<Acl> granted,
      Set<String> claimed,
      List<Quota> quotas,
      List<String> users,
      List<String> ownUsers,
      List<Group> groups) {}

  /**
   * A topic without its messages.
   *
   * @param id empty before Kafka 2.8
   * @param settings its own, without what it inherits from the brokers
   */
  public record Topic(
      String name, String id, int partitions, int replicas, Map<String, String> settings) {}

  /**
   * Describes the snapshot of etcd.
   *
   * @param controlPlanes their files, by host
   */
  public record Etcd(
      EtcdAnswer.Snapshot snapshot, Map<String, EtcdAnswer.NodeFiles> controlPlanes) {}

  public boolean isComplete() {
    return gaps.isEmpty();
  }

  /** Returns what a restore from it must say of its gaps. */
  public List<Finding> warnings() {
    return gaps.stream()
        .map(gap ->
            Finding.warning(
                null,
                BackupChecklist.BACKUP_INCOMPLETE,
                gap,
                "what it lacks cannot be restored from this file",
                "Take that from a complete backup."))
        .toList();
  }

  /** Returns what tells its clusters from later ones with the same name, by product. */
  Map<String, String> identities() {
    Map<String, String> all = new TreeMap<>();
    if (kafka != null) {
      all.put("Kafka", kafka.clusterId());
    }
    if (etcd != null) {
      etcd.controlPlanes().values().stream()
          .map(files -> files.text(ClusterPreflight.AUTHORITY).strip())
          .max(Comparator.naturalOrder())
          .ifPresent(authority -> all.put("Kubernetes", authority));
    }
    return all;
  }

  /** Returns lines that say what it holds, and what it does not. */
  public List<String> describe() {
    return describe(names -> String.join(", ", names));
  }

  /** Describes the content, and names only the first topics and groups. */
  List<String> summarize() {
    return describe(Format::shortList);
  }

  private List<String> describe(Function<List<String>, String> list) {
    List<String> lines = new ArrayList<>();
    lines.add(
        (isComplete() ? "" : "incomplete ")
            + "backup of "
            + cluster
            + " from "
            + created
            + ", by Groundwork "
            + version);
    if (!folder.files().isEmpty()) {
      lines.add(
          Format.count(folder.files().size(), "file")
              + ": "
              + String.join(", ", folder.files().stream().map(LocalFile::name).toList()));
    }
    if (kafka != null) {
      lines.add(
          String.join(
                  ", ",
                  Format.count(kafka.topics().size(), "topic")
                      + " with "
                      + Format.count(
                          kafka.topics().stream().mapToInt(Topic::partitions).sum(), "partition"),
                  Format.count(kafka.acls().size(), "ACL"),
                  Format.count(kafka.quotas().size(), "quota"))
              + named(list, kafka.topics().stream().map(Topic::name).toList(), "; the topics: "));
      lines.add(
          Format.count(kafka.groups().stream().mapToInt(Group::count).sum(), "consumer offset")
              + " of "
              + Format.count(kafka.groups().size(), "group")
              + named(list, kafka.groups().stream().map(Group::name).toList(), ": "));
    }
    if (etcd != null) {
      lines.add(
          "a snapshot of etcd ("
              + Format.size(etcd.snapshot().size())
              + "), and the keys of Kubernetes from "
              + String.join(", ", etcd.controlPlanes().keySet()));
    }
    notHeld.forEach(each -> lines.add("not in the backup: " + each));
    return lines;
  }

  private static String named(
      Function<List<String>, String> list, List<String> names, String before) {
    return names.isEmpty() ? "" : before + list.apply(names);
  }
}
