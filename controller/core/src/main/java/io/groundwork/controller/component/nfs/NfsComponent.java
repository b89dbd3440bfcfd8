package io.groundwork.controller.component.nfs;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.resource.Exports;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.ClientAddresses;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.StorageProvider;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.nfs.NfsHosts.NfsKernelSupport;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Exports directories on hosts with the role nfs, prepares their clients, and applies
 * baseline.mounts. Applies to every host, so that a host that has lost the role stops exporting.
 */
@AutoService(Component.class)
public final class NfsComponent implements StorageProvider, InstalledValues, AccessControl {

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NfsHosts.NAME, NfsSettings.class, true, true, List.of("hosts"));
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    NfsValidation.check(inventory, problems);
    MountValidation.check(inventory, problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    boolean isUsed = NfsHosts.mounts(inventory, host) || !NfsHosts.servers(inventory).isEmpty();
    List<String> apt = List.of(NfsHosts.serves(host) ? "nfs-kernel-server" : "nfs-common");
    return new HostRequirements()
        .packages(isUsed ? apt : List.of(), isUsed ? List.of("nfs-utils") : List.of())
        .ports(ports(inventory, host))
        .data(
            NfsHosts.exports(host).stream().map(ExportSetting::path).distinct().toList(),
            DataDirectory.Kind.EXPORT,
            NfsHosts.UNIT)
        .ports(NfsVersions.clientPorts(inventory, host))
        .inspect(
            List.of(
                NfsVersions.SERVER_DROP_IN, NfsVersions.STATD_DROP_IN, NfsPhases.THREADS_DROP_IN))
        .inspect(List.of(MountPhase.TIMER.script()))
        .resolves(LastingMount.of(inventory, host).stream().map(LastingMount::serverName).toList())
        .resolves(
            NfsHosts.exports(host).stream()
                .flatMap(each -> each.clients().keySet().stream())
                .toList())
        .request(LastingMount.of(inventory, host).isEmpty() ? List.of() : List.of(MountPhase.FSTAB))
        .waivers(
            NfsHosts.serves(host)
                ? List.of(NfsChecklist.NFS_SERVER, NfsChecklist.NFS_MOUNT)
                : List.of(NfsChecklist.NFS_MOUNT))
        .waivers(NfsHosts.exports(host).stream().map(NfsPreflight::waiver).toList())
        .request(ExportTables.requests(host));
  }

  /** Returns the ports of a server, open for the clients of its exports. */
  private static List<RequiredPort> ports(Inventory inventory, Host host) {
    List<ExportSetting> exports = NfsHosts.exports(host);
    if (exports.isEmpty()) {
      return List.of();
    }
    List<Host> clients =
        inventory.with(NfsHosts.NAME).stream()
            .filter(h ->
                exports.stream().anyMatch(e -> !NfsHosts.options(e, h).isEmpty())
                    || LastingMount.of(inventory, h).stream().anyMatch(m -> m.isFrom(host)))
            .toList();
    List<String> networks =
        exports.stream()
            .flatMap(e -> e.clients().keySet().stream())
            .flatMap(client -> new ClientPattern(client).network().stream())
            .map(Cidr::text)
            .toList();
    return NfsVersions.serverPorts(host).stream()
        .map(port -> port.from(clients).fromNetworks(networks))
        .toList();
  }

  @Override
  public Optional<String> useOfDirectory(
      PlanContext planContext, Host host, String path, NodeQueries nodeQueries) {
    return WithdrawnExports.exported(planContext.facts(host)).anyMatch(path::equals)
        ? Optional.of(Exports.PATH + " lists it")
        : VolumeProvider.all(planContext)
            .flatMap(each -> each.useOfDirectory(planContext, host, path, nodeQueries).stream())
            .findFirst();
  }

  @Override
  public List<String> installedDirectories(Facts facts) {
    return WithdrawnExports.exported(facts).distinct().toList();
  }

  @Override
  public String directorySettings(List<String> directories, Facts facts) {
    return "exports: " + directories.stream().map(path -> "{path: " + path + ", …}").toList();
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    new NfsPreflight(planContext, findings).check();
    WithdrawnExports.warn(planContext, findings);
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    new NfsPreflight(planContext, findings).checkMountPoints(host, nodeQueries);
    for (LastingMount mount : new MountPhase(planContext).mounts(host)) {
      new MountAccess(mount, nodeQueries, findings).check(planContext);
    }
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.of(
        LiveCheck.EDITS.check((queries, findings) -> checkEdits(planContext, queries, findings)),
        LiveCheck.CHANGES.check(NfsComponent::noteRestart),
        LiveCheck.READINESS.check((queries, findings) ->
            servers(planContext)
                .forEach(tables -> new ExportsInForce(tables, queries, findings).check())),
        LiveCheck.HOST_WARNINGS.check((on, findings) ->
            new MountPhase(planContext)
                .mounts(on.host())
                .forEach(mount -> {
                  ClientMounts.checkConnections(mount, on.queries(), findings);
                  new MountAccess(mount, on.queries(), findings).checkInstalled(planContext);
                })),
        LiveCheck.HOST_HEALTH.check((on, findings) ->
            findings.addAll(ClientMounts.check(planContext, on.host(), on.queries()))));
  }

  private void checkEdits(PlanContext planContext, NodeQueries nodeQueries, Findings findings) {
    WithdrawnExports.checkVolumes(planContext, nodeQueries, findings);
    for (ExportTables tables : servers(planContext)) {
      NfsServer server = new NfsServer(planContext, tables.host());
      new WithdrawnClients(server, tables, tables.active(nodeQueries)).check(findings);
      new ExportsInForce(tables, nodeQueries, findings).checkThoseByHand();
    }
  }

  private static void noteRestart(LiveCheck.Changes changes, Findings findings) {
    if (changes.drifted().values().stream().anyMatch(Drift::needsRestart)) {
      findings.addNote(
          "the NFS server restarts for its versions; its clients wait for up to 90 s, and mounts of a version that is left out stop working");
    }
  }

  @Override
  public void checkDependants(
      PlanContext planContext,
      Outage outage,
      NodeQueries nodeQueries,
      Function<Host, Condition> conditions,
      Findings findings) {
    NfsServer.in(planContext, outage)
        .forEach(server -> new ExportClients(server, outage.kind()).check(conditions, findings));
  }

  @Override
  public Prerequisites prerequisites(PlanContext planContext, Host host) {
    return new NfsPhases(planContext).prerequisites(host);
  }

  @Override
  public List<Admission> admissions(Host host) {
    return ExportAdmissions.of(host);
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    names.add(Part.UNIT, List.of(NfsHosts.UNIT, NfsVersions.MOUNTD_UNIT));
    for (ExportSetting export : NfsHosts.exports(host)) {
      export.clients().keySet().forEach(client -> names.command(ClientAddresses.lookUpOf(client)));
      planContext.hostsWith(NfsHosts.NAME).stream()
          .flatMap(client -> NfsRoute.to(planContext, client, host, export).stream())
          .forEach(route -> names.add(Part.ADDRESS, route.serverAddress()));
    }
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return new NfsPhases(planContext).all();
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    List<String> endpoints = new ArrayList<>();
    for (ExportTables tables : servers(planContext)) {
      Host server = tables.host();
      for (ExportSetting export : NfsHosts.exports(server)) {
        Optional<NfsRoute> route =
            planContext.hostsWith(NfsHosts.NAME).stream()
                .flatMap(client -> NfsRoute.to(planContext, client, server, export).stream())
                .findFirst();
        String address = route.map(NfsRoute::serverAddress).orElse(server.address());
        String path =
            tables.mountPath(
                export.path(), null, client -> route.isEmpty() || route.get().isFrom(client));
        endpoints.add("NFS  " + address + ":" + path);
      }
    }
    return endpoints;
  }

  @Override
  public List<Resource> keptByReset(PlanContext planContext, Host host) {
    return new NfsPhases(planContext).keptByReset(host);
  }

  private static List<ExportTables> servers(PlanContext planContext) {
    return planContext.hostsWith(NfsHosts.NAME).stream()
        .filter(host ->
            !NfsHosts.exports(host).isEmpty()
                && NfsKernelSupport.serves(host, planContext.facts(host)))
        .map(host -> ExportTables.of(planContext, host))
        .toList();
  }
}
