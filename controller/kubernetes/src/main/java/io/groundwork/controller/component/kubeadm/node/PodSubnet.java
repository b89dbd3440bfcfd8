package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.AddressSyntax;
import io.groundwork.inventory.value.Cidr;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Determines the part of the pod network that belongs to a node, if routes connect the nodes. */
public final class PodSubnet {
  /** The length of the prefix that Kubernetes uses for the pods of a node. */
  public static final int USUAL_PREFIX = 24;

  /** Length in bytes of an IPv4 address. */
  private static final int IPV4 = 4;

  private static final int SIXTEEN_BITS = 16;

  private PodSubnet() {}

  /** Returns the nodes whose network overlaps that of another one, by name, in the same order. */
  public static Map<String, Host> overlapping(KubernetesClusterSettings cluster, List<Host> nodes) {
    List<Map.Entry<String, Cidr>> networks = new ArrayList<>();
    Map<String, Host> found = new LinkedHashMap<>();
    for (Host host : nodes) {
      Cidr pods = of(cluster, host);
      if (pods != null) {
        networks.add(Map.entry(host.name(), pods));
        found.put(host.name(), host);
      }
    }
    // Two networks overlap only if one contains the other, so they are neighbours when sorted.
    networks.sort(
        Map.Entry.comparingByValue(
            Comparator.comparing(
                    (Cidr each) -> AddressSyntax.bytes(each.firstAddress()),
                    Arrays::compareUnsigned)
                .thenComparingInt(Cidr::prefix)));
    Set<String> names = new HashSet<>();
    Map.Entry<String, Cidr> outer = null;
    for (Map.Entry<String, Cidr> network : networks) {
      if (outer != null && outer.getValue().overlaps(network.getValue())) {
        names.addAll(List.of(outer.getKey(), network.getKey()));
      } else {
        outer = network;
      }
    }
    found.keySet().retainAll(names);
    return found;
  }

  /**
   * Returns the network that the inventory sets. Otherwise it follows from the address of the node,
   * so that it never changes: 10.244.11.0/24 for 10.77.0.11.
   *
   * @return null if the inventory must set it
   */
  public static @Nullable Cidr of(KubernetesClusterSettings cluster, Host host) {
    Cidr given = KubeNode.settings(host).pods();
    byte[] address = AddressSyntax.bytes(host.address());
    byte[] network = AddressSyntax.bytes(cluster.podNetwork().firstAddress());
    if (given != null
        || address == null
        || network == null
        || address.length != IPV4
        || network.length != IPV4
        || cluster.podNetwork().prefix() != SIXTEEN_BITS) {
      return given;
    }
    return Cidr.parse(
        "%d.%d.%d.0/24"
            .formatted(
                Byte.toUnsignedInt(network[0]),
                Byte.toUnsignedInt(network[1]),
                Byte.toUnsignedInt(address[IPV4 - 1])));
  }
}
