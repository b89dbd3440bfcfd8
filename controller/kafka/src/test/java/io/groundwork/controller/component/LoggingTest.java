package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.KafkaLogLevels;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.component.shared.setting.LogRules;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what the setting {@code logging} writes, restarts and refuses. */
class LoggingTest {
  private static PlanContextBuilder cluster(int kafka) {
    return kafka == 4 ? PlanContextBuilder.kafka4() : PlanContextBuilder.threeNodes();
  }

  @ParameterizedTest
  @CsvSource({
    "4, kafka, log4j2.yaml, 'max: 4'",
    "4, kafka-controller, log4j2.yaml, 'max: 4'",
    "3, kafka, log4j.properties, Index=4",
    "3, zookeeper, logback.xml, <maxIndex>4<"
  })
  void theValuesReachTheConfigurationAndTheUnit(
      int kafka, String service, String file, String kept) {
    PlanContextBuilder cluster =
        cluster(kafka)
            .set(
                "/components/" + service + "/logging",
                "{levels: {root: ERROR, aa.b: debug}, size: 1g, keep: 4, directory: /home/log/, gc: true}");
    assertThat(cluster.file("/etc/" + service + "/" + file, service, "node1").content())
        .contains("/home/log/server.log", "1024MB", kept, "ERROR")
        .containsPattern("aa.b\\W+(level\\W+)?DEBUG")
        .containsOnlyOnce("INFO")
        .containsPattern("Threshold.*INFO");
    assertThat(cluster.resources(service, "node1"))
        .map(Resource::id)
        .contains("directory /home/log");
    assertThat(cluster.resource(Unit.class, service, "node1").content())
        .contains(
            "file=/home/log/gc.log:time,tags:filecount=4,filesize=1024M",
            "\nEnvironment=SERVER_LOG=/home/log/server.log\n")
        .containsPattern("RequiresMountsFor=/var/lib/.* /home/log\n")
        .contains("\nWants=groundwork-disk-wait@" + service + ".service\n\n[Service]")
        .doesNotContain("ProtectHome");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | {levels: {aa.b: DEBUG}} | {aa.b=DEBUG}
          {levels: {aa: ERROR, aa.b: DEBUG}} | {levels: {aa: ERROR}} | {aa.b=ERROR}
          {levels: {aa: OFF}} | {} | {aa=INFO}
          {levels: {kafka.request.logger: TRACE}} | {} | {kafka.request.logger=WARN}
          {} | {levels: {root: ERROR}} | {=ERROR, kafka.network.RequestChannel$=WARN, kafka.request.logger=WARN}
          {} | {levels: {aa: OFF}} |
          {} | {levels: {aa: DEBUG}, keep: 3} |
          {levels: {aa: DEBUG}} | {levels: {aa: DEBUG}} |
          """)
  void onlyAnEditOfLevelsIsSetAtRunTime(String before, String after, String set) {
    for (int kafka : List.of(3, 4)) {
      String path = kafka == 4 ? "/etc/kafka/log4j2.yaml" : "/etc/kafka/log4j.properties";
      PlanContextBuilder cluster = cluster(kafka).set("/components/kafka/logging", before);
      cluster
          .facts("node1")
          .file(
              ServiceStartRecord.copyPath("kafka.service", path),
              cluster.file(path, "kafka", "node1").content());
      cluster.set("/components/kafka/logging", after);
      assertThat(cluster.resources("kafka", "node1"))
          .filteredOn(KafkaLogLevels.class::isInstance)
          .map(each ->
              ((KafkaQuery.SetLogLevels) ((KafkaLogLevels) each).change()).levels().toString())
          .isEqualTo(Stream.ofNullable(set).toList());
      assertThat(cluster.resource(Service.class, "kafka", "node1").inputs().contains(path))
          .isEqualTo(set == null);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kafka | directory: /var/log | belongs to the system
          kafka | directory: /opt/kafka/current/logs | belongs to the system
          kafka | directory: /var/lib/kafka/logs | overlaps /var/lib/kafka of kafka
          kafka | directory: /var/log/zookeeper | overlaps /var/log/zookeeper of zookeeper
          kafka | directory: logs | absolute path
          kafka | levels: {log4j.logger.kafka: INFO} | is not a logger
          zookeeper | keep: 21 | at most 20
          """)
  void valuesThatCannotWorkAreRefused(String service, String value, String message) {
    assertThat(
            cluster(3)
                .set("/components/" + service + "/logging", "{" + value + "}")
                .validate(service)
                .messagesWithHint())
        .anyMatch(each -> each.contains(message));
  }

