package io.groundwork.controller.engine.review;

import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.ExistingDisk;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The check {@link ReviewCheck#DATA}: no run goes on with a data directory that has lost its data,
 * unless the user has named it. Where the cluster of a member says what the loss would cost, its
 * finding replaces the general one, and no option overrides it.
 */
final class DataReview {
  private final RunContext context;
  private final DataDecisions decisions;
  private final List<GoneDirectory> accepted = new ArrayList<>();
  private final Map<GoneDirectory, FileSystemId> awaited = new LinkedHashMap<>();

  DataReview(RunContext context, DataDecisions decisions) {
    this.context = context;
    this.decisions = decisions;
  }

  /**
   * Returns the findings about a plan.
   *
   * @param members the findings of the clusters about their members
   * @param losses receives the sentences for the question
   */
  List<Finding> check(ClusterPlan plan, List<Finding> members, Collection<String> losses) {
    MissingData missing = new MissingData(context, plan.planContext());
    requireDeclared("--lose", decisions.lost(), missing);
    requireDeclared("--moved", decisions.moved(), missing);
    accepted.clear();
    awaited.clear();
    List<Finding> judged = members.stream().map(each -> givenUp(each, losses)).toList();
    List<Finding> findings = new ArrayList<>(judged);
    List<GoneDirectory> refused = new ArrayList<>();
    for (GoneDirectory gone : missing.all()) {
      if (isExplained(gone, judged)) {
        continue;
      }
      if (decisions.lost().contains(gone.name())) {
        findings.add(accept(gone, "its data is given up", "--lose"));
        losses.add("The data of " + gone.name() + " is given up.");
      } else if (decisions.moved().contains(gone.name()) && gone.hasFiles()) {
        findings.add(accept(gone, "the files there count as its data from now on", "--moved"));
      } else if (decisions.moved().contains(gone.name()) && gone.mayBeEmptyCopy()) {
        findings.add(accept(gone, "it counts as the copy of an empty directory", "--moved"));
        losses.add(gone.name() + " is empty; any files that it had are given up.");
      } else if (isHiddenByFormatting(plan, gone)) {
        findings.add(formatted(gone));
      } else {
        mountedBy(plan, gone)
            .ifPresentOrElse(disk -> awaited.put(gone, disk), () -> refused.add(gone));
      }
    }
    findings.addAll(missing.findings(refused));
    return findings;
  }

  /** The finding's advice has the directories that {@code --lose} must name. */
  private Finding givenUp(Finding member, Collection<String> losses) {
    List<String> directories =
        Stream.ofNullable(member.advice())
            .flatMap(advice -> advice.remedies().stream())
            .flatMap(remedy -> remedy.steps().stream())
            .flatMap(step ->
                step instanceof AdviceStep.RunCommand run
                    ? run.arguments().stream()
                    : Stream.<String>empty())
            .filter(argument -> argument.startsWith(member.host() + ":"))
            .toList();
    if (!member.check().equals(DiskChecklist.DATA_INCOMPLETE)
        || directories.isEmpty()
        || !decisions.lost().containsAll(directories)) {
      return member;
    }
    losses.add("On " + member.host() + ", " + member.seen() + "; that is given up.");
    return member.asWarning("No action needed: --lose names it.");
  }

  /** Finds the directories that a removal must not, or cannot, delete. */
  List<Finding> checkDeletion(IntendedChange.Removal removal) {
    MissingData missing = new MissingData(context, removal.planContext());
    requireDeclared("--lose", decisions.lost(), missing);
    return new DeletedDisks(context, decisions).check(removal, missing);
  }

  /** Returns warnings for a run that another error has stopped before its plan. */
  List<Finding> hints(PlanContext hosts) {
    return new MissingData(context, hosts)
        .all().stream().map(gone -> gone.finding(Level.WARNING)).toList();
  }

  /** Returns the directories whose entries the user has overridden. */
  List<GoneDirectory> accepted() {
    return List.copyOf(accepted);
  }

  /**
   * Returns the entries that a host lacks to compare its directories once their disks are mounted.
   */
  List<RecordedDirectory> awaitedOn(String host) {
    List<RecordedDirectory> entries = new ArrayList<>();
    awaited.forEach((gone, disk) -> {
      if (gone.host().equals(host) && gone.recorded() == null) {
        entries.add(
            RecordedDirectory.awaited(
                gone.declared().component(), gone.declared().directory(), disk));
      }
    });
    return entries;
  }

  private Finding accept(GoneDirectory gone, String result, String option) {
    accepted.add(gone);
    String action = "No action needed: " + option + " names it.";
    return Finding.warning(gone.host(), DiskChecklist.DATA_GONE, gone.seen(), result, action);
  }

  /** Checks whether the run formats the disk of a directory whose component it leaves out. */
  private boolean isHiddenByFormatting(ClusterPlan plan, GoneDirectory gone) {
    RecordedDirectory recorded = gone.recorded();
    return recorded != null
        && !context.selectedComponents().contains(gone.declared().component())
        && BlankDisks.matches(plan, gone.host(), recorded);
  }

  private static Finding formatted(GoneDirectory gone) {
    return Finding.error(
        gone.host(),
        DiskChecklist.DATA_GONE,
        gone.seen(),
        "this run would format a blank disk there, which would then pass for the one with the data",
        "Leave out --only. " + gone.finding(Level.ERROR).action());
  }

  /** A finding about several members has advice for each, whichever host it belongs to. */
  private static boolean isExplained(GoneDirectory gone, List<Finding> members) {
    return gone.kind() == Kind.MEMBER
        && members.stream()
            .filter(RunContext::isError)
            .anyMatch(each ->
                gone.host().equals(each.host())
                    || (each.advice() != null && each.advice().hasTaskOn(gone.host())));
  }

  /**
   * Returns the directory's disk if the plan mounts it. The node then compares the directory again.
   */
  private static Optional<FileSystemId> mountedBy(ClusterPlan plan, GoneDirectory gone) {
    Facts facts = Objects.requireNonNull(plan.planContext().facts().get(gone.host()));
    return plan.items(gone.host()).stream()
        .filter(ClusterPlan.Item::hasDrift)
        .flatMap(item -> mounted(item.resource(), facts).stream())
        .filter(disk -> holds(disk, gone))
        .max(Comparator.comparingInt(disk -> disk.mountPoint().length()));
  }

  private static boolean holds(FileSystemId disk, GoneDirectory gone) {
    if (disk.isSame(gone.now().fileSystem())) {
      return false;
    }
    RecordedDirectory recorded = gone.recorded();
    return recorded == null
        ? PathFileSystem.isWithin(gone.path(), disk.mountPoint())
        : recorded
            .fileSystem()
            .isSame(new FileSystemId(disk.mountPoint(), recorded.fileSystem().type(), disk.uuid()));
  }

  /** Returns the existing file system that a resource mounts; none for a blank disk. */
  private static Optional<FileSystemId> mounted(Resource resource, Facts facts) {
    if (resource instanceof DataDisk disk) {
      return facts
          .find(new FactRequest.DeviceState(disk.device()))
          .map(Fact.Device::device)
          .filter(device -> device.uuid().equals(disk.uuid()))
          .map(device -> new FileSystemId(disk.path(), "xfs", disk.uuid()));
    }
    return resource instanceof ExistingDisk disk
        ? facts.diskContents().stream()
            .filter(disk::isNamed)
            .findFirst()
            .map(content -> new FileSystemId(disk.path(), content.type(), content.uuid()))
        : Optional.empty();
  }

  /** A directory that has its data is no error, so that a command can be repeated. */
  private void requireDeclared(String option, Set<String> names, MissingData missing) {
    if (names.isEmpty()) {
      return;
    }
    List<String> declared = new ArrayList<>();
    for (Host host : missing.hosts().reached()) {
      if (context.changeableHosts().contains(host.name())) {
        missing.declared(host).stream()
            .filter(each -> context.selectedComponents().contains(each.component()))
            .forEach(each -> declared.add(host.name() + ":" + each.directory().path()));
      }
    }
    for (String name : names) {
      if (!declared.contains(name)) {
        throw new InvalidInputException(
            option + " " + name,
            "this is no data directory that the run may change",
            "Nothing was changed. Write HOST:PATH as 'groundwork plan' shows it, and do not exclude it with --limit or --only.");
      }
    }
  }

  /** Compares the file systems that {@code --delete-data} would empty with the recorded ones. */
  private record DeletedDisks(RunContext context, DataDecisions decisions) {
    /**
     * Finds the directories that a removal cannot delete, because their file system is not at their
     * path. Their data would come back with the next mount.
     */
    List<Finding> check(IntendedChange.Removal removal, MissingData missing) {
      Map<String, HostProgress> reinstalls =
          InstalledCluster.of(missing.hosts()).unfinishedReinstalls(context::refuse);
      return missing.hosts().reached().stream()
          .filter(host -> removal.hosts().contains(host.name()))
          .flatMap(host ->
              Stream.concat(
                  missing.on(host).stream(), notRestored(missing, host, reinstalls).stream()))
          .filter(gone -> removal.components().contains(gone.declared().component()))
          .flatMap(gone -> notDeleted(gone).stream())
          .toList();
    }

    /**
     * Returns the directories whose disks an unfinished reinstall has kept, and has not mounted
     * again. The new system has no record of them yet.
     */
    private List<GoneDirectory> notRestored(
        MissingData missing, Host host, Map<String, HostProgress> reinstalls) {
      PlanContext hosts = missing.hosts();
      FormerSystem former = reinstalls.getOrDefault(host.name(), HostProgress.DUE).former();
      HostData data = HostData.of(hosts.facts(host));
      List<GoneDirectory> gone = new ArrayList<>();
      for (Declared each : missing.declared(host)) {
        String path = each.directory().path();
        String mount = former == null ? null : former.keptData().get(path);
        DirectoryState now = data.state(path).orElse(null);
        if (mount != null
            && now != null
            && !now.fileSystem().mountPoint().equals(mount)
            && data.entry(path).filter(RecordedDirectory::hasKnownFileSystem).isEmpty()) {
          RecordedDirectory kept =
              RecordedDirectory.awaited(
                  each.component(), each.directory(), new FileSystemId(mount, "", null));
          String seen =
              "the reinstall has kept " + path + " on " + mount + ", which is not mounted";
          gone.add(new GoneDirectory(host.name(), each, kept, now, seen));
        }
      }
      return gone;
    }

    private Optional<Finding> notDeleted(GoneDirectory gone) {
      RecordedDirectory recorded = gone.recorded();
      if (recorded == null
          || recorded.isInMemory()
          || recorded.fileSystem().isSame(gone.now().fileSystem())) {
        return Optional.empty();
      }
      Advice advice =
          Advice.when(
                  Premise.DISK_UNMOUNTED,
                  HostTask.MOUNT_DISK.on(gone.host(), gone.path()),
                  AdviceStep.again())
              .or(Premise.LOSS_ACCEPTED, AdviceStep.again("--lose", gone.name()));
      if (gone.hasFiles() && !decisions.lost().contains(gone.name())) {
        return Optional.of(
            Finding.error(
                gone.host(),
                DiskChecklist.DATA_GONE,
                gone.seen(),
                "--delete-data would delete files that may not be this cluster's, and leave its own",
                advice));
      }
      String why = "--delete-data does not delete what is on that file system";
      if (decisions.lost().contains(gone.name()) || gone.isAtItsMountPoint()) {
        String action = "If that disk still exists, erase it yourself.";
        return Optional.of(
            Finding.warning(gone.host(), DiskChecklist.DATA_GONE, gone.seen(), why, action));
      }
      return Optional.of(
          Finding.error(
              gone.host(),
              DiskChecklist.DATA_GONE,
              gone.seen(),
              why + ", so the data would come back with the next mount",
              advice));
    }
  }
}
