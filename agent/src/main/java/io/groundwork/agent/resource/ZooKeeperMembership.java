package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ServerList;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The members of a ZooKeeper ensemble with dynamic reconfiguration. The current list is read from
 * the files that the local member maintains while it runs. It is changed through this member, one
 * member at a time, while all members serve.
 *
 * @param config the configuration file of the running member, which ZooKeeper rewrites
 * @param members in the format of ZooKeeper: {@code server.1=10.0.0.1:2888:3888:participant;2181}
 * @param port client port of the local member
 * @param secret path of the file with the secret of the super user
 */
public record ZooKeeperMembership(String config, List<String> members, int port, String secret)
    implements Resource {
  private static final String NAMED = "dynamicConfigFile=";
  private static final String VERSION = "\\.dynamic\\.[0-9a-f]{1,16}";
  private static final int MOST = 1 << 16;

  /** Enough for two elections, which take a few seconds each. */
  private static final int RECONFIG_MILLIS = 60_000;

  public ZooKeeperMembership {
    members = List.copyOf(members);
  }

  @Override
  public String id() {
    return "ensemble list";
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    String wanted = ServerList.of(String.join("\n", members)).format();
    return new Drift.Collector().compare("members", running(node), wanted).drift();
  }

  /**
   * Returns the current members; empty if the member does not run, or has not received the list
   * from a leader yet.
   */
  private String running(NodeView node) throws IOException {
    // The ZooKeeper user can write this file, and root reads the file that it refers to. So accept
    // only names that ZooKeeper itself creates. They end with the version of the list; the initial
    // file has none.
    Pattern named = Pattern.compile(NAMED + "(" + Pattern.quote(config) + VERSION + ")");
    for (String line : node.textIfFile(config, MOST).split("\n", -1)) {
      Matcher current = named.matcher(line);
      if (current.matches()) {
        return ServerList.of(node.textIfFile(current.group(1), MOST)).format();
      }
    }
    return "";
  }

  @Override
  public boolean needsProbe() {
    return true;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String unused =
        node.change(new NodeQuery.ZkMembers("127.0.0.1:" + port, members, secret, RECONFIG_MILLIS));
  }
}