  @ParameterizedTest
  @CsvSource({"0, root, 0, 1", "1000, ann, 998, 1", "998, kafka, 0, 0", "998, '', 998, 0"})
  void aLogOfAnotherUserIsRefusedUntilItIsMoved(int uid, String owner, int dataUid, int errors) {
    PlanContextBuilder cluster = cluster(4).set("/components/kafka/logging", "{directory: /log}");
    cluster
        .facts("node1")
        .directory("/var/lib/kafka", dataUid, "")
        .file("/log/server.log", uid, owner);
    assertThat(ownerFindings(cluster).all()).hasSize(errors);

    cluster.facts("node1").wipe("/log/server.log");
    assertThat(ownerFindings(cluster).all()).isEmpty();
  }

  @Test
  void aClosedDirectoryAboveTheLogsGetsAWarning() {
    String service = "kafka-controller";
    String path = "/home/ops/log";
    PlanContextBuilder cluster =
        cluster(4).set("/components/kafka-controller/logging", "{directory: " + path + "}");
    cluster
        .facts("node1")
        .answer(
            new FactRequest.ClosedAncestors("kafka", path), new Fact.Names(List.of("/home/ops")));
    Findings findings = new Findings();

    LogRules.preflight(
        new HostCheck(findings, "node1", DiskChecklist.LOG_DIRECTORY),
        cluster.gathered("node1"),
        service,
        path);

    assertThat(findings.all())
        .map(each -> each.level() + " " + each.seen())
        .containsExactly("WARNING the user kafka cannot enter /home/ops");
  }

  private static Findings ownerFindings(PlanContextBuilder cluster) {
    Findings findings = new Findings();
    LogRules.checkOwner(
        new HostCheck(findings, "node1", DiskChecklist.LOG_DIRECTORY),
        cluster.gathered("node1"),
        cluster.host("node1"),
        "kafka",
        List.of("/var/lib/kafka"));
    return findings;
  }

  @ParameterizedTest
  @CsvSource({"null, 0", "'\"4.0\"', 1"})
  void staticVotersTakeLevelsAtRunTimeIfTheirFeaturesAreKnown(String features, int changes) {
    String service = "kafka-controller";
    String path = "/etc/kafka-controller/log4j2.yaml";
    PlanContextBuilder cluster = cluster(4).set("/components/kafka/features", features);
    cluster
        .facts("node1")
        .file(
            ServiceStartRecord.copyPath(Controllers.UNIT, path),
            cluster.file(path, service, "node1").content())
        .file(
            ServiceStartRecord.copyPath(Controllers.UNIT, Controllers.PROPERTIES),
            "controller.quorum.voters=1@a:9093\n");
    cluster.set("/components/kafka-controller/logging", "{levels: {aa: DEBUG}}");
    assertThat(cluster.resources(service, "node1"))
        .filteredOn(KafkaLogLevels.class::isInstance)
        .hasSize(changes);
  }

  @Test
  void aBrokerThatSendsDebugToTheJournalRestarts() {
    String path = "/etc/kafka/log4j2.yaml";
    PlanContextBuilder cluster = cluster(4);
    String started =
        cluster.file(path, "kafka", "node1").content().replaceAll(".*Threshold.*\n", "");
    cluster.facts("node1").file(ServiceStartRecord.copyPath("kafka.service", path), started);

    cluster.set("/components/kafka/logging", "{levels: {aa: WARN}}");

    assertThat(cluster.resource(Service.class, "kafka", "node1").inputs()).contains(path);
  }

  @Test
  void aBootCreatesCleanedDirectoriesButNoneBelowADataDisk() {
    PlanContextBuilder cluster = cluster(4);
    String path = "/etc/tmpfiles.d/groundwork-kafka.conf";
    assertThat(cluster.file(path, "kafka", "node1").content().lines())
        .contains("d /var/log/kafka 0750 kafka kafka -", "d /var/cache/kafka 0750 kafka kafka -");

    cluster.set("/components/kafka/logging", "{directory: /data/log}");
    assertThat(cluster.file(path, "kafka", "node1").content()).doesNotContain("log");
  }
}
