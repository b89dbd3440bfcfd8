package io.groundwork.probe.topics;

import io.groundwork.agent.query.ClusterLimits;
import io.groundwork.agent.query.TopicContents.Reader;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.GroupPage;
import io.groundwork.probe.client.QueryDeadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;

/** Finds the consumer groups that have offsets of topics, or members that read them. */
final class ReadingGroups {
  private static final String CONSUMER = "consumer";

  private final Admin admin;
  private final QueryDeadline deadline;
  private final Map<String, List<Reader>> readers = new HashMap<>();
  private int offsetCount;

  ReadingGroups(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  /** Returns the groups by topic, in the order of their names. */
  Map<String, List<Reader>> of(Set<String> topics)
      throws UnansweredException, InterruptedException {
    Map<String, GroupListing> groups = new TreeMap<>();
    for (GroupListing group :
        AdminFutures.get(admin.listGroups().all(), "listing groups", deadline)) {
      // Share groups keep no offsets of this kind.
      if (group.type().orElse(GroupType.CLASSIC) != GroupType.SHARE) {
        groups.put(group.groupId(), group);
      }
    }
    if (groups.isEmpty()) {
      return readers;
    }
    AdminPages pages = new AdminPages(admin, deadline);
    int partitions = pages.countPartitions(pages.topicNames());
    for (GroupPage page : GroupPage.split(admin, groups.keySet(), partitions)) {
      var offsets = page.offsets(deadline);
      var assigned =
          page.assignedTopics(
              name -> hasConsumers(Objects.requireNonNull(groups.get(name))), deadline);
      for (var group : offsets.entrySet()) {
        Set<String> active = assigned.getOrDefault(group.getKey(), Set.of());
        if (active.isEmpty() && hasMembers(Objects.requireNonNull(groups.get(group.getKey())))) {
          // Its members have no partitions during a rebalance, or Kafka Streams has assigned them.
          active = group.getValue().keySet();
        }
        add(group.getKey(), group.getValue(), active, topics);
      }
    }
    return readers;
  }

  private void add(
      String group,
      Map<String, Map<Integer, Long>> committed,
      Set<String> active,
      Set<String> topics)
      throws UnansweredException {
    Set<String> read = new HashSet<>(committed.keySet());
    read.addAll(active);
    read.retainAll(topics);
    for (String topic : read) {
      Reader reader =
          new Reader(group, active.contains(topic), committed.getOrDefault(topic, Map.of()));
      readers.computeIfAbsent(topic, name -> new ArrayList<>()).add(reader);
      offsetCount += reader.committed().size();
    }
    if (offsetCount > ClusterLimits.OFFSETS) {
      throw new UnansweredException(ClusterLimits.tooManyOffsets(), true);
    }
  }

  private static boolean hasConsumers(GroupListing group) {
    return hasMembers(group) && group.protocol().equals(CONSUMER);
  }

  private static boolean hasMembers(GroupListing group) {
    GroupState state = group.groupState().orElse(GroupState.UNKNOWN);
    return state != GroupState.EMPTY && state != GroupState.DEAD;
  }
}
