package io.groundwork.controller.command.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.fixture.GitWorkTree;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptedInventoryTest {
  @TempDir Path directory;
  private RunningCluster cluster;

  @BeforeEach
  void startCluster() {
    cluster = RunningCluster.withZooKeeper(directory, "3.9.2");
  }

  private KafkaSettings kafka(String host) {
    return Broker.settings(Objects.requireNonNull(cluster.inventory().hosts().get(host)));
  }

  @Test
  void sharedValuesStandOnceAndDefaultsNotAtAll() throws IOException {
    cluster.eachBroker(
        each -> each.with("num.network.threads=3\nnum.io.threads=16").options("-Xmx6G"));
    cluster.broker(3).with("num.io.threads=32\nbroker.rack=b\ncompression.type=lz4");
    cluster.topic("orders", 3, Map.of("retention.ms", "1209600000", "min.insync.replicas", "2"));
    cluster.topic("users", 3, Map.of("cleanup.policy", "compact", "segment.ms", "60000"));

    String text = cluster.adopt();

    assertThat(text).contains("cluster: prod");
    assertThat(text.substring(text.indexOf("    adopted: true\n    chroot")))
        .isEqualTo(
            """
                adopted: true
                chroot: /
                heap: 6g
                log_dirs: [/data/kafka]
                properties:
                  listeners: "PLAINTEXT://{address}:9092"
                  num.io.threads: 16
                topics:
                  orders: {partitions: 2, replicas: 3, min_in_sync: 2, retention: 14d}
                  users: {partitions: 2, replicas: 3, cleanup: compact, properties: {segment.ms: 60000}}

            hosts:
              k1:
                address: 10.0.0.1
                roles: [zookeeper, kafka]
                zookeeper: {id: 1}
                kafka: {id: 1}
              k2:
                address: 10.0.0.2
                roles: [zookeeper, kafka]
                zookeeper: {id: 2}
                kafka: {id: 2}
              k3:
                address: 10.0.0.3
                roles: [zookeeper, kafka]
                zookeeper: {id: 3}
                kafka:
                  id: 3
                  rack: b
                  properties:
                    compression.type: lz4
                    num.io.threads: 32
            """);
    assertThat(cluster.warnings()).isEmpty();
  }

  @Test
  void passwordsGoToFilesThatOnlyTheUserCanRead() throws IOException {
    cluster.eachBroker(
        each -> each.with("ssl.key.password=shared ${x} secret\nssl.keystore.location=ssl/k.jks"));
    cluster.brokers.forEach((n, each) -> each.with("ssl.keystore.password=secret-of-" + n));

    assertThat(cluster.adopt()).doesNotContain("shared ", "secret-of");

    assertThat(kafka("k2").properties())
        .containsEntry("ssl.key.password", "shared ${x} secret")
        .containsEntry("ssl.keystore.password", "secret-of-2")
        .containsEntry("ssl.keystore.location", "/ssl/k.jks");
    Path secrets = directory.resolve("prod-secrets");
    assertThat(Files.getPosixFilePermissions(secrets))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(Files.getPosixFilePermissions(secrets.resolve("ssl.key.password")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void soDoesTheDigestOfZooKeepersSuperUser() throws IOException {
    String name = "DigestAuthenticationProvider.superDigest";
    cluster.member(1).with(name + "=super:aGFzaA==");
    cluster.member(2).options("-Dzookeeper." + name + "=super:aGFzaA==");

    assertThat(cluster.adopt()).doesNotContain("aGFzaA").contains("${file:prod-secrets/" + name);
  }

  @Test
  void anEmptyValueAndAGeneratedIdAreKept() throws IOException {
    cluster.eachBroker(each -> each.with("ssl.endpoint.identification.algorithm="));
    cluster.broker(3).with("broker.id=-1").identity("broker.id", "1001");
    cluster.registered.put(1001, cluster.registered.remove(3));
    cluster.topic("__consumer_offsets", 2, Map.of());

    cluster.adopt();

    assertThat(kafka("k3").id()).isEqualTo(1001);
    assertThat(kafka("k3").properties()).containsEntry("ssl.endpoint.identification.algorithm", "");
  }

  @Test
  void nothingIsOverwrittenAndNothingHalfWritten() throws IOException {
    cluster.eachBroker(each -> each.with("ssl.key.password=secret"));
    Path mine = Files.writeString(directory.resolve("prod-secrets"), "mine");

    assertThatThrownBy(cluster::adopt).isInstanceOf(InvalidInputException.class);
    assertThatThrownBy(() -> OutputFiles.at(mine.toString()))
        .hasMessageContaining("overwrites nothing");

    assertThat(mine).hasContent("mine");
    assertThat(directory.resolve("prod.yaml")).doesNotExist();
  }

  @Test
  void aMisspeltPropertyIsReportedAndNotCorrected() throws IOException {
    cluster.eachBroker(each -> each.with("message.max.byte=5242880  # five\nbroker.rack=a # room"));

    assertThat(cluster.adopt())
        .contains("# Left out, because Kafka ignores it: message.max.byte=5242880");

    assertThat(kafka("k1").properties())
        .doesNotContainKeys("message.max.byte", "message.max.bytes");
    assertThat(kafka("k1").rack()).isEqualTo("a # room");
    assertThat(cluster.warnings())
        .containsExactlyInAnyOrder(
            "Kafka 3.9.2 does not have 'message.max.byte' (did you mean message.max.bytes?)",
            "the comment is part of the value: broker.rack=a # room");
  }

  @Test
  void topicsWithoutASpareReplicaGetOneOrAreAccepted() throws IOException {
    cluster.topic("__consumer_offsets", 1, Map.of());
    cluster.topic("single", 1, Map.of());
    cluster.topic("strict", 3, Map.of("min.insync.replicas", "3"));

    assertThat(cluster.adopt())
        .contains(
            "__consumer_offsets: {replicas: 3}   # had 1 replica",
            "single: {partitions: 2, replicas: 2}",
            "unprotected: [strict]");
    assertThat(cluster.warnings())
        .contains("topics without a spare replica: __consumer_offsets, single");
  }

  @Test
  void dataInTmpGetAPlaceThatIsFree() throws IOException {
    cluster.eachBroker(each -> each.with("log.dirs=/tmp/kafka-logs,/data/kafka"));
    cluster.members.values().forEach(each -> each.with("dataDir=/tmp/zk\ndataLogDir=/tmp/zk/log"));
    cluster.paths =
        new HostAnswer.Paths(Map.of("/var/lib/kafka", "/var/lib/kafka"), List.of("/var/lib/kafka"));

    assertThat(cluster.adopt())
        .contains(
            "log_dirs: [/var/lib/kafka-2, /data/kafka]   # install moves /tmp/kafka-logs here",
            "data_dir: /var/lib/zookeeper",
            "dataLogDir: /var/lib/zookeeper/log");
    assertThat(cluster.warnings()).contains("the data of Kafka are in /tmp/kafka-logs");
  }

  @Test
  void dangersAreNamed() throws IOException {
    cluster
        .broker(1)
        .with("log.dirs=/home/kafka/kafka/data\nlog.cleaner.enable=false")
        .options(
            "-Dcom.sun.management.jmxremote.port=9999",
            "-Dcom.sun.management.jmxremote.authenticate=false")
        .startedBy(new FormerStarter.Manager("Puppet", "process 7"));

    cluster.adopt();

    assertThat(cluster.warnings())
        .containsExactly(
            "the data in /home/kafka/kafka/data are inside the former installation",
            "JMX is open on port 9999 without a login",
            "Puppet (process 7) manages Kafka",
            "log.cleaner.enable is false");
    assertThat(kafka("k1").jvmOptions()).contains("-Dcom.sun.management.jmxremote.port=9999");
    assertThat(kafka("k2").jvmOptions()).isEmpty();
  }

  @Test
  void optionsThatJava17LacksBecomeComments() throws IOException {
    cluster.eachBroker(each ->
        each.options(
            "-XX:+UseConcMarkSweepGC",
            "-XX:MetaspaceSize=96m",
            "-Djava.security.auth.login.config=/etc/kafka/jaas.conf"));
    cluster.paths = new HostAnswer.Paths(Map.of("/etc/kafka", "/opt/kafka/config"), List.of());

    assertThat(cluster.adopt())
        .contains("# Left out, because Java 17 does not have it: -XX:+UseConcMarkSweepGC");
    assertThat(kafka("k1").jvmOptions())
        .containsExactly(
            "-XX:MetaspaceSize=96m",
            "-Djava.security.auth.login.config=/opt/kafka/config/jaas.conf");
  }

  @Test
  void whatHasNoPlaceIsNamedInAComment() throws IOException {
    cluster.eachBroker(
        each -> each.options("-Dlog4j.configuration=file:/opt/kafka/config/log4j.properties"));
    cluster.broker(2).variable("TZ", "UTC").variable("HOME", "/").jars("/opt/more/appender.jar");

    assertThat(cluster.adopt())
        .containsOnlyOnce(
            "# Not taken over: the log's configuration /opt/kafka/config/log4j.properties")
        .contains(
            "      # Not taken over from the environment: TZ\n",
            "names a class in them: /opt/more/appender.jar");
  }

  @Test
  void aValueThatTheClusterStoresWinsOverTheFile() throws IOException {
    cluster.eachBroker(each -> each.with("log.retention.hours=72"));
    cluster.reported.add(new Setting("log.retention.hours", "72", Setting.Source.START));
    cluster.reported.add(new Setting("log.retention.ms", "999000000", Setting.Source.CLUSTER));
    cluster.reported.add(new Setting("max.connections", "500", Setting.Source.CLUSTER));

    assertThat(cluster.adopt())
        .contains("# Stored in the cluster, where it stays: max.connections=500");
    assertThat(kafka("k1").properties())
        .containsEntry("log.retention.ms", "999000000")
        .doesNotContainKey("log.retention.hours");
  }

  @Test
  void aStoredValueThatIsKafkasDefaultIsWrittenDownAndWarnedOf() throws IOException {
    separateControllers();
    cluster.eachBroker(each -> each.with("min.insync.replicas=2"));
    cluster.reported.add(new Setting("min.insync.replicas", "1", Setting.Source.CLUSTER));

    assertThat(cluster.adopt())
        .containsOnlyOnce("min.insync.replicas: 1")
        .containsPattern(
            "min.insync.replicas: 1 +# stored in the cluster; the file had min.insync.replicas=2");
    assertThat(kafka("k1").properties()).containsEntry("min.insync.replicas", "1");
    assertThat(cluster.events(Event.Finding.class))
        .filteredOn(finding -> finding.id().equals("stored-setting"))
        .singleElement()
        .asString()
        .contains(
            "min.insync.replicas=1 is in force, although the file has min.insync.replicas=2",
            "acks=all waits for fewer replicas");
  }

  @Test
  void theNameOfAVoterThatKafkaChoseIsWrittenDown() throws IOException {
    separateControllers();
    cluster.answers.put(
        KafkaQuery.StoredVoters.class,
        new ClusterAnswer.Voters(
            Map.of(
                "100/CONTROLLER", "k1.example.com:9093",
                "200/CONTROLLER", "k2.example.com:9093",
                "300/CONTROLLER", "k3.example.com:9093")));

    cluster.adopt();

    assertThat(Controllers.settings(cluster.inventory().hosts().get("k2")).properties())
        .containsEntry("advertised.listeners", "CONTROLLER://{host}.example.com:9093");
  }

  @Test
  void factorsOfOneLeaveNoWarningForLaterCommands() throws IOException {
    cluster.eachBroker(each ->
        each.with(
            "offsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1"));

    cluster.adopt();

    assertThat(kafka("k1").topics())
        .containsOnlyKeys("__consumer_offsets", "__transaction_state")
        .allSatisfy((name, topic) -> assertThat(topic.replicas()).isEqualTo(3));
    assertThat(cluster.problems).noneMatch(problem -> problem.contains("replication.factor"));
  }

  @Test
  void aPrivateTmpIsNamedAsNotTakenOver() throws IOException {
    cluster.answers.put(NodeQuery.ExitCode.class, new Answer.Numeric(0));

    assertThat(cluster.adopt()).contains("# Not taken over: PrivateTmp.");
  }

  @Test
  void theNameThatABrokerAdvertisesByDefaultIsWrittenDown() throws IOException {
    cluster.eachBroker(each -> each.with("listeners=PLAINTEXT://:9092"));
    cluster.registered.replaceAll((id, address) -> "k" + id + ".example.com");

    cluster.adopt();

    assertThat(kafka("k2").properties())
        .containsEntry("advertised.listeners", "PLAINTEXT://{host}.example.com:9092");
  }

  @Test
  void membersKeepTheAddressesUnderWhichTheyKnowEachOther() throws IOException {
    cluster.members.forEach((n, each) ->
        each.with("server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888")
            .with("server." + n + "=0.0.0.0:2888:3888"));

    assertThat(cluster.adopt()).contains("    address: zk1\n    ssh: {address: 10.0.0.1}\n");
  }

  @Test
  void theJarOfAPluginIsCopiedBesideTheInventory() throws IOException {
    String jar = "/home/kafka/kafka/libs/reporter.jar";
    cluster.eachBroker(each -> each.with("metric.reporters=com.example.Reporter").jars(jar));
    cluster.answers.put(
        NodeQuery.Classes.class,
        new HostAnswer.Classes(Map.of("com.example.Reporter", List.of(jar)), null));

    cluster.adopt();

    assertThat(kafka("k3").plugins()).hasSize(1);
    assertThat(directory.resolve(kafka("k3").plugins().get(0).file())).hasContent(jar);
  }

  @Test
  void tarballsOfTheRunningVersionsAreUsedAlsoForTheZooKeeperInKafkas() throws IOException {
    Files.createFile(directory.resolve("kafka_2.13-3.9.2.tgz"));
    Files.createFile(directory.resolve("kafka_2.13-4.4.0.tgz"));
    Files.createFile(directory.resolve("jdk-11.0.2.tar.gz"));
    String libs = "/opt/kafka_2.13-3.9.2/libs/";
    cluster
        .members
        .values()
        .forEach(each ->
            each.jars(
                libs + "activation-1.1.1.jar",
                libs + "kafka_2.13-3.9.2-sources.jar",
                libs + "kafka_2.13-3.9.2.jar"));

    assertThat(cluster.adopt())
        .contains(
            directory + "/kafka_2.13-{version}.tgz",
            directory + "/kafka_2.13-3.9.2.tgz",
            "temurin17")
        .doesNotContain("4.4.0", "jdk-11");
  }

  @Test
  void aSingleMachineAcceptsItsOutage() throws IOException {
    cluster.hosts.retainAll(List.of(1));
    cluster.registered.keySet().retainAll(cluster.hosts);
    cluster.members.put(
        1, FormerProcessBuilder.zookeeper("3.8.4", 1, "dataDir=/data/zk\nclientPort=2181"));
    cluster.topic("__consumer_offsets", 1, Map.of());

    assertThat(cluster.adopt()).contains("unprotected: [k1]", "unprotected: [__consumer_offsets]");
    assertThat(cluster.warnings()).contains("ZooKeeper has only 1 member");
  }

  @Test
  void brokersThatAreControllersTooHaveOneRole() throws IOException {
    cluster = RunningCluster.combined(directory, "3.5.2");

    assertThat(cluster.adopt())
        .contains("metadata: kraft", "combined: true", "roles: [kafka]")
        .doesNotContain("zookeeper", "voters");
  }

  private void separateControllers() {
    cluster = RunningCluster.combined(directory, "4.1.1");
    String voters = "controller.quorum.voters=" + RunningCluster.VOTERS.replace("@", "00@");
    for (int n : cluster.hosts) {
      cluster
          .broker(n)
          .with(voters + "\nprocess.roles=broker\nlisteners=PLAINTEXT://10.0.0." + n + ":9092");
      cluster.further.put(
          n,
          FormerProcessBuilder.kafka(
                  "4.1.1", voters + "\nprocess.roles=controller\nnode.id=" + n + "00")
              .with(
                  "listeners=CONTROLLER://:9093\ncontroller.listener.names=CONTROLLER\nlog.dirs=/data/meta"));
    }
  }

  @Test
  void separateControllersGetTheirOwnRole() throws IOException {
    separateControllers();

    assertThat(cluster.adopt())
        .contains(
            "roles: [kafka-controller, kafka]",
            "kafka-controller: {id: 200}",
            "data_dir: /data/meta");
  }

  @Test
  void gitTakesTheInventoryButNoSecret() throws IOException {
    cluster.eachBroker(each ->
        each.with(
            "ssl.key.password=geheim\naudit.api_key=geheim\naudit.db=UID=a;PWD=geheim\naudit.url=jdbc:oracle:thin:a/geheim@db"));

    assertThat(cluster.adopt()).doesNotContain("geheim");
    assertThat(GitWorkTree.init(directory).addAll()).containsExactly("prod.yaml");
  }

  @Test
  void onlyABrokerOnAllInterfacesGetsBindAll() throws IOException {
    cluster
        .broker(1)
        .with("listeners=PLAINTEXT://0.0.0.0:9092\nadvertised.listeners=PLAINTEXT://10.0.0.1:9092");

    cluster.adopt();

    assertThat(kafka("k1").bind()).isEqualTo(KafkaSettings.Bind.ALL);
    assertThat(kafka("k2").bind()).isEqualTo(KafkaSettings.Bind.ADDRESS);
  }
}
