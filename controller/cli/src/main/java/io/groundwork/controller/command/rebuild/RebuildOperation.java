package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.command.execution.HostArgument;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.ClusterMembers;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.PendingStages;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.facts.HungMembers;
import io.groundwork.controller.engine.facts.UnreadableParts;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.members.NextCommand;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.Target;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.HostKeys.Comparison;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Brings a reinstalled machine back into its cluster: checks that the other members can give it its
 * data, accepts its new host key on proof, restores its old ids, keeps the data that survived, and
 * waits until the rest has been copied. Damaged files are set aside first. The other hosts change
 * only to lock its old key out.
 *
 * <p>The new host key is accepted, and the machine is logged in to, only after the checks of the
 * other members have passed. Nothing on the machine changes while data that only it had would be
 * lost, unless the user has given up that data by name.
 */
public final class RebuildOperation implements Operation {
  private final RebuildOptions options;
  private final String name;
  private final HostKeys keys;

  /**
   * The options of a rebuild.
   *
   * @param host the name of the host in the inventory
   * @param fingerprint the fingerprint of its new key, as read on the machine; null if not given
   * @param acceptedLosses names of the data that may be lost if no other member has it
   * @param ignoredDisks UUIDs of disks that are not mounted, and do not have the host's data
   * @param consent is requested if the host would get edits that the others do not have
   */
  public record RebuildOptions(
      String host,
      @Nullable String fingerprint,
      Set<String> acceptedLosses,
      Set<String> ignoredDisks,
      boolean dryRun,
      UserConsent consent) {}

  public RebuildOperation(RebuildOptions options, HostKeys keys) {
    this.options = options;
    this.name = options.host();
    this.keys = keys;
  }

  @Override
  public void run(RunContext context) {
    Inventory listed = context.runInputs().inventory();
    Host host = HostArgument.require(listed, "--host", name);
    HostKeyProof proof = new HostKeyProof(host, options.fingerprint(), listed.file());
    Comparison compared = keys.compare(host);
    proof.refusal(compared).ifPresent(context::refuse);
    Predicate<Host> isOther = other -> !other.name().equals(name);
    Map<String, Facts> facts =
        new LinkedHashMap<>(connect(context, listed.filter(isOther)).facts());
    Inventory all = context.runInputs().inventory();
    Inventory others = all.filter(isOther);
    host = HostArgument.require(all, "--host", name);
    PlanContext rest = new ClusterReader(context.withInventory(others)).withArchives(facts);
    ChangeReview review =
        new ChangeReview(context, ChangingCommand.REBUILD, Target.of(context, Set.of(name)));
    review.identify(rest);
    PendingStages steps = new PendingStages(context.withInventory(others), rest);
    Optional<HostKeys.Key> fresh = proof.accepted(compared);
    if (fresh.isPresent()) {
      Optional<Event.Failed> together =
          new ReinstalledMajority(context, rest, host, keys).refusal();
      Set<String> absent = new TreeSet<>(rest.unreachable());
      absent.add(name);
      PlanContext whole = new PlanContext(all, facts, rest.archives(), absent);
      List<Event.Finding> lost =
          List.copyOf(new MemberReader(context, whole).lostQuorums().values());
      // The command that these refusals name must be able to log in.
      if ((together.isPresent() || !lost.isEmpty()) && !options.dryRun()) {
        accept(context, host, fresh.get());
      }
      together.ifPresent(context::refuse);
      context.stopAtError(lost);
      requireNotBlocked(context, rest);
      steps.requireRebuildable(Facts.NONE);
      FormerMembership.requireRecoverable(
          context, name, recoveries(context, all, rest, host), Facts.NONE);
      new OtherMembers(context, whole, name).require(recoveries(context, all, rest, host));
      if (options.dryRun()) {
        reportWithoutLogin(context, review, whole);
        return;
      }
      accept(context, host, fresh.get());
    }
    facts.putAll(own(context, all));
    // In a cluster of one host, only this reading shows which encryption the run must keep.
    all = context.runInputs().inventory();
    host = HostArgument.require(all, "--host", name);
    if (!CloneCleanup.clearIfClone(context, review, host, facts, options)) {
      return;
    }
    facts.putAll(
        new HungMembers(context, new PlanContext(all, facts, Map.of(), rest.unreachable()))
            .find()
            .facts());
    Facts found = facts.getOrDefault(name, Facts.NONE);
    HostDamage damage = HostDamage.find(context, host, found);
    Facts own = damage.without(found);
    facts.put(name, own);
    if (fresh.isEmpty()) {
      steps.requireRebuildable(own);
      FormerMembership.requireRecoverable(context, name, recoveries(context, all, rest, host), own);
    }
    Host known = withRememberedIds(context, recoveries(context, all, rest, host), host, facts);
    new RebuildHost(
            context.withInventory(all.with(known)),
            known,
            recoveries(context, all, rest, known),
            options)
        .repairing(damage)
        .run(review, facts);
  }

  /** A dry run accepts no host key, so it sees only the other hosts. */
  private void reportWithoutLogin(RunContext context, ChangeReview review, PlanContext others) {
    review.require(others, hosts -> new IntendedChange.InCluster(hosts, false));
    PendingEdits.announce(context, others, name);
    RebuildHost.nameVolumes(
        context, others, HostArgument.require(others.inventory(), "--host", name));
    note(
        context,
        "rebuild accepts the new host key and installs the machine; a dry run does not log in with it");
    context
        .runInputs()
        .events()
        .add(
            new Event.ResourceDone(
                name, "", "Rebuild", "machine", Event.Outcome.WOULD_CHANGE, List.of(), 0, null));
  }

