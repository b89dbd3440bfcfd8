package io.groundwork.agent.query;

import java.util.List;

/**
 * Lets a release of Kafka load plug-ins of Kafka Connect, in a process of its own. Answered with
 * {@link Answer.Tree}, or with {@link Answer.Text} if something is not installed yet.
 *
 * @param user runs the process, because it executes the plug-ins' code
 * @param javaHome the directory of the JDK
 * @param kafkaHome the directory of the release
 * @param plugins the directory of each plug-in
 */
public record PluginScan(
    String user, String javaHome, String kafkaHome, List<String> plugins, int timeoutMillis)
    implements NodeQuery, NodeQuery.ReadOnly {
  /** The key of what Kafka's tool has printed and logged, without the lines of stack traces. */
  public static final String LISTING = "listing";

  /** The key of the classes that the release itself brings, one in each line. */
  public static final String BUILT_IN = "built-in";

  public PluginScan {
    plugins = List.copyOf(plugins);
  }
}
