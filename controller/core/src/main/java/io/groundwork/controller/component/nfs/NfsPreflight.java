package io.groundwork.controller.component.nfs;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.NfsMountTable;
import io.groundwork.agent.resource.system.ExportsText.Entry;
import io.groundwork.agent.resource.system.FstabMounts;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.nfs.NfsHosts.NfsKernelSupport;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Checks exports against the facts of the machines, before anything is changed. */
final class NfsPreflight {
  private static final int FIND_MILLIS = 10_000;

  private final PlanContext planContext;
  private final Findings findings;

  NfsPreflight(PlanContext planContext, Findings findings) {
    this.planContext = planContext;
    this.findings = findings;
  }

  void check() {
    for (Host host : planContext.hostsWith(NfsHosts.NAME)) {
      Facts facts = planContext.facts(host);
      if (!NfsHosts.exports(host).isEmpty()) {
        server(host, facts);
      }
      if (NfsHosts.mounts(planContext.inventory(), host)) {
        client(host, facts);
      }
      for (LastingMount mount : new MountPhase(planContext).mounts(host)) {
        admission(mount);
        if (NfsMountTable.hasOtherLine(facts.text(MountPhase.FSTAB).orElse(""), mount.path())) {
          new HostCheck(findings, host.name(), NfsChecklist.MOUNT_BY_HAND)
              .error(
                  "/etc/fstab already has a line for " + mount.path(),
                  "two lines for one path conflict, and Groundwork does not change yours",
                  "Remove that line, or set another path in baseline.mounts.");
        }
      }
    }
  }

