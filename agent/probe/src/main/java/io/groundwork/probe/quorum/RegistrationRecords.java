package io.groundwork.probe.quorum;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.common.metadata.UnregisterBrokerRecord;
import org.apache.kafka.common.metadata.UnregisterControllerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Reads what a metadata log stores under the ids of brokers and controllers. */
public final class RegistrationRecords {
  private static final Set<MetadataRecordType> TYPES =
      EnumSet.of(
          MetadataRecordType.REGISTER_BROKER_RECORD,
          MetadataRecordType.UNREGISTER_BROKER_RECORD,
          MetadataRecordType.REGISTER_CONTROLLER_RECORD,
          MetadataRecordType.UNREGISTER_CONTROLLER_RECORD,
          MetadataRecordType.CONFIG_RECORD,
          MetadataRecordType.FEATURE_LEVEL_RECORD);

  private final Set<Integer> brokers = new TreeSet<>();
  private final Map<Integer, RegisterControllerRecord> controllers = new TreeMap<>();
  private final Map<Integer, Set<String>> settings = new TreeMap<>();
  private int metadataVersion;

  private RegistrationRecords() {}

  public static RegistrationRecords read(String directory) throws UnansweredException {
    RegistrationRecords records = new RegistrationRecords();
    MetadataLog.in(directory).replay(TYPES, records::apply);
    return records;
  }

  private void apply(ApiMessage message) {
    if (message instanceof RegisterBrokerRecord broker) {
      brokers.add(broker.brokerId());
    } else if (message instanceof UnregisterBrokerRecord broker) {
      brokers.remove(broker.brokerId());
    } else if (message instanceof RegisterControllerRecord controller) {
      controllers.put(controller.controllerId(), controller);
    } else if (message instanceof UnregisterControllerRecord controller) {
      controllers.remove(controller.controllerId());
    } else if (message instanceof FeatureLevelRecord feature
        && feature.name().equals("metadata.version")) {
      metadataVersion = feature.featureLevel();
    } else if (message instanceof ConfigRecord setting
        && setting.resourceType() == ConfigResource.Type.BROKER.id()
        && setting.resourceName().matches("0|[1-9][0-9]*")) {
      Set<String> names =
          settings.computeIfAbsent(Integer.valueOf(setting.resourceName()), id -> new TreeSet<>());
      if (setting.value() == null) {
        names.remove(setting.name());
      } else {
        names.add(setting.name());
      }
    }
  }

  @Nullable RegisterControllerRecord controller(int id) {
    return controllers.get(id);
  }

  public ClusterAnswer.Registrations answer() {
    Map<Integer, Map<String, Integer>> supported = new TreeMap<>();
    controllers.forEach((id, record) -> {
      Map<String, Integer> levels = new TreeMap<>();
      record.features().forEach(each -> levels.put(each.name(), (int) each.maxSupportedVersion()));
      supported.put(id, levels);
    });
    Map<Integer, List<String>> names = new TreeMap<>();
    settings.forEach((id, own) -> names.put(id, List.copyOf(own)));
    names.values().removeIf(List::isEmpty);
    return new ClusterAnswer.Registrations(metadataVersion, List.copyOf(brokers), supported, names);
  }
}
