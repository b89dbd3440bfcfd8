package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.RecordedDirectory;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.MachineLayout;
import io.groundwork.agent.node.MachineLayout.DataLocation;
import io.groundwork.agent.node.MachineLayout.KeptFileSystem;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.nfs.VolumeProvider;
import io.groundwork.controller.component.nfs.VolumeProvider.NodeVolume;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.FormerSystem.FormerMount;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a host keeps through a reinstall, and what it must copy again. */
record HostSurvey(
    Host host,
    Facts facts,
    List<Declared> declared,
    MachineLayout layout,
    List<String> unmanagedFiles,
    List<NodeVolume> volumes) {
  /** Allows for du and sync on a large, busy disk. */
  static final int QUERY_MILLIS = 600_000;

  /** Options of XFS that CentOS 7 accepts, and with which later kernels refuse the mount. */
  private static final Pattern REMOVED_XFS_OPTION =
      Pattern.compile("(no)?(barrier|delaylog)|osyncis[do]sync|irixsgid|ihashsize=.*");

  static HostSurvey read(RunContext context, ClusterServices services, Host host) {
    PlanContext hosts = services.planContext();
    List<Declared> declared = new ArrayList<>(new MissingData(context, hosts).declared(host));
    // A directory that has left the inventory keeps its files, and no rebuild copies them.
    for (RecordedDirectory each : HostData.of(hosts.facts(host)).entries()) {
      if (declared.stream().noneMatch(listed -> listed.directory().path().equals(each.path()))) {
        declared.add(
            new Declared(
                each.component(), new DataDirectory(each.path(), DataDirectory.Kind.STORE, "")));
      }
    }
    Function<String, RuntimeException> refusal =
        why ->
            context.refuse(
                host.name(),
                "cannot read its disks and volumes",
                why,
                "Fix the cause, then run the command again.");
    List<NodeVolume> volumes =
        VolumeProvider.on(hosts, host, context.sessionPool()).orThrow(refusal);
    for (NodeVolume volume : volumes) {
      String path = volume.directory().orElse(null);
      if (path != null && declared.stream().noneMatch(d -> d.directory().path().equals(path))) {
        declared.add(
            new Declared(KubeNode.NAME, new DataDirectory(path, DataDirectory.Kind.VOLUME, "")));
      }
    }
    List<String> paths = declared.stream().map(each -> each.directory().path()).distinct().toList();
    HostAnswer.Surveyed answer =
        context
            .sessionPool()
            .ask(host.name(), new ReinstallQuery.Survey(paths, QUERY_MILLIS))
            .orThrow(refusal);
    List<String> unmanaged =
        new UnmanagedFiles(context, host, services.installPhases()).find(hosts.facts(host));
    return new HostSurvey(host, hosts.facts(host), declared, answer.layout(), unmanaged, volumes);
  }

  /** Returns a path for messages, with the claims whose volume it is. */
  String withClaims(String path) {
    return volumes.stream()
        .filter(volume -> path.equals(volume.path()))
        .map(volume -> " (the volume of the claim " + volume.claim() + ")")
        .collect(Collectors.joining("", path, ""));
  }

  List<Declared> uses(DataLocation directory) {
    return declared.stream()
        .filter(each -> each.directory().path().equals(directory.path()))
        .toList();
  }

  /**
   * Returns the file systems to mount again: those above or inside a data directory, and the
   * inventory's.
   */
  List<KeptFileSystem> mounts() {
    List<String> needed =
        new ArrayList<>(layout.directories().stream().map(DataLocation::path).toList());
    needed.addAll(DataDisks.mountPoints(host));
    return layout.fileSystems().stream()
        .filter(each ->
            needed.stream()
                .anyMatch(path ->
                    PathFileSystem.isWithin(path, each.path())
                        || PathFileSystem.isWithin(each.path(), path)))
        .toList();
  }

  /**
   * Returns the files of the services that go with the system, and that Groundwork cannot put back.
   */
  List<String> ownFiles() {
    return unmanagedFiles.stream()
        .filter(
            path -> mounts().stream().noneMatch(each -> PathFileSystem.isWithin(path, each.path())))
        .toList();
  }

  /** Checks whether an installer can find the system's disks by these names. */
  boolean hasStableSystemDisk() {
    return !layout.systemDisks().isEmpty()
        && layout.systemDisks().stream().allMatch(HostSurvey::isStable);
  }

  static boolean isStable(String disk) {
    return disk.matches("/dev/disk/by-(id|path)/[\\w.:+@-]+");
  }

  /** Returns the data directories that a rebuild fills again, with their sizes in bytes. */
  Map<String, Long> copiedAgain() {
    Map<String, Long> sizes = new TreeMap<>();
    for (DataLocation each : layout.directories()) {
      Long bytes = each.systemBytes();
      if (bytes != null
          && each.hasFiles()
          && uses(each).stream()
              .allMatch(use -> use.directory().kind() == DataDirectory.Kind.MEMBER)) {
        sizes.put(each.path(), bytes);
      }
    }
    return sizes;
  }

  /** Returns the lines of the survey. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "runs %s; system disk: %s; disks to keep: %s"
            .formatted(
                facts.os().getOrDefault("PRETTY_NAME", "Linux"),
                list(layout.systemDisks(), "unknown"),
                list(layout.otherDisks(), "none")));
    for (KeptFileSystem each : layout.fileSystems()) {
      List<String> data =
          layout.directories().stream()
              .filter(one -> one.mountPoint().equals(each.path()))
              .map(DataLocation::path)
              .toList();
      lines.add(
          "keeps %s (%s, UUID %s, %s used)"
                  .formatted(each.path(), each.type(), each.uuid(), Format.bytes(each.usedBytes()))
              + (mounts().contains(each)
                  ? " with " + list(data, "its files") + "; options " + options(each)
                  : ", which has no data directory, and is mounted again only if baseline.disks lists it")
              + (each.obstacle() == null ? "" : "; but " + each.obstacle()));
    }
    for (DataLocation each : layout.directories()) {
      Long bytes = each.systemBytes();
      if (bytes != null && each.hasFiles()) {
        boolean isCopied = copiedAgain().containsKey(each.path());
        lines.add(
            "%s %s, which is on the system disk: %s (%d bytes)"
                .formatted(
                    isCopied ? "copies again" : "would lose",
                    each.path(),
                    Format.bytes(bytes),
                    bytes));
      }
    }
    return lines;
  }

  private static String list(List<String> all, String none) {
    return all.isEmpty() ? none : String.join(", ", all);
  }

  /** Returns the options for the new /etc/fstab. */
  private static String options(KeptFileSystem fileSystem) {
    return Stream.of((fileSystem.options() + ",nofail").split(",", -1))
        .filter(each -> !each.equals("noauto"))
        .filter(each ->
            !(fileSystem.type().equals("xfs") && REMOVED_XFS_OPTION.matcher(each).matches()))
        .distinct()
        .collect(Collectors.joining(","));
  }

  /**
   * Returns what the machine must get back.
   *
   * @param resources all that an install puts on the host
   */
  FormerSystem formerSystem(RunContext context, PlanContext hosts, List<Resource> resources) {
    Map<String, String> kept = new TreeMap<>();
    List<String> empty = new ArrayList<>();
    for (DataLocation each : layout.directories()) {
      if (!each.hasFiles()) {
        empty.add(each.path());
      } else if (each.isKept() && !each.path().equals(KubernetesMember.ETCD_DATA)) {
        // A rebuild sets the files of etcd aside, so a continued run must not miss them.
        kept.put(each.path(), each.mountPoint());
      }
    }
    Map<String, Integer> ids = new TreeMap<>();
    for (Component component : context.components()) {
      String name = component.schema().name();
      if (host.has(name) && component instanceof ClusteredComponent member) {
        Optional.ofNullable(member.memberId(hosts, host)).ifPresent(id -> ids.put(name, id));
      }
    }
    return new FormerSystem(
        context.runInputs().runInfo().id(),
        facts.machineId(),
        facts.traits().selinux(),
        mounts().stream()
            .map(each -> new FormerMount(each.uuid(), each.path(), options(each)))
            .toList(),
        new FormerAccounts(this, resources).all(),
        kept,
        empty,
        ownFiles(),
        ids);
  }
}