  private void server(Host host, Facts facts) {
    packages(host, facts);
    if (NfsKernelSupport.canServe(facts)) {
      new HostCheck(findings, host.name(), NfsChecklist.NFS_SERVER)
          .pass("the kernel can serve NFS");
    } else {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          NfsChecklist.NFS_SERVER,
          "this machine cannot serve NFS: " + reason(facts, "nfsd"),
          "the exports would be configured, but not served",
          "Move the role nfs to another machine.");
    }
    for (ExportSetting export : NfsHosts.exports(host)) {
      path(new HostCheck(findings, host.name(), NfsChecklist.EXPORT_PATH), facts, export);
      writeAccess(host, facts, export);
      warnOfDisksBelow(host, export);
      if (!NfsVersions.of(host).equals(List.of(3))) {
        warnIfOutsideRoot(host, export);
      }
    }
    byHand(host, facts);
    if (facts.traits().isFirewalldRunning()
        && Baseline.settings(host).firewall() == BaselineSettings.Firewall.OPEN) {
      warnOfClientsWithoutAddress(host);
    }
  }

  /** An export ends at the next mount point, and shows the directory that this one covers. */
  private void warnOfDisksBelow(Host server, ExportSetting export) {
    if (export.clients().values().stream()
        .allMatch(options -> options.contains("crossmnt") || options.contains("nocrossmnt"))) {
      return;
    }
    ExportTables tables = ExportTables.of(planContext, server);
    List<Entry> exported = new ArrayList<>(tables.wanted());
    tables.byHand().values().forEach(exported::addAll);
    List<String> hidden =
        Stream.concat(
                tables.facts().mounts().stream()
                    .filter(each -> each.source().startsWith("/dev/") || each.type().equals("zfs"))
                    .map(Facts.Mount::path),
                DataDisks.mountPoints(server).stream())
            .filter(disk -> PathFileSystem.isWithin(disk, tables.realPath(export.path())))
            .filter(
                disk -> exported.stream().noneMatch(e -> PathFileSystem.isWithin(e.path(), disk)))
            .distinct()
            .toList();
    if (!hidden.isEmpty()) {
      new HostCheck(findings, server.name(), NfsChecklist.EXPORT_DISKS)
          .warning(
              "the export %s does not include what is mounted on %s"
                  .formatted(export.path(), String.join(", ", hidden)),
              "clients see the directory under that disk, and what they write there is hidden on the server",
              "Add crossmnt to the options of the export's clients, or nocrossmnt if this is intended.");
    }
  }

  /** A trial mount does not show this: it falls back to version 3 without a word. */
  private void warnIfOutsideRoot(Host server, ExportSetting export) {
    ExportTables tables = ExportTables.of(planContext, server);
    List<NfsRoute> routes =
        planContext.hostsWith(NfsHosts.NAME).stream()
            .flatMap(client -> NfsRoute.to(planContext, client, server, export).stream())
            .toList();
    List<String> roots =
        tables.roots(client ->
            export.clients().containsKey(client.text())
                || routes.stream().anyMatch(route -> route.isFrom(client)));
    String real = tables.realPath(export.path());
    if (!roots.isEmpty() && roots.stream().noneMatch(root -> PathFileSystem.isWithin(real, root))) {
      new HostCheck(findings, server.name(), NfsChecklist.EXPORT_ROOT)
          .warning(
              export.path() + " lies outside " + roots.get(0) + ", which is exported with fsid=0",
              "version 4 shows that export's clients nothing else, so their next mount of "
                  + export.path()
                  + " uses version 3, or fails",
              "Remove fsid=0, which version 4 does not need; clients then mount "
                  + roots.get(0)
                  + " by its whole path. Or export a directory below it.");
    }
  }

  private void warnOfClientsWithoutAddress(Host server) {
    var hosts = planContext.inventory().hosts();
    List<String> names =
        NfsHosts.exports(server).stream()
            .flatMap(export -> export.clients().keySet().stream())
            .filter(each -> new ClientPattern(each).network().isEmpty() && !hosts.containsKey(each))
            .filter(each -> hosts.values().stream().map(Host::address).noneMatch(each::equals))
            .distinct()
            .toList();
    if (!names.isEmpty()) {
      new HostCheck(findings, server.name(), NetworkChecklist.FIREWALL)
          .warning(
              "firewalld may keep out these clients of NFS: " + String.join(", ", names),
              "install opens the ports only for addresses, networks and hosts of the inventory",
              "Write their addresses or networks in the export's clients.");
    }
  }

  /** Refuses new mount points with files. Skips mounted ones, which a dead server would block. */
  void checkMountPoints(Host host, NodeQueries nodeQueries) {
    Facts facts = planContext.facts(host);
    for (LastingMount mount : new MountPhase(planContext).mounts(host)) {
      String path = mount.path();
      var search =
          List.of("find", path, "-mindepth", "1", "!", "-name", "lost+found", "-print", "-quit");
      if (FstabMounts.source(facts.text(MountPhase.FSTAB).orElse(""), path) == null
          && facts.mounts().stream().noneMatch(each -> each.path().equals(path))
          && nodeQueries
              .ask(host.name(), new NodeQuery.Output(search, FIND_MILLIS))
              .matches(found -> found.text().startsWith(path))) {
        new HostCheck(findings, host.name(), NfsChecklist.MOUNT_POINT)
            .error(
                path + " is not empty",
                "a mount there would hide its files",
                "Move them away, or set another path in baseline.mounts.");
      }
    }
  }

  private void client(Host host, Facts facts) {
    if (NfsHosts.exports(host).isEmpty()) {
      packages(host, facts);
    }
    if (NfsKernelSupport.canMount(facts)) {
      new HostCheck(findings, host.name(), NfsChecklist.NFS_MOUNT).pass("the kernel can mount NFS");
    } else {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          NfsChecklist.NFS_MOUNT,
          "this machine cannot mount NFS: " + reason(facts, "nfs"),
          "it is a client of an export, which could not be mounted or tested here",
          "Change the exports' clients and baseline.mounts so that they do not include this machine.");
    }
  }

  /** Only the server knows whom a wildcard, a netgroup or another name admits. */
  private void admission(LastingMount mount) {
    Host server = mount.server().orElse(null);
    if (server == null || !planContext.facts().containsKey(server.name())) {
      return;
    }
    String client = mount.client().name();
    boolean areKnown =
        mount.exports(server).stream()
            .flatMap(export -> export.clients().keySet().stream())
            .allMatch(each ->
                each.contains("/")
                    || IpAddresses.isLiteral(each)
                    || planContext.inventory().hosts().containsKey(each));
    if (areKnown && mount.route(planContext, server).isEmpty()) {
      new HostCheck(findings, client, NfsChecklist.MOUNT_SOURCE)
          .error(
              mount.setting().from() + " is not exported to " + client,
              "the server would refuse the mount on " + mount.path(),
              "Add the host to the export's clients, or set baseline.mounts only for other hosts.");
    }
  }

  private static String reason(Facts facts, String kind) {
    String container = facts.traits().container();
    return container.isEmpty()
        ? "its kernel "
            + facts.kernel()
            + " does not include "
            + kind
            + ", and there are no modules to load"
        : "it is a container (" + container + ")";
  }

  private void packages(Host host, Facts facts) {
    if (facts.traits().packageManager().isEmpty()) {
      new HostCheck(findings, host.name(), NfsChecklist.PACKAGES)
          .error(
              "no package manager found (apt, dnf or yum)",
              "NFS is installed from packages",
              "Use a machine of the Debian or CentOS family.");
    }
  }

  private static void path(HostCheck check, Facts facts, ExportSetting export) {
    String path = export.path();
    String real = PathFileSystem.withoutLinks(facts, path);
    Violation wrong = ExportPath.wrong(real);
    FileFact there = facts.file(path);
    boolean isLink = there != null && there.isLink() && !facts.smallText(path).orElse("").isEmpty();
    if (wrong != null) {
      check.error(path + " leads to " + real, wrong.message(), "Export another path.");
    } else if (isLink
        && (export.owner() != null || export.group() != null || export.mode() != null)) {
      check.error(
          path + " is a link to " + real,
          "Groundwork changes no owner or mode through a link",
          ExportPath.isSharedWithSystem(path)
              ? "Remove owner, group and mode from the export."
              : "Export " + real + ", or remove owner, group and mode from the export.");
    } else if (there != null && !there.isDirectory() && !isLink) {
      check.error(
          path + " is not a directory (" + there.kind().description() + ")",
          "only directories can be exported",
          "Move it to another place, or export another path.");
    } else {
      check.pass(path + (there == null ? " does not exist yet" : " exists"));
    }
  }

  /** Returns the name under which a host accepts wide write access to an export. */
  static Check waiver(ExportSetting export) {
    return NfsChecklist.EXPORT.about(export.path().replaceFirst("^/", ""));
  }

  private void writeAccess(Host host, Facts facts, ExportSetting export) {
    List<String> writers = new ArrayList<>();
    export
        .clients()
        .forEach((client, options) -> {
          if (options.contains("rw") && new ClientPattern(client).isEverybody()) {
            writers.add("every machine");
          } else if (options.contains("rw")
              && options.stream()
                  .anyMatch(each -> each.matches("no_root_squash|anon[ug]id=-?0+"))) {
            writers.add("root on " + client);
          }
        });
    if (!writers.isEmpty()
        && Stream.of(export.path(), PathFileSystem.withoutLinks(facts, export.path()))
            .anyMatch(ExportPath::isSharedWithSystem)) {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          waiver(export),
          export.path() + " is writable for " + String.join(", ", writers),
          "such a client can replace the keys, programs or data that the server itself uses",
          "Export it with ro, or with root_squash to named clients.");
    }
  }

  /** Reports exports that are already in one of the operator's files. */
  private void byHand(Host host, Facts facts) {
    ExportTables tables = new ExportTables(host, facts);
    List<String> wanted = tables.wanted().stream().map(Entry::path).toList();
    tables
        .byHand()
        .forEach((file, entries) ->
            entries.stream()
                .map(Entry::path)
                .distinct()
                .filter(path -> wanted.contains(tables.realPath(path)))
                .forEach(path ->
                    new HostCheck(findings, host.name(), NfsChecklist.EXPORTS_BY_HAND)
                        .error(
                            file + " already exports " + path,
                            "two entries for one path conflict, and Groundwork does not change that file",
                            "Remove the export from that file, or from the inventory.")));
  }
}
