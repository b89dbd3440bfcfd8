package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.EnabledUnit;
import io.groundwork.agent.resource.FoundRecord;
import io.groundwork.agent.resource.FoundRecord.State;
import io.groundwork.agent.resource.FoundState;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import java.util.List;
import java.util.stream.Stream;

/** The directories and units on a host, which a reset returns as they were found. */
record FoundResources(List<Resource> installed) {

  Resource record() {
    List<String> paths = all(Directory.class).map(Directory::path).toList();
    return new FoundState(paths, units().toList(), unitFiles());
  }

  /** Returns the operator's services, which a reset does not stop. */
  List<Resource> keptServices(FoundRecord found, boolean isInherited) {
    return installed.stream()
        .filter(FoundResources::isService)
        .filter(each -> keepsRunning(each.unit(), found.state(each.unit()), isInherited))
        .toList();
  }

  private boolean keepsRunning(String unit, State found, boolean isInherited) {
    if (found == State.UNKNOWN && !isInherited) {
      // A unit that is configured by drop-ins, as containerd is, may also come from a package.
      return !unitFiles().contains(unit)
          || all(Directory.class).anyMatch(each -> each.path().endsWith("/" + unit + ".d"));
    }
    return found == State.KEPT || (found.ran() && !unitFiles().contains(unit));
  }

  List<Resource> restoredDirectories(FoundRecord found) {
    return all(Directory.class)
        .filter(each -> found.state(each.path()) == State.CHANGED)
        .<Resource>map(each -> new FoundState.DirectoryRestored(each.path(), each.data()))
        .toList();
  }

  List<Resource> restoredUnits(FoundRecord found) {
    List<String> configured =
        all(Service.class).filter(each -> !each.inputs().isEmpty()).map(Service::unit).toList();
    return units()
        .filter(unit -> found.state(unit) != State.UNKNOWN)
        .filter(unit -> found.state(unit) != State.OWN || !unitFiles().contains(unit))
        .<Resource>map(unit -> new FoundState.UnitRestored(unit, configured.contains(unit)))
        .toList();
  }

  private static boolean isService(Resource each) {
    return each instanceof Service
        || each instanceof EnabledUnit
        || each instanceof Service.ServiceDisabled;
  }

  private Stream<String> units() {
    return installed.stream().filter(FoundResources::isService).map(Resource::unit).distinct();
  }

  private List<String> unitFiles() {
    return all(Unit.class).map(Unit::name).toList();
  }

  private <T> Stream<T> all(Class<T> type) {
    return installed.stream().filter(type::isInstance).map(type::cast);
  }
}
