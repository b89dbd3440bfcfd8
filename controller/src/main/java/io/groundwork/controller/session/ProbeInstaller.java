package io.groundwork.controller.session;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.wire.Request;
import java.util.List;

/** Uploads the probe to the node before the first query or resource that needs it. */
final class ProbeInstaller {
  private final AgentConnection connection;
  private final Runnable deliver;
  private boolean there;

  /**
   * @param there whether the node already has the probe
   */
  ProbeInstaller(AgentConnection connection, boolean there, Runnable deliver) {
    this.connection = connection;
    this.there = there;
    this.deliver = deliver;
  }

  void requireReady(NodeQuery query) {
    if (query.needsProbe()) {
      requireThere();
    }
  }

  void requireReady(List<Resource> resources) {
    if (resources.stream().anyMatch(Resource::needsProbe)) {
      requireThere();
    }
  }

  private synchronized void requireThere() {
    if (!there) {
      deliver.run();
      there = true;
    }
  }

  /**
   * Uploads and starts the probe in advance. Errors are ignored here, because the first query will
   * encounter and report them.
   */
  void warm() {
    try {
      requireThere();
      connection.sendOneWay(new Request.StartProbe());
    } catch (SessionException e) {
      System.getLogger(ProbeInstaller.class.getName())
          .log(System.Logger.Level.DEBUG, "the probe could not be started in advance", e);
    }
  }
}
