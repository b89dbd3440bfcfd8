package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the selected topics that the mirror's user may no longer see in the source. Kafka leaves
 * them out of its list without an error, so only a request by name tells them from deleted ones.
 */
record HiddenTopics(MirrorSelection selection, ClusterClient source) {
  private static final int TOPICS_AT_ONCE = 1000;

  /**
   * Returns them. A topic that was deleted together with its ACL is among them.
   *
   * @param known the topics that the mirror has seen
   * @param listed those that the source lists now
   */
  Set<String> find(Collection<String> known, Set<String> listed)
      throws UnansweredException, InterruptedException {
    List<String> missing =
        known.stream().filter(name -> selection.hasTopic(name) && !listed.contains(name)).toList();
    Set<String> hidden = new TreeSet<>();
    for (List<String> page : AdminPages.split(missing, TOPICS_AT_ONCE)) {
      for (var topic : source.admin().describeTopics(page).topicNameValues().entrySet()) {
        if (source.isDenied(topic.getValue(), "describing topic " + topic.getKey())) {
          hidden.add(topic.getKey());
        }
      }
    }
    return hidden;
  }
}
