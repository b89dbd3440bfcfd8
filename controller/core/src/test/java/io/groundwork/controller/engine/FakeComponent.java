package io.groundwork.controller.engine;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.StorageProvider;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a component whose phases a test defines. Hosts that do not take part in the run are
 * left out.
 */
public class FakeComponent implements InstalledValues, StorageProvider {

  /** Has no settings. */
  record Settings() {}

  final String name;
  public final List<Phase> phases = new ArrayList<>();
  public final List<Stage> stages = new ArrayList<>();
  public @Nullable Gate rebuildGate;
  public final List<Finding> findings = new ArrayList<>();
  public final List<Gate> stopGates = new ArrayList<>();
  final List<Gate> stoppedGates = new ArrayList<>();
  public final List<Finding> dependantFindings = new ArrayList<>();
  public final Map<String, String> revertBlockedBy = new LinkedHashMap<>();
  public @Nullable String changeBlockedBy = "all must take part";

  public final List<TakeoverTarget> takeovers = new ArrayList<>();
  public final List<FactRequest<?>> requests = new ArrayList<>();
  public @Nullable String changeSinceTakeover;
  public final List<String> dataDirectories = new ArrayList<>();
  public final List<String> startedDirectories = new ArrayList<>();
  public final Map<String, String> settings = new LinkedHashMap<>();
  public DataDirectory.Kind dataKind = DataDirectory.Kind.MEMBER;
  public final FakeRecovery recovery;
  public final List<String> options = new ArrayList<>();
  public final List<String> needs = new ArrayList<>();
  public @Nullable Integer memberId;
  public final List<Finding> editFindings = new ArrayList<>();
  public final List<Finding> memberFindings = new ArrayList<>();
  public final List<Finding> changeFindings = new ArrayList<>();
  public final List<Finding> protectionFindings = new ArrayList<>();
  public final List<Finding> startFindings = new ArrayList<>();
  public final List<Finding> sourceFindings = new ArrayList<>();
  public final List<String> losses = new ArrayList<>();
  public LiveChecks liveChecks =
      LiveChecks.of(
          LiveCheck.EDITS.check((nodeQueries, into) -> editFindings.forEach(into::add)),
          LiveCheck.MEMBERS.check((nodeQueries, into) -> memberFindings.forEach(into::add)),
          LiveCheck.CHANGES.check((changes, into) -> {
            changeFindings.forEach(into::add);
            losses.forEach(into::addLoss);
          }),
          LiveCheck.PROTECTION.check((on, into) -> protectionFindings.forEach(into::add)),
          LiveCheck.START.check((start, into) -> startFindings.forEach(into::add)));
  public Function<PlanContext, LiveChecks> liveChecksOf = hosts -> liveChecks;
  public Function<RunControl, LiveStages> liveStages = run -> LiveStages.NONE;

  protected FakeComponent(String name) {
    this.name = name;
    recovery = new FakeRecovery(name);
  }

