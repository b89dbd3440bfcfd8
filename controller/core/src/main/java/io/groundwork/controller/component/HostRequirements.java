package io.groundwork.controller.component;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.data.FormerDirectories;
import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what a component needs of one of its hosts, as the inventory says. */
public final class HostRequirements {

  private final List<ArchiveSpec> archives = new ArrayList<>();
  private final Map<RequiredPort, Function<PlanContext, PortUse>> ports = new LinkedHashMap<>();
  private final List<DataDirectory> dataDirectories = new ArrayList<>();
  private final Set<FactRequest<?>> requests = new LinkedHashSet<>();
  private final Set<Check> waivers = new LinkedHashSet<>();
  private final Set<Check> fixedChecks = new LinkedHashSet<>();
  private final Map<String, String> properties = new LinkedHashMap<>();
  private final Set<String> names = new LinkedHashSet<>();
  private final List<String> options = new ArrayList<>();
  private final Map<String, Version> programs = new TreeMap<>();
  private final List<TakeoverTarget> takeovers = new ArrayList<>();
  private final Set<String> packages = new LinkedHashSet<>();
  private final Set<String> keyUrls = new LinkedHashSet<>();
  private Supplier<@Nullable HttpProxy> proxy = () -> null;
  private long heapBytes;
  private boolean needsProbe;

  /** Adds a tarball that the host gets. */
  public HostRequirements archive(ArchiveSpec archive) {
    archives.add(archive);
    return this;
  }

  /** Names, for a bundle's list, what a blank host may get with apt, and what with dnf. */
  public HostRequirements packages(List<String> apt, List<String> dnf) {
    apt.forEach(name -> packages.add("apt " + name));
    dnf.forEach(name -> packages.add("dnf " + name));
    return this;
  }

  public Set<String> packages() {
    return packages;
  }

  /** Adds keys of repositories. A bundle collects those that the host would download. */
  public HostRequirements keys(Stream<@Nullable String> keys) {
    keys.filter(key -> key != null && key.startsWith("https://")).forEach(keyUrls::add);
    return this;
  }

  public Set<String> keyUrls() {
    return keyUrls;
  }

  /** Sets the proxy for the archives that the host downloads itself. */
  public HostRequirements proxy(Supplier<@Nullable HttpProxy> ofValidInventory) {
    proxy = ofValidInventory;
    return this;
  }

  /**
   * Adds ports that a firewall on the host must open. The baseline component checks whether there
   * is a firewall, and whether to open it.
   */
  public HostRequirements ports(Collection<RequiredPort> required) {
    return ports(required, planContext -> PortUse.SERVING);
  }

  /** Adds ports that listen only in some states of the cluster. They stay reserved in all. */
  public HostRequirements ports(
      Collection<RequiredPort> required, Function<PlanContext, PortUse> use) {
    required.forEach(port -> ports.put(port, use));
    return this;
  }

  /**
   * Declares directories that hold the component's data, or will hold it. The host records them,
   * and neither a run nor the unit goes on without their data.
   */
  public HostRequirements data(Collection<String> paths, DataDirectory.Kind kind, String unit) {
    for (String path : paths) {
      dataDirectories.add(new DataDirectory(path, kind, unit));
      request(new PathState(path), new FactRequest.DataState(path));
    }
    if (kind == DataDirectory.Kind.MEMBER) {
      inspect(new DataHold(unit).paths())
          .request(new WholeFile(new FormerDirectories(unit).file()));
    }
    if (QuorumLogs.UNITS.contains(unit)) {
      request(new PathState(new QuorumLogs(unit).file()));
    }
    return this;
  }

  /** Adds the heap of a service. */
  public HostRequirements heap(long bytes) {
    heapBytes += bytes;
    return this;
  }

  /** Requests what is at these paths. Planning can look up only what was requested. */
  public HostRequirements inspect(Collection<String> paths) {
    return request(PathState.of(paths));
  }

  public HostRequirements request(FactRequest<?>... more) {
    return request(List.of(more));
  }

