package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the server list that the ensemble itself uses. Clients can read it from ZooKeeper 3.5 on.
 */
final class DynamicConfig {
  private static final String CONFIG = "/zookeeper/config";
  private static final int ZNODE_MILLIS = 8000;

  private DynamicConfig() {}

  /** Queries these members for the list, which is empty if they keep none. */
  static QueryResult<String> ask(Ensemble ensemble, NodeQueries nodeQueries) {
    String endpoints =
        String.join(",", ensemble.reachable().stream().map(Member::endpoint).toList());
    NodeQuery.ZkTree query = new NodeQuery.ZkTree(endpoints, List.of(CONFIG), 0, ZNODE_MILLIS);
    return nodeQueries
        .ask(ensemble.queryHost(), query)
        .map(znodes -> znodes.byPath().getOrDefault(CONFIG, ""));
  }

  /**
   * Parses the lines of ZooKeeper's own server list: {@code
   * server.1=10.0.0.1:2888:3888:participant}.
   */
  static final class ServerLines {
    private static final Pattern SERVER =
        Pattern.compile("(?m)^server\\.(\\d{1,3})=(?:\\[([^\\]]+)\\]|([^:\\s]+)):\\d+:\\d+.*$");

    private ServerLines() {}

    /** Returns the ids by address, as written in the list. */
    static Map<String, Integer> ids(String list) {
      Map<String, Integer> ids = new HashMap<>();
      Matcher server = SERVER.matcher(list);
      while (server.find()) {
        String address = server.group(2) == null ? server.group(3) : server.group(2);
        ids.put(address, Integer.valueOf(server.group(1)));
      }
      return ids;
    }
  }
}
