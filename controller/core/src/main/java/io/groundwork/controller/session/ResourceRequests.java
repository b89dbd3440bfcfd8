package io.groundwork.controller.session;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends lists of resources to the agent. A list that does not fit into one frame is split in
 * halves.
 */
final class ResourceRequests {
  private final String host;
  private final AgentConnection connection;
  private final long observeMillis;
  private volatile boolean finishing;

  /**
   * @param observeMillis the longest time that observing may take in total, in milliseconds
   */
  ResourceRequests(String host, AgentConnection connection, long observeMillis) {
    this.host = host;
    this.connection = connection;
    this.observeMillis = observeMillis;
  }

  void finish() {
    finishing = true;
  }

  /** Observes the resources. All requests are sent before the first reply is read. */
  List<Session.Observation> observe(List<Resource> resources) {
    List<PendingRequest> pendingRequests = new ArrayList<>();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(observeMillis);
    try {
      sendToObserve(resources, pendingRequests);
      List<Session.Observation> observations = new ArrayList<>(resources.size());
      for (PendingRequest each : pendingRequests) {
        collect(each, deadline, resources.size(), observations);
      }
      if (observations.size() != resources.size()) {
        throw damaged(observations.size() + " observations for " + resources.size() + " resources");
      }
      return observations;
    } finally {
      pendingRequests.forEach(connection::forget);
    }
  }

  private void sendToObserve(List<Resource> resources, List<PendingRequest> pendingRequests) {
    try {
      pendingRequests.add(connection.sendRequest(new Request.Observe(resources)));
    } catch (TooLargeException e) {
      requireSeveral(resources, e);
      int half = resources.size() / 2;
      sendToObserve(resources.subList(0, half), pendingRequests);
      sendToObserve(resources.subList(half, resources.size()), pendingRequests);
    }
  }

  private void collect(
      PendingRequest pendingRequest, long deadline, int most, List<Session.Observation> to) {
    for (Reply next = await(pendingRequest, deadline);
        !(next instanceof Reply.Done);
        next = await(pendingRequest, deadline)) {
      if (!(next instanceof Reply.Observed)) {
        throw damaged("unexpected reply");
      }
      List<Reply.Observation> seen = ((Reply.Observed) next).observations();
      if (seen.size() > most - to.size()) {
        throw damaged("more observations than the " + most + " requested");
      }
      for (Reply.Observation each : seen) {
        to.add(new Session.Observation(each.drift(), each.millis(), orNull(each.error())));
      }
    }
  }

  void apply(List<Resource> resources, Session.ResourceListener resourceListener) {
    apply(resources, 0, resourceListener);
  }

  /** Applies the resources and returns whether all of them are correct now. */
  private boolean apply(
      List<Resource> resources, int first, Session.ResourceListener resourceListener) {
    if (resources.isEmpty() || (finishing && !resources.get(0).isRecovery())) {
      return resources.isEmpty();
    }
    PendingRequest pendingRequest;
    try {
      pendingRequest = connection.sendRequest(new Request.Apply(resources));
    } catch (TooLargeException e) {
      requireSeveral(resources, e);
      int half = resources.size() / 2;
      return apply(resources.subList(0, half), first, resourceListener)
          && apply(resources.subList(half, resources.size()), first + half, resourceListener);
    }
    try {
      return follow(pendingRequest, first, resources.size(), resourceListener);
    } finally {
      connection.forget(pendingRequest);
    }
  }

  private boolean follow(
      PendingRequest pendingRequest,
      int first,
      int size,
      Session.ResourceListener resourceListener) {
    int right = 0;
    for (Reply next = await(pendingRequest);
        !(next instanceof Reply.Done);
        next = await(pendingRequest)) {
      if (!(next instanceof Reply.Applied)) {
        throw damaged("unexpected reply");
      }
      Reply.Applied applied = (Reply.Applied) next;
      if (applied.index() < 0 || applied.index() >= size) {
        throw damaged("an outcome for an unknown resource");
      }
      @Nullable String error = orNull(applied.error());
      resourceListener.done(first + applied.index(), applied.drift(), applied.millis(), error);
      right += error == null ? 1 : 0;
    }
    return right == size;
  }

  private static @Nullable String orNull(String error) {
    return error.isEmpty() ? null : error;
  }

  /**
   * Waits until the deadline, even if heartbeats arrive: a compromised node could send them
   * forever.
   */
  private Reply await(PendingRequest pendingRequest, long deadline) {
    long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    Reply reply = connection.awaitReply(pendingRequest, Math.max(0, left));
    if (reply == null) {
      throw new SessionException(
          host,
          "comparing with the inventory failed",
          "no reply within " + observeMillis / 1000 + " s",
          "Check the load of the host, then run the command again.");
    }
    return reply;
  }

  /**
   * Waits without a limit, because applying may take long. Heartbeats show whether the agent is
   * alive.
   */
  private Reply await(PendingRequest pendingRequest) {
    Reply reply = null;
    while (reply == null) {
      reply = connection.awaitReply(pendingRequest, Long.MAX_VALUE / 2_000_000);
    }
    return reply;
  }

  private void requireSeveral(List<Resource> resources, TooLargeException e) {
    if (resources.size() == 1) {
      throw new SessionException(
          host,
          resources.get(0).id() + " cannot be sent",
          String.valueOf(e.getMessage()),
          "Reduce its size.");
    }
  }

  private SessionException damaged(String why) {
    return new SessionException(host, "invalid data from the agent", why, "Report this error.");
  }
}
