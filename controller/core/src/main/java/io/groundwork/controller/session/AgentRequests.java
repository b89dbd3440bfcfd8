package io.groundwork.controller.session;

import io.groundwork.agent.wire.ProtocolException.TooLargeException;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;

/** Sends requests that have exactly one reply. */
final class AgentRequests {
  private final String host;
  private final AgentConnection connection;

  AgentRequests(String host, AgentConnection connection) {
    this.host = host;
    this.connection = connection;
  }

  /** Returns the exception for a reply that does not match the request. */
  SessionException damaged(String why) {
    return new SessionException(host, "invalid data from the agent", why, "Report this error.");
  }

  /**
   * Sends a request and waits for its reply.
   *
   * @param millis the longest time to wait, in milliseconds
   * @param what the requested information, for the error message
   * @throws SessionException if no reply arrives in time, or a reply of another type
   */
  <R extends Reply> R send(Request request, Class<R> type, long millis, String what) {
    PendingRequest pendingRequest;
    try {
      pendingRequest = connection.sendRequest(request);
    } catch (TooLargeException e) {
      throw new SessionException(
          host, what + " failed", String.valueOf(e.getMessage()), "Report this error.");
    }
    try {
      Reply reply = connection.awaitReply(pendingRequest, millis);
      if (!type.isInstance(reply)) {
        String why = reply == null ? "no reply within " + millis / 1000 + " s" : "unexpected reply";
        throw new SessionException(
            host, what + " failed", why, "Check the load of the host, then run the command again.");
      }
      return type.cast(reply);
    } finally {
      connection.forget(pendingRequest);
    }
  }
}
