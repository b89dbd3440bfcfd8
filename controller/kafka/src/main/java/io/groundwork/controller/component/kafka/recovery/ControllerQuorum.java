package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.QuorumLines;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The KRaft controllers. Every broker has a copy of their log, too. A dynamic voter is known by its
 * directory id, so a member gets back the one that the newest copy has for it.
 */
record ControllerQuorum(PlanContext hosts, Controllers controllers) implements MetadataQuorum {
  private static final int READ_MILLIS = 120_000;
  private static final int QUORUM_MILLIS = 4000;

  @Override
  public String name() {
    return controllers.all().get(0).component();
  }

  @Override
  public List<CopyHolder> members() {
    return controllers.all().stream()
        .map(
            each ->
                new CopyHolder(
                    each.host(),
                    each.component(),
                    each.id(),
                    MetadataDirectory.withDataDir(each.settings())))
        .toList();
  }

  @Override
  public List<CopyHolder> observers() {
    return Brokers.of(hosts).stream()
        .flatMap(brokers -> brokers.all().stream())
        .filter(each -> !hosts.isUnreachable(each.host()) && !each.settings().combined())
        .map(
            each -> {
              KafkaSettings settings = each.settings();
              String directory =
                  settings
                      .properties()
                      .getOrDefault(RunningProcess.METADATA_DIR, settings.logDirs().get(0));
              return new CopyHolder(each.host(), Broker.NAME, each.id(), List.of(directory));
            })
        .filter(each -> !facts(each.host()).isUnreadable(each.logDirectory()))
        .toList();
  }

  @Override
  public NodeQuery.ReadOnly<MetadataCopy> query(CopyHolder holder) {
    return new RecoveryQuery.MetadataLog(holder.logDirectory(), READ_MILLIS);
  }

  @Override
  public boolean hasLeader(NodeQueries nodeQueries) {
    long running =
        controllers.reachable().stream().filter(each -> each.process().isListening()).count();
    return running > controllers.all().size() / 2
        && controllers.quorum(QUORUM_MILLIS, nodeQueries).matches(each -> each.leader() >= 0);
  }

  @Override
  public String describe(LogEnd end) {
    return "epoch " + end.leaderEpoch() + ", offset " + end.offset();
  }

  @Override
  public @Nullable String problem(SurvivingCopy survivor) {
    return survivor.copy().problem();
  }

  @Override
  public List<CopyHolder> voters(MetadataCopy newest) {
    return members().stream()
        .filter(each -> isStatic(newest) || newest.voters().containsKey(each.id()))
        .toList();
  }

  private static boolean isStatic(MetadataCopy copy) {
    return copy.voters().isEmpty();
  }

  @Override
  public boolean canVote(SurvivingCopy member, MetadataCopy newest) {
    return identity(member.holder(), newest).isEmpty();
  }

  @Override
  public Optional<Finding> obstacle(MetadataCopy newest) {
    Set<Integer> unlisted = new TreeSet<>(newest.voters().keySet());
    members().forEach(each -> unlisted.remove(each.id()));
    if (!unlisted.isEmpty()) {
      return refusal(
          null,
          "the metadata have the voters " + unlisted + ", which the inventory lacks",
          "they may still run, and would be a second quorum",
          "Put their hosts back into the inventory, and name those that are lost with --gone.");
    } else if (isStatic(newest) && QuorumLines.staticVoters(hosts).isEmpty()) {
      return refusal(
          null,
          "the quorum has static voters, and no host has their list any more",
          "the metadata do not have it either",
          "Start one of the former machines, and run the command again.");
    } else if (StorageFormat.clusterIds(hosts).size() != 1) {
      return refusal(
          null,
          "the meta.properties of the hosts have the cluster ids "
              + StorageFormat.clusterIds(hosts),
          "the controllers need the one id of the brokers' data",
          "Put the files of this cluster back, and move those of any other away.");
    }
    return controllers.reachable().stream()
        .filter(Controller::isCombined)
        .filter(each -> !PartitionDirectories.unmarked(each.host(), facts(each.host())).isEmpty())
        .findFirst()
        .flatMap(
            each ->
                refusal(
                    each.name(),
                    "the controller runs in the process of a broker that has lost its partitions",
                    "that broker would start before the quorum has taken it out of the ISRs, and could lead with empty partitions",
                    "Put its log directories back. If the other voters are a majority, switch this machine off and name it with --gone. Otherwise see docs/limits.md."));
  }

  private static Optional<Finding> refusal(
      @Nullable String host, String seen, String why, String action) {
    return Optional.of(Finding.error(host, QuorumSurvey.CHECK, seen, why, action));
  }

  private Facts facts(Host host) {
    return hosts.facts(host);
  }

  @Override
  public List<Part> folders(CopyHolder member) {
    return List.of(new Part(member.logDirectory(), RunningProcess.METADATA_LOG, Content.METADATA));
  }

  @Override
  public int folderOf(CopyHolder member, String fileName) {
    return 0;
  }

  /** A static voter needs no directory id, and Kafka gives it one at its start. */
  @Override
  public Optional<Map.Entry<Part, String>> identity(CopyHolder member, MetadataCopy newest) {
    MetaProperties present = MetaProperties.of(facts(member.host()), member.logDirectory());
    String directoryId = newest.voters().get(member.id());
    if (present != null && (directoryId == null || directoryId.equals(present.directoryId()))) {
      return Optional.empty();
    }
    String text =
        "version=1\ncluster.id=%s\nnode.id=%d\n"
                .formatted(String.join("", StorageFormat.clusterIds(hosts)), member.id())
            + (directoryId == null ? "" : "directory.id=" + directoryId + "\n");
    return Optional.of(
        Map.entry(new Part(member.logDirectory(), "meta.properties", Content.IDENTITY), text));
  }

  /** Kafka's two formats of the file stand for static and for dynamic voters. */
  @Override
  public Map<String, String> epochFiles(CopyHolder member, MetadataCopy newest, int epoch) {
    String format =
        isStatic(newest)
            ? "\"clusterId\":\"\",\"appliedOffset\":0,\"currentVoters\":[],\"data_version\":0"
            : "\"votedDirectoryId\":\"AAAAAAAAAAAAAAAAAAAAAA\",\"data_version\":1";
    return Map.of(
        folders(member).get(0).path() + "/quorum-state",
        "{\"leaderId\":-1,\"leaderEpoch\":" + epoch + ",\"votedId\":-1," + format + "}");
  }
}
