package io.groundwork.controller.engine;

import io.groundwork.inventory.Host;
import java.util.List;

/** An ordered list of plays. */
public record Playbook(List<Play> plays) {
  public Playbook {
    plays = List.copyOf(plays);
  }

  /**
   * One entry of a playbook: a component and its hosts.
   *
   * @param title the title shown to users
   * @param component the name of the component
   * @param hosts {@code all}, or the role or component that a host must have
   */
  public record Play(String title, String component, String hosts) {

    /** Selects every host that has the component. */
    public static final String ALL = "all";

    /** Checks whether the play includes the host. */
    public boolean covers(Host host) {
      return hosts.equals(ALL) || host.has(hosts) || host.roles().contains(hosts);
    }
  }
}
