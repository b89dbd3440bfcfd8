package io.groundwork.controller.command.adopt;

import io.groundwork.controller.command.init.StarterArchives;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.adoption.AdoptionFindings;
import io.groundwork.controller.component.kafka.adoption.BrokerReports;
import io.groundwork.controller.component.kafka.adoption.Dangers;
import io.groundwork.controller.component.kafka.adoption.EditedFiles;
import io.groundwork.controller.component.kafka.adoption.FormerCluster;
import io.groundwork.controller.component.kafka.adoption.FormerHost;
import io.groundwork.controller.component.kafka.adoption.FoundMember;
import io.groundwork.controller.component.kafka.adoption.Membership;
import io.groundwork.controller.component.kafka.adoption.PluginJars;
import io.groundwork.controller.component.kafka.adoption.ProcessRefusals;
import io.groundwork.controller.component.kafka.adoption.Questions;
import io.groundwork.controller.component.kafka.adoption.ServiceSettings;
import io.groundwork.controller.component.kafka.adoption.SettingsReader;
import io.groundwork.controller.component.kafka.adoption.SharedEnsemble;
import io.groundwork.controller.component.kafka.adoption.SingleCluster;
import io.groundwork.controller.component.kafka.adoption.TopicLines;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The steps from the processes of the machines to their inventory. */
final class Adoption {
  private static final String SCALA = "2.13";

  private final Questions questions;
  private final StarterArchives archives;
  private final OutputFiles files;
  private final AdoptionFindings findings;

  Adoption(
      NodeQueries queries, StarterArchives archives, OutputFiles files, AdoptionFindings findings) {
    this.questions = new Questions(queries, findings);
    this.archives = archives;
    this.files = files;
    this.findings = findings;
  }

  /**
   * Returns the inventory. Its secrets and plug-ins are added to the files, but nothing is written.
   *
   * @throws RunAbortedException if the cluster cannot be taken over; the reasons have been reported
   */
  InventoryDraft describe(List<FormerHost> hosts, boolean isSharedAccepted) {
    FormerCluster cluster = FormerCluster.of(hosts);
    cluster.all().forEach(member -> findings.describe(member, member.description()));
    new ProcessRefusals(findings).check(cluster);
    findings.endIfRefused();

    new SingleCluster(cluster, findings).check();
    findings.endIfRefused();
    Membership membership = new Membership(cluster, questions, findings);
    membership.checkMetadataStore();
    findings.endIfRefused();
    BrokerReports reports = BrokerReports.read(cluster, questions, membership);
    membership.checkIdleHosts();
    new SharedEnsemble(cluster, questions, findings).check(isSharedAccepted);
    EditedFiles.check(cluster, reports, findings);
    findings.endIfRefused();

    InventoryDraft draft = new InventoryDraft(cluster);
    try {
      draft.archive(HostJdk.NAME, archives.jdks().java17(hosts.get(0).facts().arch()));
      addEnsemble(cluster, draft);
      addKafka(cluster, reports, draft);
    } catch (IOException e) {
      throw new InvalidInputException(
          "--archives", "a tarball cannot be read: " + e, "Replace it, or give another folder.");
    }
    new Dangers(findings).check(cluster);
    findings.endIfRefused();
    return draft;
  }

  private void addEnsemble(FormerCluster cluster, InventoryDraft draft) throws IOException {
    if (cluster.zookeepers().isEmpty()) {
      return;
    }
    FoundMember first = cluster.zookeepers().get(0);
    Version kafka = first.bundledWith();
    List<String> lines = new ArrayList<>();
    if (kafka == null) {
      lines.addAll(archives.zookeeper(first.version()));
    } else {
      lines.add("version: " + first.version().text() + "   # the one in Kafka's tarball");
      archives.kafka(scala(first, kafka, false), kafka).stream()
          .skip(1)
          .forEach(line -> lines.add(line.replace("{version}", kafka.text())));
    }
    draft.archive(ZooKeeper.NAME, lines);
    for (FoundMember member : cluster.zookeepers()) {
      draft.add(member, reader(cluster, member).zookeeper());
    }
  }

  private void addKafka(FormerCluster cluster, BrokerReports reports, InventoryDraft draft)
      throws IOException {
    if (cluster.brokers().isEmpty()) {
      return;
    }
    FoundMember first = cluster.brokers().get(0);
    Version version = first.version();
    PluginJars plugins = new PluginJars(questions, files, findings);
    String scala = scala(first, version, !PluginJars.classes(first).isEmpty());
    draft.archive(Broker.NAME, archives.kafka(scala, version));
    for (FoundMember broker : cluster.brokers()) {
      ServiceSettings settings = reader(cluster, broker).broker(reports);
      plugins.add(broker, archives.kafkaFile(scala, version).orElse(null), settings);
      draft.add(broker, settings);
    }
    for (FoundMember controller : cluster.controllers()) {
      draft.add(controller, reader(cluster, controller).controller(reports));
    }
    draft.topics(new TopicLines(cluster, reports, findings).lines());
  }

  private SettingsReader reader(FormerCluster cluster, FoundMember member) {
    return new SettingsReader(cluster, member, questions, files, findings);
  }

  /**
   * Prefers the only Scala that Kafka 4 has, so that an upgrade changes one line. Plug-ins may need
   * the one that they run with.
   */
  private String scala(FoundMember member, Version kafka, boolean hasPlugins) throws IOException {
    String running = member.scala();
    boolean isOnlyOneAtHand =
        archives.kafkaFile(running, kafka).isPresent()
            && archives.kafkaFile(SCALA, kafka).isEmpty();
    return hasPlugins || isOnlyOneAtHand ? running : SCALA;
  }
}
