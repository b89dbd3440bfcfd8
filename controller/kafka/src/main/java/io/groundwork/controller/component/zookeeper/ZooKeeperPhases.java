package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.security.ClusterKeys;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.KeptFiles;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LoginPath;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.component.shared.service.UnitSandbox;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Defines what is installed on members, and in which order: see {@link #all()}. */
final class ZooKeeperPhases {
  private static final String USER = ZooKeeper.NAME;
  static final String CFG = "/etc/zookeeper/zoo.cfg";
  private static final String TMP = "/var/cache/zookeeper";
  private final PlanContext planContext;
  private final Ensemble ensemble;
  private final MembershipMode mode;
  private final DynamicReconfig list;

  ZooKeeperPhases(PlanContext planContext, Ensemble ensemble) {
    this(planContext, ensemble, MembershipMode.target(planContext, ensemble));
  }

  ZooKeeperPhases(PlanContext planContext, Ensemble ensemble, MembershipMode mode) {
    this.planContext = planContext;
    this.ensemble = ensemble;
    this.mode = mode;
    this.list = new DynamicReconfig(planContext, ensemble);
  }

  List<Phase> all() {
    Map<String, TarballService> services = new LinkedHashMap<>();
    ensemble.reachable().forEach(m -> services.put(m.name(), service(m)));
    return TarballService.phases(
        ZooKeeper.NAME,
        services,
        new ZooKeeperRollingRestart(VotingViews.until(planContext, ensemble), planContext),
        gates(),
        isDynamic() ? list.phases() : List.of());
  }

  private boolean isDynamic() {
    return mode == MembershipMode.DYNAMIC;
  }

  private List<Gate> gates() {
    List<Gate> gates = new ArrayList<>();
    ensemble.reachable().forEach(m -> gates.add(new MemberServing(ensemble, m)));
    ensemble.reachable().forEach(m -> MetricsEndpoint.addGate(m.host(), ZooKeeper.NAME, gates));
    gates.add(new OneLeader(ensemble));
    gates.add(new WriteAndReadBack(ensemble));
    return gates;
  }

  private TarballService service(Member member) {
    List<Resource> completion = new ArrayList<>();
    completion.add(LoginPath.of(tarball(member).directory()));
    tarball(member).loginVariables().ifPresent(completion::add);
    if (mode == MembershipMode.PLAIN && list.isOn(member)) {
      completion.addAll(list.gone());
    }
    return new TarballService(
            ZooKeeper.NAME, member.settings().version(), tarball(member).archive(), unit(member))
        .data(MemberData.directories(member.host()))
        .directories(isDynamic() ? List.of(DynamicReconfig.prepare()) : List.of())
        .configuration(configuration(member))
        .logging(logFile(member), null)
        .completion(completion)
        .takingOver(planContext.facts(member.host()));
  }

  private List<Resource> configuration(Member member) {
    String cfg =
        Templates.render("zookeeper/zoo.cfg", ZooCfg.of(ensemble, member, mode, keptFiles(member)));
    MyId id = MyId.of(member.host(), planContext.facts(member.host()));
    LogConfig log = LogConfig.of(tarball(member));
    List<Resource> work = new ArrayList<>();
    work.add(
        new File(
            CFG, cfg, "root", USER, "0640", InventorySecrets.in(cfg, planContext.inventory())));
    work.add(new File(log.path(), log.content(logFile(member)), "root", USER, "0640", false));
    work.add(new File(id.path(), id.content(member.id()), USER, USER, "0644", false));
    work.addAll(keptFiles(member).copies());
    if (isDynamic()) {
      work.addAll(list.configure(member));
    }
    if (member.host().has(SecuritySettings.NAME)) {
      work.addAll(ZooKeeperListeners.files(planContext, member.host()));
    }
    return work;
  }

  private ServiceUnit unit(Member member) {
    HostJdk jdk = HostJdk.of(planContext, member.host());
    LogConfig log = LogConfig.of(tarball(member));
    List<String> inputs =
        new ArrayList<>(
            isDynamic()
                ? List.of(CFG, DynamicReconfig.SUPER, log.path())
                : List.of(CFG, log.path()));
    inputs.addAll(keptFiles(member).inputs());
    ServiceUnit unit =
        new ServiceUnit(
            ZooKeeper.NAME,
            ensemble.isStandalone() ? "ZooKeeper, standalone" : "ZooKeeper member " + member.id(),
            "https://zookeeper.apache.org/doc/",
            USER,
            "",
            jdk.home(),
            "",
            TMP,
            logFile(member).mountLines(ZooKeeper.UNIT, MemberData.directories(member.host())),
            65536,
            arguments(member, log),
            inputs,
            UnitSandbox.lines(
                planContext.facts(member.host()),
                ZooKeeper.UNIT,
                logFile(member).writtenWith(MemberData.directories(member.host())),
                JvmOptions.withValuesOf(
                    member.settings().properties(), member.settings().jvmOptions())),
            preparation(member),
            120);
    return unit.marked(List.of(jdk.identity(), tarball(member).archive().digest()));
  }

  private List<String> preparation(Member member) {
    List<String> lines = new ArrayList<>(isDynamic() ? DynamicReconfig.UNIT : List.of());
    if (member.listeners().wanted().isEncrypted()) {
      lines.addAll(ClusterKeys.of(planContext).unitLines(member.host(), ZooKeeper.NAME));
    }
    lines.addAll(keptFiles(member).unitLines());
    lines.addAll(logFile(member).unitLines());
    return lines;
  }

  private LogFile logFile(Member member) {
    return LogFile.of(member.host(), ZooKeeper.NAME, planContext.facts(member.host()));
  }

  private KeptFiles.Access keptFiles(Member member) {
    return ZooKeeper.keptFiles(member.host()).on(planContext.facts(member.host()));
  }

  private List<String> arguments(Member member, LogConfig log) {
    List<String> defaults =
        List.of(
            "-Xms" + member.settings().heap(),
            "-Xmx" + member.settings().heap(),
            "-XX:+ExitOnOutOfMemoryError",
            "-Djava.awt.headless=true",
            "-Djava.io.tmpdir=" + TMP,
            log.option());
    List<String> arguments =
        JvmOptions.merge(defaults, keptFiles(member).rewrite(member.settings().jvmOptions()));
    arguments.addAll(
        0, logFile(member).gcOptions(HostJdk.of(planContext, member.host()).feature()));
    arguments.add("-cp");
    arguments.add(tarball(member).classPath());
    arguments.add("org.apache.zookeeper.server.quorum.QuorumPeerMain");
    arguments.add(isDynamic() ? DynamicReconfig.RUN_CFG : CFG);
    return arguments;
  }

  private MemberTarball tarball(Member member) {
    return MemberTarball.of(planContext, member.host());
  }

  /** The logging configuration, for log4j or logback. */
  private record LogConfig(String path, String template, String property) {

    static LogConfig of(MemberTarball tarball) {
      return tarball.hasLogback()
          ? new LogConfig("/etc/zookeeper/logback.xml", "logback.xml", "logback.configurationFile=")
          : new LogConfig(
              "/etc/zookeeper/log4j.properties", "log4j.properties", "log4j.configuration=file:");
    }

    String content(LogFile file) {
      return Templates.render("zookeeper/" + template, file);
    }

    String option() {
      return "-D" + property + path;
    }
  }

  /**
   * Passes when every member reads what one member writes. Ignores members that cannot be reached.
   */
  private record WriteAndReadBack(Ensemble ensemble) implements TrialGate {
    private static final int ROUND_TRIP_MILLIS = 20_000;

    @Override
    public String name() {
      return "write and read back";
    }

    @Override
    public String component() {
      return ZooKeeper.NAME;
    }

    @Override
    public Duration timeout() {
      return Duration.ofSeconds(60);
    }

    @Override
    public List<String> probeHosts() {
      return List.of(ensemble.queryHost());
    }

    @Override
    public List<Suspect> suspects() {
      return ensemble.reachable().stream().map(Member::suspect).toList();
    }

    @Override
    public Verdict attempt(NodeTrials nodeTrials) {
      List<String> members = ensemble.reachable().stream().map(Member::endpoint).toList();
      QueryResult<Answer.Text> answer =
          nodeTrials.attempt(
              ensemble.queryHost(), new NodeQuery.ZkRoundTrip(members, ROUND_TRIP_MILLIS));
      boolean isProtected =
          answer.why().contains("NoAuth") && ensemble.members().get(0).settings().adopted();
      // The leader refuses a write by a transaction, which a majority has to acknowledge.
      return isProtected
          ? new Verdict.Pass("the leader has refused the write, as the ACL of the root demands")
          : Verdict.ofText(answer);
    }
  }
}
