package io.groundwork.controller.component.nfs;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Exports;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A host with exports, in the inventory or installed earlier, as its clients see it. */
public record NfsServer(PlanContext planContext, Host host) {
  /**
   * A mount of one of the server's directories.
   *
   * @param client a host of the inventory
   * @param export the path on the server
   */
  public record ClientMount(String client, String mountPoint, String export, List<String> options) {
    /** Checks whether a kubelet has made the mount. */
    public boolean isOfPod() {
      return mountPoint.contains("/volumes/kubernetes.io~");
    }

    Optional<String> option(String name) {
      return options.stream()
          .filter(each -> each.startsWith(name + "="))
          .map(each -> each.substring(name.length() + 1))
          .findFirst();
    }

    @Override
    public String toString() {
      return isOfPod() ? "a pod on " + client : client + " at " + mountPoint;
    }
  }

  /** Returns the servers that an outage concerns. */
  public static List<NfsServer> in(PlanContext planContext, Outage outage) {
    return outage.hostsOf(NfsHosts.NAME).stream()
        .filter(host -> host.has(NfsHosts.NAME))
        .map(host -> new NfsServer(planContext, host))
        .filter(server -> server.hasExports(outage))
        .toList();
  }

  /** Exports that only the inventory has were never served, or have been reset already. */
  private boolean hasExports(Outage outage) {
    return facts().exists(Exports.PATH)
        || (outage.kind() != Outage.Kind.UNINSTALL && !NfsHosts.exports(host).isEmpty());
  }

  /** Checks whether a client reaches this server under a name or an address. */
  public boolean isCalled(String name) {
    String plain = name.replaceAll("^\\[|]$", "");
    return plain.equals(host.address())
        || facts().addresses().contains(plain)
        || firstLabel(plain).equalsIgnoreCase(firstLabel(host.name()))
        || (!plain.isEmpty() && firstLabel(plain).equalsIgnoreCase(firstLabel(facts().hostname())));
  }

  private static String firstLabel(String name) {
    return name.matches("[0-9.]+") ? name : name.split("\\.", 2)[0];
  }

  /** Returns the mounts on the hosts that take part in the run. */
  public List<ClientMount> mounts() {
    List<ClientMount> mounts = new ArrayList<>();
    planContext
        .facts()
        .forEach((client, facts) -> {
          for (Facts.Mount mount : facts.mounts()) {
            int colon = mount.source().indexOf(":/");
            if (mount.type().startsWith("nfs")
                && colon > 0
                && (isCalled(mount.source().substring(0, colon))
                    || facts().addresses().stream()
                        .anyMatch(each -> mount.options().contains("addr=" + each)))) {
              mounts.add(
                  new ClientMount(
                      client, mount.path(), mount.source().substring(colon + 1), mount.options()));
            }
          }
        });
    return mounts;
  }

  private Facts facts() {
    return planContext.facts().getOrDefault(host.name(), Facts.NONE);
  }
}
