package io.groundwork.controller.engine.facts;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the declared data directories that no longer have their data. A host's {@link HostData}
 * decides; for a missing directory without an entry, its component says whether it was in use.
 */
public record MissingData(RunContext context, PlanContext hosts) {

  /**
   * A directory that is gone, was emptied, or lies on another file system.
   *
   * @param recorded null if the host has no entry that names its file system
   */
  public record GoneDirectory(
      String host,
      Declared declared,
      @Nullable RecordedDirectory recorded,
      DirectoryState now,
      String seen) {

    public String path() {
      return declared.directory().path();
    }

    public Kind kind() {
      return declared.directory().kind();
    }

    /** Returns the name that options of commands give it. */
    public String name() {
      return host + ":" + path();
    }

    public boolean hasFiles() {
      return now.content() == Content.FILLED;
    }

    /** Checks whether the recorded disk is mounted, or another one in its place. */
    public boolean isAtItsMountPoint() {
      return recorded != null
          && recorded.fileSystem().mountPoint().equals(now.fileSystem().mountPoint());
    }

    /** Checks whether it may be the copy of an export or a volume that had no files. */
    public boolean mayBeEmptyCopy() {
      return now.content() == Content.EMPTY && !kind().staysFilled() && isAtItsMountPoint();
    }

    public Finding finding(Level level) {
      return Finding.error(host, DiskChecklist.DATA_GONE, seen, why(), advice()).withLevel(level);
    }

    private String why() {
      if (hasFiles()) {
        return "the files there may be outdated, or only a part of the data";
      }
      return switch (kind()) {
        case EXPORT -> "clients would take an empty share for their data, and write into it";
        case VOLUME, POD_STORE -> "a pod would take an empty volume for its data";
        case MEMBER, STORE, SCRATCH -> "its service would take an empty directory for its data";
      };
    }

    /** Returns the ways to bring the data back. */
    public Advice recovery() {
      Advice back =
          Advice.when(
              Premise.DISK_UNMOUNTED, HostTask.MOUNT_DISK.on(host, path()), AdviceStep.again());
      if (!hasFiles()) {
        back =
            back.or(
                Premise.DATA_ELSEWHERE, HostTask.RESTORE_DATA.on(host, path()), AdviceStep.again());
      }
      return hasFiles() || mayBeEmptyCopy()
          ? back.or(Premise.DATA_COPIED, AdviceStep.run("install", "--moved", name()))
          : back;
    }

    private Advice advice() {
      return !hasFiles() && kind() == Kind.MEMBER && (recorded == null || recorded.isInUse())
          ? recovery()
              .or(
                  Premise.DATA_LOST,
                  HostTask.STOP_UNIT.on(host, declared.directory().unit()),
                  AdviceStep.run("rebuild", "--host", host))
          : recovery().or(Premise.DATA_LOST, AdviceStep.run("install", "--lose", name()));
    }
  }

  /** Returns the directories that the components of a host declare. */
  public List<Declared> declared(Host host) {
    List<Declared> all = new ArrayList<>();
    for (Component component : context.runInputs().components().values()) {
      String name = component.schema().name();
      if (host.has(name)) {
        for (DataDirectory each : component.requirements(hosts.inventory(), host).declaredData()) {
          all.add(new Declared(name, each));
        }
      }
    }
    return all;
  }

  /** Returns the directories of all hosts, whatever the run may change. */
  public List<GoneDirectory> all() {
    return hosts.reached().stream().flatMap(host -> on(host).stream()).toList();
  }

  public List<GoneDirectory> on(Host host) {
    HostData data = HostData.of(hosts.facts(host));
    List<GoneDirectory> gone = new ArrayList<>();
    for (Declared each : declared(host)) {
      String path = each.directory().path();
      RecordedDirectory recorded = data.entry(path).orElse(null);
      RecordedDirectory located =
          recorded != null && recorded.hasKnownFileSystem() ? recorded : null;
      data.state(path)
          .ifPresent(now ->
              (recorded == null ? unrecorded(host, each, now) : recorded.difference(now))
                  .map(seen -> new GoneDirectory(host.name(), each, located, now, seen))
                  .ifPresent(gone::add));
    }
    return gone;
  }