  /** Creates a component; its hosts depend on one another if it has the name of a cluster. */
  public static FakeComponent of(String name, @Nullable String cluster) {
    return cluster == null ? new FakeComponent(name) : new Clustered(name, cluster);
  }

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(name, Settings.class, true, false, List.of());
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    HostRequirements requirements =
        new HostRequirements().data(dataDirectories, dataKind, name + ".service");
    takeovers.forEach(requirements::takeover);
    return requirements.request(requests).options(options);
  }

  @Override
  public void preflight(PlanContext planContext, Findings into) {
    findings.forEach(into::add);
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings into) {
    sourceFindings.forEach(into::add);
  }

  @Override
  public List<String> installedDirectories(Facts facts) {
    return startedDirectories;
  }

  @Override
  public Map<String, String> listedSettings(Host host) {
    return settings;
  }

  @Override
  public List<String> needs(Host host) {
    return needs;
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    if (planContext.hostsWith(name).isEmpty()) {
      return List.of();
    }
    return phases.stream().map(phase -> limited(phase, planContext)).toList();
  }

  /** Returns the phase without the hosts that have no facts. */
  private static Phase limited(Phase phase, PlanContext planContext) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    phase
        .resourcesByHost()
        .forEach((host, resources) -> {
          if (planContext.facts().containsKey(host)) {
            work.put(host, resources);
          }
        });
    return phase.with(work);
  }

  @Override
  public void checkDependants(
      PlanContext planContext,
      Outage outage,
      NodeQueries nodeQueries,
      Function<Host, Condition> conditions,
      Findings findings) {
    dependantFindings.forEach(findings::add);
  }

  @Override
  public @Nullable Issue revertBlockedBy(PlanContext planContext, Host host, boolean deletesData) {
    String why = revertBlockedBy.get(host.name());
    return why == null ? null : new Issue("reset refused", why, "Nothing was changed.");
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return liveChecksOf.apply(planContext);
  }

  @Override
  public LiveStages liveStages(RunControl run) {
    return liveStages.apply(run);
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return List.of(name + "://" + planContext.hostsWith(name).size());
  }

  /** Lets a member rejoin when the gates of a test pass; there is none by default. */
  public static final class FakeRecovery implements MemberRecovery {
    public final List<Gate> othersHealthyGates = new ArrayList<>();
    public final List<Gate> deregisteredGates = new ArrayList<>();
    public final List<DataLoss> dataLosses = new ArrayList<>();
    public final List<SoleCopy> soleCopies = new ArrayList<>();
    private final String component;

    public @Nullable String soleData;
    public Supplier<OptionalLong> bytesToCopy = OptionalLong::empty;

    private FakeRecovery(String component) {
      this.component = component;
    }

    @Override
    public String component() {
      return component;
    }

    @Override
    public List<Gate> othersHealthyGates() {
      return othersHealthyGates;
    }

    @Override
    public List<Gate> deregisteredGates() {
      return deregisteredGates;
    }

    @Override
    public OptionalLong bytesToCopy(NodeQueries nodeQueries) {
      return bytesToCopy.get();
    }

    @Override
    public List<Gate> removalGates() {
      return List.of();
    }

    @Override
    public Host withRememberedId(Host host, Facts facts, NodeQueries nodeQueries) {
      return host;
    }

    @Override
    public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
      return dataLosses;
    }

    @Override
    public List<SoleCopy> soleCopies(List<Part> parts, Facts facts, NodeQueries nodeQueries) {
      return soleCopies;
    }

    @Override
    public Optional<String> soleData(NodeQueries nodeQueries) {
      return Optional.ofNullable(soleData);
    }
  }

  private static final class Clustered extends FakeComponent implements ClusteredComponent {
    private final String cluster;

    Clustered(String name, String cluster) {
      super(name);
      this.cluster = cluster;
    }

    @Override
    public String cluster(Inventory inventory) {
      return cluster;
    }

    @Override
    public @Nullable Integer memberId(PlanContext planContext, Host host) {
      return memberId;
    }

    @Override
    public @Nullable String changeBlockedBy(PlanContext planContext) {
      return changeBlockedBy;
    }

    @Override
    public @Nullable String changeSinceTakeover(
        PlanContext planContext, Host host, FormerMember former) {
      return changeSinceTakeover;
    }

    @Override
    public List<Stage> stages(PlanContext planContext) {
      return stages;
    }

    @Override
    public @Nullable Gate rebuildGate(PlanContext rest, Facts own) {
      return rebuildGate;
    }

    @Override
    public List<Gate> stopGates(PlanContext planContext, Set<String> hosts) {
      return stopGates;
    }

    @Override
    public List<Gate> stoppedGates(PlanContext planContext, Set<String> hosts) {
      return stoppedGates;
    }

    @Override
    public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
      return recovery;
    }
  }
}
