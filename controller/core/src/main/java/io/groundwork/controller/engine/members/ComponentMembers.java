package io.groundwork.controller.engine.members;

import io.groundwork.controller.component.MemberComponent;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The members of one component in one reading, in the order of the inventory. */
public record ComponentMembers(
    MemberComponent component, Inventory inventory, List<MemberReading> all) {
  public String name() {
    return component.schema().name();
  }

  /** Returns the hosts of the members in the states that pass a test. */
  public List<String> hosts(Predicate<MemberState> states) {
    return all.stream().filter(each -> states.test(each.state())).map(MemberReading::host).toList();
  }

  public List<MemberReading> down() {
    return all.stream().filter(each -> each.state().isDown()).toList();
  }

  /** Returns the members that vote; none if the component has no quorum. */
  ComponentMembers voters() {
    Set<String> hosts =
        component.voters(inventory).stream().map(Host::name).collect(Collectors.toSet());
    return new ComponentMembers(
        component, inventory, all.stream().filter(each -> hosts.contains(each.host())).toList());
  }

  /** Checks whether a member on another host can do the work, or none is needed. */
  public boolean hasMemberBesides(Collection<String> hosts) {
    return component.isDispensable() || !hosts.containsAll(hosts(MemberState::isReadable));
  }

  /** Checks whether it can serve without these hosts, and without those that cannot be read. */
  public boolean canSpare(Collection<String> hosts) {
    Set<String> readable = Set.copyOf(hosts(MemberState::isReadable));
    return component.servesWith(
        inventory, host -> readable.contains(host.name()) && !hosts.contains(host.name()));
  }
}
