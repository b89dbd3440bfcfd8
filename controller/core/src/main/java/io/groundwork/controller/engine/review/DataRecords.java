package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.RecordedData;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Computes the changes that keep the hosts' {@link DataRecord}s up to date, by host. A host whose
 * record is right gets none.
 */
final class DataRecords {
  private final RunContext context;

  /** What the run has still to create or fill, by host. */
  private final Map<String, Resource> pending = new TreeMap<>();

  DataRecords(RunContext context) {
    this.context = context;
  }

  /**
   * Records the directories of the selected components, before a plan is applied.
   *
   * @param unreviewed the components whose former directories stay in use until the run succeeds
   */
  Map<String, Resource> begin(ClusterPlan plan, DataReview review, Set<String> unreviewed) {
    MissingData missing = new MissingData(context, plan.planContext());
    Map<String, Resource> changes = new TreeMap<>();
    for (Host host : missing.hosts().reached()) {
      HostData data = HostData.of(plan.planContext().facts(host));
      if (!plan.itemsByHost().containsKey(host.name()) || data.problem() != null) {
        continue;
      }
      List<Declared> declared =
          missing.declared(host).stream()
              .filter(each -> isSelected(each.component()))
              .filter(each -> data.state(each.directory().path()).isPresent())
              .toList();
      List<String> paths = declared.stream().map(each -> each.directory().path()).toList();
      List<String> forgotten = new ArrayList<>(pathsOn(host.name(), review.accepted()));
      // A new disk over an empty directory hides nothing.
      forgotten.addAll(
          paths(data, each -> awaitsDisk(plan, host, each.path()) && isStillEmpty(each, data)));
      List<RecordedDirectory> expected =
          new ArrayList<>(BlankDisks.unlistedEntries(plan, host, data));
      review.awaitedOn(host.name()).stream()
          .filter(each -> isSelected(each.component()))
          .forEach(expected::add);
      unrecordedOfFormerSystem(missing, host).stream()
          .filter(each -> isSelected(each.component()) && !paths.contains(each.path()))
          .forEach(expected::add);
      Predicate<RecordedDirectory> isDropped =
          each ->
              isSelected(each.component())
                  && !paths.contains(each.path())
                  && !data.facts().isUnreadable(each.path());
      Predicate<RecordedDirectory> waits =
          each -> each.isInUse() && unreviewed.contains(each.component());
      List<String> droppedLater = paths(data, isDropped.and(waits));
      RecordedData change =
          new RecordedData(
              declared.stream()
                  .filter(each -> isInService(each, data))
                  .filter(each -> !plan.planContext().isAway(host, each.component()))
                  .filter(each -> !awaitsDisk(plan, host, each.directory().path()))
                  .toList(),
              paths(data, isDropped.and(waits.negate())),
              forgotten,
              expected,
              contents(declared, data));
      DataRecord after = change.appliedTo(data.record(), states(declared, data));
      if (!after.equals(data.record()) || data.isGuardOutdated()) {
        changes.put(host.name(), change);
      }
      List<Declared> used =
          declared.stream().filter(each -> isUsedAfter(plan, host, each.directory())).toList();
      if (!droppedLater.isEmpty()
          || !used.stream().allMatch(each -> isFinal(after, data, each.directory().path()))) {
        pending.put(host.name(), new RecordedData(used, droppedLater, List.of()));
      }
    }
    return changes;
  }

  /** Returns the exports and volumes in place that have got their first files, or lost all. */
  private static Map<String, DirectoryState.Content> contents(
      List<Declared> declared, HostData data) {
    Map<String, DirectoryState.Content> contents = new TreeMap<>();
    states(declared.stream().filter(each -> each.directory().kind().isForOthers()).toList(), data)
        .forEach((path, now) -> {
          boolean hasFiles = now.content() == DirectoryState.Content.FILLED;
          if (hasFiles != data.record().filled().contains(path)
              && data.entry(path).flatMap(entry -> entry.difference(now)).isEmpty()) {
            contents.put(path, now.content());
          }
        });
    return contents;
  }

  /** Records what the run has created. */
  Map<String, Resource> pending() {
    return pending;
  }

  /** Deletes the entries of directories whose loss was accepted. */
  Map<String, Resource> forget(List<GoneDirectory> lost) {
    Map<String, Resource> changes = new TreeMap<>();
    for (GoneDirectory each : lost) {
      changes.put(each.host(), new RecordedData(List.of(), List.of(), pathsOn(each.host(), lost)));
    }
    return changes;
  }

