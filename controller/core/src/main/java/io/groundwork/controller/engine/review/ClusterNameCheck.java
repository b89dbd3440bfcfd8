package io.groundwork.controller.engine.review;

import static io.groundwork.controller.component.shared.installed.InstalledHost.DIRECTORIES;
import static io.groundwork.controller.component.shared.installed.InstalledHost.ID;
import static io.groundwork.controller.component.shared.installed.InstalledHost.KEPT;

import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the inventory with the name of the cluster that each machine has recorded.
 *
 * <p>An inventory with another name describes another cluster if it also lacks a recorded id, port
 * or directory. Otherwise the cluster was renamed, or the file was copied: the run goes on with a
 * warning and a question, but deletes no data and keeps the recorded name. After a reset the record
 * counts only for an inventory that uses the data which were kept.
 */
final class ClusterNameCheck {

  private final RunContext context;
  private final @Nullable String formerName;
  private final String name;

  /** The hosts that are recorded under another name, with that name. */
  private final Map<String, String> otherNames = new TreeMap<>();

  /**
   * @param formerName the name that the user replaces with the inventory's
   */
  ClusterNameCheck(RunContext context, @Nullable String formerName) {
    this.context = context;
    this.formerName = formerName;
    this.name = context.runInputs().inventory().cluster();
  }

  /** Finds the hosts that belong to a cluster with another name. */
  List<Finding> check(PlanContext hosts) {
    Findings findings = new Findings();
    boolean isReported = !otherNames.isEmpty();
    hosts.facts().keySet().forEach(host -> check(hosts, host, findings));
    if (findings.all().isEmpty() && !otherNames.isEmpty() && !isReported) {
      findings.add(
          finding(
              formerName == null ? Level.WARNING : Level.ERROR,
              formerName == null
                  ? "if the file was copied for another cluster, it still leads to this one"
                  : "--renamed-from names " + formerName));
    }
    return findings.all();
  }

  private void check(PlanContext hosts, String hostName, Findings findings) {
    InstalledCluster cluster = InstalledCluster.of(hosts);
    cluster
        .unreadable(hostName, RecordKind.CLUSTER, MemberChecklist.CLUSTER_NAME)
        .ifPresent(findings::add);
    InstalledMachine machine = cluster.machine(hostName);
    String recorded = machine.cluster().orElse(name);
    if (!recorded.equals(name)) {
      Host host = Objects.requireNonNull(hosts.inventory().hosts().get(hostName));
      Map<String, List<String>> wanted =
          InstalledHost.listed(context.runInputs().components(), hosts, host).marks();
      List<String> differences = differences(machine.self(), wanted);
      if (!differences.isEmpty()) {
        new HostCheck(findings, hostName, MemberChecklist.CLUSTER_NAME)
            .error(
                "this machine belongs to the cluster " + recorded + ", not to " + name,
                "it holds one cluster only, and that has " + String.join("; ", differences),
                "Give "
                    + name
                    + " other machines, or use the inventory of "
                    + recorded
                    + ". To rename that cluster, change only its name, and run: groundwork install --renamed-from "
                    + recorded);
      } else if (isClaimed(machine, wanted) && !recorded.equals(formerName)) {
        otherNames.put(hostName, recorded);
      }
    }
  }

  /** An id may be left out of the inventory, because it is on the disk. */
  private static List<String> differences(InstalledHost record, Map<String, List<String>> wanted) {
    List<String> differences = new ArrayList<>();
    record
        .marks()
        .forEach((key, values) -> {
          List<String> own = wanted.getOrDefault(key, key.endsWith(ID) ? values : List.of());
          if (!key.endsWith(KEPT) && !own.containsAll(values)) {
            differences.add(key.replace('.', ' ') + " " + String.join(", ", values));
          }
        });
    return differences;
  }

  /**
   * Checks whether the recorded cluster is installed, or has left data where the inventory's go.
   */
  private static boolean isClaimed(InstalledMachine machine, Map<String, List<String>> wanted) {
    if (!machine.hasOnlyKeptData()) {
      return true;
    }
    List<String> kept = machine.self().marks().values().stream().flatMap(List::stream).toList();
    return wanted.entrySet().stream()
        .filter(each -> each.getKey().endsWith(DIRECTORIES))
        .flatMap(each -> each.getValue().stream())
        .filter(own ->
            kept.stream()
                .anyMatch(old -> (old + "/").startsWith(own + "/") || own.startsWith(old + "/")))
        .flatMap(own -> Stream.ofNullable(machine.facts().file(own)))
        .anyMatch(own -> own.isLink() || own.hasEntries());
  }

  /** Refuses the deletion of data under another name than the recorded one. */
  List<Finding> checkDeletion() {
    return otherNames.isEmpty()
        ? List.of()
        : List.of(
            finding(
                Level.ERROR, "this run deletes data, which it does only under the recorded name"));
  }

  /** Returns the sentence for the question, if the cluster has another name. */
  List<String> question() {
    return otherNames.isEmpty()
        ? List.of()
        : List.of(
            "These machines belong to the cluster "
                + recorded()
                + ", but the inventory says "
                + name
                + ".");
  }

  private Finding finding(Level level, String why) {
    return new Finding(
        null,
        MemberChecklist.CLUSTER_NAME,
        level,
        "the cluster on "
            + Format.shortList(List.copyOf(otherNames.keySet()))
            + " is called "
            + recorded()
            + ", but the inventory says "
            + name,
        why,
        "Check the hosts and the name in the inventory. If you have renamed the cluster, run: groundwork install --renamed-from "
            + recorded(),
        false);
  }

  private String recorded() {
    return String.join(", ", new TreeSet<>(otherNames.values()));
  }

  /** Checks whether a host's records are this cluster's, under whichever name. */
  boolean isOfCluster(PlanContext hosts, String host) {
    String recorded = InstalledCluster.of(hosts).machine(host).cluster().orElse(name);
    return recorded.equals(name) || recorded.equals(formerName) || otherNames.containsKey(host);
  }

  /**
   * Checks whether a machine has the inventory's name, or one that the user has been asked about.
   */
  boolean isOwn(String host, InstalledMachine machine) {
    return machine.belongsTo(name) || otherNames.containsKey(host);
  }

  /** Returns the name to record. A host that joins a renamed cluster gets that of the others. */
  String toRecord(String host, InstalledMachine machine) {
    return machine.isInstalled()
        ? otherNames.getOrDefault(host, name)
        : otherNames.values().stream().findFirst().orElse(name);
  }

  void reportNewName(ClusterPlan plan) {
    for (String host : new TreeSet<>(plan.itemsByHost().keySet())) {
      String old = InstalledCluster.of(plan.planContext()).machine(host).cluster().orElse(name);
      if (old.equals(formerName) && !old.equals(name)) {
        context.note(host, "", "the cluster " + formerName + " is now called " + name);
      }
    }
  }
}
