package io.groundwork.controller.component;

import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Optional;

/**
 * A component whose settings decide who can reach a service, or what a client may do. Only {@code
 * install --go-back} lowers its encryption, or lets an older inventory open what a newer one has
 * closed.
 */
public interface AccessControl extends Component {
  /**
   * Returns what the settings of a host admit. The hosts record that for the last inventory, so
   * that it is also known of a host that has lost its system.
   *
   * @param host has the component
   */
  default List<Admission> admissions(Host host) {
    return List.of();
  }

  /** Returns the rights that a plan adds to those in a running cluster, one clause for each. */
  default List<String> grantedRights(PlanContext planContext, List<Planned> plan) {
    return List.of();
  }

  /** Says how the inventory lowers the encryption that members were started with, if it does. */
  default Optional<Issue> loweredEncryption(PlanContext planContext) {
    return Optional.empty();
  }
}
