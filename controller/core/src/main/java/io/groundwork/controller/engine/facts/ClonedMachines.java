package io.groundwork.controller.engine.facts;

import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledCluster.Membership;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.ClonedMachine.OriginalState;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes cloned machines by their own records. The machine id plays no part, because a clone
 * may have kept or renewed it.
 *
 * <p>A machine whose record has another address than the inventory is a copy if a second machine
 * has the same record. Without that proof, it is one if it was installed under another name, with
 * ids that are not this host's, and that host shows no other record. So a member with a new address
 * is no copy, and neither are hosts that have swapped their names or addresses.
 */
public record ClonedMachines(RunContext context, PlanContext hosts) {

  /** Returns those among the hosts that were reached. */
  List<ClonedMachine> all() {
    return listed().flatMap(host -> of(host).stream()).toList();
  }

  public Optional<ClonedMachine> of(Host host) {
    Identity own = identity(host);
    if (own == null || own.isAtRecordedAddress() || !isAtListedAddressOnly(own)) {
      return Optional.empty();
    }
    List<Identity> others =
        listed()
            .filter(other -> !other.equals(host))
            .map(this::identity)
            .filter(Objects::nonNull)
            .filter(own::isSameMember)
            .toList();
    if (others.stream()
        .anyMatch(
            other -> other.machine.facts().addresses().equals(own.machine.facts().addresses()))) {
      // SSH has reached one machine twice, which the review reports.
      return Optional.empty();
    }
    return others.stream()
        .filter(other -> other.isAtRecordedAddress() || (other.keepsName() && !own.keepsName()))
        .findFirst()
        .map(original -> ofAnswering(own, original.host))
        .or(() -> withoutProof(own));
  }

  private ClonedMachine ofAnswering(Identity own, Host original) {
    boolean hasData = new MissingData(context, hosts).on(original).isEmpty();
    return copy(own, original.name(), hasData ? OriginalState.INTACT : OriginalState.WITHOUT_DATA);
  }

  private Optional<ClonedMachine> withoutProof(Identity own) {
    Map<String, String> expected = expectedIds(own.host);
    if (own.keepsName()
        || !own.machine.belongsTo(hosts.inventory().cluster())
        || own.self.hasAnyOf(expected)
        || hosts.inventory().hosts().size() == 1) {
      return Optional.empty();
    }
    Host original =
        Optional.ofNullable(own.machine.installedAs())
            .map(hosts.inventory().hosts()::get)
            .or(() -> listed().filter(h -> h.address().equals(own.self.address())).findFirst())
            .orElse(null);
    if (original == null) {
      // Without ids of its own, the host may have got a new name together with its address.
      String name = Objects.requireNonNullElse(own.machine.installedAs(), own.self.address());
      return expected.isEmpty()
          ? Optional.empty()
          : Optional.of(copy(own, name, OriginalState.UNLISTED));
    }
    if (!hosts.facts().containsKey(original.name())) {
      return Optional.of(copy(own, original.name(), OriginalState.UNREACHABLE));
    }
    return identity(original) == null
        ? Optional.of(copy(own, original.name(), OriginalState.WITHOUT_DATA))
        : Optional.empty();
  }

  /** A machine without the host's address is not the host; one with both may be the original. */
  private static boolean isAtListedAddressOnly(Identity own) {
    return (own.has(own.host.address()) || !IpAddresses.isLiteral(own.host.address()))
        && !own.has(own.self.address());
  }

  /** Returns the ids that the inventory gives a host, or else the records of the other hosts. */
  private Map<String, String> expectedIds(Host host) {
    Map<String, String> ids = InstalledCluster.of(hosts).without(host).host(host).ids();
    PlanContext blank = new PlanContext(hosts.inventory(), Map.of(), Map.of(), Set.of(host.name()));
    for (String role : host.roles()) {
      if (context.runInputs().components().get(role) instanceof ClusteredComponent member) {
        Optional.ofNullable(member.memberId(blank, host))
            .ifPresent(id -> ids.put(role, id.toString()));
      }
    }
    return ids;
  }

  private ClonedMachine copy(Identity own, String original, OriginalState state) {
    return new ClonedMachine(
        own.host.name(),
        own.machine.facts(),
        InstalledHost.blank(original, own.self.address()).withMarks(own.self.marks()),
        state,
        InstalledCluster.of(hosts).without(own.host).membership(own.host) == Membership.NO_MEMBER);
  }

  private Stream<Host> listed() {
    return hosts.inventory().hosts().values().stream();
  }

  /** Returns null for a machine that is no member with an id, and so has none to duplicate. */
  private @Nullable Identity identity(Host host) {
    InstalledMachine machine = InstalledCluster.of(hosts).machine(host.name());
    return machine.self().ids().isEmpty() ? null : new Identity(host, machine, machine.self());
  }

  /** What the machine of a listed host has recorded about itself. */
  private record Identity(Host host, InstalledMachine machine, InstalledHost self) {
    boolean keepsName() {
      return host.name().equals(machine.installedAs());
    }

    boolean isAtRecordedAddress() {
      return self.address().isEmpty() || self.address().equals(host.address());
    }

    boolean has(String address) {
      return IpAddresses.isLiteral(address)
          && machine.facts().addresses().stream()
              .anyMatch(own -> IpAddresses.isSameAddress(own, address));
    }

    /** The other one may have got a new address since the copy was made. */
    boolean isSameMember(Identity other) {
      return self.hasAnyOf(other.self.ids())
          && machine.cluster().equals(other.machine.cluster())
          && (self.address().equals(other.self.address())
              || other.host.name().equals(machine.installedAs()));
    }
  }
}
