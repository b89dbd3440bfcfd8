package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides where a host gets its time, and whom it serves: the hosts whose time_servers name it. */
record TimeServers(Inventory inventory, Host host) {

  private static final int LOOKUP_MILLIS = 5000;
  private static final int NTP_PORT = 123;
  private static final FactRequest.ProgramVersion VERSION =
      new FactRequest.ProgramVersion("/usr/sbin/chronyd");
  private static final Pattern RELEASE = Pattern.compile("version ([0-9]{1,3})\\.([0-9]{1,2})");

  @SuppressWarnings("UnnecessaryLambda") // Its identity is the key of the cache.
  private static final Function<Inventory, Set<String>> ALL_NAMED =
      all ->
          all.with(Baseline.NAME).stream()
              .flatMap(each -> servers(each).stream())
              .collect(Collectors.toSet());

  List<RequiredPort> ports() {
    List<Host> clients = clients();
    return clients.isEmpty()
        ? List.of()
        : List.of(RequiredPort.udp("chrony", NTP_PORT).from(clients));
  }

  /** Returns the lines of chrony.conf about sources and clients. */
  List<String> directives(PlanContext planContext) {
    List<String> others =
        servers(host).stream().filter(each -> !isNamed(host, List.of(each))).toList();
    List<String> lines = new ArrayList<>();
    // chrony starts before /etc/hosts has the names of the hosts.
    others.forEach(server ->
        lines.add("server " + hostNamed(server).map(Host::address).orElse(server) + " iburst"));
    List<Host> clients = clients();
    clients.stream()
        .flatMap(client -> FirewallRules.addresses(planContext, client).stream())
        .sorted()
        .forEach(address -> lines.add("allow " + address));
    if (servesOwnClock()) {
      // Orphans agree on one of them.
      lines.addAll(others.isEmpty() ? List.of("local stratum 10") : orphan(planContext));
    }

    return lines;
  }

  /**
   * From chrony 4.7 on, an orphan serves nothing for five minutes. Beside servers with NTS, even
   * unreachable ones, chrony also selects no other source, and so no other orphan.
   */
  private List<String> orphan(PlanContext planContext) {
    Matcher version = RELEASE.matcher(planContext.facts(host).text(VERSION).orElse(""));
    boolean waits =
        version.find()
            && Integer.parseInt(version.group(1)) * 100 + Integer.parseInt(version.group(2)) >= 407;
    return waits
        ? List.of("local stratum 10 orphan waitunsynced 0", "authselectmode ignore")
        : List.of("local stratum 10 orphan");
  }

  /**
   * Refuses a name that the host cannot resolve. It only warns if chrony has the name on some host
   * already, or if the lookup takes too long: the name server may be down for a moment.
   */
  void checkNames(PlanContext planContext, NodeQueries nodeQueries, Findings findings) {
    for (String server : servers(host)) {
      if (IpAddresses.isLiteral(server) || hostNamed(server).isPresent()) {
        continue;
      }
      var lookup = new NodeQuery.Output(List.of("getent", "ahosts", "--", server), LOOKUP_MILLIS);
      var found = nodeQueries.ask(host.name(), lookup);
      if (found.isAnswered()) {
        continue;
      }
      String seen = "the time server " + server + " cannot be resolved";
      String why = found.isFailed() ? "chrony gets no time from it" : found.why();
      String next = "Correct baseline.time_servers, or the host's name servers.";
      if (!found.isFailed()
          || planContext.hostsWith(Baseline.NAME).stream()
              .filter(Baseline::runsChrony)
              .anyMatch(each -> new BaselinePhases(planContext).chrony(each).asks(server))) {
        new HostCheck(findings, host.name(), BaselineChecklist.TIME_SERVER_NAME)
            .warning(seen, why, next);
      } else {
        AcceptedLimitations.reportLimitation(
            findings, host, BaselineChecklist.TIME_SERVER_NAME, seen, why, next);
      }
    }
  }

  List<FactRequest<?>> requests() {
    return servesOwnClock() ? List.of(VERSION) : List.of();
  }

  /** Checks whether chrony asks the servers of its own configuration file. */
  boolean keepsOwnServers() {
    return servers(host).isEmpty() || servesOwnClock();
  }

  /**
   * Checks whether the host falls back on its own clock. With an outside server it must not,
   * because that would hide the server's loss.
   */
  private boolean servesOwnClock() {
    return isNamed(host, servers(host))
        && servers(host).stream().allMatch(each -> hostNamed(each).isPresent());
  }

  private List<Host> clients() {
    return isNamed(host, inventory.once(ALL_NAMED))
        ? inventory.with(Baseline.NAME).stream()
            .filter(each -> isNamed(host, servers(each)))
            .toList()
        : List.of();
  }

  private Optional<Host> hostNamed(String server) {
    return inventory.with(Baseline.NAME).stream()
        .filter(each -> isNamed(each, List.of(server)))
        .findFirst();
  }

  private static List<String> servers(Host host) {
    return Baseline.settings(host).timeServers();
  }

  private static boolean isNamed(Host host, Collection<String> servers) {
    return servers.contains(host.name()) || servers.contains(host.address());
  }
}
