package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.recovery.RecoveryFiles;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.agent.store.RecordStore.Parser;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.ResultCache;
import io.groundwork.inventory.tree.InventoryContent;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What is installed, as the records and processes of all reached hosts show it in one reading.
 * Where they disagree, the first of these sources that has an answer wins:
 *
 * <ol>
 *   <li>what a service was last started with;
 *   <li>the machine's own {@link ClusterRecord};
 *   <li>its entry in its own copy of {@link InstalledHosts}, since {@code --limit} changes no copy
 *       on other hosts;
 *   <li>the copy with the highest serial, which also describes lost and unlisted hosts.
 * </ol>
 *
 * A record that is damaged or has a later format is no source. If no source has an answer, it is
 * unknown, which is not the same as absent.
 */
public final class InstalledCluster {
  /** Requested of every host, whatever its roles. */
  public static final List<FactRequest<?>> REQUESTS =
      List.of(
          new PathState(FormerMember.RECORDS),
          new PathState(RebootQuery.RECORD),
          new PathState(RecoveryFiles.DIRECTORY),
          ReinstallRecord.REQUEST,
          new FactRequest.RecordOfData(),
          ClusterRecord.REQUEST,
          InstalledHosts.REQUEST,
          InventoryHistory.REQUEST,
          GivenUpMachines.REQUEST);

  private static final Function<PlanContext, InstalledCluster> READ = InstalledCluster::new;

  private final PlanContext hosts;
  private final InstalledHosts record;
  private final ResultCache results = new ResultCache();

  /** Whether the cluster has a host. */
  public enum Membership {
    MEMBER,
    NO_MEMBER,
    /** No reached host has a list of all hosts, which releases before 1.3.0 did not write. */
    UNKNOWN
  }

  /**
   * The data directories of a component on a host.
   *
   * @param used by the last start of Groundwork's own unit
   * @param recorded including those that a reset has kept
   * @param isKnown false if the host may have directories that no source names
   */
  public record Directories(List<String> used, List<String> recorded, boolean isKnown) {
    public List<String> inForce() {
      return used.isEmpty() ? recorded : used;
    }
  }

  private InstalledCluster(PlanContext hosts) {
    this.hosts = hosts;
    this.record = InstalledHosts.join(hosts.inventory(), hosts.facts());
  }

  public static InstalledCluster of(PlanContext hosts) {
    return hosts.once(READ);
  }

  /** Returns what the other hosts show, for a machine whose own records may be another one's. */
  public InstalledCluster without(Host host) {
    Map<String, Facts> others = new HashMap<>(hosts.facts());
    others.remove(host.name());
    return of(hosts.withFacts(others));
  }

  /** Returns what a machine shows of itself; nothing if it was not reached. */
  public InstalledMachine machine(String host) {
    return new InstalledMachine(hosts.facts().getOrDefault(host, Facts.NONE));
  }

  /** Returns a listed host's name, address, roles, ids and ports; blank if nothing is recorded. */
  public InstalledHost host(Host host) {
    return record
        .find(hosts.inventory(), host)
        .orElse(InstalledHost.blank(host.name(), host.address()))
        .withMarks(machine(host.name()).self().marks());
  }

  public Membership membership(Host host) {
    if (record.find(hosts.inventory(), host).isPresent()) {
      return Membership.MEMBER;
    }
    return knowsAllHosts() ? Membership.NO_MEMBER : Membership.UNKNOWN;
  }

  /** Checks whether a reached machine has no records, although the others know it as installed. */
  public boolean hasLostRecords(Host host) {
    InstalledMachine machine = machine(host.name());
    return !host(host).roles().isEmpty()
        && !machine.isInstalled()
        && InstalledHosts.of(machine.facts()) == null;
  }

  public boolean knowsAllHosts() {
    return record.serial() > 0;
  }

  /** Returns the known hosts that the inventory has under neither their address nor their name. */
  public List<InstalledHost> unlisted() {
    return record.unlisted(hosts.inventory());
  }

  /** Returns a component's id and further settings, by their name in the inventory. */
  public Map<String, String> settings(Host host, Component component) {
    Map<String, String> settings = new TreeMap<>(host(host).settings(component.schema().name()));
    if (component instanceof InstalledValues values) {
      settings.putAll(values.installedSettings(machine(host.name()).facts()));
    }
    return settings;
  }

  public Directories directories(Host host, Component component) {
    String name = component.schema().name();
    InstalledMachine machine = machine(host.name());
    InstalledHost installed = host(host);
    List<String> used =
        machine.facts().pendingTakeover(name + ".service") == null
            ? machine.usedDirectories(component)
            : List.of();
    List<String> recorded = installed.directories(name);
    // Version 1.2.0 has recorded only the components that are not on every host.
    boolean wouldBeRecorded =
        knowsAllHosts()
            || InstalledHosts.of(machine.facts()) != null
            || (machine.isInstalled()
                && !component.schema().isOnEveryHost()
                && !installed.has(name));
    return new Directories(
        used, recorded, wouldBeRecorded || !used.isEmpty() || !recorded.isEmpty());
  }

