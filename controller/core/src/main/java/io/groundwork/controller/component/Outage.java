package io.groundwork.controller.component;

import io.groundwork.inventory.Host;
import java.util.List;

/**
 * What a command takes away from hosts, for a while or for good.
 *
 * @param uninstalled the components that are removed from the hosts
 */
public record Outage(Kind kind, List<Host> hosts, List<Component> uninstalled) {
  /** How the hosts are affected. */
  public enum Kind {
    /**
     * The clusters' services stop. Storage stays in service, although users may expect otherwise.
     */
    STOP,
    REBOOT,
    REINSTALL,
    /** The machines are gone already, and the command gives them up. */
    GONE,
    UNINSTALL,
    /** Components are uninstalled, and their data are deleted. */
    DELETION;

    /** Checks whether the machines go down, and come back with their storage. */
    public boolean isTemporary() {
      return this == REBOOT || this == REINSTALL;
    }

    /** Says what a machine does during a temporary outage. */
    public String activity() {
      return this == REBOOT ? "reboots" : "is reinstalled";
    }
  }

  /** Returns an outage in which nothing is uninstalled. */
  public static Outage of(Kind kind, List<Host> hosts) {
    return new Outage(kind, hosts, List.of());
  }

  /** Checks whether the command itself removes something, so that a refusal can prevent it. */
  public boolean removes() {
    return kind == Kind.UNINSTALL || kind == Kind.DELETION;
  }

  /** Checks whether a component is uninstalled from a host. */
  public boolean removes(String component, Host host) {
    return hosts.stream().anyMatch(each -> each.name().equals(host.name()))
        && uninstalled.stream().anyMatch(each -> each.schema().name().equals(component));
  }

  /** Returns the hosts on which the outage concerns a component. */
  public List<Host> hostsOf(String component) {
    return hosts.stream().filter(host -> !removes() || removes(component, host)).toList();
  }
}
