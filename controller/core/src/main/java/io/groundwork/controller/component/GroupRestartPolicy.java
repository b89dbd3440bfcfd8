package io.groundwork.controller.component;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defines which members of a cluster may restart together. The inventory proposes the groups, and
 * the running cluster must confirm each of them. All arguments are host names of members.
 */
public interface GroupRestartPolicy {

  /** Returns the group that the inventory gives a member, for display: {@code rack a}. */
  String groupOf(String host);

  /**
   * Returns why the cluster cannot do without these two or more members at once; null if it can.
   * What cannot be read is a reason, too.
   */
  @Nullable String obstacle(Set<String> hosts, NodeQueries nodeQueries);

  /** Returns the gates that must pass right before members without an obstacle stop together. */
  List<Gate> stopGates(Set<String> hosts);
}
