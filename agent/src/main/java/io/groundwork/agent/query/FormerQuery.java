package io.groundwork.agent.query;

import java.util.List;

/** A question about the files and clients of another installation's processes. */
public sealed interface FormerQuery<A extends Answer> extends NodeQuery<A> {

  /** Finds out which of the paths exist. */
  record Paths(List<String> paths, int timeoutMillis)
      implements FormerQuery<HostAnswer.Paths>, ReadOnly<HostAnswer.Paths> {}

  /** Reads a part of a jar. Returns its bytes in Base64; none at the end of the file. */
  record Jar(String path, long offset, int timeoutMillis)
      implements FormerQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Finds the machines that are connected to a port of this node. Returns their addresses, one on
   * each line.
   */
  record Clients(int port, int timeoutMillis)
      implements FormerQuery<Answer.Text>, ReadOnly<Answer.Text> {}
}
