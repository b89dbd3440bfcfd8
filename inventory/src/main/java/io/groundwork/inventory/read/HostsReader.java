package io.groundwork.inventory.read;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.bind.Binder;
import io.groundwork.inventory.bind.UnknownKeys;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.value.AddressSyntax;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the hosts by name. */
final class HostsReader {
  private final Binder binder;
  private final HostReader reader;
  private final ProblemList problems;

  HostsReader(Binder binder, HostReader reader, ProblemList problems) {
    this.binder = binder;
    this.reader = reader;
    this.problems = problems;
  }

  /** Returns the hosts that could be read, in the order of the file. */
  Map<String, Host> read(YamlMap top, List<String> topKeys) {
    YamlMap.Entry entry = top.entry("hosts");
    if (entry == null) {
      if (!UnknownKeys.isMisspelled("hosts", top, topKeys)) {
        reportNoHosts(top.location());
      }
      return Map.of();
    }
    if (entry.value() instanceof YamlList) {
      problems.error(
          entry.keyLocation(),
          "hosts: expected a map with host names as keys, not a list",
          "write NAME: {address: …, roles: […]} for each host, without a - before it");
      return Map.of();
    }
    YamlMap all = binder.asMap(entry.value(), "hosts");
    if (all != null && all.entries().isEmpty()) {
      reportNoHosts(entry.keyLocation());
    }
    return all == null ? Map.of() : read(all);
  }

  private Map<String, Host> read(YamlMap all) {
    Map<String, Host> hosts = new LinkedHashMap<>();
    for (Map.Entry<String, YamlMap.Entry> e : all.entries().entrySet()) {
      String name = e.getKey();
      SourceLocation location = e.getValue().keyLocation();
      YamlMap block = block(name, e.getValue());
      Host host = block == null ? null : reader.read(name, location, block);
      if (host != null) {
        hosts.put(name, host);
      }
    }
    return hosts;
  }

  private @Nullable YamlMap block(String name, YamlMap.Entry entry) {
    YamlNode value = entry.value();
    if (value instanceof UnreadableNode) {
      return null;
    }
    if (ComponentSchemas.HOST_KEYS.contains(name) && !(value instanceof YamlMap)) {
      problems.error(
          entry.keyLocation(),
          name + " is on the same level as the host name",
          "indent it below the host name");
      return null;
    }
    checkName(name, entry.keyLocation());
    if (value instanceof YamlScalar scalar && AddressSyntax.bytes(scalar.text()) != null) {
      problems.error(
          scalar.location(),
          name + ": expected a map, not only an address",
          "write {address: " + scalar.text() + "}");
      return null;
    }
    return binder.asMap(value, name);
  }

  private void reportNoHosts(SourceLocation location) {
    problems.error(
        location,
        "no hosts are defined",
        "add NAME: {address: …, roles: […]}, indented below hosts:");
  }

  private void checkName(String name, SourceLocation location) {
    if (name.equalsIgnoreCase("localhost")) {
      problems.error(
          location,
          "localhost cannot be used as a host name",
          "use a name that is valid on all hosts");
    } else if (AddressSyntax.bytes(name) != null) {
      problems.error(
          location, "expected a host name, not an address", "write NAME: {address: " + name + "}");
    } else if (!AddressSyntax.isHostName(name)) {
      problems.error(
          location,
          "this is not a valid host name",
          "use letters, digits, hyphens and dots, but not only digits");
    }
  }
}
