package io.groundwork.controller.component.nfs;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.nfs.NfsHosts.NfsKernelSupport;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the gates for each client of each server. A server can be its own client. */
final class NfsGates {
  private final PlanContext planContext;

  NfsGates(PlanContext planContext) {
    this.planContext = planContext;
  }

  List<Gate> all() {
    List<Gate> gates = new ArrayList<>();
    for (Host server : planContext.hostsWith(NfsHosts.NAME)) {
      if (NfsHosts.exports(server).isEmpty()
          || !NfsKernelSupport.serves(server, planContext.facts(server))) {
        continue;
      }
      List<NfsRoute> routes = new ArrayList<>();
      List<Gate> mounts = new ArrayList<>();
      for (ExportSetting export : NfsHosts.exports(server)) {
        for (Host client : planContext.hostsWith(NfsHosts.NAME)) {
          Optional<NfsRoute> route = NfsRoute.to(planContext, client, server, export);
          route
              .filter(found ->
                  routes.stream().noneMatch(each -> each.client().name().equals(client.name())))
              .ifPresent(routes::add);
          if (route.isPresent() && NfsKernelSupport.mounts(client, planContext.facts(client))) {
            mounts.addAll(mounts(route.get(), export));
          }
        }
      }
      if (routes.isEmpty()) {
        routes.add(new NfsRoute(server, server.address(), server, server.address()));
      }
      routes.forEach(route -> gates.add(new NfsPortOpen(route)));
      gates.addAll(mounts);
    }
    return gates;
  }

  /** Returns a gate for each version that the inventory asks for. */
  private List<Gate> mounts(NfsRoute route, ExportSetting export) {
    ExportTables tables = ExportTables.of(planContext, route.server());
    Function<@Nullable Integer, Gate> gate =
        version ->
            new MountAndWrite(
                route, export, tables.mountPath(export.path(), version, route::isFrom), version);
    List<Integer> versions = NfsVersions.of(route.server());
    return versions.isEmpty() ? List.of(gate.apply(null)) : versions.stream().map(gate).toList();
  }

  /** Passes when a client can connect to the server's TCP ports. */
  private record NfsPortOpen(NfsRoute route) implements NfsGate {
    private static final int CONNECT_MILLIS = 5_000;

    @Override
    public String name() {
      return route.server().name() + " answers " + route.client().name();
    }

    @Override
    public Duration timeout() {
      return Duration.ofSeconds(60);
    }

    @Override
    public String path() {
      return "/var/lib/nfs";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      List<RequiredPort> ports =
          NfsVersions.serverPorts(route.server()).stream()
              .filter(p -> p.protocol().equals("tcp"))
              .toList();
      for (RequiredPort port : ports) {
        QueryResult<Answer.Text> result =
            nodeQueries.ask(
                route.client().name(),
                new NodeQuery.Connect(route.serverAddress(), port.first(), CONNECT_MILLIS));
        if (!result.isAnswered()) {
          Verdict closed = Verdict.closed(result);
          if (!route.isMain()) {
            return new Verdict.NotYet(
                "%1$s; if %2$s is no client in this second network, set hosts.%2$s.accept: [%3$s]"
                    .formatted(closed.why(), route.client().name(), NfsChecklist.NFS_MOUNT.id()));
          }
          return port.first() == NfsVersions.LOCKD
              ? new Verdict.NotYet(
                  closed.why()
                      + "; lockd keeps its former port while "
                      + route.server().name()
                      + " itself mounts anything with version 3: unmount that and restart "
                      + NfsHosts.UNIT
                      + ", or reboot")
              : closed;
        }
      }
      return new Verdict.Pass(
          IpAddresses.endpoint(route.serverAddress(), NfsHosts.PORT)
              + " answers"
              + (ports.size() > 1 ? ", and so do the ports of version 3" : ""));
    }
  }
}
