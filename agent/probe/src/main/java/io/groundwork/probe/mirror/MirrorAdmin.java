package io.groundwork.probe.mirror;

import io.groundwork.agent.resource.MirrorAdminJar;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * The admin client with which MirrorMaker creates the copy of a new topic. It raises the copy's
 * limits, because MirrorMaker itself can only repeat those of the source.
 *
 * <p>This class runs in the workers, alone and on Java 8 or later. So it has no lambda, nested
 * class or concatenation of strings. A change needs a new {@link MirrorAdminJar#PATH}.
 */
public final class MirrorAdmin extends ForwardingAdmin {
  private final Map<String, Long> minimums = new HashMap<>();

  public MirrorAdmin(Map<String, Object> settings) {
    super(settings);
    for (Map.Entry<String, Object> each : settings.entrySet()) {
      if (each.getKey().startsWith(MirrorAdminJar.MINIMUM)) {
        minimums.put(
            each.getKey().substring(MirrorAdminJar.MINIMUM.length()),
            Long.valueOf(each.getValue().toString()));
      }
    }
  }

  @Override
  public CreateTopicsResult createTopics(Collection<NewTopic> topics, CreateTopicsOptions options) {
    for (NewTopic topic : topics) {
      Map<String, String> configs = new HashMap<>();
      if (topic.configs() != null) {
        configs.putAll(topic.configs());
      }
      for (Map.Entry<String, Long> minimum : minimums.entrySet()) {
        String ofSource = configs.get(minimum.getKey());
        if (ofSource == null || Long.parseLong(ofSource) < minimum.getValue()) {
          configs.put(minimum.getKey(), minimum.getValue().toString());
        }
      }
      topic.configs(configs);
    }
    return super.createTopics(topics, options);
  }
}
