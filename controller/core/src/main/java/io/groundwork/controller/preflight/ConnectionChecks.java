package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.agent.error.SystemError;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.preflight.NodeConditions.ConnectionAttempt;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Checks the connections that the cluster needs. Ports of a host that fail in the same way for the
 * same peers are combined in one finding.
 */
final class ConnectionChecks {
  private ConnectionChecks() {}

  /** Hosts between which connections fail, and the reason. */
  private record Way(String from, String to, EndpointResult result) {}

  /** Ports of a host that fail for the same reason. */
  private record Failure(String to, EndpointResult result, List<Port> ports) {}

  /** A port with its number and name. */
  private record Port(int number, String what) {}

  static void check(NodeConditions conditions, Findings findings) {
    Map<Way, List<Port>> failed = new LinkedHashMap<>();
    Map<String, TreeSet<Integer>> passed = new LinkedHashMap<>();
    for (ConnectionAttempt attempt : conditions.attempts()) {
      RequiredConnection c = attempt.connection();
      if (attempt.result().isOpen()) {
        passed.computeIfAbsent(c.to(), to -> new TreeSet<>()).add(c.portEndpoint().port());
      } else if (!isElsewhere(attempt)) {
        failed
            .computeIfAbsent(
                new Way(c.from(), c.to(), explained(attempt)), way -> new ArrayList<>())
            .add(new Port(c.portEndpoint().port(), c.what()));
      }
    }
    Map<Failure, List<String>> failures = new LinkedHashMap<>();
    failed.forEach((way, ports) ->
        failures
            .computeIfAbsent(new Failure(way.to(), way.result(), ports), f -> new ArrayList<>())
            .add(way.from()));
    failures.forEach((failure, from) -> report(failure, from, conditions, findings));
    failures.keySet().forEach(failure -> passed.remove(failure.to()));
    passed.forEach((to, ports) ->
        new HostCheck(findings, to, NetworkChecklist.CONNECTION)
            .pass("TCP " + joined(ports) + " from all hosts that will connect"));
  }

  private static void report(
      Failure failure, List<String> from, NodeConditions conditions, Findings findings) {
    String peers = String.join(", ", from);
    List<Integer> numbers = failure.ports().stream().map(Port::number).toList();
    List<String> named =
        failure.ports().stream().map(port -> port.what() + " " + port.number()).toList();
    Condition condition = conditions.byHost().get(failure.to());
    String seen = String.join(", ", named) + " from " + peers + ": " + failure.result().why();
    if (failure.result().error() == SystemError.UNRESOLVED) {
      String next = "Add the name to DNS, or to /etc/hosts on " + peers + ".";
      findings.add(
          Finding.error(
              failure.to(),
              NetworkChecklist.CONNECTION,
              seen,
              "no connection could be tried",
              next));
      return;
    }
    String allow =
        "Allow TCP "
            + joined(numbers)
            + " on "
            + failure.to()
            + " from "
            + peers
            + firewalls(condition);
    if (condition != null && !condition.firewalls().contains("firewalld")) {
      // Whatever baseline.firewall says, install changes only firewalld.
      findings.add(
          Finding.error(
              failure.to(),
              NetworkChecklist.CONNECTION,
              seen,
              meaning(failure.result()),
              allow + "."));
      return;
    }
    new HostCheck(findings, failure.to(), NetworkChecklist.CONNECTION)
        .error(
            seen,
            meaning(failure.result()),
            allow
                + ", or set baseline.firewall: open if firewalld runs there, with your clients' networks in baseline.clients.");
  }

  private static String joined(Collection<Integer> ports) {
    return String.join(", ", ports.stream().map(String::valueOf).toList());
  }

  /**
   * Checks whether the attempt was impossible because the machine does not have the address, which
   * is a separate finding.
   */
  private static boolean isElsewhere(ConnectionAttempt attempt) {
    return attempt.listener().error() == SystemError.FOREIGN_ADDRESS;
  }

  private static EndpointResult explained(ConnectionAttempt attempt) {
    EndpointResult result = attempt.result();
    return result.error() == SystemError.REFUSED && !attempt.listener().isOpen()
        ? new EndpointResult(
            result.error(),
            result.why()
                + ", and no test listener could be opened there: "
                + attempt.listener().why())
        : result;
  }

  private static String meaning(EndpointResult result) {
    if (result.error() == SystemError.REFUSED) {
      return "connections are refused, although the agent tried to listen on the port";
    }
    if (result.error() == SystemError.NO_ROUTE) {
      return "a firewall rejects the connection, or there is no route to that network";
    }
    return "a firewall drops the packets, or there is no route between the hosts";
  }

  private static String firewalls(@org.jspecify.annotations.Nullable Condition condition) {
    return condition == null || condition.firewalls().isEmpty()
        ? ""
        : " (detected firewall: " + String.join(", ", condition.firewalls()) + ")";
  }
}
