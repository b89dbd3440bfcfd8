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
public sealed interface MirrorQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.Probed {
  /** A query that reads the messages of users, which may be compressed. */
  sealed interface Decompressing<A extends Answer> extends MirrorQuery<A>, ReadOnly<A> {
    /** Returns a directory of Kafka's libraries on the node. The probe has no codecs of its own. */
    String libraries();
  }

  /**
   * The worker that a query runs beside.
   *
   * @param libraries see {@link Decompressing#libraries}
   */
  record Site(RestEndpoint worker, String libraries) {}

  /** Asks for the jar with MirrorMaker's admin client, in Base64. */
  record PackAdmin(int timeoutMillis) implements MirrorQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  record ReadSource(ClusterLogin source, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.Contact>, ReadOnly<MirrorAnswer.Contact> {}

  record ReadTarget(ClusterLogin target, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.Target>, ReadOnly<MirrorAnswer.Target> {}

  /**
   * Examines the topics that an edit selects again. Returns those with messages that the mirror has
   * not copied.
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
      implements Decompressing<MirrorAnswer.Topics> {}

  /**
   * Stores the record of a mirror.
   *
   * @param stored null to delete it
   */
  record StoreRecord(
      ClusterLogin target, String name, @Nullable MirrorRecord stored, int timeoutMillis)
      implements MirrorQuery<Answer.Text> {}

  /**
   * Compares both clusters.
   *
   * @param topicIds as recorded
   */
  record Compare(MirrorRoute route, Site site, Map<String, String> topicIds, int timeoutMillis)
      implements Decompressing<MirrorAnswer.Readiness> {
    @Override
    public String libraries() {
      return site.libraries();
    }
  }

  /** Reads the settings of the selected topics, in either cluster. */
  record ReadConfigs(ClusterLogin cluster, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.Configs>, ReadOnly<MirrorAnswer.Configs> {}

  /** Finds what follows the mirror's stored positions. */
  record ReadBacklog(MirrorRoute route, Site site, int timeoutMillis)
      implements Decompressing<MirrorAnswer.Backlog> {
    @Override
    public String libraries() {
      return site.libraries();
    }
  }

  /** Reads the rights on the selected topics and groups. */
  record ReadAcls(ClusterLogin source, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.Acls>, ReadOnly<MirrorAnswer.Acls> {}

  /** Looks at the clients twice, this far apart. */
  record WatchClients(MirrorRoute route, int apartMillis, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.Clients>, ReadOnly<MirrorAnswer.Clients> {}

  /**
   * Finds the positions of the groups by comparing their unread messages with the target's.
   *
   * @param isCopying whether the mirror may have copied more than its stored positions say
   * @param from {@link MirrorAnswer.Positions#next} of the previous answer; empty at first
   */
  record Translate(MirrorRoute route, Site site, boolean isCopying, String from, int timeoutMillis)
      implements Decompressing<MirrorAnswer.Positions> {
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
      implements Decompressing<MirrorAnswer.Positions> {}

  /**
   * Needs no worker.
   *
   * @param topic in which the workers store the settings of connectors
   */
  record ReadConnectors(
      ClusterLogin target,
      MirrorSelection selection,
      String topic,
      String libraries,
      int timeoutMillis)
      implements Decompressing<MirrorAnswer.Connectors> {}

  /**
   * Reads all connectors without a worker. Each has the state that it was told to have, the type
   * unknown, and no tasks.
   *
   * @param topic in which the workers store the settings of connectors
   */
  record ReadConfigTopic(ClusterLogin cluster, String topic, String libraries, int timeoutMillis)
      implements Decompressing<ConnectAnswer.Connectors> {}

  /**
   * Finds one selected topic in which the mirror has a position, without a worker.
   *
   * @param topic in which the workers store the offsets of source connectors
   */
  record FindPosition(
      ClusterLogin target,
      MirrorSelection selection,
      String topic,
      String libraries,
      int timeoutMillis)
      implements Decompressing<MirrorAnswer.Topics> {}

  /** Watches the mirror for a time. */
  record ReadCopies(
      ClusterLogin target,
      MirrorSelection selection,
      String libraries,
      int watchedMillis,
      int timeoutMillis)
      implements Decompressing<MirrorAnswer.Copies> {}

  /** Commits positions. Fails while a group has members. */
  record SetPositions(ClusterLogin target, List<GroupPosition> positions, int timeoutMillis)
      implements MirrorQuery<Answer.Text> {}

  /** Reads them back. Fails if one differs. */
  record CheckPositions(ClusterLogin target, List<GroupPosition> positions, int timeoutMillis)
      implements MirrorQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  record ReadBlocks(String brokers, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.Blocks>, ReadOnly<MirrorAnswer.Blocks> {}

  /** Says what {@link SetBlock} would deny. */
  record PlanBlock(String brokers, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery<MirrorAnswer.BlockScope>, ReadOnly<MirrorAnswer.BlockScope> {}

  /** Denies writing to the selected topics. */
  record SetBlock(String brokers, String name, MirrorSelection selection, int timeoutMillis)
      implements MirrorQuery<Answer.Text> {}

  /** Lifts a block. Nothing changes if there is none. */
  record LiftBlock(String brokers, String name, int timeoutMillis)
      implements MirrorQuery<Answer.Text> {}
}
