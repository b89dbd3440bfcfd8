package io.groundwork.agent.query;

import java.util.List;

/**
 * Lets a release of Kafka load plug-ins of Kafka Connect, in a process of its own.
 *
 * @param user runs the process, because it executes the plug-ins' code
 * @param javaHome the directory of the JDK
 * @param kafkaHome the directory of the release
 * @param plugins the directory of each plug-in
 */
public record PluginScan(
    String user, String javaHome, String kafkaHome, List<String> plugins, int timeoutMillis)
    implements NodeQuery<HostAnswer.Plugins>, NodeQuery.ReadOnly<HostAnswer.Plugins> {

  public PluginScan {
    plugins = List.copyOf(plugins);
  }
}
