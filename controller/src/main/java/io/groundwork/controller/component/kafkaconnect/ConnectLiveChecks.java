package io.groundwork.controller.component.kafkaconnect;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.plugins.LoadedPlugins;
import io.groundwork.controller.component.kafkaconnect.plugins.PluginChecks;
import io.groundwork.controller.report.StatusLine;
import java.util.List;
import java.util.Map;

/** The checks that ask the workers. */
record ConnectLiveChecks(Workers workers, PluginChecks plugins) implements LiveChecks {

  @Override
  public void checkChanges(
      Map<Resource, Drift> drifted, NodeQueries nodeQueries, Findings findings) {
    plugins.review(nodeQueries, findings);
  }

  @Override
  public void checkValues(NodeQueries nodeQueries, Findings findings) {
    new LoadedPlugins(workers).compare(nodeQueries, findings);
  }

  @Override
  public List<StatusLine> describeUse(NodeQueries nodeQueries) {
    return new LoadedPlugins(workers).lines(nodeQueries);
  }
}
