package io.groundwork.controller.component;

import io.groundwork.inventory.Host;
import java.util.AbstractList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Names of hosts, sorted and without duplicates. They are sorted only when they are read: the
 * requirements of each host name all other hosts, but validation needs none of these names.
 */
final class HostNames extends AbstractList<String> {
  private final List<String> names;
  private final List<Host> hosts;
  private volatile @Nullable List<String> sorted;

  /** Both lists must not change afterwards. */
  HostNames(List<String> names, List<Host> hosts) {
    this.names = names;
    this.hosts = hosts;
  }

  @Override
  public String get(int index) {
    return sorted().get(index);
  }

  @Override
  public int size() {
    return sorted().size();
  }

  private List<String> sorted() {
    List<String> all = sorted;
    if (all == null) {
      all =
          Stream.concat(names.stream(), hosts.stream().map(Host::name))
              .distinct()
              .sorted()
              .toList();
      sorted = all;
    }
    return all;
  }
}
