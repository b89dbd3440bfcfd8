package io.groundwork.controller.engine.members;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.facts.UnreadableParts;
import io.groundwork.controller.engine.gate.DamageSearch;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.inventory.Host;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the states of the members from the facts, and from the disks of those that are down. */
public final class MemberReader {
  private final RunContext context;
  private final PlanContext hosts;
  private final UnreadableParts unreadable;
  private final Map<MemberComponent, ComponentMembers> readings = new HashMap<>();

  /** Each takes a whole preflight of its component. */
  private final Map<MemberComponent, List<Finding>> diskErrors = new HashMap<>();

  public MemberReader(RunContext context, PlanContext hosts) {
    this.context = context;
    this.hosts = hosts;
    this.unreadable = new UnreadableParts(context, hosts);
  }

  public static boolean isDiskError(Finding finding) {
    return finding.level() == Level.ERROR && finding.check().kind() == StatusKind.UNUSABLE_DISK;
  }

  /** Returns the members of all components, in the order in which they start. */
  public List<ComponentMembers> all() {
    return allBut(Set.of());
  }

  /** Returns the same without reading the components with these names. */
  public List<ComponentMembers> allBut(Set<String> names) {
    return components()
        .filter(each -> !names.contains(each.schema().name()))
        .map(this::of)
        .toList();
  }

  private Stream<MemberComponent> components() {
    return context.components(MemberComponent.class).stream()
        .sorted(Comparator.comparing(each -> !each.isQuorum()));
  }

  public ComponentMembers of(MemberComponent component) {
    return readings.computeIfAbsent(
        component,
        key -> {
          List<Host> all = hosts.inventory().with(component.schema().name());
          boolean isInstalled = hasRun(component) || isRecorded(component);
          return new ComponentMembers(
              component,
              hosts.inventory(),
              all.stream().map(host -> read(component, host, isInstalled)).toList());
        });
  }

  private MemberReading read(MemberComponent component, Host host, boolean isInstalled) {
    ClusterMember member = new ClusterMember(host.name(), component.schema().name());
    String unit = member.component() + ".service";
    Facts facts = hosts.facts().get(host.name());
    MemberState state;
    if (hosts.isUnreachable(host)) {
      state = MemberState.UNREACHABLE;
    } else if (facts == null) {
      state = MemberState.NOT_READ;
    } else if (unreadable.on(host.name()).contains(member.component())) {
      state = MemberState.DISK_ABSENT;
    } else if (facts.isListening(unit)) {
      state = MemberState.SERVING;
    } else if (!isInstalled || facts.pendingTakeover(unit) != null) {
      state = MemberState.PLANNED;
    } else {
      return readStopped(component, host, member);
    }
    return new MemberReading(member, state, List.of(), List.of());
  }

  private MemberReading readStopped(MemberComponent component, Host host, ClusterMember member) {
    List<GoneDirectory> gone =
        new MissingData(context, hosts)
            .on(host).stream()
                .filter(each -> each.declared().component().equals(member.component()))
                .toList();
    List<Finding> errors =
        Stream.concat(
                diskErrors(component).stream().filter(each -> host.name().equals(each.host())),
                new DamageSearch(context)
                    .lostLog(hosts, host.name(), member.component() + ".service").stream())
            .toList();
    MemberState state;
    if (!hasRun(component, host)) {
      state = MemberState.NEVER_RUN;
    } else if (!gone.isEmpty()) {
      state = MemberState.EMPTY;
    } else if (!errors.isEmpty()) {
      state = MemberState.DISK_REFUSED;
    } else {
      state =
          component.isOutdated(host, hosts.facts(host))
              ? MemberState.OUTDATED
              : MemberState.STOPPED;
    }
    return new MemberReading(member, state, gone, errors);
  }

  /** Returns the error about each quorum that only recover brings back, by its component. */
  public Map<String, Finding> lostQuorums() {
    Map<String, Finding> findings = new LinkedHashMap<>();
    components()
        .filter(each -> !each.voters(hosts.inventory()).isEmpty())
        .map(each -> searchedIfNeeded(of(each).voters()))
        .forEach(voters ->
            NextCommand.lostQuorum(voters).ifPresent(found -> findings.put(voters.name(), found)));
    return findings;
  }

  /** Searches the files of the stopped voters, if the others are no majority. */
  private ComponentMembers searchedIfNeeded(ComponentMembers voters) {
    List<String> away = voters.hosts(state -> state.isDown() || state == MemberState.UNREACHABLE);
    if (voters.down().isEmpty() || away.size() <= Quorum.of(voters.all()).spare()) {
      return voters;
    }
    List<Finding> found = new DamageSearch(context).ofStopped(hosts, voters.name());
    return new ComponentMembers(
        voters.component(),
        voters.inventory(),
        voters.all().stream()
            .map(voter ->
                found.stream().anyMatch(each -> voter.host().equals(each.host()))
                    ? voter.withDamagedFiles()
                    : voter)
            .toList());
  }

  /** Returns what has an unreadable path, also of components without members. */
  public Set<ClusterMember> unreadable() {
    return unreadable.all();
  }

  /** Checks whether the disk of a member keeps it from starting. */
  public boolean isDamaged(String host, String component) {
    return unreadable.on(host).contains(component)
        || (context.runInputs().components().get(component) instanceof MemberComponent members
            && of(members).down().stream()
                .anyMatch(
                    each -> each.host().equals(host) && !each.damage(gone -> false).isEmpty()));
  }

  /** Returns the errors about the disks of its members, whether they run or not. */
  public List<Finding> diskErrors(MemberComponent component) {
    return diskErrors.computeIfAbsent(
        component,
        key ->
            hasRun(component)
                ? unreadable.preflight(component).stream()
                    .filter(MemberReader::isDiskError)
                    .toList()
                : List.of());
  }

  /** The only member of a dispensable component has lost its own record with its system. */
  private boolean isRecorded(MemberComponent component) {
    String name = component.schema().name();
    return component.isDispensable()
        && hosts.hostsWith(name).stream()
            .anyMatch(host -> InstalledCluster.of(hosts).host(host).roles().contains(name));
  }

  private boolean hasRun(MemberComponent component) {
    return hosts.hostsWith(component.schema().name()).stream()
        .anyMatch(host -> hasRun(component, host));
  }

  private boolean hasRun(MemberComponent component, Host host) {
    return new InstalledMachine(hosts.facts(host))
        .hasStarted(component.schema().name() + ".service");
  }
}
