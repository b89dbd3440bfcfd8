package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationAnswer.GroupOffsets;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.Contents;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Reads what a cluster stores, in pages whose size does not depend on that of the cluster.
 *
 * @param brokers of which one is asked
 */
record ContentPages(Brokers brokers, NodeQueries nodeQueries) {
  private static final int PAGE_MILLIS = 60_000;
  private static final int GROUPS = 1000;

  /** Returns the brokers' settings, the quotas, users and rights, by their descriptions. */
  Map<String, String> cluster() throws UnreadableException {
    return ask(new Contents(brokers.servers(), PAGE_MILLIS)).byDescription();
  }

  MigrationAnswer.Names names() throws UnreadableException {
    return ask(new MigrationQuery.ListNames(brokers.servers(), PAGE_MILLIS));
  }

  /** Returns those of a page of topics that exist, and their settings, by their descriptions. */
  Map<String, String> topics(List<String> page) throws UnreadableException {
    return ask(new MigrationQuery.Topics(brokers.servers(), page, PAGE_MILLIS)).byDescription();
  }

  /**
   * Visits the offsets of each named group, also of one that no longer exists.
   *
   * @param visitor returns whether to go on
   */
  void offsets(MigrationAnswer.Names names, Predicate<GroupOffsets> visitor)
      throws UnreadableException {
    List<String> groups = names.groups();
    for (int from = 0; from < groups.size(); ) {
      List<String> asked = groups.subList(from, Math.min(groups.size(), from + GROUPS));
      List<GroupOffsets> page =
          ask(new MigrationQuery.Offsets(brokers.servers(), asked, names.partitions(), PAGE_MILLIS))
              .groups();
      if (page.isEmpty()) {
        throw new UnreadableException(
            new Verdict.NotYet("the offsets of " + asked.get(0) + " were not read"));
      }
      if (!page.stream().allMatch(visitor)) {
        return;
      }
      from += page.size();
    }
  }

  /**
   * Says which limit the cluster exceeds. The comparison itself has none, so that a cluster that
   * grows beyond one can still finish its migration, or go back.
   */
  Optional<String> exceededLimit() throws UnreadableException {
    MigrationAnswer.Names names = names();
    if (names.partitions() > ClusterLimits.PARTITIONS) {
      return Optional.of(ClusterLimits.tooManyPartitions());
    }
    AtomicLong count = new AtomicLong();
    if ((long) names.partitions() * names.groups().size() > ClusterLimits.OFFSETS) {
      offsets(names, group -> count.addAndGet(group.count()) <= ClusterLimits.OFFSETS);
    }
    return count.get() > ClusterLimits.OFFSETS
        ? Optional.of(ClusterLimits.tooManyOffsets())
        : Optional.empty();
  }

  private <A extends Answer> A ask(NodeQuery.ReadOnly<A> query) throws UnreadableException {
    return UnreadableException.expect(nodeQueries.ask(brokers.queryHost(), query));
  }
}