  private Optional<String> unrecorded(Host host, Declared declared, DirectoryState now) {
    String path = declared.directory().path();
    if (now.content() != Content.FILLED && isOfFormerSystem(host, declared)) {
      return RecordedDirectory.ofFormerSystem(declared.component(), path).difference(now);
    }
    // The other hosts know nothing of what an install with --limit has added.
    if (now.content() != Content.FILLED
        && isStorage(declared)
        && InstalledCluster.of(hosts).hasLostRecords(host)) {
      String state = now.content() == Content.EMPTY ? " is empty" : " is gone";
      return Optional.of(path + state + ", and the host may have had it before it was reinstalled");
    }
    Component component =
        Objects.requireNonNull(context.runInputs().components().get(declared.component()));
    return now.content() != Content.MISSING
        ? Optional.empty()
        : component
            .useOfDirectory(hosts, host, path, context.sessionPool())
            .map(use -> path + " is gone, but " + use);
  }

  /** Checks whether a directory is an export or a volume. */
  public static boolean isStorage(Declared declared) {
    Kind kind = declared.directory().kind();
    return kind.isForOthers() || kind == Kind.POD_STORE;
  }

  /** A reinstalled machine has lost its own records, but the other hosts have theirs. */
  private boolean isOfFormerSystem(Host host, Declared declared) {
    return !declared.directory().kind().isRestoredByRebuild()
        && formerDirectories(host).stream()
            .anyMatch(each ->
                each.component().equals(declared.component())
                    && each.path().equals(declared.directory().path()));
  }

  /** Returns entries for the exports and volumes that a host had before it was reinstalled. */
  public List<RecordedDirectory> formerDirectories(Host host) {
    String machine = hosts.facts(host).machineId();
    InstalledHost old = InstalledCluster.of(hosts).host(host);
    return context.runInputs().components().keySet().stream()
        .flatMap(name ->
            old.onFormerSystem(name, machine).stream()
                .map(path -> RecordedDirectory.ofFormerSystem(name, path)))
        .toList();
  }

  /** Returns the findings about all hosts. */
  public List<Finding> findings() {
    return findings(all());
  }

  /**
   * Returns the findings about these directories, and about records that cannot be read. What
   * {@code --limit} or {@code --only} leaves out is a warning, so that the rest can be repaired.
   */
  public List<Finding> findings(List<GoneDirectory> gone) {
    List<Finding> findings = new ArrayList<>();
    for (Host host : hosts.reached()) {
      String problem = HostData.of(hosts.facts(host)).problem();
      if (problem != null) {
        findings.add(
            Finding.error(
                host.name(),
                DiskChecklist.DATA_GONE,
                problem,
                "it says which directories must have data",
                "Use the version that wrote it. If it is damaged, check that all data disks are mounted, and delete it: install writes it again."));
      }
    }
    hosts.reached().forEach(host -> findings.addAll(emptied(host)));
    for (GoneDirectory each : gone) {
      boolean isInScope =
          context.scope().changeableHosts().contains(each.host())
              && context.scope().selectedComponents().contains(each.declared().component());
      findings.add(each.finding(isInScope ? Level.ERROR : Level.WARNING));
    }
    return findings;
  }

  /** Only warns, because clients and pods may have deleted the files on purpose. */
  private List<Finding> emptied(Host host) {
    return HostData.of(hosts.facts(host)).emptied().stream()
        .map(path ->
            Finding.warning(
                host.name(),
                DiskChecklist.DATA_EMPTIED,
                path + " is empty, but had files at the last change",
                "its clients or pods take it for their data",
                "Restore the files. If they were deleted on purpose, the next install ends this warning."))
        .toList();
  }
}
