package io.groundwork.probe.zookeeper;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ServerList;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;

/**
 * Adds one member to an ensemble with dynamic reconfiguration, or removes one. The present list is
 * read before and after each attempt, since the answer is lost if the leader itself is removed.
 * Each change contains the version of the list that it is based on, so that concurrent changes
 * cannot overwrite each other.
 */
public final class ZkReconfigurer {
  private static final String VERSION = "version=";
  private static final int PAUSE_MILLIS = 200;

  private final NodeQuery.ZkMembers query;
  private final ServerList wanted;
  private final QueryDeadline deadline;

  private ZkReconfigurer(NodeQuery.ZkMembers query, QueryDeadline deadline) {
    this.query = query;
    this.wanted = ServerList.of(String.join("\n", query.members()));
    this.deadline = deadline;
  }

  public static Answer.Text run(NodeQuery.ZkMembers query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    return new ZkReconfigurer(query, deadline).run();
  }

  private Answer.Text run() throws UnansweredException, InterruptedException {
    String last = "";
    while (!deadline.isExpired()) {
      // A separate session that is closed immediately, so that no other query has the rights of the
      // super user.
      ZkClient client = new ZkClient(query.connect());
      try {
        if (step(client.awaitConnected(deadline))) {
          return new Answer.Text("the ensemble has these members: " + wanted.format());
        }
      } catch (KeeperException e) {
        last = ": " + ClientErrors.describe(e);
        requireWorthAnother(e);
        Thread.sleep(Math.min(PAUSE_MILLIS, deadline.remainingMillis()));
      } finally {
        client.close();
      }
    }
    throw new UnansweredException(
        "the member list of the ensemble was not changed within "
            + deadline.totalMillis()
            + " ms"
            + last,
        false);
  }

  /** Returns true if the ensemble has the wanted list, otherwise starts the change. */
  private boolean step(ZooKeeperAdmin admin)
      throws KeeperException, InterruptedException, UnansweredException {
    admin.addAuthInfo("digest", ("super:" + secret()).getBytes(StandardCharsets.UTF_8));
    admin.sync("/", null, null);
    String text = new String(admin.getConfig(false, new Stat()), StandardCharsets.UTF_8);
    ServerList now = ServerList.of(text);
    if (now.equals(wanted)) {
      return true;
    }
    List<String> joining = joining(now);
    List<String> leaving = leaving(now);
    if (joining.size() + leaving.size() != 1) {
      throw new UnansweredException(
          "the ensemble has these members: "
              + now.format()
              + ", but should have: "
              + wanted.format()
              + "; only one member can be changed at a time",
          true);
    }
    byte[] unused =
        admin.reconfigure(
            joining.isEmpty() ? null : joining,
            leaving.isEmpty() ? null : leaving,
            null,
            version(text),
            new Stat());
    return false;
  }

  private List<String> joining(ServerList now) {
    return query.members().stream()
        .filter(
            line -> !now.members().entrySet().containsAll(ServerList.of(line).members().entrySet()))
        .collect(Collectors.toList());
  }

  private List<String> leaving(ServerList now) {
    TreeSet<Integer> ids = new TreeSet<>(now.members().keySet());
    ids.removeAll(wanted.members().keySet());
    return ids.stream().map(String::valueOf).collect(Collectors.toList());
  }

  private long version(String text) throws UnansweredException {
    return text.lines()
        .filter(line -> line.startsWith(VERSION))
        .map(line -> Long.parseLong(line.substring(VERSION.length()).strip(), 16))
        .findFirst()
        .orElseThrow(() -> new UnansweredException(query.connect() + " has no member list", true));
  }

  private String secret() throws UnansweredException {
    try {
      return Files.readString(Path.of(query.secret()));
    } catch (IOException e) {
      throw new UnansweredException("the secret cannot be read: " + ClientErrors.describe(e), true);
    }
  }

  /**
   * Fails for permanent errors. Others are temporary, such as an election, a concurrent change, or
   * a member that is not in sync yet.
   */
  private void requireWorthAnother(KeeperException e) throws UnansweredException {
    switch (e.code()) {
      case NOAUTH ->
          throw refused(
              "it does not accept the secret in "
                  + query.secret()
                  + "; was it started with another one?");
      case RECONFIGDISABLED ->
          throw refused("its leader was started without dynamic reconfiguration");
      case BADARGUMENTS, UNIMPLEMENTED -> throw refused(ClientErrors.describe(e));
      default -> {}
    }
  }

  private UnansweredException refused(String why) {
    return new UnansweredException(
        query.connect() + " refuses to change the member list of the ensemble: " + why, true);
  }
}
