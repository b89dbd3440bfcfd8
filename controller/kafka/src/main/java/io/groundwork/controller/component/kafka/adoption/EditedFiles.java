package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.controller.component.kafka.PropertyOverrides;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Refuses files that are not what their processes were started with: taking over would put an edit
 * into force that never ran. The file's age tells that, and a broker also reports its values.
 */
public final class EditedFiles {
  /** Kafka fills in each of them from the other. */
  private static final Set<String> IDS = Set.of("broker.id", "node.id");

  private EditedFiles() {}

  public static void check(
      FormerCluster cluster, BrokerReports reports, AdoptionFindings findings) {
    for (FoundMember member : cluster.all()) {
      boolean isNewer = member.process().isEditedSinceStart();
      List<String> differences =
          member.process().isBroker()
              ? differences(member, reports.of(member), isNewer)
              : List.of();
      if (isNewer || !differences.isEmpty()) {
        findings.refuse(
            member.host(),
            "file edited after the start",
            member.process().configuration().path()
                + (differences.isEmpty()
                    ? " is newer than " + member + ", and not all of its values can be compared"
                    : " is not what " + member + " runs with: " + Format.shortList(differences)),
            "Keep the edit or take it back, restart this one member as you always do, and run adopt again.");
      }
    }
  }

  /**
   * @param isNewer whether the file's age shows an edit. If not, only lines that both have are
   *     compared, because some builds add values of their own
   */
  private static List<String> differences(
      FoundMember broker, List<Setting> reported, boolean isNewer) {
    Map<String, String> file = broker.properties();
    List<Setting> started =
        reported.stream()
            .filter(s -> s.source() == Setting.Source.START && !IDS.contains(s.name()))
            .toList();
    List<String> differences = new ArrayList<>();
    for (Setting setting : started) {
      String written = file.get(setting.name());
      if (written == null && isNewer) {
        differences.add(setting.name() + " was removed");
      } else if (written != null && !PropertyOverrides.agrees(setting, setting.name(), written)) {
        differences.add(
            setting.name()
                + " is "
                + written
                + " in the file, but "
                + setting.value()
                + " in force");
      }
    }
    for (String name : isNewer ? file.keySet() : Set.<String>of()) {
      boolean isReported =
          IDS.contains(name) || started.stream().anyMatch(s -> s.name().equals(name));
      if (!isReported && KafkaProperties.isRead(name, broker.version())) {
        differences.add(name + " was added");
      }
    }
    return differences;
  }
}
