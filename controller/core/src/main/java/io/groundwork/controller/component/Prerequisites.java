package io.groundwork.controller.component;

import io.groundwork.agent.resource.EnabledUnit;
import io.groundwork.agent.resource.KernelModule;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a host's system must provide or allow for a component.
 *
 * @param packages from the host's repositories and those of baseline
 * @param units must not be masked
 * @param modules of the kernel, which no rule may forbid
 */
public record Prerequisites(List<Wanted> packages, List<String> units, List<String> modules) {
  public static Prerequisites ofUnits(String... units) {
    return new Prerequisites(List.of(), List.of(units), List.of());
  }

  /** Returns what these resources need. */
  public static Prerequisites of(List<Resource> resources) {
    List<Wanted> packages = new ArrayList<>();
    List<String> units = new ArrayList<>();
    List<String> modules = new ArrayList<>();
    for (Resource resource : resources) {
      if (resource instanceof Packages some) {
        packages.addAll(some.wanted());
      } else if (resource instanceof Service service) {
        units.add(service.unit());
      } else if (resource instanceof EnabledUnit enabled) {
        units.add(enabled.unit());
      } else if (resource instanceof KernelModule module) {
        modules.add(module.name());
      }
    }
    return new Prerequisites(packages, units, modules);
  }

  public Prerequisites and(Prerequisites other) {
    return new Prerequisites(
        union(packages, other.packages), union(units, other.units), union(modules, other.modules));
  }

  private static <T> List<T> union(List<T> some, List<T> others) {
    return Stream.concat(some.stream(), others.stream()).distinct().toList();
  }
}
