package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.List;

/** Checks that Kubernetes nodes find an export under the inventory's path, which its volume has. */
public record VolumePaths(PlanContext planContext, List<Host> nodes, Findings findings) {
  /** Only warns, because the path of an existing volume cannot change. */
  public void check(Host server, String path) {
    if (NfsVersions.of(server).contains(3)) {
      return;
    }
    ExportTables tables = ExportTables.of(planContext, server);
    nodes.stream()
        .map(node -> new NfsRoute(node, node.address(), server, server.address()))
        .map(route -> tables.mountPath(path, 4, route::isFrom))
        .filter(served -> !served.equals(path))
        .findFirst()
        .ifPresent(served ->
            new HostCheck(findings, server.name(), NfsChecklist.VOLUME_PATH)
                .warning(
                    "a volume has the path " + path + ", but NFS version 4 serves it as " + served,
                    "pods cannot mount the volume with version 4",
                    "Set nfs.versions to [3, 4]. For a new volume, you can instead export a path without a link, and without fsid=0 on or above it."));
  }
}