  /** Returns the inventories that these hosts remember together. */
  public InventoryHistory inventories(Predicate<String> isOfCluster) {
    return hosts.facts().keySet().stream()
        .filter(isOfCluster)
        .flatMap(host -> InventoryHistory.of(machine(host).facts()).stream())
        .distinct()
        .reduce(InventoryHistory.NONE, InventoryHistory::and);
  }

  /** Returns the cluster's inventories, without those that another one has left at its reset. */
  public InventoryHistory inventories() {
    String name = hosts.inventory().cluster();
    return inventories(host -> machine(host).belongsTo(name) || !machine(host).hasOnlyKeptData());
  }

  /**
   * Returns the distinct copies of a record whose values only move forward, so that all copies
   * count together.
   *
   * @param next what to do about a copy that cannot be read
   * @throws InvalidInputException if there is such a copy, because it may know more than the others
   */
  public <T> List<T> copies(
      FileLines request, Predicate<InstalledMachine> counts, Parser<T> parser, String next) {
    Map<String, T> byText = new LinkedHashMap<>();
    for (String host : hosts.facts().keySet()) {
      String text = machine(host).facts().answer(request).optionalText().orElse(null);
      if (text != null && !byText.containsKey(text) && counts.test(machine(host))) {
        try {
          byText.put(text, parser.parse(text));
        } catch (IOException e) {
          throw new InvalidInputException(
              host + ": " + request.path(), String.valueOf(e.getMessage()), next);
        }
      }
    }
    return List.copyOf(byText.values());
  }

  /** Checks whether the hosts record another inventory as the last installed one. */
  public boolean hasOtherInventory() {
    return !inventories().entries().isEmpty() && !isInventoryCurrent();
  }

  /**
   * Checks whether the inventory's file was installed earlier, and has been replaced since. The run
   * may have taken a leaving host out of it.
   */
  public boolean hasNewerInventory() {
    InventoryContent file = hosts.inventory().content();
    return !isInventoryCurrent()
        && !inventories().after(InventoryHistory.digest(file, file.hosts())).isEmpty();
  }

  /** Checks whether the inventory is the one that was installed last. */
  public boolean isInventoryCurrent() {
    return results.once(
        "is current", () -> inventories().endsWith(InventoryHistory.digest(hosts.inventory())));
  }

  /**
   * Returns the progress of the listed hosts whose program for a new system has run, and that are
   * not back, by name.
   *
   * @param refuse ends the run if a copy cannot be read, because it may be the newest
   */
  public Map<String, HostProgress> unfinishedReinstalls(
      Function<Event.Failed, RuntimeException> refuse) {
    Map<String, HostProgress> all = new HashMap<>();
    if (hosts.facts().values().stream().anyMatch(ReinstallRecord::hasFormerSystem)) {
      ReinstallRecord round = ReinstallRecord.newest(hosts.facts(), refuse);
      // Version 1.3.0 kept the entry of a removed host, and a new one may have its address.
      hosts.inventory().hosts().values().stream()
          .filter(host -> membership(host) != Membership.NO_MEMBER)
          .forEach(host -> all.put(host.name(), round.of(host)));
    }
    all.values().removeIf(progress -> progress.former() == null);
    return all;
  }

  /** Returns the hosts that take part in an unfinished recovery, and have all these marks of it. */
  public Set<String> inRecovery(String... marks) {
    Set<String> marked = new TreeSet<>();
    for (String host : hosts.facts().keySet()) {
      Facts.FileFact folder = machine(host).facts().file(RecoveryFiles.DIRECTORY);
      if (folder != null && folder.entries().containsAll(List.of(marks))) {
        marked.add(host);
      }
    }
    return marked;
  }

  /** Returns a check's error if a host's record of this kind is no source. */
  public Optional<Finding> unreadable(String host, RecordKind kind, Check check) {
    RecordReader<?> reader =
        switch (kind) {
          case CLUSTER -> ClusterRecord.READER;
          case HOSTS -> InstalledHosts.READER;
          case INVENTORIES -> InventoryHistory.READER;
          case GIVEN_UP -> GivenUpMachines.READER;
          default -> throw new IllegalArgumentException(kind + " has a reader of its own");
        };
    String action =
        "Use the version that wrote it. If it is damaged, delete it: install writes it again.";
    return Optional.ofNullable(reader.read(machine(host).facts()).problem())
        .map(why -> Finding.error(host, check, kind.path() + " cannot be read", why, action));
  }
}
