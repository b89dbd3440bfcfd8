package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.data.DataDirectory.Kind;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What was installed on one host.
 *
 * @param roles sorted
 * @param marks by {@code COMPONENT.KIND}. The kinds are {@value #ID}, {@value #PORTS}, {@value
 *     #DIRECTORIES}, {@value #KEPT} for the data of a component that was uninstalled, and each of
 *     {@link InstalledValues#listedSettings}. A component with exports or volumes also has {@value
 *     #MACHINE}, the id of the machine that got them, or {@code former} once that system is gone
 */
public record InstalledHost(
    String name, String address, List<String> roles, Map<String, List<String>> marks) {

  public static final String ID = "id";
  public static final String PORTS = "ports";
  public static final String DIRECTORIES = "directories";
  public static final String KEPT = "kept";
  private static final String MACHINE = "machine";

  /** The directories that others use, and that no cluster knows the content of. */
  private static final Set<Kind> STORAGE = Set.of(Kind.EXPORT, Kind.VOLUME, Kind.POD_STORE);

  /** Returns what the inventory would install on a host. */
  public static InstalledHost listed(
      Map<String, Component> components, PlanContext hosts, Host host) {
    Map<String, List<String>> marks = new TreeMap<>();
    String machine = hosts.facts().getOrDefault(host.name(), Facts.NONE).machineId();
    for (Component component : components.values()) {
      String name = component.schema().name();
      if (!host.has(name)) {
        continue;
      }
      HostRequirements needs = component.requirements(hosts.inventory(), host);
      marks.put(key(name, DIRECTORIES), needs.dataDirectories());
      if (!component.schema().isOnEveryHost()) {
        Integer id =
            component instanceof ClusteredComponent member ? member.memberId(hosts, host) : null;
        marks.put(key(name, ID), Stream.ofNullable(id).map(String::valueOf).toList());
        marks.put(
            key(name, PORTS), needs.ports().stream().map(RequiredPort::ports).distinct().toList());
      }
      if (!machine.isEmpty()
          && needs.declaredData().stream().anyMatch(d -> STORAGE.contains(d.kind()))) {
        marks.put(key(name, MACHINE), List.of(machine));
      }
      if (component instanceof InstalledValues values) {
        values
            .listedSettings(host)
            .forEach((setting, value) -> marks.put(key(name, setting), List.of(value)));
      }
    }
    marks.values().removeIf(List::isEmpty);
    return new InstalledHost(
        host.name(), host.address(), host.roles().stream().sorted().toList(), marks);
  }

  /** Returns a host of which nothing is known but its name and address. */
  public static InstalledHost blank(String name, String address) {
    return new InstalledHost(name, address, List.of(), Map.of());
  }

  /** Returns the host with these marks in place of its own of the same keys. */
  public InstalledHost withMarks(Map<String, List<String>> others) {
    Map<String, List<String>> all = new TreeMap<>(marks);
    all.putAll(others);
    return new InstalledHost(name, address, roles, all);
  }

  public boolean isBlank() {
    return roles.isEmpty() && marks.isEmpty();
  }

  /** Checks whether a component is installed. Data that it has left do not count. */
  public boolean has(String component) {
    return roles.contains(component)
        || marks.keySet().stream()
            .anyMatch(key -> component(key).equals(component) && !key.endsWith("." + KEPT));
  }

  /** Returns the values of one kind, such as {@value #DIRECTORIES}. */
  public List<String> values(String component, String kind) {
    return marks.getOrDefault(key(component, kind), List.of());
  }

  /** Returns the data directories of a component, including those that a reset has kept. */
  public List<String> directories(String component) {
    return Stream.of(DIRECTORIES, KEPT)
        .flatMap(kind -> values(component, kind).stream())
        .distinct()
        .toList();
  }

  /** Returns the ids of its members, by component. */
  public Map<String, String> ids() {
    Map<String, String> ids = new TreeMap<>();
    marks.keySet().stream()
        .filter(key -> key.endsWith("." + ID))
        .forEach(key -> ids.put(component(key), String.join(",", values(component(key), ID))));
    return ids;
  }

  public @Nullable Integer id(String component) {
    String id = ids().getOrDefault(component, "");
    return id.matches("[0-9]{1,9}") ? Integer.valueOf(id) : null;
  }

  public boolean hasAnyOf(Map<String, String> ids) {
    return !Collections.disjoint(ids().entrySet(), ids.entrySet());
  }

  /** Returns the host with only its ids, ports and directories. */
  public InstalledHost withoutSettings() {
    Map<String, List<String>> rest = new TreeMap<>(marks);
    rest.keySet().removeIf(key -> isMachine(key) || (isSetting(key) && !key.endsWith("." + ID)));
    return new InstalledHost(name, address, roles, rest);
  }

  /** Checks whether it has exports or volumes. */
  public boolean hasStorage() {
    return marks.keySet().stream().anyMatch(InstalledHost::isMachine);
  }

  /** Returns the host after it has lost the system that got its exports and volumes. */
  InstalledHost reinstalled() {
    Map<String, List<String>> all = new TreeMap<>(marks);
    all.replaceAll((key, values) -> isMachine(key) ? List.of("former") : values);
    return withMarks(all);
  }

  private static boolean isMachine(String key) {
    return key.endsWith("." + MACHINE);
  }

  /** Returns the exports or volumes that were installed before the machine got this system. */
  public List<String> onFormerSystem(String component, String machineId) {
    return values(component, MACHINE).stream().anyMatch(former -> !former.equals(machineId))
        ? values(component, DIRECTORIES)
        : List.of();
  }

  /** Returns a component's id and further settings, by their name in the inventory. */
  public Map<String, String> settings(String component) {
    Map<String, String> settings = new TreeMap<>();
    marks.forEach((key, values) -> {
      if (component(key).equals(component) && isSetting(key)) {
        settings.put(key.substring(component.length() + 1), String.join(", ", values));
      }
    });
    return settings;
  }

  /** Checks whether a mark is one of the {@link #settings}. */
  public static boolean isSetting(String key) {
    return Stream.of(PORTS, DIRECTORIES, KEPT, MACHINE).noneMatch(kind -> key.endsWith("." + kind));
  }

  /** Returns the first TCP port of each range on which its components listen. */
  public Stream<Integer> ports() {
    return marks.entrySet().stream()
        .filter(each -> each.getKey().endsWith("." + PORTS))
        .flatMap(each -> each.getValue().stream())
        .filter(port -> port.matches("[0-9]{1,5}(-[0-9]+)?/tcp"))
        .map(port -> Integer.valueOf(port.split("[-/]", 2)[0]));
  }

  /** Returns the host after these components were installed as the other one has them. */
  public InstalledHost with(InstalledHost other, Set<String> components) {
    InstalledHost rest = without(components, false);
    Set<String> allRoles = new TreeSet<>(rest.roles);
    other.roles.stream().filter(components::contains).forEach(allRoles::add);
    Map<String, List<String>> allMarks = new TreeMap<>(other.marks);
    allMarks.keySet().removeIf(key -> !components.contains(component(key)));
    allMarks.putAll(rest.marks);
    return new InstalledHost(other.name, other.address, List.copyOf(allRoles), allMarks);
  }

  /** Returns the host after these components were uninstalled. */
  public InstalledHost without(Set<String> components, boolean keepsData) {
    Map<String, List<String>> rest = new TreeMap<>();
    marks.forEach((key, values) -> {
      if (!components.contains(component(key))) {
        rest.put(key, values);
      } else if (keepsData && (key.endsWith("." + DIRECTORIES) || key.endsWith("." + KEPT))) {
        rest.put(key(component(key), KEPT), values);
      }
    });
    return new InstalledHost(
        name, address, roles.stream().filter(role -> !components.contains(role)).toList(), rest);
  }

  /** Returns its entry below {@code hosts} in an inventory, as far as it is known. */
  public String inventoryLine() {
    List<String> parts = new ArrayList<>(List.of("address: " + address));
    if (!roles.isEmpty()) {
      parts.add("roles: " + roles);
    }
    for (String role : roles) {
      values(role, ID).forEach(id -> parts.add(role + ": {id: " + id + "}"));
    }
    return name + ": {" + String.join(", ", parts) + "}";
  }

  private static String key(String component, String kind) {
    return component + "." + kind;
  }

  private static String component(String key) {
    return key.substring(0, Math.max(0, key.lastIndexOf('.')));
  }
}
