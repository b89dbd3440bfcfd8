package io.groundwork.agent.query;

import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A question about a mirror between two Kafka clusters, or a change of one of them. Those with a
 * {@link MirrorRoute} or a source go to a worker's host, because only that must reach the source.
 */
public sealed interface MirrorQuery extends NodeQuery, NodeQuery.Probed {
  /** Marks queries that read the messages of users, which may be compressed. */
  interface Decompressing {
    /** Returns a directory of Kafka's libraries on the node. The probe has no codecs of its own. */
    String libraries();
  }

  /**
   * The worker that a query runs beside.
   *
   * @param libraries see {@link Decompressing#libraries}
   */
  record Site(RestEndpoint worker, String libraries) {}

  /** Answered with {@link MirrorAnswer.Source}, or {@link MirrorAnswer.Silence}. */
  record ReadSource(ClusterLogin source, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery, NodeQuery.ReadOnly {}

  /** Answered with {@link MirrorAnswer.Target}. */
  record ReadTarget(ClusterLogin target, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery, NodeQuery.ReadOnly {}

  /**
   * Examines the topics that an edit selects again. Answered with {@link MirrorAnswer.Topics}:
   * those with messages that the mirror has not copied.
   *
   * @param copied what the mirror copies now
   * @param positions those that its connector has stored
   */
  record FindOwnMessages(
      ClusterLogin target,
      MirrorSelection selection,
      MirrorSelection copied,
      ConnectAnswer.Offsets positions,
      String libraries,
      int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {}

  /**
   * Stores the record of a mirror. Answered with {@link Answer.Text}.
   *
   * @param stored null to delete it
   */
  record StoreRecord(
      ClusterLogin target, String name, @Nullable MirrorRecord stored, int timeoutMillis)
      implements MirrorQuery {}

  /**
   * Compares both clusters. Answered with {@link MirrorAnswer.Readiness}.
   *
   * @param topicIds as recorded
   */
  record Compare(MirrorRoute route, Site site, Map<String, String> topicIds, int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {
    @Override
    public String libraries() {
      return site.libraries();
    }
  }

  /**
   * Finds what follows the mirror's stored positions. Answered with {@link MirrorAnswer.Backlog}.
   */
  record ReadBacklog(MirrorRoute route, Site site, int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {
    @Override
    public String libraries() {
      return site.libraries();
    }
  }

  /**
   * Reads the rights on the selected topics and groups. Answered with {@link MirrorAnswer.Rights}.
   */
  record ReadRights(ClusterLogin source, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery, NodeQuery.ReadOnly {}

  /** Looks at the clients twice, this far apart. Answered with {@link MirrorAnswer.Clients}. */
  record WatchClients(MirrorRoute route, int apartMillis, int timeoutMillis)
      implements MirrorQuery, NodeQuery.ReadOnly {}

  /**
   * Finds the positions of the groups by comparing their unread messages with the target's.
   * Answered with {@link MirrorAnswer.Positions}.
   *
   * @param isCopying whether the mirror may have copied more than its stored positions say
   * @param from {@link MirrorAnswer.Positions#next} of the previous answer; empty at first
   */
  record Translate(MirrorRoute route, Site site, boolean isCopying, String from, int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {
    @Override
    public String libraries() {
      return site.libraries();
    }
  }

  /**
   * Does the same without the source, from MirrorMaker's checkpoints.
   *
   * @param groups see {@link MirrorAnswer.Connectors#groups}
   */
  record ReadCheckpoints(
      MirrorRoute route, String libraries, List<String> groups, String from, int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {}

  /**
   * Needs no worker. Answered with {@link MirrorAnswer.Connectors}.
   *
   * @param topic in which the workers store the settings of connectors
   */
  record ReadConnectors(
      ClusterLogin target,
      MirrorSelection selection,
      String topic,
      String libraries,
      int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {}

  /**
   * Reads all connectors without a worker. Answered with {@link ConnectAnswer.Connectors}: each has
   * the state that it was told to have, the type unknown, and no tasks.
   *
   * @param topic in which the workers store the settings of connectors
   */
  record ReadConfigTopic(ClusterLogin cluster, String topic, String libraries, int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {}

  /** Watches the mirror for a time. Answered with {@link MirrorAnswer.Copies}. */
  record ReadCopies(
      ClusterLogin target,
      MirrorSelection selection,
      String libraries,
      int watchedMillis,
      int timeoutMillis)
      implements MirrorQuery, Decompressing, NodeQuery.ReadOnly {}

  /** Commits positions. Answered with {@link Answer.Text}; fails while a group has members. */
  record SetPositions(ClusterLogin target, List<GroupPosition> positions, int timeoutMillis)
      implements MirrorQuery {}

  /** Reads them back. Answered with {@link Answer.Text}; fails if one differs. */
  record CheckPositions(ClusterLogin target, List<GroupPosition> positions, int timeoutMillis)
      implements MirrorQuery, NodeQuery.ReadOnly {}

  /** Answered with {@link MirrorAnswer.Blocks}. */
  record ReadBlocks(String brokers, int timeoutMillis) implements MirrorQuery, NodeQuery.ReadOnly {}

  /** Says what {@link SetBlock} would deny. Answered with {@link MirrorAnswer.BlockScope}. */
  record PlanBlock(String brokers, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery, NodeQuery.ReadOnly {}

  /** Denies writing to the selected topics. Answered with {@link Answer.Text}. */
  record SetBlock(String brokers, String name, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery {}

  /** Lifts a block. Answered with {@link Answer.Text}; nothing changes if there is none. */
  record LiftBlock(String brokers, String name, int timeoutMillis) implements MirrorQuery {}
}
