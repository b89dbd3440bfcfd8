package io.groundwork.controller.component.kafka.adoption;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks that the processes belong to one cluster, by what their files and disks say. */
public record SingleCluster(FormerCluster cluster, AdoptionFindings findings) {
  static final String TWO = "two clusters";
  static final String ONE_CLUSTER = "Give only the machines of one cluster.";

  public void check() {
    for (List<FoundMember> same :
        List.of(cluster.zookeepers(), cluster.brokers(), cluster.controllers())) {
      checkOnePerHost(same);
    }
    findings.endIfRefused();
    requireSame(
        cluster.kafka(), "keep their metadata in", m -> m.isKraft() ? "controllers" : "ZooKeeper");
    requireSame(cluster.kafka(), "have the cluster id", FoundMember::clusterId);
    requireSame(
        cluster.brokers(), "have the chroot", m -> m.isKraft() ? null : "'" + m.chroot() + "'");
    checkIds(cluster.kafka());
    checkIds(cluster.zookeepers());
    checkVersions(cluster.kafka());
    checkVersions(cluster.zookeepers());
  }

  private void checkOnePerHost(List<FoundMember> members) {
    Map<String, FoundMember> byHost = new HashMap<>();
    for (FoundMember member : members) {
      FoundMember other = byHost.putIfAbsent(member.host().name(), member);
      if (other != null) {
        boolean isSame =
            other.clusterId() != null && Objects.equals(other.clusterId(), member.clusterId());
        findings.refuseHosts(
            member.host(),
            isSame ? "two members on one machine" : TWO,
            "%s (%s) and %s (%s) run on the same machine"
                .formatted(
                    other,
                    other.process().configuration().path(),
                    member,
                    member.process().configuration().path()),
            "Groundwork runs one "
                + member.component()
                + " on a machine. Move the other one away, or stop it.");
      }
    }
  }

  private void requireSame(
      List<FoundMember> members, String what, Function<FoundMember, @Nullable String> of) {
    Map<String, String> hosts = hostsBy(members, of);
    if (hosts.size() > 1) {
      findings.refuseHosts(null, TWO, "the members " + what + " " + listed(hosts), ONE_CLUSTER);
    }
  }

  private void checkVersions(List<FoundMember> members) {
    Map<String, String> hosts = hostsBy(members, member -> member.version().text());
    if (hosts.size() > 1) {
      findings.refuse(
          null,
          "different versions",
          members.get(0).product() + " has the version " + listed(hosts),
          "Finish the upgrade, and run adopt again.");
    }
  }

  private static Map<String, String> hostsBy(
      List<FoundMember> members, Function<FoundMember, @Nullable String> of) {
    Map<String, String> hosts = new TreeMap<>();
    for (FoundMember member : members) {
      String value = of.apply(member);
      if (value != null) {
        hosts.merge(value, member.host().name(), (some, more) -> some + ", " + more);
      }
    }
    return hosts;
  }

  private static String listed(Map<String, String> hosts) {
    return hosts.entrySet().stream()
        .map(each -> each.getKey() + " on " + each.getValue())
        .collect(Collectors.joining(", but "));
  }

  private void checkIds(List<FoundMember> members) {
    Map<Integer, FoundMember> byId = new HashMap<>();
    for (FoundMember member : members) {
      FoundMember other = byId.putIfAbsent(member.id(), member);
      if (member.id() < 0) {
        findings.refuse(
            member.host(),
            "member down",
            "the broker has no id yet",
            "Wait until it serves, and run adopt again.");
      } else if (other != null) {
        findings.refuseHosts(
            member.host(),
            TWO,
            member + " has the same id as " + other + " on " + other.host().name(),
            ONE_CLUSTER);
      }
    }
  }
}
