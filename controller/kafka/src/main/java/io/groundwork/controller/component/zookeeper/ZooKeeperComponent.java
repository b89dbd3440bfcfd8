package io.groundwork.controller.component.zookeeper;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.agent.takeover.TakeoverTarget.Role;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.metrics.MetricsSettings;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.security.UnencryptedClients;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.UnitSandbox;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs ZooKeeper: a standalone server for one member, an ensemble for more. */
@AutoService(Component.class)
public final class ZooKeeperComponent implements MemberComponent, InstalledValues {

  private static final String LIST_CHANGES =
      "all ZooKeeper members must take part when their list changes";

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        ZooKeeper.NAME, ZooKeeperSettings.class, true, false, List.of("hosts", "jdk"));
  }

  @Override
  public List<String> programDirectories() {
    return List.of("/opt/zookeeper/", "/var/cache/zookeeper/");
  }

  @Override
  public String cluster(Inventory inventory) {
    return ZooKeeper.NAME;
  }

  @Override
  public boolean isQuorum() {
    return true;
  }

  @Override
  public FileLines keyLine() {
    return new FileLines(ZooKeeperPhases.CFG, "ssl.keyStore.location=");
  }

  @Override
  public Metrics metrics(Host host) {
    int port = MetricsSettings.of(host).zookeeperPort();
    return new Metrics(port, "zookeeper_port", "znode_count", false);
  }

  @Override
  public List<Panel> panels() {
    return List.of(new Panel("ZooKeeper: waiting requests", "short", "outstanding_requests{$c}"));
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    ZooKeeperValidation.check(inventory, problems);
    JavaVersionCheck.validate(
        inventory,
        problems,
        host -> host.has(ZooKeeper.NAME),
        (check, jdk, host) ->
            JavaVersionCheck.zookeeper(check, jdk, ZooKeeper.settings(host).version()));
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    List<String> data = MemberData.directories(host);
    HostRequirements requirements = new HostRequirements();
    if (ZooKeeper.settings(host).adopted()) {
      requirements.takeover(new TakeoverTarget(ZooKeeper.UNIT, Role.ZOOKEEPER, data));
    }
    return requirements
        .archive(archive(host))
        .data(data, DataDirectory.Kind.MEMBER, ZooKeeper.UNIT)
        .heap(ZooKeeper.settings(host).heap().bytes())
        .properties(ZooKeeper.settings(host).properties())
        .options(ZooKeeper.settings(host).jvmOptions())
        .waivers(List.of(DiskChecklist.DATA_PLACE, SecurityChecklist.UNENCRYPTED_CLIENTS))
        .ports(List.of(clientPort(inventory, host)), ZooKeeperComponent::useOfClientPort)
        .ports(ensemblePorts(inventory, host))
        .request(ServerLists.requests())
        .request(ZooKeeperListeners.requests())
        .request(RunningMember.requests())
        .request(ZooKeeper.keptFiles(host).requests())
        .inspect(ProgramDirectory.pathsToInspect(ZooKeeper.NAME))
        .inspect(List.of(MyId.path(host), DynamicReconfig.KEPT))
        .inspect(MemberData.pathsToInspect(host))
        .request(UnitSandbox.requests(ZooKeeper.UNIT, data));
  }

  /** Members (which query each other's state), brokers and clients use the client port. */
  private static RequiredPort clientPort(Inventory inventory, Host host) {
    return RequiredPort.tcp("ZooKeeper's client_port", ZooKeeper.settings(host).clientPort())
        .from(inventory.with(ZooKeeper.NAME))
        .from(inventory.with("kafka"))
        .from(inventory.with("kafka-controller"))
        .fromClients();
  }

  private static PortUse useOfClientPort(PlanContext planContext) {
    ZooKeeperListeners listeners = ZooKeeperListeners.of(planContext);
    return PortUse.of(listeners.wanted().isPlain(), listeners.present().isPlain());
  }

  private static List<RequiredPort> ensemblePorts(Inventory inventory, Host host) {
    ZooKeeperSettings settings = ZooKeeper.settings(host);
    List<Host> members = inventory.with(ZooKeeper.NAME);
    return members.size() > 1
        ? List.of(
            RequiredPort.tcp("ZooKeeper's peer_port", settings.peerPort()).from(members),
            RequiredPort.tcp("ZooKeeper's election_port", settings.electionPort()).from(members))
        : List.of();
  }

  @Override
  public List<String> installedDirectories(Facts facts) {
    RunningMember member = RunningMember.of(facts);
    return Stream.of(member.dataDirectory(), member.logDirectory())
        .flatMap(Stream::ofNullable)
        .distinct()
        .toList();
  }

  @Override
  public String directorySettings(List<String> directories, Facts facts) {
    return "data_dir: "
        + directories.get(0)
        + (directories.size() > 1 ? ", properties: {dataLogDir: " + directories.get(1) + "}" : "");
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    ZooKeeperPreflight.check(planContext, findings);
    Ensemble.of(planContext)
        .ifPresent(ensemble -> {
          new FormerMemberChecks(planContext, ensemble).checkTakeover(findings);
          MembershipChange.of(planContext, ensemble).check(findings);
          EncryptionChange.of(planContext, ensemble).check(findings);
          new MemberAddressChange(planContext, ensemble).check(findings);
        });
  }

  @Override
  public void preflightConditions(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    Ensemble.of(planContext)
        .map(ensemble -> EncryptionChange.of(planContext, ensemble))
        .ifPresent(change ->
            change.checkClients(new UnencryptedClients(planContext, conditions), findings));
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return new ZooKeeperLiveChecks(planContext);
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return Ensemble.of(planContext)
        .map(e -> new ZooKeeperPhases(planContext, e).all())
        .orElse(List.of());
  }

  @Override
  public @Nullable Integer memberId(PlanContext planContext, Host host) {
    MyId id = MyId.of(host, planContext.facts(host));
    return id.configured() != null ? id.configured() : id.onDisk();
  }

  @Override
  public @Nullable String changeBlockedBy(PlanContext planContext) {
    boolean hasTwoLists =
        Ensemble.of(planContext)
            .filter(all -> ServerLists.of(planContext, all).ids().size() > 1)
            .isPresent();
    return hasTwoLists ? LIST_CHANGES : repairBlockedBy(planContext);
  }

  /** A member may come back with a list that is in use, because their majorities overlap. */
  @Override
  public @Nullable String repairBlockedBy(PlanContext planContext) {
    Ensemble ensemble = Ensemble.of(planContext).orElse(null);
    if (ensemble == null) {
      return "the id of a ZooKeeper member is unknown";
    }
    Set<Integer> ids = ensemble.members().stream().map(Member::id).collect(Collectors.toSet());
    if (!ServerLists.of(planContext, ensemble).ids().contains(ids)) {
      return LIST_CHANGES;
    }
    boolean isUpgrade =
        ensemble.reachable().stream()
            .anyMatch(member ->
                new InstalledMachine(planContext.facts(member.host()))
                    .changesVersion(ZooKeeper.UNIT, ZooKeeper.NAME, member.settings().version()));
    return isUpgrade ? "all ZooKeeper members must take part when the version changes" : null;
  }

  @Override
  public @Nullable String changeSinceTakeover(
      PlanContext planContext, Host host, FormerMember former) {
    return Ensemble.of(planContext)
        .map(all ->
            new FormerMemberChecks(planContext, all).changeSince(all.memberOn(host.name()), former))
        .orElse(null);
  }

  @Override
  public List<Gate> stopGates(PlanContext planContext, Set<String> hosts) {
    Set<String> members = new TreeSet<>();
    planContext.hostsWith(ZooKeeper.NAME).stream()
        .map(Host::name)
        .filter(hosts::contains)
        .forEach(members::add);
    return members.isEmpty()
        ? List.of()
        : Ensemble.of(planContext)
            .map(e -> List.<Gate>of(new MembersCanStop(VotingViews.now(planContext, e), members)))
            .orElse(List.of());
  }

  @Override
  public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
    return ZooKeeperMemberRecovery.of(inventory, rest, host);
  }

  @Override
  public List<Stage> stages(PlanContext planContext) {
    List<Stage> steps = new ArrayList<>();
    Ensemble.of(planContext)
        .ifPresent(ensemble -> {
          steps.addAll(MembershipChange.of(planContext, ensemble).stages());
          steps.addAll(EncryptionChange.of(planContext, ensemble).stages());
        });
    return steps;
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    boolean isEncrypted = ZooKeeperListeners.of(planContext).wanted().isPreferred();
    List<String> endpoints = ZooKeeper.endpoints(planContext.inventory(), isEncrypted);
    return endpoints.isEmpty() ? List.of() : List.of("ZooKeeper  " + String.join(",", endpoints));
  }

  private static ArchiveSpec archive(Host host) {
    ZooKeeperSettings settings = ZooKeeper.settings(host);
    return new ArchiveSpec(
            ZooKeeper.NAME,
            settings.version().toString(),
            settings.archive(),
            settings.sha512(),
            settings.sha256(),
            host.name())
        .downloadedOn(settings.download());
  }

  /** The port for clients is open on every address. */
  @Override
  public List<Integer> portsAtAddress(PlanContext planContext, Host host) {
    return planContext.inventory().with(ZooKeeper.NAME).size() > 1
        ? List.of(host.settings(ZooKeeper.NAME, ZooKeeperSettings.class).electionPort())
        : List.of();
  }

  @Override
  public List<PortResults.Target> servedPorts(PlanContext planContext, Host host) {
    ZooKeeperListeners listeners = ZooKeeperListeners.of(planContext);
    PortResults.Protocol protocol =
        listeners.isReachedEncrypted()
            ? PortResults.Protocol.ZOOKEEPER_TLS
            : PortResults.Protocol.ZOOKEEPER;
    return listeners.ports(host).stream()
        .map(port -> new PortResults.Target(host.address(), port, protocol))
        .toList();
  }
}
