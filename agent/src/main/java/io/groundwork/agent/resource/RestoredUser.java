package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.AccountIds;
import io.groundwork.agent.resource.system.AccountIds.Table;
import io.groundwork.agent.resource.system.AccountTools;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/**
 * A {@link User} and its group with the ids that they had before the machine was reinstalled. An
 * account of the new system that has one of these ids gets another, so no data changes its owner.
 */
public record RestoredUser(String name, String group, String home, int uid, int gid)
    implements Resource {
  @Override
  public String id() {
    return "ids of " + name;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return new Drift.Collector()
        .compare("gid", describe(node, Table.GROUP, group, gid), String.valueOf(gid))
        .compare("uid", describe(node, Table.USER, name, uid), String.valueOf(uid))
        .drift();
  }

  private static String describe(NodeView node, Table table, String account, int wanted)
      throws IOException {
    String holder = table.name(node, wanted);
    Integer seen = table.id(node, account);
    return holder == null || Objects.equals(seen, wanted)
        ? Objects.toString(seen, "")
        : "held by " + holder + ", which gets another";
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    new AccountIds(node, Table.GROUP).reserve(group, gid);
    if (node.group(group) == null) {
      AccountTools.run(node, List.of("groupadd", "-r", "-g", String.valueOf(gid), group));
    }
    new AccountIds(node, Table.USER).reserve(name, uid);
    if (node.user(name) == null) {
      new User(name, group, home, List.of()).create(node, uid);
    }
  }
}
