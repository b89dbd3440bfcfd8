package io.groundwork.controller.engine.facts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.service.ClusterRecord;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MachineCopy.OriginalState;
import io.groundwork.inventory.Host;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes cloned machines by their {@link ClusterRecord}. The machine id plays no part, because
 * a clone may have kept or renewed it.
 *
 * <p>A machine whose record has another address than the inventory is a copy if a second machine
 * has the same record. Without that proof, it is one if it was installed under another name, with
 * ids that are not this host's, and that host shows no other record. So a member with a new address
 * is no copy, and neither are hosts that have swapped their names or addresses.
 */
public record MachineCopies(RunContext context, PlanContext hosts) {

  /** Returns those among the hosts that were reached. */
  List<MachineCopy> all() {
    return listed().flatMap(host -> of(host).stream()).toList();
  }

  public Optional<MachineCopy> of(Host host) {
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
    if (others.stream().anyMatch(other -> other.facts.addresses().equals(own.facts.addresses()))) {
      // SSH has reached one machine twice, which the review reports.
      return Optional.empty();
    }
    return others.stream()
        .filter(other -> other.isAtRecordedAddress() || (other.keepsName() && !own.keepsName()))
        .findFirst()
        .map(original -> ofAnswering(own, original.host))
        .or(() -> withoutProof(own));
  }

  private MachineCopy ofAnswering(Identity own, Host original) {
    boolean hasData = new MissingData(context, hosts).on(original).isEmpty();
    return copy(own, original.name(), hasData ? OriginalState.INTACT : OriginalState.WITHOUT_DATA);
  }

  private Optional<MachineCopy> withoutProof(Identity own) {
    Map<String, String> expected = expectedIds(own.host);
    if (own.keepsName()
        || !own.record.name().equals(hosts.inventory().cluster())
        || own.hasAnyOf(expected)
        || hosts.inventory().hosts().size() == 1) {
      return Optional.empty();
    }
    Host original =
        Optional.ofNullable(own.installedAs())
            .map(hosts.inventory().hosts()::get)
            .or(() -> listed().filter(h -> h.address().equals(own.record.address())).findFirst())
            .orElse(null);
    if (original == null) {
      // Without ids of its own, the host may have got a new name together with its address.
      String name = Objects.requireNonNullElse(own.installedAs(), own.record.address());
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
        && !own.has(own.record.address());
  }

  /** Returns the ids that the inventory gives a host, or else the records of the other hosts. */
  private Map<String, String> expectedIds(Host host) {
    Map<String, String> ids = new TreeMap<>();
    recordOfOthers(host).find(hosts.inventory(), host).ifPresent(h -> ids.putAll(ids(h.marks())));
    PlanContext blank = new PlanContext(hosts.inventory(), Map.of(), Map.of(), Set.of(host.name()));
    for (String role : host.roles()) {
      if (context.runInputs().components().get(role) instanceof ClusteredComponent member) {
        Optional.ofNullable(member.memberId(blank, host))
            .ifPresent(id -> ids.put(role, id.toString()));
      }
    }
    return ids;
  }

  private InstalledHosts recordOfOthers(Host host) {
    Map<String, Facts> others = new HashMap<>(hosts.facts());
    others.remove(host.name());
    return InstalledHosts.join(hosts.inventory(), others);
  }

  private MachineCopy copy(Identity own, String original, OriginalState state) {
    InstalledHosts all = recordOfOthers(own.host);
    return new MachineCopy(
        own.host.name(),
        own.facts,
        InstalledHost.blank(original, own.record.address()).withMarks(own.record.marks()),
        ids(own.record.marks()),
        state,
        all.serial() > 0 && all.find(hosts.inventory(), own.host).isEmpty());
  }

  private Stream<Host> listed() {
    return hosts.inventory().hosts().values().stream();
  }

  /** Returns null for a machine that is no member with an id, and so has none to duplicate. */
  private @Nullable Identity identity(Host host) {
    Facts facts = hosts.facts().getOrDefault(host.name(), Facts.NONE);
    ClusterRecord record = ClusterRecord.of(facts);
    return record == null || record.format().isNewer() || ids(record.marks()).isEmpty()
        ? null
        : new Identity(host, facts, record);
  }

  private static Map<String, String> ids(Map<String, List<String>> marks) {
    String suffix = "." + ClusterRecord.ID;
    Map<String, String> ids = new TreeMap<>();
    marks.forEach(
        (key, values) -> {
          if (key.endsWith(suffix)) {
            ids.put(key.substring(0, key.length() - suffix.length()), String.join(",", values));
          }
        });
    return ids;
  }

  /** What the machine of a listed host has recorded about itself. */
  private record Identity(Host host, Facts facts, ClusterRecord record) {
    /** Returns null if only a release before 1.3.0 has installed it. */
    @Nullable String installedAs() {
      return Stream.ofNullable(InstalledHosts.of(facts))
          .flatMap(all -> all.hosts().stream())
          .filter(each -> each.address().equals(record.address()))
          .filter(each -> hasAnyOf(ids(each.marks())))
          .map(InstalledHost::name)
          .findFirst()
          .orElse(null);
    }

    boolean keepsName() {
      return host.name().equals(installedAs());
    }

    boolean isAtRecordedAddress() {
      return record.address().isEmpty() || record.address().equals(host.address());
    }

    boolean has(String address) {
      return IpAddresses.isLiteral(address)
          && facts.addresses().stream().anyMatch(own -> IpAddresses.isSameAddress(own, address));
    }

    boolean hasAnyOf(Map<String, String> ids) {
      return !Collections.disjoint(ids(record.marks()).entrySet(), ids.entrySet());
    }

    /** The other one may have got a new address since the copy was made. */
    boolean isSameMember(Identity other) {
      return hasAnyOf(ids(other.record.marks()))
          && record.name().equals(other.record.name())
          && (record.address().equals(other.record.address())
              || other.host.name().equals(installedAs()));
    }
  }
}
