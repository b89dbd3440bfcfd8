package io.groundwork.controller.engine.review;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InventoryHistory;
import io.groundwork.controller.component.shared.installed.InventoryHistory.Entry;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ChangeSummary;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes an inventory that was installed earlier and has been replaced since, and keeps the
 * hosts' {@link InventoryHistory} up to date. It only warns, because going back may be intended;
 * {@link Openings} refuses what that would open.
 */
final class OlderInventory {

  private static final int SHOWN_CHANGES = 10;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final RunContext context;
  private final ChangingCommand command;
  private final PlanContext hosts;
  private final InventoryHistory history;

  /** The digest of the inventory that the command works towards: the file, less a leaving host. */
  private final String wanted;

  /** What was installed after the file. */
  private final List<Entry> newer;

  /**
   * @param isOfCluster tells a host of this cluster from one that last served another
   */
  OlderInventory(
      RunContext context,
      ChangingCommand command,
      PlanContext hosts,
      Predicate<String> isOfCluster) {
    this.context = context;
    this.command = command;
    this.hosts = hosts;
    this.history = InstalledCluster.of(hosts).inventories(isOfCluster);
    Inventory file = context.runInputs().inventory();
    this.wanted = InventoryHistory.digest(hosts.inventory());
    boolean isWhole = file.hosts().size() == hosts.inventory().hosts().size();
    this.newer =
        history.endsWith(wanted)
            ? List.of()
            : history.after(isWhole ? wanted : InventoryHistory.digest(file));
  }

  /**
   * Returns the warnings.
   *
   * @param change null if the run is refused before it has a plan
   */
  List<Finding> findings(@Nullable IntendedChange change) {
    List<Finding> findings = new ArrayList<>();
    for (String host : new TreeSet<>(hosts.facts().keySet())) {
      InstalledCluster.of(hosts)
          .unreadable(host, RecordKind.INVENTORIES, MemberChecklist.OLDER_INVENTORY)
          .ifPresent(error -> findings.add(error.withLevel(Event.Level.WARNING)));
    }
    if (!newer.isEmpty()) {
      findings.add(
          Finding.warning(
              null,
              MemberChecklist.OLDER_INVENTORY,
              "this inventory is older than the cluster: " + replacement(),
              effect(change),
              "Get the newer inventory. To go back on purpose, run install with this one, without --limit and --only."));
    }
    return findings;
  }

  boolean isOlder() {
    return !newer.isEmpty();
  }

  /** Checks whether the release that installed the last inventory recorded what it admits. */
  boolean knowsAdmissions() {
    return !history.admitted().isEmpty();
  }

  /** Returns what a component admits on a host, and did not with the last inventory. */
  List<Admission> added(Host host, AccessControl component) {
    return history.addedBy(host, List.of(component));
  }

  private String replacement() {
    Entry last = newer.get(newer.size() - 1);
    List<String> others =
        newer.subList(0, newer.size() - 1).stream().map(Entry::operator).distinct().toList();
    return last.operator()
        + " installed a newer one on "
        + TIME.format(Instant.ofEpochSecond(last.epochSecond()))
        + (others.isEmpty()
            ? ""
            : ", after " + (newer.size() - 1) + " more by " + Format.shortList(others));
  }

  private String effect(@Nullable IntendedChange change) {

    if (command == ChangingCommand.REINSTALL) {
      return "every new system gets the values of the older file";
    }
    if (!command.appliesInventory()) {
      return "this command takes no edit back, but it acts on the hosts and settings of the older file";
    }
    if (change == null) {
      return "this may be why the run is refused";
    }
    if (command == ChangingCommand.REBUILD) {
      return "the rebuilt host gets the values of the older file";
    }
    List<String> changes = ChangeSummary.of(change.plan());
    if (changes.isEmpty()) {
      return "this run takes nothing back";
    }
    int more = changes.size() - SHOWN_CHANGES;
    return "this run takes back or repairs: "
        + String.join("; ", changes.subList(0, Math.min(SHOWN_CHANGES, changes.size())))
        + (more > 0 ? "; and " + more + " more, which 'groundwork plan --diff' shows" : "");
  }

  /** Returns the sentence for the question, if the inventory is an older one. */
  List<String> question() {
    return newer.isEmpty()
        ? List.of()
        : List.of("This inventory is older than the cluster: " + replacement() + ".");
  }

  /**
   * Returns the records that differ on the hosts of a plan, once it counts as installed. An older
   * inventory does so only by a complete install: otherwise the next run would take the rest back
   * without a warning.
   */
  Map<String, Resource> records(ClusterPlan plan) {
    InventoryHistory next =
        newer.isEmpty() || isCompleteInstall(plan)
            ? history
                .with(wanted, context.runInputs().runInfo())
                .admitting(hosts.inventory(), context.components(AccessControl.class))
            : history;
    Resource file = next.file();
    Map<String, Resource> changes = new TreeMap<>();
    for (String host : plan.itemsByHost().keySet()) {
      Facts facts = hosts.facts().get(host);
      if (facts != null && !InventoryHistory.of(facts).orElse(next).equals(next)) {
        changes.put(host, file);
      }
    }
    return changes;
  }

  private boolean isCompleteInstall(ClusterPlan plan) {
    return command == ChangingCommand.INSTALL
        && plan.planContext().unreachable().isEmpty()
        && plan.planContext().hostsLeftDown().isEmpty()
        && context.changeableHosts().containsAll(hosts.facts().keySet())
        && context.selectedComponents().containsAll(context.runInputs().components().keySet());
  }
}
