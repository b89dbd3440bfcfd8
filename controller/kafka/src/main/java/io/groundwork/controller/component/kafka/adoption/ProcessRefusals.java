package io.groundwork.controller.component.kafka.adoption;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.zookeeper.FormerMemberSettings;
import io.groundwork.controller.report.Issue;

/** Refuses processes that Groundwork's cannot replace, each with the steps to take. */
public record ProcessRefusals(AdoptionFindings findings) {
  private static final String AGAIN = " Then run adopt again.";

  public void check(FormerCluster cluster) {
    cluster.hosts().forEach(this::checkHost);
    if (cluster.all().isEmpty() && cluster.hosts().stream().allMatch(ProcessRefusals::isBare)) {
      findings.refuseHosts(
          null,
          "no cluster",
          "neither Kafka nor ZooKeeper runs on these machines",
          "Start the cluster, or give its machines. For a new one, run 'groundwork init'.");
    }
    for (FoundMember member : cluster.all()) {
      if (hasApacheVersion(member) && hasFile(member)) {
        if (member.isZooKeeper()) {
          checkZooKeeper(member);
        } else {
          checkKafka(member);
        }
      }
    }
  }

  private static boolean isBare(FormerHost host) {
    return host.found().ownUnits().isEmpty() && host.found().contained().isEmpty();
  }

  private void checkHost(FormerHost host) {
    FormerProcesses found = host.found();
    if (!found.ownUnits().isEmpty()) {
      findings.refuseHosts(
          host,
          "already managed",
          "Groundwork has started " + String.join(" and ", found.ownUnits()),
          "Go on with the inventory that you have: 'groundwork install' also continues a take-over.");
    } else if (found.processes().isEmpty() && !found.contained().isEmpty()) {
      findings.refuse(
          host,
          "runs in a container",
          "process " + found.contained().get(0) + " has another root directory than the machine",
          "Only processes of the machine itself can be taken over. Install a new cluster, and copy"
              + " the topics with MirrorMaker 2.");
    }
  }

  private boolean hasApacheVersion(FoundMember member) {
    String version = member.process().software().version();
    if (version == null) {
      findings.refuse(
          member.host(),
          "unknown version",
          "the class path of process "
              + member.process().pid()
              + " has no jar of "
              + member.product(),
          "Restart it from an installation that is complete." + AGAIN);
    } else if (version.endsWith("-ce")) {
      findings.refuse(
          member.host(),
          "commercial build",
          "confluent-server "
              + version
              + " has settings, topics and classes that Apache's Kafka lacks",
          "Change to Confluent's community build (confluent-kafka) as Confluent describes it."
              + AGAIN);
    } else if (version.startsWith("0.")) {
      refuseOldKafka(member, version);
    } else if (!version.matches(FoundMember.RELEASE)) {
      findings.refuse(
          member.host(),
          "commercial build",
          member.product()
              + " "
              + version
              + " is no release of Apache, and may differ from all of them",
          "Restart the members one at a time from Apache's tarball of the same release, without the"
              + " vendor's plug-ins."
              + AGAIN);
    } else {
      return true;
    }
    return false;
  }

  private boolean hasFile(FoundMember member) {
    FormerProcess.Configuration configuration = member.process().configuration();
    if (configuration.modifiedMillis() == 0) {
      findings.refuse(
          member.host(),
          "configuration missing",
          "process "
              + member.process().pid()
              + " was started with "
              + configuration.path()
              + ", which is no file now",
          "Put the file back, and restart the process with it." + AGAIN);
    }
    return configuration.modifiedMillis() != 0;
  }

  private void checkZooKeeper(FoundMember member) {
    if (!member.version().atLeast("3.5")) {
      findings.refuse(
          member.host(),
          "too old",
          "ZooKeeper " + member.version() + " cannot be taken over; the oldest is 3.5",
          "Upgrade the members one at a time, to 3.4.14 and from there to 3.5.10. A member without a"
              + " snapshot needs snapshot.trust.empty=true for its first start."
              + AGAIN);
      return;
    }
    for (Issue refusal : FormerMemberSettings.of(member.process()).refusals()) {
      findings.refuse(member.host(), refusal.what(), refusal.why(), refusal.next());
    }
  }

  private void checkKafka(FoundMember member) {
    Violation unsupported = KafkaSettings.unsupportedIfAdopted(member.version());
    Issue ofKraft = member.isKraft() ? member.kraft().refusal() : null;
    if (!member.version().atLeast("2.4")) {
      refuseOldKafka(member, member.version().text());
    } else if (unsupported != null) {
      findings.refuse(
          member.host(), "unknown version", unsupported.message(), "Use a newer Groundwork.");
    } else if (ofKraft != null) {
      findings.refuse(member.host(), ofKraft.what(), ofKraft.why(), ofKraft.next() + AGAIN);
    } else if (Boolean.parseBoolean(member.properties().get(RunningProcess.MIGRATION))) {
      findings.refuse(
          member.host(),
          "migration in progress",
          member + " has " + RunningProcess.MIGRATION + "=true",
          "Finish the migration from ZooKeeper, or take it back." + AGAIN);
    } else if (member.process().isBroker()) {
      checkListeners(member);
    }
  }

  private void checkListeners(FoundMember broker) {
    String refusal = broker.listeners().refusal();
    if (refusal == null && broker.listeners().advertised(broker.listeners().reached()).isEmpty()) {
      refusal = "its file does not advertise the listener " + broker.listeners().reached();
    }
    if (refusal != null) {
      findings.refuse(
          broker.host(),
          "no way to ask the broker",
          refusal,
          "Give the brokers a listener for each other with a fixed port and certificates, PLAIN or"
              + " SCRAM, and restart them one at a time."
              + AGAIN);
    }
  }

  private void refuseOldKafka(FoundMember member, String version) {
    findings.refuse(
        member.host(),
        "too old",
        "Kafka " + version + " cannot be taken over; the oldest is 2.4",
        "Pin inter.broker.protocol.version and log.message.format.version to the present version,"
            + " upgrade the brokers one at a time to 2.8.2, and ZooKeeper to 3.5.10."
            + AGAIN);
  }
}
