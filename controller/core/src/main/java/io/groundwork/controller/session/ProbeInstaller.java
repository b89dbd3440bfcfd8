package io.groundwork.controller.session;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.wire.Request;
import java.util.List;
import java.util.function.LongSupplier;

/** Uploads the probe to the node before the first query or resource that needs it. */
final class ProbeInstaller {
  private final AgentConnection connection;
  private final Runnable deliver;
  private final LongSupplier size;
  private boolean there;

  /**
   * @param there whether the node already has the probe
   * @param size returns its bytes, and may have to build it for that
   */
  ProbeInstaller(AgentConnection connection, boolean there, Runnable deliver, LongSupplier size) {
    this.connection = connection;
    this.there = there;
    this.deliver = deliver;
    this.size = size;
  }

  synchronized long missingBytes() {
    return there ? 0 : size.getAsLong();
  }

  void requireReady(NodeQuery<?> query) {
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
