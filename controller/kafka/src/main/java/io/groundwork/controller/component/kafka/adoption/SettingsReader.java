package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.kafka.checklist.AdoptionChecklist;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.zookeeper.FormerMemberSettings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Turns one process into the settings of its component. Defaults are left out. */
public final class SettingsReader {
  private final FormerCluster cluster;
  private final FoundMember member;
  private final ReferencedFiles files;
  private final AdoptionFindings findings;
  private final ServiceSettings settings = new ServiceSettings();
  private final DataPlaces places;

  public SettingsReader(
      FormerCluster cluster,
      FoundMember member,
      Questions questions,
      ReferencedFiles files,
      AdoptionFindings findings) {
    this.cluster = cluster;
    this.member = member;
    this.files = files;
    this.findings = findings;
    this.places = DataPlaces.read(member, questions);
    settings.set("id", member.id());
    if (hasPrivateTmp(questions)) {
      settings.remarks.add(
          "Not taken over: PrivateTmp. Groundwork's unit shares /tmp, so that jcmd and jstack work");
    }
  }

  private boolean hasPrivateTmp(Questions questions) {
    String mounts = "/proc/" + member.process().pid() + "/mountinfo";
    NodeQuery.ExitCode search =
        new NodeQuery.ExitCode(
            List.of("grep", "-q", "/systemd-private-[^ ]* /tmp ", mounts), Questions.QUERY_MILLIS);
    return questions.ask(member.host(), search).matches(exit -> exit.value() == 0);
  }

  public ServiceSettings zookeeper() {
    FormerMemberSettings found = FormerMemberSettings.of(member.process());
    Map<String, String> properties = new TreeMap<>(found.properties());
    settings.set("adopted", true);
    new JavaSettings(member, places, findings).addTo(settings, "512m", properties);
    settings.setUnless(2181, "client_port", found.clientPort());
    settings.setUnless(2888, "peer_port", Objects.requireNonNullElse(found.peerPort(), 2888));
    settings.setUnless(
        3888, "election_port", Objects.requireNonNullElse(found.electionPort(), 3888));
    List<String> data = places.of("dataDir", "data_dir", settings, findings);
    settings.set("data_dir", data.get(0));
    if (properties.containsKey("dataLogDir")) {
      properties.put(
          "dataLogDir", places.of("dataLogDir", "dataLogDir", settings, findings).get(0));
    }
    if (cluster.zookeepers().size() < 3) {
      settings.set(
          "unprotected",
          cluster.zookeepers().stream().map(each -> each.host().name()).toList(),
          "no majority while one restarts");
    }
    for (String note : found.notes()) {
      settings.remarks.add(note);
      findings.warn(
          member.host(),
          AdoptionChecklist.PROPERTY,
          note,
          "ZooKeeper ignores it",
          "Correct it after the take-over, if it is wanted.");
    }
    return with(properties);
  }

  public ServiceSettings broker(BrokerReports reports) {
    Map<String, String> properties =
        new KafkaLines(cluster, member, settings, findings).ofBroker(reports);
    settings.set("adopted", true);
    if (member.listeners().bindsAll()) {
      settings.set("bind", "all", "as today, also if you change to Groundwork's listeners");
    }
    if (member.isKraft()) {
      member.kraft().brokerSettings().forEach(settings::set);
    } else {
      settings.setUnless("/kafka", "chroot", member.chroot().isEmpty() ? "/" : member.chroot());
    }
    new JavaSettings(member, places, findings).addTo(settings, "1g", properties);
    settings.set("log_dirs", places.of("log.dirs", "log_dirs", settings, findings));
    if (properties.containsKey(RunningProcess.METADATA_DIR)) {
      String key = RunningProcess.METADATA_DIR;
      properties.put(key, places.of(key, key, settings, findings).get(0));
    }
    String rack = properties.remove(KafkaSettings.RACK);
    if (rack != null && !rack.isEmpty()) {
      settings.set("rack", rack);
    }
    return with(properties);
  }

  /** A controller has only the directory with the metadata. */
  public ServiceSettings controller(BrokerReports reports) {
    Map<String, String> properties =
        new KafkaLines(cluster, member, settings, findings).ofController(reports);
    settings.setUnless(9093, "port", member.kraft().controllerPort());
    new JavaSettings(member, places, findings).addTo(settings, "512m", properties);
    String property = member.kraft().metadataDirectory().property();
    settings.set("data_dir", places.of(property, "data_dir", settings, findings).get(0));
    return with(properties);
  }

  private ServiceSettings with(Map<String, String> properties) {
    properties.forEach((name, value) -> {
      boolean isFile = name.endsWith(".location") && !value.isEmpty() && !value.contains("${");
      String plain = isFile ? places.file(value) : value;
      settings.properties.put(name, files.value(member.host().name(), name, plain));
    });
    return settings;
  }
}
