package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KeptListener;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.zookeeper.FormerMemberSettings;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The processes of all machines.
 *
 * @param all without a ZooKeeper that runs beside brokers which no longer use one
 */
public record FormerCluster(List<FormerHost> hosts, List<FoundMember> all) {

  public static FormerCluster of(List<FormerHost> hosts) {
    List<FoundMember> all =
        hosts.stream()
            .flatMap(host -> host.found().processes().stream().map(p -> new FoundMember(host, p)))
            .toList();
    List<FoundMember> kafka = all.stream().filter(member -> !member.isZooKeeper()).toList();
    boolean needsNoZooKeeper = !kafka.isEmpty() && kafka.stream().allMatch(FoundMember::isKraft);
    return new FormerCluster(hosts, needsNoZooKeeper ? kafka : all);
  }

  /** Returns the brokers, also those that are controllers, too. */
  public List<FoundMember> brokers() {
    return of(Broker.NAME);
  }

  /** Returns the controllers that have a process of their own. */
  public List<FoundMember> controllers() {
    return of(Controllers.NAME);
  }

  public List<FoundMember> zookeepers() {
    return of(ZooKeeper.NAME);
  }

  /** Returns brokers and controllers. */
  List<FoundMember> kafka() {
    return all.stream().filter(member -> !member.isZooKeeper()).toList();
  }

  private List<FoundMember> of(String component) {
    return all.stream().filter(member -> member.component().equals(component)).toList();
  }

  List<FoundMember> on(FormerHost host) {
    return all.stream().filter(member -> member.host().name().equals(host.name())).toList();
  }

  boolean isKraft() {
    return all.stream().anyMatch(FoundMember::isKraft);
  }

  /** Returns the addresses of the voters in a process's file, by id. */
  static SortedMap<Integer, String> voters(FoundMember member) {
    SortedMap<Integer, String> voters = new TreeMap<>();
    for (String voter : member.listeners().entries(Controllers.VOTERS)) {
      String[] parts = voter.split("@", 2);
      if (parts.length == 2 && parts[0].matches("[0-9]{1,9}")) {
        ServiceAddress.parse(parts[1])
            .ifPresent(at -> voters.put(Integer.valueOf(parts[0]), at.host()));
      }
    }
    return voters;
  }

  /**
   * Returns the address of a machine for the inventory. That is the one under which its peers know
   * it, since Groundwork derives their lists of members from it; else the one of the login.
   */
  public String address(FormerHost host) {
    Stream<String> amongPeers = on(host).stream().flatMap(this::amongPeers);
    Stream<String> advertised =
        on(host).stream().filter(m -> m.process().isBroker()).flatMap(FormerCluster::advertised);
    Stream<String> typed = Stream.ofNullable(host.typed().address());
    return Stream.of(amongPeers, advertised, typed, host.facts().addresses().stream())
        .flatMap(addresses -> addresses)
        .filter(address -> !FormerHost.isLoopback(address))
        .findFirst()
        .orElse(host.typed().login());
  }

  private Stream<String> amongPeers(FoundMember member) {
    Stream<Map<Integer, String>> lists =
        member.isZooKeeper()
            ? zookeepers().stream().map(peer -> FormerMemberSettings.of(peer.process()).servers())
            : kafka().stream().map(FormerCluster::voters);
    int id = member.id();
    return lists.flatMap(list -> Stream.ofNullable(list.get(id)));
  }

  private static Stream<String> advertised(FoundMember broker) {
    return broker.listeners().advertised(broker.listeners().betweenBrokers()).stream()
        .map(KeptListener::host)
        .filter(at -> at != null && IpAddresses.isLiteral(at) && broker.host().isAt(at));
  }

  /** Returns the client addresses of the ZooKeeper members, for a query. */
  String ensemble() {
    return zookeepers().stream()
        .map(member -> clientAddress(member).toString())
        .collect(Collectors.joining(","));
  }

  ServiceAddress clientAddress(FoundMember member) {
    FormerMemberSettings settings = FormerMemberSettings.of(member.process());
    return new ServiceAddress(
        settings.properties().getOrDefault("clientPortAddress", address(member.host())),
        settings.clientPort());
  }

  /** Returns the address of the first broker, for a query from its machine. */
  String server() {
    FoundMember first = brokers().get(0);
    return first.listeners().server(address(first.host()));
  }
}
