package io.groundwork.inventory.read;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.tree.UnusualCharacters;
import io.groundwork.inventory.value.AddressSyntax;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Checks that no two hosts have the same name, address or SSH endpoint, and their logins. */
final class HostChecks {
  private final LocatedProblems problems;
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, String> addresses = new HashMap<>();
  private final Map<String, String> endpoints = new HashMap<>();

  HostChecks(LocatedProblems problems) {
    this.problems = problems;
  }

  void check(Collection<Host> hosts) {
    for (Host host : hosts) {
      checkName(host.name());
      checkAddress(host, hosts.size() == 1);
      checkEndpoint(host);
      checkUser(host);
    }
  }

  private void checkName(String name) {
    String first = names.putIfAbsent(name.toLowerCase(Locale.ROOT), name);
    if (first != null) {
      problems.error(
          name + " and " + first + " are the same host name in /etc/hosts" + at(first),
          "use names that differ in more than upper and lower case",
          "hosts",
          name);
    }
  }

  private void checkUser(Host host) {
    String user = host.ssh().user();
    if (user != null && user.codePoints().anyMatch(UnusualCharacters::isUnusual)) {
      problems.error(
          "user is not a valid login name",
          "type it again, without invisible or typographic characters",
          "hosts",
          host.name(),
          "ssh",
          "user");
    }
  }

  private void checkAddress(Host host, boolean alone) {
    String first = addresses.putIfAbsent(plain(host.address()), host.name());
    if (first != null) {
      problems.error(
          "address " + host.address() + " is already used by " + first + at(first, "address"),
          "each host needs its own address",
          "hosts",
          host.name(),
          "address");
    }
    String kind = unusable(host.address());
    if (kind.equals("loopback") && alone) {
      problems.warning(
          "address " + host.address() + " is loopback: only this machine can reach it",
          "use the address that clients connect to",
          "hosts",
          host.name(),
          "address");
    } else if (!kind.isEmpty()) {
      problems.error(
          "address " + host.address() + " is " + kind + ": other hosts cannot reach it",
          "use the address that other hosts and clients connect to",
          "hosts",
          host.name(),
          "address");
    }
  }

  /**
   * Reports hosts with the same SSH endpoint, because they are one machine, unless they are behind
   * different jump hosts.
   */
  private void checkEndpoint(Host host) {
    String sshAddress = host.ssh().address();
    String address = plain(sshAddress == null ? host.address() : sshAddress);
    var bastion = host.ssh().bastion();
    // Uses a StringBuilder, because the first string concatenation with + in a JVM takes
    // milliseconds, which would delay every run.
    StringBuilder words =
        new StringBuilder(address).append(" port ").append(host.ssh().portOrDefault());
    if (bastion != null) {
      words
          .append(" behind ")
          .append(bastion.address())
          .append(':')
          .append(bastion.portOrDefault());
    }
    if (host.ssh().config() != null) {
      words.append(" with ").append(host.ssh().config());
    }
    String endpoint = words.toString();
    String first = endpoints.putIfAbsent(endpoint, host.name());
    if (first != null && !first.equals(addresses.get(plain(host.address())))) {
      problems.error(
          "sshd at " + endpoint + " is already used by " + first + at(first, "ssh"),
          "each host must be a separate machine",
          "hosts",
          host.name(),
          "ssh");
    }
  }

  private String at(String host, String... rest) {
    String[] keys = new String[rest.length + 2];
    keys[0] = "hosts";
    keys[1] = host;
    System.arraycopy(rest, 0, keys, 2, rest.length);
    return " (" + problems.place(keys) + ")";
  }

  /** Normalizes an address, so that ::1 and 0:0:0:0:0:0:0:1 are equal. */
  private static String plain(String address) {
    byte[] bytes = address.indexOf(':') < 0 ? null : AddressSyntax.bytes(address);
    if (bytes == null) {
      return address.toLowerCase(Locale.ROOT);
    }
    try {
      return String.valueOf(InetAddress.getByAddress(bytes).getHostAddress());
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address of " + bytes.length + " bytes", e);
    }
  }

  private static String unusable(String address) {
    byte[] bytes = AddressSyntax.bytes(address);
    if (bytes == null) {
      boolean local = plain(address).equals("localhost") || plain(address).endsWith(".localhost");
      return local ? "loopback" : "";
    }
    if (bytes.length == 4) {
      int first = bytes[0] & 0xff;
      if (first == 127) {
        return "loopback";
      }
      if (first == 0) {
        return "not a host address";
      }
      return first >= 224 ? "a multicast or reserved address" : "";
    }
    return unusable6(bytes);
  }

  private static String unusable6(byte[] bytes) {
    for (int i = 0; i < bytes.length - 1; i++) {
      if (bytes[i] != 0) {
        return (bytes[0] & 0xff) == 0xff ? "a multicast address" : "";
      }
    }
    int last = bytes[bytes.length - 1];
    return last == 1 ? "loopback" : last == 0 ? "not a host address" : "";
  }
}
