package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Exports;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.system.HostsText;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.command.connector.RemoveConnectorOperation;
import io.groundwork.controller.command.mirror.RemoveMirrorOperation;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.remove.DataDeletionConsent;
import io.groundwork.controller.command.remove.RemoveOperation;
import io.groundwork.controller.command.remove.RemoveOperation.RemoveOptions;
import io.groundwork.controller.command.reset.ResetOperation;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.ClusterRecord;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Edits each value that remove, reset and rebuild take from the inventory, with real components.
 */
@Timeout(60)
class InstalledValuesTest {
  private static final String STARTED = "/var/lib/groundwork/started/";

  private PlanContextBuilder cluster = PlanContextBuilder.kafka4();
  private List<String> only = List.of();
  private RunScenario run;

  /** Gives every host the record of the present inventory, and content in its data directories. */
  private void record() {
    List<InstalledHost> all = new ArrayList<>();
    PlanContext hosts = cluster.planContext();
    new RunScenario(cluster)
        .run(context ->
            hosts
                .inventory()
                .hosts()
                .values()
                .forEach(host ->
                    all.add(InstalledHost.listed(context.runInputs().components(), hosts, host))));
    for (InstalledHost host : all) {
      cluster
          .facts(host.name())
          .file(InstalledHosts.REQUEST, new InstalledHosts(1, all).file().content());
      host.marks().entrySet().stream()
          .filter(mark -> mark.getKey().endsWith(".directories"))
          .flatMap(mark -> mark.getValue().stream())
          .forEach(path -> cluster.facts(host.name()).directory(path, "data"));
    }
  }

  private Operation operation(String command) {
    String name = cluster.inventory().cluster();
    UserConsent yes = UserConsent.GIVEN;
    return switch (command) {
      case "reset" -> new ResetOperation(true, null, true, yes);
      case "reset --delete-data" -> new ResetOperation(true, name, true, yes);
      case "remove" -> new RemoveOperation(new RemoveOptions("node3", 1, false, null, yes));
      case "remove --delete-data" ->
          new RemoveOperation(
              new RemoveOptions(
                  "node3", 1, false, new DataDeletionConsent("node3", text -> ""), yes));
      case "remove --gone" ->
          RemoveOperation.ofDeadHost(
              new RemoveOptions("node3", 1, false, null, yes), host -> Optional.empty());
      case "remove --connector" -> new RemoveConnectorOperation("shop", false, yes);
      case "remove --mirror" -> new RemoveMirrorOperation("prod", false, yes);
      case "rebuild" ->
          new RebuildOperation(
              new RebuildOperation.RebuildOptions(
                  "node3", FakeHostKeys.NEW, Set.of(), Set.of(), false, yes),
              ReviewScenario.trustedKeys());
      default -> throw new IllegalArgumentException(command);
    };
  }

  /** Runs a command while every address answers, and returns the errors of the comparison. */
  private List<String> errors(String command) {
    run = new RunScenario(cluster);
    run.only = only;
    run.nodes
        .values()
        .forEach(node ->
            node.answers =
                query ->
                    query instanceof NodeQuery.Connect
                        ? new Answer.Text("")
                        : new Answer.Failure("no service runs", false));
    run.run(operation(command));
    return run.events(Finding.class).stream()
        .filter(each -> each.id().equals("installed") && each.level() == Level.ERROR)
        .map(each -> each.seen() + " · " + each.action())
        .toList();
  }

  private void assertRefused(String command, String... words) {
    assertThat(errors(command)).anySatisfy(error -> assertThat(error).contains(words));
    assertThat(run.exit()).isEqualTo(3);
    assertThat(run.journal.of(" apply ")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"reset", "reset --delete-data", "remove", "remove --gone", "rebuild"})
  void aMissingHostIsNamedWithItsLine(String command) {
    cluster.addKafka4Node(4, "[kafka, kafka-controller]");
    record();
    cluster.remove("/hosts/node4");

    assertRefused(
        command,
        "node4: {address: 10.77.0.14, roles: [kafka, kafka-controller], kafka: {id: 3}, kafka-controller: {id: 3003}}");
  }

