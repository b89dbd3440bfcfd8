package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.repair.DamagedCluster.Shape;
import io.groundwork.controller.command.status.StatusOperation;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.engine.ViewerScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.IntendedChange.OfServices;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.report.Event.ClusterStatus;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members whose units are active, and whose only open port is that of the metrics. */
class HungMembersTest {
  private static final List<String> ALL = List.of("node1", "node2", "node3");

  private DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);

  /** Returns a process that is five seconds older at each look. */
  private static ProcessWork process(int look, long age, long bytes, int files, boolean waits) {
    long seconds = age + 5L * look;
    return new ProcessWork(7, seconds, seconds, Map.of(), waits, bytes, files, "/server.log");
  }

  private static ProcessWork idle(int look) {
    return process(look, 600, 15_000L * look, 100, false);
  }

  private AtomicInteger closePorts(String name, String unit, IntFunction<Answer> looks) {
    SimulatedHost host = cluster.host(name);
    AtomicInteger count = new AtomicInteger();
    host.stop(unit);
    host.closed.add(unit);
    var others = host.work;
    host.work =
        query ->
            query.unit().equals(unit) && host.closed.contains(unit)
                ? looks.apply(count.getAndIncrement())
                : others.apply(query);
    return count;
  }

  private void hang(String name, String unit) {
    var _ = closePorts(name, unit, HungMembersTest::idle);
  }

  private List<StatusLine> hungInStatus() {
    var _ = cluster.exit("status");
    return cluster.scenario.events(ClusterStatus.class).get(0).lines().stream()
        .filter(line -> line.kind() == StatusKind.HUNG)
        .toList();
  }

  @Test
  void statusQuotesTheErrorsOfThePresentProcess() {
    hang("node2", Broker.UNIT);
    cluster.host("node2").log =
        List.of(
            new Entry(120, "ERROR Stopping the server", ""),
            new Entry(180, "ERROR No topic", "SSLException: handshake failed"),
            new Entry(200, "ERROR No connection", "IOException"));
    assertThat(hungInStatus())
        .map(line -> line.host() + " " + line.text())
        .singleElement()
        .asString()
        .contains(
            "node2 kafka.service is hung",
            "its last error, 2 min ago: ERROR Stopping the server; before that, 3 min ago: ERROR No topic, caused by SSLException: handshake failed");

    cluster.host("node2").log = List.of(new Entry(9000, "ERROR of a former process", ""));
    assertThat(hungInStatus().get(0).text()).contains("no error was found in /server.log");
  }

  @ParameterizedTest
  @CsvSource({
    "'INFO [BrokerServer id=1] Waiting for the controller of hunter2', 0",
    "'INFO [BrokerServer id=1] Loading hunter2', 1"
  })
  void aViewerTellsAHungMemberFromOneThatWaitsWithoutItsLog(String step, int hung) {
    ViewerScenario viewer = new ViewerScenario(cluster.scenario);
    hang("node2", Broker.UNIT);
    cluster.host("node2").log = List.of(new Entry(500, step, ""));

    viewer.run(new StatusOperation(false, new RunLogs(Path.of("/nonexistent"))));

    List<StatusLine> lines = cluster.scenario.events(ClusterStatus.class).getFirst().lines();
    assertThat(lines).filteredOn(line -> line.kind() == StatusKind.HUNG).hasSize(hung);
    assertThat(lines.toString()).doesNotContain("hunter2");
  }

  @Test
  void withoutALoggedErrorStatusQuotesTheJournalOrTheLastStep() {
    hang("node2", Broker.UNIT);
    String step = "INFO [BrokerServer id=1] Waiting for all of the authorizer futures";
    cluster.host("node2").log = List.of(new Entry(500, step, ""));
    assertThat(hungInStatus().get(0).text()).contains("its last step, 8 min ago: " + step);

    String uncaught = "Exception in thread \"main\" java.lang.StackOverflowError";
    var others = cluster.host("node2").answers;
    cluster.host("node2").answers =
        query ->
            query instanceof NodeQuery.UnitWork
                ? FakeAnswers.running(7, 0L, uncaught)
                : others.apply(query);
    assertThat(hungInStatus().get(0).text()).contains("its journal has: " + uncaught);
  }

  @ParameterizedTest
  @CsvSource({"100, 0", "600, 1"})
  void onlyANewWorkerWaitsForItsBrokers(long age, int hung) {
    cluster =
        DamagedCluster.installed(
            new Shape(
                Mode.KRAFT,
                3,
                3,
                Map.of("/hosts/node3/roles", "[kafka, kafka-controller, kafka-connect]")));
    var _ = closePorts("node3", Worker.UNIT, look -> process(look, age, 0, 0, false));
    ALL.forEach(host -> cluster.host(host).stop(Broker.UNIT));

    assertThat(hungInStatus()).hasSize(hung);
  }

  @ParameterizedTest
  @CsvSource({"KRAFT, start", "KRAFT, install", "KRAFT, restart", "ZOOKEEPER, install"})
  void allBrokersAndAVoterAreReplaced(Mode mode, String command) {
    cluster = DamagedCluster.installed(mode, 3);
    ALL.forEach(host -> hang(host, Broker.UNIT));
    hang("node3", cluster.kafka.voterUnit());

    cluster.expect(2, "plan");
    cluster.expect(0, command);

    assertThat(cluster.running(Broker.UNIT)).isEqualTo(ALL);
    assertThat(cluster.running(cluster.kafka.voterUnit())).isEqualTo(ALL);
  }

  @Test
  void aCorrectedInventoryNeedsNoBrokerThatAnswers() {
    ALL.forEach(host -> hang(host, Broker.UNIT));
    cluster.inventory.set("/components/kafka/properties/num.io.threads", "5");

    cluster.expect(0, "install");

    assertThat(cluster.host("node1").files)
        .extractingByKey("/var/lib/groundwork/started/kafka.service/etc/kafka/server.properties")
        .asString()
        .contains("num.io.threads=5");
  }

  @ParameterizedTest
  @EnumSource
  void theAdviceForAHungQuorumStartsIt(Mode mode) {
    cluster = DamagedCluster.installed(mode, 3);
    ALL.forEach(host -> hang(host, cluster.kafka.voterUnit()));
    String start = "start --only " + cluster.kafka.voterUnit().replace(".service", "");

    assertThat(cluster.expect(3, "status").problems()).contains(start);
    cluster.expect(0, start);
  }

  @Test
  void theQuestionNamesOnlyTheMembersWithinTheLimit() {
    ALL.forEach(host -> hang(host, Broker.UNIT));
    cluster.scenario.limit = List.of("node2");
    List<String> questions = new ArrayList<>();

    cluster.scenario.run(context -> {
      ReviewedChange<?> reviewed =
          new ChangeReview(context, ChangingCommand.START)
              .require(
                  new ClusterReader(context).forChange(Access.REPAIR, Absence.REPAIR).hosts(),
                  hosts -> OfServices.of(context, hosts, (host, service) -> service));
      reviewed.confirm(questions::add);
    });

    assertThat(questions).singleElement().asString().startsWith("Hung members on node2 will");
  }

  @Test
  void rebuildReplacesAHungProcessWhoseDataIsWhole() {
    hang("node2", Broker.UNIT);

    cluster.expect(0, "rebuild --host node2");

    assertThat(cluster.running(Broker.UNIT)).isEqualTo(ALL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop", "remove --host node2"})
  void aCommandThatStopsAMemberDoesNotWaitForAHungProcess(String command) {
    cluster = DamagedCluster.installed(Mode.KRAFT, 4);
    hang("node2", Broker.UNIT);
    List<Service.ServiceStopped> stops = new ArrayList<>();
    cluster.host("node2").onApplied =
        each -> {
          if (each instanceof Service.ServiceStopped stop && stop.hung() != null) {
            stops.add(stop);
          }
        };

    cluster.expect(0, command);

    assertThat(stops).map(Service.ServiceStopped::unit).containsExactly(Broker.UNIT);
  }

  @Test
  void aProcessIsWatchedUntilItHasBeenIdleForAMinute() {
    AtomicInteger looks = closePorts("node2", Broker.UNIT, look -> process(look, 20, 0, 0, false));

    assertThat(hungInStatus()).hasSize(1);
    assertThat(looks).hasValue(9);
  }

  @Test
  void aProcessThatHasJustStartedIsNotWatched() {
    AtomicInteger looks = closePorts("node2", Broker.UNIT, look -> process(look, 3, 0, 0, false));

    assertThat(hungInStatus()).isEmpty();
    assertThat(looks).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"reads", "opens", "closes", "flushes", "listens", "unknown"})
  void anyProgressOrDoubtLeavesItAlone(String work) {
    var _ =
        closePorts(
            "node2",
            Broker.UNIT,
            look ->
                switch (work) {
                  case "reads" -> process(look, 600, 300_000L * look, 100, false);
                  case "opens" -> process(look, 600, 0, 100 + 12 * look, false);
                  case "closes" -> process(look, 600, 0, 100 - 12 * look, false);
                  case "flushes" -> process(look, 600, 0, 100, true);
                  case "listens" -> look == 0 ? idle(0) : ProcessWork.NONE;
                  default -> look == 0 ? idle(0) : new Answer.Failure("no answer", false);
                });

    assertThat(hungInStatus()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aBrokerWithoutItsQuorumWaits(Mode mode) {
    cluster = DamagedCluster.installed(mode, 3);
    hang("node1", Broker.UNIT);
    cluster.host("node2").stop(cluster.kafka.voterUnit());
    assertThat(hungInStatus()).hasSize(1);

    cluster.host("node3").stop(cluster.kafka.voterUnit());
    assertThat(hungInStatus()).isEmpty();
  }
}
