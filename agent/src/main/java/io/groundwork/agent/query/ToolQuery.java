package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Controls the client tool of a session. A session runs at most one. */
public sealed interface ToolQuery<A extends Answer> extends NodeQuery<A> {
  /** The path at which the tool finds the properties of its login. */
  String PROPERTIES = "/dev/fd/3";

  @Override
  default int timeoutMillis() {
    return 30_000;
  }

  /**
   * How the tool logs in.
   *
   * @param properties of a client. Each {@code .location} names one of the files, or a node's path
   * @param files their texts by name
   * @param keptListener adds the broker's own login at this listener; see {@link MemberLogin}
   */
  record Login(
      Map<String, String> properties, Map<String, String> files, @Nullable String keptListener) {
    @Override
    public String toString() {
      return "the login of a tool";
    }
  }

  /**
   * Starts the tool, and returns its process id.
   *
   * @param cache a directory of root's in which programs may run, for its temporary files
   */
  record Start(List<String> argv, String javaHome, String cache, Login login)
      implements ToolQuery<Answer.Numeric> {
    @Override
    public boolean needsProbe() {
      return login.keptListener() != null;
    }
  }

  /** Adds to its input, or ends it if there are no bytes. Returns how many were taken. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Write(byte[] bytes) implements ToolQuery<Answer.Numeric> {
    /** The answer waits until the tool reads. */
    @Override
    public int timeoutMillis() {
      return Integer.MAX_VALUE;
    }
  }

  /** Waits some seconds for its next output. */
  record Read() implements ToolQuery<ToolAnswer.Output> {}

  /** Sends it SIGINT, and returns its process id. */
  record Interrupt() implements ToolQuery<Answer.Numeric> {}

  /** Finds the broker's own login at a listener. Only the agent asks, so it stays on the node. */
  record KeptLogin(String listener) implements ToolQuery<ToolAnswer.Credentials>, Probed {}
}