  @ParameterizedTest
  @CsvSource({
    "reset, node1",
    "remove, node1",
    "remove, node3",
    "remove --gone, node1",
    "remove --gone, node3",
    "rebuild, node1",
    "rebuild, node3"
  })
  void aMissingRoleIsNamedWithItsId(String command, String host) {
    cluster.addKafka4Node(4, "[kafka, kafka-controller]");
    record();
    cluster
        .set("/hosts/" + host + "/roles", "[kafka-controller]")
        .remove("/hosts/" + host + "/kafka");

    assertRefused(
        command, "it has the role kafka,", "roles: [kafka, kafka-controller], kafka: {id:");
  }

  @Test
  void aServiceThatRunsCountsAlthoughAnInstallHasForgottenItsRole() {
    record();
    cluster
        .facts("node2")
        .file(STARTED + "kafka-connect.service/etc/systemd/system/kafka-connect.service", "[Unit]")
        .listener(8083, "kafka-connect.service");

    cluster
        .facts("node2")
        .file(
            ClusterRecord.REQUEST,
            new ClusterRecord(cluster.inventory().cluster(), "10.77.0.12", Map.of())
                .file()
                .content());

    assertRefused("reset", "it has the role kafka-connect", "stop that with systemctl");
    assertThat(errors("rebuild")).as("on another host").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"remove --connector", "remove --mirror"})
  void aMissingWorkerWouldKeepItsSecrets(String command) {
    cluster.set("/hosts/c1", "{address: 10.77.0.21, roles: [kafka-connect]}");
    cluster.set("/hosts/c2", "{address: 10.77.0.22, roles: [kafka-connect]}");
    record();
    cluster.remove("/hosts/c2").remove("/hosts/node3");

    assertThat(errors(command)).singleElement().asString().contains("c2: {address: 10.77.0.22");
  }

  @ParameterizedTest
  @CsvSource({
    "remove, kafka, 2",
    "remove, kafka-controller, 3002",
    "remove --gone, kafka, 2",
    "remove --gone, kafka-controller, 3002",
    "rebuild, kafka, 2",
    "rebuild, kafka-controller, 3002"
  })
  void anotherIdIsRefused(String command, String component, int id) {
    record();
    cluster.set("/hosts/node3/" + component + "/id", "77");

    assertRefused(command, "the inventory has 77", component + ": {id: " + id + "}");
  }

  @Test
  void anotherChrootConcernsOnlyWhatAsksZooKeeper() {
    cluster = PlanContextBuilder.threeNodes().addNode(4).set("/components/kafka/chroot", "/");
    record();
    cluster.remove("/components/kafka/chroot");

    for (String command : List.of("remove", "remove --gone", "rebuild")) {
      assertRefused(command, "the inventory has /kafka", "kafka: {chroot: /}");
    }
    assertThat(errors("reset --delete-data")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"remove", "remove --gone", "rebuild"})
  void anotherMachineUnderTheNameIsRefused(String command) {
    record();
    cluster.set("/hosts/node2/address", "10.77.0.13").set("/hosts/node3/address", "10.77.0.12");
    cluster.facts("node2").addresses("10.77.0.13");
    cluster.facts("node3").addresses("10.77.0.12");

    assertRefused(command, "the machine at 10.77.0.12 was installed as node2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"remove --gone", "rebuild"})
  void aHostIsNotLostWhileItsRecordedAddressAnswers(String command) {
    record();
    cluster.set("/hosts/node3/address", "10.77.0.99");

    assertRefused(command, "node3 was installed at 10.77.0.13", "node3: {address: 10.77.0.13");
  }

  @ParameterizedTest
  @CsvSource({
    "reset, kafka/log_dirs, [/srv], 'kafka: {log_dirs: [/var/lib/kafka]}'",
    "reset --delete-data, kafka/log_dirs, [/srv], 'kafka: {log_dirs: [/var/lib/kafka]}'",
    "remove, kafka/log_dirs, [/srv], 'kafka: {log_dirs: [/var/lib/kafka]}'",
    "rebuild, kafka/log_dirs, [/srv], 'kafka: {log_dirs: [/var/lib/kafka]}'",
    "remove --delete-data, kafka-controller/data_dir, /srv, '{data_dir: /var/lib/kafka-controller}'"
  })
  void dataThatTheInventoryLacksAreNotOverlooked(
      String command, String setting, String value, String line) {
    record();
    cluster.set("/hosts/node3/" + setting, value);

    assertRefused(command, "which the inventory lacks", "Restore this for node3", line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"reset --delete-data", "remove --delete-data"})
  void aDirectoryThatOnlyTheInventoryHasIsNotDeleted(String command) {
    record();
    cluster.set("/hosts/node3/kafka/log_dirs", "[/var/lib/kafka, /srv]");
    cluster.facts("node3").directory("/srv", "photos");

    assertRefused(command, "would delete /srv", "log_dirs: [/var/lib/kafka]");
  }

  @Test
  void aHostThatHasLeftKeepsWhatOthersHavePutThereSince() {
    record();
    cluster.addKafka4Node(4, "[kafka]").facts("node4").directory("/var/lib/kafka", "orders-0");

    assertRefused("reset --delete-data", "would delete /var/lib/kafka", "not installed here");
  }

  @Test
  void withoutARecordTheLastStartOfABrokerCounts() {
    cluster = Kafka4Install.complete();
    cluster.set("/hosts/node3/kafka/log_dirs", "[/srv]").set("/hosts/node3/kafka/id", "77");

    assertRefused("reset --delete-data", "kafka: {log_dirs: [/var/lib/kafka]}");
    assertRefused("remove", "kafka: {id: 2}");
  }

  @Test
  void withoutARecordTheLastStartOfZooKeeperCounts() {
    cluster = PlanContextBuilder.threeNodes();
    String file = STARTED + "zookeeper.service/etc/zookeeper/zoo.cfg#";
    cluster
        .facts("node1")
        .file(file + "dataDir=", "dataDir=/var/lib/zookeeper")
        .file(file + "dataLogDir=", "dataLogDir=/fast")
        .directory("/fast", "version-2");

    assertRefused("reset --delete-data", "has data in /fast", "properties: {dataLogDir: /fast}");
  }

  @Test
  void withoutARecordTheNamesInEtcHostsCount() {
    for (String host : cluster.hosts()) {
      cluster
          .facts(host)
          .file(
              "/etc/hosts#",
              HostsText.BEGIN + "\n10.77.0.11 node1 alias\n10.77.0.14 node4\n" + HostsText.END);
    }

    assertThat(errors("reset")).singleElement().asString().contains("node4: {address: 10.77.0.14}");
  }

  @Test
  void anotherExportIsNeitherDeletedNorOverlooked() {
    cluster
        .set("/hosts/node1/roles", "[kafka, kafka-controller, nfs]")
        .set("/components/nfs/exports", "[{path: /srv, clients: {10.77.0.0/24: [rw]}}]");
    cluster
        .facts("node1")
        .file(Exports.PATH + "#/", "/srv/pv1 10.77.0.0/24(rw)")
        .directory("/srv", "pv1", "photos")
        .directory("/srv/pv1", "orders-0");

    assertRefused("reset --delete-data", "would delete /srv,", "exports: [{path: /srv/pv1");
    assertRefused("reset", "nfs has data in /srv/pv1");
  }

  @ParameterizedTest
  @CsvSource({
    "nfs, /data/kafka, /data/kafka, true",
    "nfs, /data/kafka, /new, true",
    "nfs, /data2/kafka, /data2/kafka, false",
    "kafka, /data/kafka, /data/kafka, false"
  })
  void theDataOfAComponentThatStaysAreNotDeletedWithAnExportAboveThem(
      String component, String installed, String listed, boolean isRefused) {
    cluster
        .set("/hosts/node1/roles", "[kafka, kafka-controller, nfs]")
        .set("/hosts/node1/kafka/log_dirs", "[" + installed + "]")
        .set("/components/nfs/exports", "[{path: /data, clients: {10.77.0.0/24: [rw]}}]");
    record();
    cluster.set("/hosts/node1/kafka/log_dirs", "[" + listed + "]");
    only = List.of(component);

    assertThat(errors("reset --delete-data")).isEmpty();

    assertThat(run.exit()).isEqualTo(isRefused ? 3 : 0);
    assertThat(run.events(Finding.class))
        .filteredOn(each -> each.seen().endsWith("/data, which contains /data/kafka of kafka"))
        .hasSize(isRefused ? 1 : 0);
  }

  @Test
  void anotherVolumeIsNotDeleted() {
    cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");
    record();
    String host = cluster.inventory().with("kubernetes-storage").get(0).name();
    cluster.set(
        "/hosts/" + host + "/kubernetes-storage/local",
        "[{storage_class: kafka-local, size: 1Gi, path: /srv}]");
    cluster.facts(host).directory("/srv", "photos");

    assertRefused(
        "reset --delete-data", "would delete /srv, which kubernetes-storage has not used");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-on-kubernetes.yaml, kubernetes-kafka, kafka",
    "kafka-on-kubernetes-nfs.yaml, kubernetes-zookeeper, kafka",
    "kafka-on-kubernetes.yaml, kafka-console, kafka",
    "pulsar.yaml, pulsar, pulsar"
  })
  void objectsInAnotherNamespaceAreNotDeleted(String example, String component, String namespace) {
    cluster = PlanContextBuilder.example(example);
    record();
    cluster.set("/components/" + component + "/namespace", "other");
    only = List.of(component);

    assertRefused("reset", component + ": {namespace: " + namespace + "}");
  }

  @Test
  void aControlPlaneIsNotResetAsAWorker() {
    cluster = PlanContextBuilder.example("kubernetes-cluster.yaml");
    String worker = cluster.hosts().get(cluster.hosts().size() - 1);
    cluster.facts(worker).file(KubernetesMember.ETCD, "kind: Pod");

    assertRefused("reset", worker + ": kubeadm: {node: control-plane}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reset", "remove"})
  void anAdoptedMemberIsNotUninstalledLikeAnyOther(String command) {
    cluster.facts("node3").directory(FormerMember.RECORDS, "kafka.service");

    assertRefused(command, "kafka was taken over here", "adopted: true");
  }

  @Test
  void differencesThatDoNotChangeAResetPass() {
    cluster.set("/hosts/node2/kafka/log_dirs", "[/var/lib/kafka, /dead]");
    record();
    cluster.facts("node2").wipe("/dead");
    cluster
        .remove("/hosts/node2/kafka/log_dirs")
        .set("/hosts/node1/kafka/log_dirs", "[/var/lib/kafka, /new]")
        .set("/hosts/node3/kafka/id", "77")
        .set("/components/kafka/port", "9192");

    assertThat(errors("reset --delete-data")).isEmpty();
    assertThat(run.exit()).isZero();
  }

  @Test
  void aMissingHostDoesNotConcernTheResetOfAnotherComponent() {
    cluster.set("/hosts/watcher", "{address: 10.77.0.30, roles: [node-exporter]}");
    cluster.set(
        "/components/node-exporter",
        "{version: 1.9.1, archive: /srv/dist/node_exporter-1.9.1.linux-amd64.tar.gz}");
    record();
    cluster.remove("/hosts/watcher").remove("/components/node-exporter");
    only = List.of("kafka");

    assertThat(errors("reset")).isEmpty();
    only = List.of();
    assertRefused("reset", "watcher: {address: 10.77.0.30, roles: [node-exporter]}");
  }
}
