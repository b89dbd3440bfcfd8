package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Service.ServiceRestarted;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.GroupRestartPolicy;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes the effects of a plan: the bytes to upload, and which services start or restart, in
 * which order.
 */
@SuppressWarnings("ReferenceEquality") // Comparing phases by content is slow.
public final class PlanEffects {
  private static final double MIB = 1024.0 * 1024.0;
  private final ClusterPlan plan;
  private final NodeQueries nodeQueries;
  private final PlanTransfers transfers;
  private final Map<String, Long> bytesPerSecondByHost;

  /** Kept, because forming groups takes many queries. */
  private final IdentityHashMap<Phase, List<RestartGroup>> restartGroups = new IdentityHashMap<>();

  /**
   * One effect of the plan.
   *
   * @param host null for effects on the whole cluster
   */
  public record Effect(@Nullable String host, String component, String text) {}

  /** Describes a plan as if this machine sent every archive. */
  public PlanEffects(
      ClusterPlan plan, NodeQueries nodeQueries, Map<String, Long> bytesPerSecondByHost) {
    this(plan, nodeQueries, new PlanTransfers(List.of()), bytesPerSecondByHost);
  }

  /**
   * @param bytesPerSecondByHost the upload speed in bytes per second, for each host that will
   *     receive an archive
   */
  public PlanEffects(
      ClusterPlan plan,
      NodeQueries nodeQueries,
      PlanTransfers transfers,
      Map<String, Long> bytesPerSecondByHost) {
    this.transfers = transfers;
    this.plan = plan;
    this.nodeQueries = nodeQueries;
    this.bytesPerSecondByHost = Map.copyOf(bytesPerSecondByHost);
  }

  /** Returns all effects in the order of the run. */
  public List<Effect> effects() {
    List<Effect> effects = new ArrayList<>();
    for (Phase phase : plan.phaseList().phases()) {
      order(phase, restarts(phase, effects), effects);
    }
    return effects;
  }

  /** Adds the effects of a phase and returns the units that restart, by host. */
  private Map<String, String> restarts(Phase phase, List<Effect> effects) {
    Map<String, String> restarts = new LinkedHashMap<>();
    for (String host : phase.resourcesByHost().keySet()) {
      plan.items(host).stream()
          .filter(item -> item.hostPhase().phase() == phase)
          .forEach(item -> item(item, restarts, effects));
    }
    return restarts;
  }

  /** Returns the availability risks that no restart order can avoid, in the order of the run. */
  public List<Finding> availabilityRisks() {
    List<Finding> risks = new ArrayList<>();
    for (Phase phase : plan.phaseList().phases()) {
      Map<String, String> restarts = restarts(phase, new ArrayList<>());
      if (phase.rollingRestartPolicy() != null && !restarts.isEmpty()) {
        risks.addAll(
            phase
                .rollingRestartPolicy()
                .availabilityRisks(List.copyOf(restarts.keySet()), nodeQueries));
      }
    }
    return risks.stream().distinct().toList();
  }

  /**
   * Returns the members that have lost their data, as far as this is known now, in the order of the
   * run.
   */
  public List<Finding> membersWithoutData() {
    List<Finding> all = new ArrayList<>();
    for (Phase phase : plan.phaseList().phases()) {
      if (phase.rollingRestartPolicy() != null) {
        List<String> restarting = List.copyOf(restarts(phase, new ArrayList<>()).keySet());
        all.addAll(
            phase
                .rollingRestartPolicy()
                .membersWithoutData(starts(phase), restarting, nodeQueries));
      }
    }
    return all.stream().distinct().toList();
  }

  /**
   * Returns the restarts that their clusters do not allow now, each with the reason, in the order
   * of the run.
   */
  public List<Finding> refusedRestarts() {
    List<Finding> all = new ArrayList<>();
    for (Phase phase : plan.phaseList().phases()) {
      RollingRestartPolicy policy = phase.rollingRestartPolicy();
      if (policy != null) {
        restarts(phase, new ArrayList<>())
            .forEach((host, unit) -> all.addAll(refusedRestart(policy, host, unit)));
      }
    }
    return all.stream().distinct().toList();
  }

  private List<Finding> refusedRestart(RollingRestartPolicy policy, String host, String unit) {
    String absent = String.join(", ", plan.planContext().unreachable());
    return policy.stopGates(host).stream()
        .map(gate -> gate.check(nodeQueries))
        .filter(verdict -> !(verdict instanceof Verdict.Pass))
        .map(verdict ->
            new Finding(
                host,
                MemberChecklist.RESTART,
                Level.ERROR,
                unit + " would have to restart, which its cluster does not allow without " + absent,
                verdict.why(),
                "Run this command again when "
                    + absent
                    + " can be reached. If it is gone for good, remove it first: groundwork"
                    + " remove --host NAME --gone",
                false))
        .toList();
  }

