package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.KafkaTopics.Part;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicReader.PolicyChange;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Adds the phases that create and change the topics of the inventory to those of the brokers. */
public final class TopicPhases {
  /** The title of the phase that changes the settings of existing topics before any restart. */
  public static final String BEFORE_RESTARTS = "Topic settings";

  /** The title of the phase that does the rest, once all brokers run as the inventory says. */
  public static final String AFTER_RESTARTS = "Topics";

  private TopicPhases() {}

  /**
   * Returns the same phases if the inventory has no topics.
   *
   * @param phases the last one finishes the installation
   * @param defaults the stricter defaults before which topics must get their own settings
   */
  public static List<Phase> addTo(
      List<Phase> phases, Inventory inventory, Brokers brokers, List<PolicyChange> defaults) {
    List<WantedTopic> topics =
        ListedTopic.all(inventory).stream().map(ListedTopic::wanted).toList();
    if (topics.isEmpty()) {
      return phases;
    }
    List<Phase> all = new ArrayList<>(phases);
    Gate ready = new TopicsReady(brokers, topics.stream().map(WantedTopic::name).toList());
    all.add(all.size() - 1, phase(AFTER_RESTARTS, Part.ALL, topics, brokers, List.of(ready)));
    // A phase between those that wait for a restart and the restart would release them early.
    int first = 0;
    while (!all.get(first).waitsForRestart() && all.get(first).rollingRestartPolicy() == null) {
      first++;
    }
    all.add(first, phase(BEFORE_RESTARTS, earlyPart(topics, defaults), topics, brokers, List.of()));
    return List.copyOf(all);
  }

  /**
   * Requires an answer only if messages depend on it. The plan refuses the same runs for a cluster
   * that does not answer, so all others can still repair one.
   */
  private static Part earlyPart(List<WantedTopic> topics, List<PolicyChange> defaults) {
    Map<String, WantedTopic> listed = new TreeMap<>();
    topics.forEach(topic -> listed.put(topic.name(), topic));
    return defaults.stream()
            .allMatch(each -> new DefaultRetention(each, listed, Set.of()).possiblyLate().isEmpty())
        ? Part.BEFORE_RESTARTS
        : Part.BEFORE_LOWER_DEFAULT;
  }

  /** Checks whether a phase changes topics. */
  public static boolean changesTopics(Phase phase) {
    return phase.component().equals(Broker.NAME)
        && Set.of(BEFORE_RESTARTS, AFTER_RESTARTS).contains(phase.title());
  }

  /**
   * Returns the same phases and gates without changes of topics. Only install makes those, because
   * only it shows their consequences first, and moves the replicas that they need.
   */
  public static List<Phase> leaveTopics(List<Phase> phases) {
    return phases.stream().map(each -> changesTopics(each) ? each.with(Map.of()) : each).toList();
  }

  private static Phase phase(
      String title, Part part, List<WantedTopic> topics, Brokers brokers, List<Gate> gates) {
    List<Resource> resources =
        TopicReader.batches(topics).stream()
            .<Resource>map(some -> new KafkaTopics(Broker.UNIT, brokers.servers(), part, some))
            .toList();
    return new Phase(
        Broker.NAME, title, false, Map.of(brokers.queryHost(), resources), null, gates);
  }
}
