package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.NodeQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address or name with a port.
 *
 * @param host an IPv6 address is without brackets
 */
public record ServiceAddress(String host, int port) {
  private static final Pattern TEXT = Pattern.compile("\\[?([^\\[\\]]+)\\]?:([0-9]{1,5})");

  /** Parses host:port; empty if the text has another form. */
  public static Optional<ServiceAddress> parse(String text) {
    Matcher parts = TEXT.matcher(text.strip());
    return parts.matches()
        ? Optional.of(new ServiceAddress(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** Checks whether the machine still has this address. A name is assumed to lead to it. */
  public boolean isOn(Facts facts) {
    return !IpAddresses.isLiteral(host)
        || facts.addresses().stream().anyMatch(own -> IpAddresses.isSameAddress(own, host));
  }

  /**
   * Checks whether connections to this former address still arrive once the machine's service
   * listens on another one: only the spelling has changed, or a name replaces an address.
   */
  public boolean leadsTo(ServiceAddress wanted, Facts facts) {
    boolean areLiteral = IpAddresses.isLiteral(host) && IpAddresses.isLiteral(wanted.host);
    return port == wanted.port
        && (areLiteral ? IpAddresses.isSameAddress(host, wanted.host) : isOn(facts));
  }

  /**
   * Connects from a host to the first of a service's addresses that accepts connections.
   *
   * @param addresses at least one
   * @return that address; else the failure at the first one
   */
  public static QueryResult<ServiceAddress> connect(
      List<ServiceAddress> addresses, String from, int millis, NodeQueries nodeQueries) {
    List<QueryResult<ServiceAddress>> failures = new ArrayList<>();
    for (ServiceAddress each : addresses) {
      NodeQuery.Connect query = new NodeQuery.Connect(each.host, each.port, millis);
      QueryResult<ServiceAddress> answer = nodeQueries.ask(from, query).map(connected -> each);
      if (answer.isAnswered()) {
        return answer;
      }
      failures.add(answer);
    }
    return failures.get(0);
  }

  @Override
  public String toString() {
    return IpAddresses.endpoint(host, port);
  }
}
