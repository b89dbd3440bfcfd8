package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Starts members during a rebuild without checking that they have their data. The rebuild has run
 * stricter checks before, and the user has given up by name what would be lost.
 */
record RebuildRestartPolicy(RollingRestartPolicy rollingRestartPolicy)
    implements RollingRestartPolicy {

  @Override
  public List<String> restartOrder(List<String> hosts, NodeQueries nodeQueries) {
    return rollingRestartPolicy.restartOrder(hosts, nodeQueries);
  }

  @Override
  public List<Step> stepsBetweenRestarts(String host) {
    return rollingRestartPolicy.stepsBetweenRestarts(host);
  }

  @Override
  public List<Gate> stopGates(String host) {
    return rollingRestartPolicy.stopGates(host);
  }

  @Override
  public List<Gate> startGates(String host) {
    return rollingRestartPolicy.rebuildGates(host);
  }

  @Override
  public Optional<Step> throttleCopies(RunControl run, Set<String> hosts) {
    return rollingRestartPolicy.throttleCopies(run, hosts);
  }

  @Override
  public boolean needsAllHosts() {
    return rollingRestartPolicy.needsAllHosts();
  }

  @Override
  public List<Finding> availabilityRisks(List<String> hosts, NodeQueries nodeQueries) {
    return rollingRestartPolicy.availabilityRisks(hosts, nodeQueries);
  }
}