  public HostRequirements request(Collection<? extends FactRequest<?>> more) {
    requests.addAll(more);
    return this;
  }

  /** Adds a program that runs or installs containers, for the check of known vulnerabilities. */
  public HostRequirements program(String name, Version version) {
    programs.put(name, version);
    return this;
  }

  public Map<String, Version> programs() {
    return new TreeMap<>(programs);
  }

  /** Adds the properties that the inventory sets for the service. They may contain secrets. */
  public HostRequirements properties(Map<String, String> lines) {
    properties.putAll(lines);
    return options(lines);
  }

  /** Adds settings of the service that may name files on the host, such as its JVM options. */
  public HostRequirements options(Collection<String> texts) {
    options.addAll(texts);
    return this;
  }

  public HostRequirements options(Map<String, String> byName) {
    byName.forEach((name, value) -> options.add(name + "=" + value));
    return this;
  }

  /** Adds other machines that the host must find after a boot; /etc/hosts may have their names. */
  public HostRequirements resolves(Collection<String> namesOrAddresses) {
    namesOrAddresses.stream().filter(each -> each.matches("[a-zA-Z][\\w.-]*")).forEach(names::add);
    return names.isEmpty() ? this : request(FactRequest.FileLines.all(HostsFile.PATH));
  }

  public Set<String> names() {
    return Set.copyOf(names);
  }

  /** Starts the probe early, because read-only gates need it on this host. */
  public HostRequirements probe() {
    needsProbe = true;
    return this;
  }

  /**
   * Adds checks that this host may accept, although not every host with the role may; see {@link
   * AcceptedLimitations}.
   */
  public HostRequirements waivers(Collection<Check> checks) {
    waivers.addAll(checks);
    return this;
  }

  /** Adds preflight checks whose findings install fixes. */
  public HostRequirements fixes(Collection<Check> checks) {
    fixedChecks.addAll(checks);
    return this;
  }

  /** Lets a service take the place of another installation's process, if the host has one. */
  public HostRequirements takeover(TakeoverTarget target) {
    takeovers.add(target);
    return this;
  }

  public List<TakeoverTarget> takeovers() {
    return List.copyOf(takeovers);
  }

  public List<ArchiveSpec> archives() {
    return List.copyOf(archives);
  }

  public @Nullable HttpProxy proxy() {
    return proxy.get();
  }

  /** Returns the reserved ports, whether they listen or not. */
  public List<RequiredPort> ports() {
    return List.copyOf(ports.keySet());
  }

  /** Returns the ports that have one of these uses. */
  public List<RequiredPort> ports(PlanContext planContext, PortUse... uses) {
    return ports.entrySet().stream()
        .filter(each -> List.of(uses).contains(each.getValue().apply(planContext)))
        .map(Map.Entry::getKey)
        .toList();
  }

  public List<String> dataDirectories() {
    return dataDirectories.stream().map(DataDirectory::path).toList();
  }

  /**
   * Returns those that must be writable and have space: all but exports, which may be read-only.
   */
  public List<String> writtenDirectories() {
    return dataDirectories.stream()
        .filter(each -> each.kind() != DataDirectory.Kind.EXPORT)
        .map(DataDirectory::path)
        .toList();
  }

  public List<DataDirectory> declaredData() {
    return List.copyOf(dataDirectories);
  }

  public long heapBytes() {
    return heapBytes;
  }

  public List<FactRequest<?>> requests() {
    return List.copyOf(requests);
  }

  public Map<String, String> properties() {
    return Map.copyOf(properties);
  }

  public NamedPaths namedPaths() {
    return new NamedPaths(List.copyOf(options));
  }

  public boolean needsProbe() {
    return needsProbe;
  }

  public List<Check> waivers() {
    List<Check> all = new ArrayList<>(waivers);
    if (!namedPaths().inputs().isEmpty()) {
      all.add(ProgramChecklist.KEPT_FILES);
    }
    return all;
  }

  /** Returns whether install fixes what the check finds on the host. */
  public boolean isFixed(Check check) {
    return fixedChecks.contains(check);
  }
}