  /** Returns the hosts whose services start in the phase, because they do not run. */
  List<String> starts(Phase phase) {
    return plan.itemsByHost().keySet().stream()
        .filter(host -> plan.items(host).stream().anyMatch(i -> starts(i, phase)))
        .sorted()
        .toList();
  }

  private static boolean starts(Item item, Phase phase) {
    boolean service =
        item.resource() instanceof Service || item.resource() instanceof ServiceRestarted;
    return item.hostPhase().phase() == phase && service && item.drift().needsStart();
  }

  private void item(Item item, Map<String, String> restarts, List<Effect> effects) {
    String host = item.host();
    String component = item.component();
    if (item.resource() instanceof Archive archive && item.hasDrift()) {
      effects.add(new Effect(host, component, transfer(host, archive)));
    } else if (item.resource() instanceof Takeover) {
      describeTakeover(item).forEach(text -> effects.add(new Effect(host, component, text)));
    } else if (item.resource() instanceof HandBack back && item.drift().needsRestart()) {
      restarts.put(host, back.unit());
    } else if (item.resource() instanceof Service service) {
      service(item, service, restarts, effects);
    } else if (item.resource() instanceof ServiceRestarted serviceRestarted
        && item.drift().needsRestart()) {
      effects.add(new Effect(host, component, serviceRestarted.unit() + " restarts"));
      restarts.put(host, serviceRestarted.unit());
    }
  }

  private String transfer(String host, Archive archive) {
    return transfers.downloads(host).stream().anyMatch(d -> d.digest().equals(archive.digest()))
        ? "downloads " + archive.name() + ", " + Format.size(archive.size())
        : "receives " + archive.name() + ", " + sending(host, archive.size());
  }

  /** Returns the size and the estimated upload time at the measured speed. */
  private String sending(String host, long bytes) {
    String size = String.format(Locale.ROOT, "%.1f MiB", bytes / MIB);
    long each = bytesPerSecondByHost.getOrDefault(host, 0L);
    if (each <= 0) {
      return size;
    }
    double seconds = bytes / (double) each;
    String time =
        seconds < 1 ? "less than 1 s" : String.format(Locale.ROOT, "about %.0f s", seconds);
    return size + String.format(Locale.ROOT, ", %s at %.0f MiB/s", time, each / MIB);
  }

  private void service(
      Item item, Service service, Map<String, String> restarts, List<Effect> effects) {
    String host = item.host();
    String component = item.component();
    Drift drift = item.drift();
    if (drift.needsStart()) {
      String what =
          service.hung() == null ? " starts: it is not running" : " is replaced: it is hung";
      effects.add(new Effect(host, component, service.unit() + what));
    } else if (drift.needsRestart()) {
      List<String> changing = changing(service, host);
      String why =
          changing.isEmpty()
              ? "its files have changed since it started"
              : String.join(", ", changing) + " will change";
      effects.add(new Effect(host, component, service.unit() + " restarts: " + why));
      restarts.put(host, service.unit());
    }
  }

  /** Returns the files that the service reads and the same plan changes. */
  private List<String> changing(Service service, String host) {
    return plan.items(host).stream()
        .filter(item -> item.hasDrift() && service.reads(item.resource()))
        .map(item -> item.resource().startupFile())
        .distinct()
        .toList();
  }

  /** Returns the hosts whose services restart in the phase; in a cluster, in their order. */
  List<RestartGroup> restartGroups(Phase phase) {
    return restartGroups.computeIfAbsent(phase, this::formGroups);
  }

  private List<RestartGroup> formGroups(Phase phase) {
    List<String> hosts = List.copyOf(restarts(phase, new ArrayList<>()).keySet());
    RollingRestartPolicy policy = phase.rollingRestartPolicy();
    List<String> order =
        policy == null || hosts.isEmpty() ? hosts : policy.restartOrder(hosts, nodeQueries);
    GroupRestartPolicy groups = policy == null ? null : policy.groups();
    return groups == null
        ? order.stream().map(host -> new RestartGroup(List.of(host), List.of())).toList()
        : RestartGroup.all(order, RestartGroup.rules(groups, nodeQueries));
  }

  private void order(Phase phase, Map<String, String> restarts, List<Effect> effects) {
    if (phase.rollingRestartPolicy() == null || restarts.isEmpty()) {
      return;
    }
    List<RestartGroup> groups = restartGroups(phase);
    String text =
        (phase.rollingRestartPolicy().needsAllHosts()
                ? "second rolling restart (" + phase.title() + "): "
                : "")
            + (groups.size() < restarts.size() ? "restarts in groups" : "restarts one at a time")
            + ", with gates in between: "
            + RestartGroup.describe(groups)
            + " (current order; the leader is determined again during the run)";
    effects.add(new Effect(null, phase.component(), text));
  }

  /** Returns a sentence for each change that a take-over or a hand-back makes. */
  public static List<String> describeTakeover(ClusterPlan.Item item) {
    return item.drift().differences().stream()
        .map(each -> item.resource().id() + ": " + each.seen() + " will be " + each.wanted())
        .toList();
  }
}
