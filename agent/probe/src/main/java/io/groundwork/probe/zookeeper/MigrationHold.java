package io.groundwork.probe.zookeeper;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationQuery.HoldCopy;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;

/**
 * Keeps the ephemeral znode of {@link HoldCopy}. It has a session of its own, because other queries
 * close theirs after a failure.
 */
public final class MigrationHold {
  private final ZkSessions sessions = new ZkSessions();

  /** Fails while the znode of a killed run still exists, which is until its session expires. */
  public Answer.Text hold(HoldCopy query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    sessions.dropAll();
    try {
      return new Answer.Text(
          sessions
              .get(query.connect(), deadline)
              .create(
                  query.chroot() + HoldCopy.ZNODE,
                  "{}".getBytes(StandardCharsets.UTF_8),
                  ZooDefs.Ids.OPEN_ACL_UNSAFE,
                  CreateMode.EPHEMERAL));
    } catch (KeeperException e) {
      throw new UnansweredException(
          query.connect() + ": " + ClientErrors.describe(e),
          e instanceof KeeperException.NoAuthException);
    }
  }

  public Answer.Text release() throws InterruptedException {
    sessions.dropAll();
    return new Answer.Text("the controllers may take over");
  }
}