  /**
   * Takes uninstalled components out of use.
   *
   * @param keepsData whether their data stay the cluster's, so that the next install expects them
   */
  Map<String, Resource> release(IntendedChange.Removal removal, boolean keepsData) {
    Map<String, Resource> changes = new TreeMap<>();
    MissingData missing = new MissingData(context, removal.planContext());
    for (String host : removal.hosts()) {
      HostData data = HostData.of(removal.planContext().facts().getOrDefault(host, Facts.NONE));
      List<String> paths =
          paths(
              data,
              each ->
                  removal.components().contains(each.component())
                      && (each.isInUse() || !keepsData));
      List<RecordedDirectory> expected = new ArrayList<>(membersDisks(data, paths));
      missing.hosts().reached().stream()
          .filter(each -> keepsData && each.name().equals(host) && data.problem() == null)
          .flatMap(each -> unrecordedOfFormerSystem(missing, each).stream())
          .filter(each -> removal.components().contains(each.component()))
          .forEach(expected::add);
      if (!paths.isEmpty() || !expected.isEmpty()) {
        changes.put(
            host,
            keepsData
                ? new RecordedData(List.of(), paths, List.of(), expected)
                : new RecordedData(List.of(), paths, paths));
      }
    }
    return changes;
  }

  /**
   * Returns the entries that a reinstalled host needs before a run replaces the marks of its former
   * system. Nothing else would then show that it had these exports and volumes.
   */
  private static List<RecordedDirectory> unrecordedOfFormerSystem(MissingData missing, Host host) {
    DataRecord record = HostData.of(missing.hosts().facts(host)).record();
    return missing.formerDirectories(host).stream()
        .filter(each -> record.entry(each.path()).isEmpty())
        .toList();
  }

  /** A former member's files may be deleted by hand, but must not hide on an unmounted disk. */
  private static List<RecordedDirectory> membersDisks(HostData data, List<String> paths) {
    return data.entries().stream()
        .filter(each ->
            paths.contains(each.path()) && each.directory().kind() == DataDirectory.Kind.MEMBER)
        .filter(RecordedDirectory::isOnSeparateDisk)
        .map(RecordedDirectory::onlyFileSystem)
        .toList();
  }

  /**
   * The files of a service count only once it runs: what a failed first start or another
   * installation has left there may still be moved away.
   */
  private boolean isInService(Declared declared, HostData data) {
    DataDirectory directory = declared.directory();
    Facts facts = data.facts();
    return facts.pendingTakeover(directory.unit()) == null
        && (!directory.kind().staysFilled()
            || data.entry(directory.path()).filter(RecordedDirectory::isInUse).isPresent()
            || (facts.isListening(directory.unit()) && !wasStartedWithout(declared, facts)));
  }

  /** Checks whether a service was started without a directory. The run may end before its turn. */
  private boolean wasStartedWithout(Declared declared, Facts facts) {
    List<String> started =
        new InstalledMachine(facts)
            .usedDirectories(context.runInputs().components().get(declared.component()));
    return !started.isEmpty() && !started.contains(declared.directory().path());
  }

  /** A member may keep its role without running, as a controller does after the way back. */
  private static boolean isUsedAfter(ClusterPlan plan, Host host, DataDirectory directory) {
    return directory.kind() != DataDirectory.Kind.MEMBER
        || plan.items(host.name()).stream()
            .anyMatch(item ->
                item.resource() instanceof Service service
                    && service.unit().equals(directory.unit()));
  }

  /** An empty mount point is not the directory that will have the data. */
  private static boolean awaitsDisk(ClusterPlan plan, Host host, String path) {
    return plan.items(host.name()).stream()
        .filter(item -> item.drift().has("mounted"))
        .map(ClusterPlan.Item::resource)
        .anyMatch(resource ->
            (resource instanceof DataDisk blank && PathFileSystem.isWithin(path, blank.path()))
                || (resource instanceof ExistingDisk disk
                    && PathFileSystem.isWithin(path, disk.path())));
  }

  private static boolean isStillEmpty(RecordedDirectory entry, HostData data) {
    return data.state(entry.path())
        .filter(
            now -> now.content() == DirectoryState.Content.EMPTY && entry.difference(now).isEmpty())
        .isPresent();
  }

  private static boolean isFinal(DataRecord record, HostData data, String path) {
    return record
        .entry(path)
        .filter(entry ->
            entry.isInUse()
                && !entry.awaitsFiles()
                && data.state(path).flatMap(entry::difference).isEmpty())
        .isPresent();
  }

  private static Map<String, DirectoryState> states(List<Declared> declared, HostData data) {
    Map<String, DirectoryState> states = new TreeMap<>();
    for (Declared each : declared) {
      String path = each.directory().path();
      data.state(path).ifPresent(state -> states.put(path, state));
    }
    return states;
  }

  private static List<String> paths(HostData data, Predicate<RecordedDirectory> wanted) {
    return data.entries().stream().filter(wanted).map(RecordedDirectory::path).toList();
  }

  private static List<String> pathsOn(String host, Collection<GoneDirectory> all) {
    return all.stream().filter(each -> each.host().equals(host)).map(GoneDirectory::path).toList();
  }

  private boolean isSelected(String component) {
    return context.selectedComponents().contains(component);
  }
}
