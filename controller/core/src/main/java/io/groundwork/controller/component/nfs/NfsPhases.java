package io.groundwork.controller.component.nfs;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Exports;
import io.groundwork.agent.resource.Exports.Export;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.NfsThreads;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.nfs.NfsHosts.NfsKernelSupport;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Defines what is installed on servers and clients, and in which order: see {@link #all()}. */
final class NfsPhases {
  private static final String THREADS = NfsHosts.UNIT + ".d/30-groundwork-threads.conf";
  static final String THREADS_DROP_IN = "/etc/systemd/system/" + THREADS;

  private final PlanContext planContext;
  private final NfsGates gates;

  NfsPhases(PlanContext planContext) {
    this.planContext = planContext;
    this.gates = new NfsGates(planContext);
  }

  List<Phase> all() {
    Stream<Phase> exports =
        Stream.of(
            phase("Packages", List.of(), this::packages),
            phase("Directories", List.of(), this::directories),
            phase("Export", gates.all(), this::export));
    return Stream.concat(exports, new MountPhase(planContext).phase().stream()).toList();
  }

  Prerequisites prerequisites(Host host) {
    Facts facts = planContext.facts(host);
    List<String> units = new ArrayList<>();
    List<String> modules = new ArrayList<>();
    if (!NfsHosts.exports(host).isEmpty() && NfsKernelSupport.serves(host, facts)) {
      units.addAll(NfsVersions.serverUnits(host, facts));
      modules.add("nfsd");
    }
    if (isClient(host) && NfsKernelSupport.mounts(host, facts)) {
      units.addAll(NfsVersions.clientUnits(planContext.inventory(), host));
      modules.add("nfs");
    }
    return Prerequisites.of(packages(host))
        .and(Prerequisites.of(export(host)))
        .and(new Prerequisites(List.of(), units, modules));
  }

  private boolean isClient(Host host) {
    return NfsHosts.mounts(planContext.inventory(), host)
        || NfsHosts.servers(planContext.inventory()).stream()
            .filter(server -> planContext.facts().containsKey(server.name()))
            .anyMatch(server ->
                NfsHosts.exports(server).stream()
                    .anyMatch(
                        export -> NfsRoute.to(planContext, host, server, export).isPresent()));
  }

  /** Returns the system's directories, and the server if the operator has exports of their own. */
  List<Resource> keptByReset(Host host) {
    ExportTables tables = ExportTables.of(planContext, host);
    List<Resource> kept = new ArrayList<>(directories(host));
    kept.removeIf(each ->
        each instanceof Directory directory
            && !ExportPath.isSharedWithSystem(directory.path())
            && !ExportPath.isSharedWithSystem(tables.realPath(directory.path())));
    if (!NfsHosts.exports(host).isEmpty() && !tables.byHand().isEmpty()) {
      kept.add(NfsPackages.server(tables.facts()));
      kept.add(NfsVersions.service(host, tables.facts()));
    }
    return kept;
  }

  private static Optional<Integer> threads(Host host) {
    return Optional.ofNullable(host.settings(NfsHosts.NAME, NfsSettings.class).threads())
        .filter(count -> !NfsHosts.exports(host).isEmpty());
  }

  /** The configuration files for this differ between distributions, and are the operator's. */
  private List<Resource> threadsAtStart(Host host) {
    return threads(host)
        .map(count ->
            List.<Resource>of(
                NfsVersions.dropIns(NfsHosts.UNIT),
                new Unit(
                    THREADS,
                    NfsVersions.MARK
                        + "[Service]\nExecStartPost=/usr/sbin/rpc.nfsd "
                        + count
                        + "\n")))
        .or(() ->
            planContext
                .facts(host)
                .smallText(THREADS_DROP_IN)
                .map(text -> List.of(new File.Reverted(THREADS_DROP_IN, text))))
        .orElse(List.of());
  }

  private Phase phase(String title, List<Gate> after, Function<Host, List<Resource>> resources) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : planContext.hostsWith(NfsHosts.NAME)) {
      List<Resource> of = resources.apply(host);
      if (!of.isEmpty()) {
        work.put(host.name(), of);
      }
    }
    return new Phase(NfsHosts.NAME, title, work).withGates(after);
  }

  /** The drop-ins come first, because Debian's package starts the server. */
  private List<Resource> packages(Host host) {
    Facts facts = planContext.facts(host);
    List<Resource> work = new ArrayList<>(NfsVersions.files(planContext.inventory(), host, facts));
    work.addAll(threadsAtStart(host));
    if (!NfsHosts.exports(host).isEmpty()) {
      work.add(NfsPackages.server(facts));
    }
    return work.stream().distinct().toList();
  }

  private List<Resource> directories(Host host) {
    List<Resource> work = new ArrayList<>();
    for (ExportSetting export : NfsHosts.exports(host)) {
      FileFact there = planContext.facts(host).file(export.path());
      if (there != null && there.isLink()) {
        continue;
      }
      String owner = there == null ? "root" : Integer.toString(there.uid());
      String group = there == null ? "root" : Integer.toString(there.gid());
      work.add(
          new Directory(
              export.path(),
              export.owner() == null ? owner : export.owner(),
              export.group() == null ? group : export.group(),
              export.mode(),
              true));
    }
    return work;
  }

  /**
   * Returns the resources of the last phase. It includes the clients, so that the gates wait for
   * them, too.
   */
  private List<Resource> export(Host host) {
    List<Resource> work = new ArrayList<>(serverResources(host));
    Facts facts = planContext.facts(host);
    if (NfsKernelSupport.serves(host, facts)) {
      threads(host).map(NfsThreads::new).ifPresent(work::add);
    }
    boolean client = NfsHosts.exports(host).isEmpty() && isClient(host);
    if (client && NfsKernelSupport.mounts(host, facts)) {
      work.add(NfsPackages.client(facts));
    }
    return work;
  }

  /**
   * Returns the server's resources. A host without exports only has its old exports file removed.
   */
  private List<Resource> serverResources(Host host) {
    List<Export> exports = new ArrayList<>();
    for (ExportSetting one : NfsHosts.exports(host)) {
      one.clients()
          .forEach((c, options) ->
              exports.add(new Export(one.path(), c, withMountPoint(host, one.path(), options))));
    }
    if (exports.isEmpty()) {
      boolean left = planContext.facts(host).exists(Exports.PATH);
      return left ? List.of(new Exports(exports, true)) : List.of();
    }
    return NfsKernelSupport.serves(host, planContext.facts(host))
        ? List.of(NfsVersions.service(host, planContext.facts(host)), new Exports(exports, true))
        : List.of(new Exports(exports, false));
  }

  /** Lets the server export a directory on a disk of its own only while that disk is mounted. */
  private List<String> withMountPoint(Host host, String path, List<String> options) {
    boolean isSet = options.stream().anyMatch(option -> option.matches("(mountpoint|mp)(=.*)?"));
    return Stream.concat(
            options.stream(),
            mountPoint(host, path)
                .filter(point -> !isSet && point.matches("[\\w./@+-]+"))
                .map(point -> "mountpoint=" + point)
                .stream())
        .toList();
  }

  /** Older servers do not take a bind mount within one file system for a mount point. */
  private Optional<String> mountPoint(Host host, String path) {
    Facts facts = planContext.facts(host);
    Optional<String> present =
        PathFileSystem.findMount(facts, path)
            .filter(mount -> !mount.path().equals("/"))
            .filter(mount ->
                PathFileSystem.findMount(facts, mount.path().replaceFirst("/[^/]*$", ""))
                    .filter(parent -> parent.source().equals(mount.source()))
                    .isEmpty())
            .map(Facts.Mount::path);
    return Stream.concat(present.stream(), DataDisks.mountsContaining(host, List.of(path)).stream())
        .max(Comparator.comparingInt(String::length));
  }

  /**
   * Returns the NFS packages by distribution family. Debian has separate packages for server and
   * client, the CentOS family does not.
   */
  private static final class NfsPackages {
    private NfsPackages() {}

    static Packages server(Facts facts) {
      return of(facts, "nfs-kernel-server");
    }

    static Packages client(Facts facts) {
      return of(facts, "nfs-common");
    }

    private static Packages of(Facts facts, String debian) {
      boolean apt = facts.traits().packageManager().equals("apt");
      return new Packages(NfsHosts.NAME, List.of(Wanted.any(apt ? debian : "nfs-utils")));
    }
  }
}
