package io.groundwork.controller.engine.review;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges machines of the cluster that the inventory lacks, or has at another address.
 *
 * <p>A host that cannot be reached stops every command, so leaving a lost one out is the way
 * forward in an outage. The commands for an outage allow that, with a warning, while its address is
 * silent.
 */
final class UnlistedHosts {
  private static final Set<ChangingCommand> FOR_OUTAGES =
      EnumSet.of(
          ChangingCommand.RESET,
          ChangingCommand.REBUILD,
          ChangingCommand.REMOVE_DEAD_HOST,
          ChangingCommand.RESTORE_ETCD);
  private static final FileLines NAMES = FileLines.all(HostsFile.PATH);
  private static final int SSH_PORT = 22;
  private static final int CONNECT_MILLIS = 1500;

  private final RunContext context;
  private final ChangingCommand command;
  private final Map<String, Optional<QueryResult<Answer.Text>>> replies = new HashMap<>();
  private final Set<String> question = new LinkedHashSet<>();

  UnlistedHosts(RunContext context, ChangingCommand command) {
    this.context = context;
    this.command = command;
  }

  /** Returns them. Releases up to 1.2.0 have left only their names and addresses, in /etc/hosts. */
  List<InstalledHost> of(PlanContext hosts) {
    if (InstalledCluster.of(hosts).knowsAllHosts() || hosts.facts().isEmpty()) {
      return InstalledCluster.of(hosts).unlisted();
    }
    Facts names = context.gather(asker(hosts).name(), List.of(NAMES));
    Map<String, String> written = HostsFile.written(names.text(NAMES).orElse(""));
    Set<String> listed = new LinkedHashSet<>();
    for (Host host : hosts.inventory().hosts().values()) {
      listed.addAll(List.of(host.address(), written.getOrDefault(host.name(), host.address())));
      listed.addAll(hosts.facts(host).addresses());
    }
    List<InstalledHost> unlisted = new ArrayList<>();
    new TreeMap<>(written)
        .forEach((name, address) -> {
          if (listed.add(address)) {
            unlisted.add(InstalledHost.blank(name, address));
          }
        });
    return unlisted;
  }

  /** Returns the finding about a host that the inventory lacks. */
  Finding missing(PlanContext hosts, InstalledHost host) {
    String seen = "the cluster has the host " + host.name() + ", which the inventory lacks";
    String restore =
        "Restore this below hosts, with its "
            + (host.roles().isEmpty() ? "roles and " : "other ")
            + "settings: "
            + host.inventoryLine();
    String why = "the command would act as if that machine did not exist";
    if (command == ChangingCommand.RESET && isTakenOutOfService(hosts)) {
      return accepted(seen, "only this machine is reset, whose services are disabled", restore);
    }
    if (FOR_OUTAGES.contains(command)) {
      QueryResult<?> reply = reply(hosts, host);
      if (reply == null) {
        return accepted(seen, host.address() + " does not answer, so it counts as lost", restore);
      } else if (!isOfMachine(reply)) {
        return undecided(hosts, seen, reply, restore);
      }
    }
    return Finding.error(
        null,
        MemberChecklist.INSTALLED,
        seen,
        why,
        restore + ". If it has left its clusters for good, run 'groundwork install' first.");
  }

  /** Returns the finding about a lost host that the inventory has at another address. */
  Finding moved(PlanContext hosts, InstalledHost installed, Host listed) {
    String seen =
        listed.name()
            + " was installed at "
            + installed.address()
            + ", the inventory has "
            + listed.address();
    String restore = "Restore this below hosts: " + installed.inventoryLine();
    QueryResult<?> reply = reply(hosts, installed);
    if (reply == null) {
      return accepted(seen, installed.address() + " does not answer", restore);
    }
    return isOfMachine(reply)
        ? Finding.error(
            null,
            MemberChecklist.INSTALLED,
            seen,
            "a machine answers there, so the host may not be lost",
            restore + ". If another machine has that address now, switch it off meanwhile.")
        : undecided(hosts, seen, reply, restore);
  }

  private Finding undecided(PlanContext hosts, String seen, QueryResult<?> reply, String restore) {
    return Finding.error(
        asker(hosts).name(),
        MemberChecklist.INSTALLED,
        seen,
        "cannot determine whether that machine answers: " + reply.why(),
        "Correct that on this host, for example with a route or a line in /etc/hosts, and run the command again. If the machine is not lost: "
            + restore);
  }

  /** Returns the sentences for the question. */
  List<String> question() {
    return List.copyOf(question);
  }

  private Finding accepted(String seen, String why, String restore) {
    question.add("Note that " + seen + ".");
    return Finding.warning(
        null, MemberChecklist.INSTALLED, seen, why, "If that is not intended: " + restore);
  }

  /** A machine that returns after remove --gone is disabled by hand, and then reset alone. */
  private boolean isTakenOutOfService(PlanContext hosts) {
    Host host = asker(hosts);
    List<String> links = members(host).map(ServiceUnit::enabledLink).toList();
    return hosts.inventory().hosts().size() == 1
        && !links.isEmpty()
        && hosts.facts(host).listeners().stream()
            .noneMatch(each -> members(host).anyMatch(each.unit()::equals))
        && links.stream().noneMatch(context.gather(host.name(), PathState.of(links))::exists);
  }

  /** A refused connection is an answer: a machine that is off does not refuse. */
  private static boolean isOfMachine(QueryResult<?> reply) {
    return reply.isAnswered() || reply.error() == SystemError.REFUSED;
  }

  /** Returns the first result of a connection that is not silence; null if all ports are silent. */
  private @Nullable QueryResult<?> reply(PlanContext hosts, InstalledHost host) {
    Host asker = asker(hosts);
    Stream<Integer> ports =
        Stream.concat(
            (host.isBlank()
                    ? InstalledHost.listed(context.runInputs().components(), hosts, asker)
                    : host)
                .ports(),
            Stream.of(SSH_PORT, asker.ssh().portOrDefault()));
    return replies
        .computeIfAbsent(
            host.address(),
            address ->
                ports
                    .distinct()
                    .map(port -> new NodeQuery.Connect(address, port, CONNECT_MILLIS))
                    .map(query -> context.sessionPool().ask(asker.name(), query))
                    .filter(reply -> !reply.error().isSilence())
                    .findFirst())
        .orElse(null);
  }

  /**
   * Returns a host that was reached, if possible an installed member: firewalls let it in, and its
   * /etc/hosts has the others.
   */
  private Host asker(PlanContext hosts) {
    return hosts.reached().stream()
        .max(
            Comparator.comparing(
                    (Host host) -> new InstalledMachine(hosts.facts(host)).isInstalled())
                .thenComparingLong(host -> members(host).count()))
        .orElseThrow();
  }

  /** Returns the units of the host's members of clusters. */
  private Stream<String> members(Host host) {
    return context.runInputs().components().entrySet().stream()
        .filter(each -> host.has(each.getKey()) && each.getValue() instanceof ClusteredComponent)
        .map(each -> each.getKey() + ".service");
  }
}
