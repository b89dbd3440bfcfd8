package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.agent.recovery.QuorumStateFile;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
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

  @Override
  public String name() {
    return controllers.all().get(0).component();
  }

  @Override
  public List<CopyHolder> members() {
    return controllers.all().stream()
        .map(each ->
            new CopyHolder(
                each.host(),
                each.component(),
                each.id(),
                each.isCombined()
                    ? directoryOfBroker(each.host())
                    : MetadataDirectory.withDataDir(each.settings())))
        .toList();
  }

  @Override
  public List<CopyHolder> observers() {
    return Brokers.of(hosts).stream()
        .flatMap(brokers -> brokers.all().stream())
        .filter(each -> !hosts.isUnreachable(each.host()) && !each.settings().combined())
        // What a broker of ZooKeeper has is left from an earlier migration.
        .filter(each -> each.process().stage() != MetadataStage.ZOOKEEPER)
        .map(each ->
            new CopyHolder(each.host(), Broker.NAME, each.id(), directoryOfBroker(each.host())))
        .filter(each -> !facts(each.host()).isUnreadable(each.logDirectory()))
        .toList();
  }

  /** The copy stays in its log directory when the inventory lists another one first. */
  private List<String> directoryOfBroker(Host host) {
    String first = LogDirectoryChange.of(host, facts(host)).inKafkasOrder().get(0);
    return List.of(
        Broker.settings(host).properties().getOrDefault(RunningProcess.METADATA_DIR, first));
  }

  @Override
  public NodeQuery.ReadOnly<MetadataCopy> query(CopyHolder holder) {
    return new RecoveryQuery.MetadataLog(holder.logDirectory(), READ_MILLIS);
  }

  @Override
  public boolean hasLeader(NodeQueries nodeQueries) {
    long running =
        controllers.reachable().stream().filter(each -> each.process().isListening()).count();
    return Quorum.of(controllers.all()).isMajority(running)
        && controllers.quorum(nodeQueries).matches(each -> each.leader() >= 0);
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
    Set<Integer> unlisted =
        new TreeSet<>(isStatic(newest) ? newest.electors() : newest.voters().keySet());
    members().forEach(each -> unlisted.remove(each.id()));
    if (!unlisted.isEmpty()) {
      return refusal(
          "the metadata have the voters " + unlisted + ", which the inventory lacks",
          "they may still run, and would be a second quorum",
          "Put their hosts back into the inventory, and name those that are lost with --gone.");
    } else if (isStatic(newest)
        && !newest.electors().isEmpty()
        && !newest.electors().containsAll(ids())) {
      return refusal(
          "the metadata have the static voters "
              + newest.electors()
              + ", but the inventory has "
              + ids(),
          "the members of a static quorum cannot change",
          "Remove the other controllers from the inventory.");
    } else if (StorageFormat.clusterIds(hosts).size() != 1) {
      return refusal(
          "the meta.properties of the hosts have the cluster ids "
              + StorageFormat.clusterIds(hosts),
          "the controllers need the one id of the brokers' data",
          "Put the files of this cluster back, and move those of any other away.");
    }
    return Optional.empty();
  }

  private List<Integer> ids() {
    return controllers.all().stream().map(Controller::id).toList();
  }

  private static Optional<Finding> refusal(String seen, String why, String action) {
    return Optional.of(Finding.error(null, KafkaChecklist.RECOVERY, seen, why, action));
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

  @Override
  public Map<String, String> epochFiles(CopyHolder member, MetadataCopy newest, int epoch) {
    return Map.of(
        folders(member).get(0).path() + "/quorum-state",
        QuorumStateFile.beforeElection(epoch, isStatic(newest) ? ids() : List.of()));
  }
}
