package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.report.Event.Finding;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** ZooKeeper's members. Only they have its data. */
record EnsembleQuorum(PlanContext hosts, List<CopyHolder> members) implements MetadataQuorum {
  private static final int READ_MILLIS = 300_000;
  private static final String VERSION = "version-2";

  /** Returns nothing without members, or if the id of one is unknown. */
  static Optional<MetadataQuorum> of(PlanContext hosts) {
    List<CopyHolder> members =
        ZooKeeper.members(hosts).stream()
            .map(each ->
                new CopyHolder(
                    each.host(), ZooKeeper.NAME, each.id(), ZooKeeper.directories(each.host())))
            .toList();
    return members.isEmpty() ? Optional.empty() : Optional.of(new EnsembleQuorum(hosts, members));
  }

  @Override
  public String name() {
    return ZooKeeper.NAME;
  }

  @Override
  public List<CopyHolder> observers() {
    return List.of();
  }

  @Override
  public NodeQuery.ReadOnly<MetadataCopy> query(CopyHolder holder) {
    String chroot =
        hosts.inventory().with(Broker.NAME).stream()
            .findFirst()
            .map(host -> Broker.settings(host).zookeeperPath())
            .orElse("");
    return new RecoveryQuery.ZooKeeperData(
        holder.directories().get(0), holder.logDirectory(), chroot, READ_MILLIS);
  }

  @Override
  public boolean hasLeader(NodeQueries nodeQueries) {
    return ZooKeeper.hasLeader(hosts, nodeQueries);
  }

  @Override
  public String describe(LogEnd end) {
    return "epoch " + end.leaderEpoch() + ", zxid 0x" + Long.toHexString(end.offset());
  }

  /** Members that have started empty may have elected a leader, and so have the highest epoch. */
  @Override
  public @Nullable String problem(SurvivingCopy survivor) {
    Set<String> wanted = StorageFormat.clusterIds(hosts);
    boolean isOfBrokers =
        wanted.isEmpty()
            || !MigrationState.wanted(hosts.inventory()).usesZooKeeper()
            || wanted.contains(survivor.copy().kafka().clusterId());
    return survivor.copy().isUsable() && !isOfBrokers
        ? "it does not have the brokers' cluster " + String.join(", ", wanted)
        : survivor.copy().problem();
  }

  @Override
  public List<CopyHolder> voters(MetadataCopy newest) {
    return members;
  }

  /** One that is behind with only a snapshot has lost its transaction log, unless it runs. */
  @Override
  public boolean canVote(SurvivingCopy member, MetadataCopy newest) {
    boolean hasLog = member.copy().files().size() > 1;
    return hasId(member.holder())
        && (hasLog
            || member.end().offset() == newest.end().offset()
            || hosts.facts(member.holder().host()).isListening(ZooKeeper.UNIT));
  }

  private boolean hasId(CopyHolder member) {
    return hosts.facts(member.host()).exists(myId(member).path());
  }

  private static Part myId(CopyHolder member) {
    return new Part(member.directories().get(0), "myid", Content.IDENTITY);
  }

  /** The review has compared the inventory with the members' own lists. */
  @Override
  public Optional<Finding> obstacle(MetadataCopy newest) {
    return Optional.empty();
  }

  @Override
  public List<Part> folders(CopyHolder member) {
    return member.directories().stream()
        .map(each -> new Part(each, VERSION, Content.METADATA))
        .toList();
  }

  @Override
  public int folderOf(CopyHolder member, String fileName) {
    return fileName.startsWith("log.") ? member.directories().size() - 1 : 0;
  }

  @Override
  public Optional<Map.Entry<Part, String>> identity(CopyHolder member, MetadataCopy newest) {
    return hasId(member)
        ? Optional.empty()
        : Optional.of(Map.entry(myId(member), member.id() + "\n"));
  }

  /** A leader begins the epoch after the highest accepted one. */
  @Override
  public Map<String, String> epochFiles(CopyHolder member, MetadataCopy newest, int epoch) {
    String folder = folders(member).get(0).path();
    Map<String, String> files = new LinkedHashMap<>();
    files.put(folder + "/acceptedEpoch", String.valueOf(epoch));
    files.put(folder + "/currentEpoch", String.valueOf(newest.end().leaderEpoch()));
    return files;
  }
}
