package io.groundwork.controller.component.nfs;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.system.ExportsText.Entry;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds directories that a host exports now and the inventory no longer has. Their data stays. */
final class WithdrawnExports {
  private WithdrawnExports() {}

  /** Returns the paths in the host's exports file. */
  static Stream<String> exported(Facts facts) {
    return ExportTables.installed(facts).stream().map(Entry::path);
  }

  private static List<String> of(Host host, Facts facts) {
    return exported(facts)
        .filter(path -> NfsHosts.exports(host).stream().noneMatch(each -> each.path().equals(path)))
        .distinct()
        .toList();
  }

  static void warn(PlanContext planContext, Findings findings) {
    for (Host host : planContext.hostsWith(NfsHosts.NAME)) {
      for (String path : of(host, planContext.facts(host))) {
        var all = new NfsServer(planContext, host).mounts().stream();
        List<String> mounts =
            all.filter(m -> isWithdrawn(host, m.export(), path)).map(Object::toString).toList();
        new HostCheck(findings, host.name(), NfsChecklist.EXPORT_WITHDRAWN)
            .warning(
                path + " will no longer be exported",
                "its files stay there, but clients that have mounted it lose access"
                    + (mounts.isEmpty() ? "" : ": " + String.join(", ", mounts)),
                "Unmount it on the clients first. If it has a new path, move the files by hand.");
      }
    }
  }

  /** Refuses to withdraw an export on which pods keep their data. */
  static void checkVolumes(PlanContext planContext, NodeQueries nodeQueries, Findings findings) {
    for (Host host : planContext.hostsWith(NfsHosts.NAME)) {
      List<String> paths = of(host, planContext.facts(host));
      if (paths.isEmpty()) {
        continue;
      }
      NfsServer server = new NfsServer(planContext, host);
      List<VolumeProvider.NfsClaim> claims =
          VolumeProvider.all(planContext)
              .flatMap(each -> each.nfsClaims(planContext, nodeQueries).stream())
              .toList();
      for (String path : paths) {
        Stream<String> claimed =
            claims.stream()
                .filter(claim ->
                    server.isCalled(claim.server()) && isWithdrawn(host, claim.path(), path))
                .map(claim -> "the claim " + claim.name());
        // Pods keep running without an API server, also in a cluster that the inventory lacks.
        Stream<String> mounted =
            server.mounts().stream()
                .filter(mount -> mount.isOfPod() && isWithdrawn(host, mount.export(), path))
                .map(NfsServer.ClientMount::toString);
        Stream.concat(claimed, mounted)
            .findFirst()
            .ifPresent(user ->
                findings.add(
                    RollingRestartPolicy.missingData(
                        host.name(),
                        path + " would no longer be exported, but it is the volume of " + user,
                        "its pod would lose access to its data",
                        "Put the export back. To give it up, first delete the pod, its claim and its volume with kubectl.")));
      }
    }
  }

  /** Checks whether a directory is in a withdrawn export, and in none that stays. */
  private static boolean isWithdrawn(Host host, String directory, String export) {
    return Path.of(directory).startsWith(export)
        && NfsHosts.exports(host).stream()
            .noneMatch(each -> Path.of(directory).startsWith(each.path()));
  }
}