  /** Keeps the old host key if the cluster cannot be repaired without its unreachable members. */
  private void requireNotBlocked(RunContext context, PlanContext rest) {
    ClusterMembers members =
        new ClusterMembers(
            context.runInputs().inventory(), context.runInputs().components().values());
    if (members.blockedHosts(rest.unreachable()).containsKey(name)
        && !RebuildHost.changeable(context, rest.facts()).unreachable().contains(name)) {
      throw new RunAbortedException("a member of its cluster cannot be reached");
    }
  }

  private Map<String, Facts> own(RunContext context, Inventory all) {
    PlanContext reached = connect(context, all.filter(host -> host.name().equals(name)));
    Set<String> unreadable = new UnreadableParts(context, reached).on(name);
    // A machine without its members, disks or firewall would not be back in its cluster.
    if (reached.facts().isEmpty()
        || unreadable.contains(Baseline.NAME)
        || unreadable.stream()
            .map(context.runInputs().components()::get)
            .anyMatch(ClusteredComponent.class::isInstance)) {
      throw new RunAbortedException(name + " cannot be reached");
    }
    return reached.facts();
  }

  private PlanContext connect(RunContext context, Inventory hosts) {
    return new ClusterReader(context, hosts)
        .readPart(options.dryRun() ? Access.REPAIR_PREVIEW : Access.REPAIR);
  }

  /** Returns how each cluster of the host can recover it. */
  public static List<MemberRecovery> recoveries(
      RunContext context, Inventory all, PlanContext rest, Host host) {
    List<MemberRecovery> recoveries = new ArrayList<>();
    for (Component component : context.components(host)) {
      if (component instanceof ClusteredComponent clustered) {
        recoveries.add(clustered.recovery(all, rest, host));
      }
    }
    return recoveries;
  }

  /** Does the same with the facts of all hosts, also while this one still runs. */
  public static List<MemberRecovery> recoveries(RunContext context, PlanContext all, Host host) {
    Map<String, Facts> facts = new LinkedHashMap<>(all.facts());
    facts.remove(host.name());
    Inventory others = all.inventory().filter(other -> !other.name().equals(host.name()));
    return recoveries(
        context,
        all.inventory(),
        new PlanContext(others, facts, all.archives(), all.unreachable()),
        host);
  }

  /**
   * Rebuilds a host in a round of reinstalls, which has connected to all hosts.
   *
   * @param host with its ids
   */
  public void runInRound(RunContext context, ChangeReview review, PlanContext all, Host host) {
    new RebuildHost(
            context.withInventory(all.inventory().with(host)),
            host,
            recoveries(context, all, host),
            options)
        .inRound()
        .run(review, all.facts());
  }

  private void accept(RunContext context, Host host, HostKeys.Key key) {
    String text =
        keys.accept(host, key)
            .map(old -> "; the previous known_hosts file was saved as " + old)
            .orElse("");
    note(context, "new host key " + key + " accepted" + text);
  }

  private Host withRememberedIds(
      RunContext context, List<MemberRecovery> recoveries, Host host, Map<String, Facts> facts) {
    Host known = host;
    Facts own = java.util.Objects.requireNonNull(facts.get(name));
    for (MemberRecovery memberRecovery : recoveries) {
      known = memberRecovery.withRememberedId(known, own, context.sessionPool());
    }
    if (!known.equals(host)) {
      note(context, "using the ids that the other members know for this host");
    }
    return known;
  }

  private void note(RunContext context, String text) {
    context.runInputs().events().add(new Event.Note(name, "", text));
  }

  /**
   * Finds a quorum that has no majority without its reinstalled hosts. Each of their rebuilds would
   * wait for the others, so only install or recover can start them, on the data that survived.
   *
   * @param rest the other hosts
   */
  private record ReinstalledMajority(
      RunContext context, PlanContext rest, Host host, HostKeys keys) {

    /** Returns the refusal of the reinstalled host, with the way forward. */
    Optional<Event.Failed> refusal() {
      Inventory all = context.runInputs().inventory();
      InstalledCluster installed = InstalledCluster.of(PlanContext.ofReached(all, rest.facts()));
      for (MemberComponent component : context.components(MemberComponent.class)) {
        String name = component.schema().name();
        List<Host> voters = component.voters(all);
        if (voters.stream().noneMatch(each -> each.name().equals(host.name()))) {
          continue;
        }
        List<Host> others =
            voters.stream()
                .filter(each -> !each.name().equals(host.name()))
                .filter(each -> installed.host(each).has(name))
                .toList();
        List<String> reinstalled =
            others.stream().filter(each -> isReinstalled(each, name)).map(Host::name).toList();
        if (!reinstalled.isEmpty()
            && !new Quorum(others.size() + 1).isMajority(others.size() - reinstalled.size())) {
          List<String> unaccepted =
              reinstalled.stream().filter(each -> !rest.facts().containsKey(each)).toList();
          boolean isAdopted = !component.requirements(all, host).takeovers().isEmpty();
          return Optional.of(
              NextCommand.reinstalledMajority(name, reinstalled, unaccepted, isAdopted)
                  .failure(host.name()));
        }
      }
      return Optional.empty();
    }

    private boolean isReinstalled(Host other, String component) {
      Facts facts = rest.facts().get(other.name());
      if (facts != null) {
        InstalledMachine machine = new InstalledMachine(facts);
        return !machine.isInstalled() && !machine.hasStarted(component + ".service");
      }
      try {
        return !keys.compare(other).trusted();
      } catch (SessionException e) {
        return false; // The run has reported that it cannot be reached.
      }
    }
  }
}
