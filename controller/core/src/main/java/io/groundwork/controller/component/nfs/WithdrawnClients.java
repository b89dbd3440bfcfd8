package io.groundwork.controller.component.nfs;

import io.groundwork.agent.resource.system.ActiveExports;
import io.groundwork.agent.resource.system.ClientAddresses;
import io.groundwork.agent.resource.system.ExportsText.Entry;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.nfs.NfsServer.ClientMount;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the clients that lose access, or write access, to a directory that stays exported. */
record WithdrawnClients(NfsServer server, ExportTables tables, ActiveExports active) {

  void check(Findings findings) {
    for (ExportSetting export : NfsHosts.exports(server.host())) {
      List<Entry> served = active.of(tables.realPath(export.path()));
      // The mounts of a stopped server continue when it starts.
      List<Entry> before =
          served.isEmpty()
              ? ExportTables.installed(tables.facts()).stream()
                  .filter(each -> each.path().equals(export.path()))
                  .toList()
              : served;
      Map<String, List<String>> clients = new LinkedHashMap<>();
      before.forEach(each -> clients.put(each.client(), each.options()));
      check(new ExportSetting(export.path(), clients, null, null, null), export, findings);
    }
  }

  private void check(ExportSetting before, ExportSetting after, Findings findings) {
    HostCheck check = new HostCheck(findings, server.host().name(), NfsChecklist.EXPORT_WITHDRAWN);
    List<String> lost =
        before.clients().keySet().stream()
            .filter(client ->
                !after.clients().containsKey(client)
                    && after.clients().keySet().stream().noneMatch(each -> includes(each, client)))
            .toList();
    if (!lost.isEmpty()) {
      check.warning(
          after.path() + " will no longer be exported to " + String.join(", ", lost),
          "mounts on the machines that no other entry of clients admits become stale",
          "Unmount it there first, or keep them in clients.");
    }
    for (ClientMount mount : server.mounts()) {
      if (!isOf(mount, after)) {
        continue;
      }
      NfsRoute route = route(mount);
      List<String> had = route.options(before, active.addresses());
      List<String> gets = route.options(after, active.addresses());
      boolean isCutOff = gets.isEmpty() && !lost.isEmpty();
      boolean breaks = !gets.isEmpty() && breaksMount(had, gets, mount);
      boolean losesWrites =
          !gets.isEmpty()
              && had.contains("rw")
              && !gets.contains("rw")
              && !mount.options().contains("ro");
      String seen =
          after.path()
              + " would no longer be "
              + (isCutOff
                  ? "exported to "
                  : breaks ? "exported with its sec and fsid to " : "writable for ")
              + route.clientAddress()
              + ", but it is mounted by "
              + mount;
      if (isCutOff && mount.isOfPod() && !had.isEmpty() && hasKnownClients(after)) {
        findings.add(
            RollingRestartPolicy.missingData(
                server.host().name(),
                seen,
                "the pod would lose access to its data",
                "Keep that address in clients, or first move or delete the pod with kubectl."));
      } else if (isCutOff || breaks || losesWrites) {
        check.warning(
            seen,
            "programs that use the mount will fail"
                + (hasKnownClients(after) ? "" : ", unless a wildcard or netgroup admits the host"),
            "Unmount it first, or keep the access of that address in clients.");
      }
    }
  }

  /** A mount keeps its security flavor, and its file handles contain the fsid. */
  private static boolean breaksMount(List<String> had, List<String> gets, ClientMount mount) {
    String flavor = mount.option("sec").orElse("sys");
    return (flavors(had).contains(flavor) && !flavors(gets).contains(flavor))
        || !values(gets, "fsid").containsAll(values(had, "fsid"));
  }

  private static List<String> flavors(List<String> options) {
    List<String> flavors = values(options, "sec");
    return flavors.isEmpty() ? List.of("sys") : flavors;
  }

  /** Returns the values of an option, with numbers as the server prints them. */
  private static List<String> values(List<String> options, String name) {
    return options.stream()
        .filter(each -> each.startsWith(name + "="))
        .flatMap(each -> Stream.of(each.substring(name.length() + 1).split(":", -1)))
        .map(each -> each.equals("root") ? "0" : each)
        .map(each ->
            each.matches("0x\\p{XDigit}{1,8}|0[0-7]{1,9}") ? Long.decode(each).toString() : each)
        .toList();
  }

  /** Only the server knows all members of a wildcard or netgroup. */
  private static boolean hasKnownClients(ExportSetting export) {
    return export.clients().keySet().stream()
        .allMatch(each -> each.contains("/") || ClientAddresses.isSingleHost(each));
  }

  private boolean includes(String client, String former) {
    ClientPattern pattern = new ClientPattern(client);
    return client.equals("*")
        || active.addresses().isSame(client, former)
        || active.addresses().of(former).stream()
            .anyMatch(address -> pattern.rank(address, List.of(former)) > 0)
        || new ClientPattern(former)
            .network()
            .flatMap(inner ->
                pattern
                    .network()
                    .filter(outer -> outer.prefix() <= inner.prefix() && outer.overlaps(inner)))
            .isPresent();
  }

  /** Of nested exports, the innermost serves a mount. */
  private boolean isOf(ClientMount mount, ExportSetting export) {
    return NfsHosts.exports(server.host()).stream()
        .filter(each ->
            Stream.of(
                    each.path(),
                    tables.realPath(each.path()),
                    tables.mountPath(each.path(), null, client -> true))
                .anyMatch(path -> PathFileSystem.isWithin(mount.export(), path)))
        .max(Comparator.comparingInt(each -> each.path().length()))
        .equals(Optional.of(export));
  }

  /** A mount's options have the server's address, and with version 4 also the client's. */
  private NfsRoute route(ClientMount mount) {
    Host client =
        Objects.requireNonNull(server.planContext().inventory().hosts().get(mount.client()));
    String to = mount.option("addr").orElse(server.host().address());
    String from =
        mount
            .option("clientaddr")
            .or(() ->
                NfsRoute.all(server.planContext(), client, server.host()).stream()
                    .filter(each -> each.serverAddress().equals(to))
                    .map(NfsRoute::clientAddress)
                    .findFirst())
            .orElse(client.address());
    return new NfsRoute(client, from, server.host(), to);
  }
}
