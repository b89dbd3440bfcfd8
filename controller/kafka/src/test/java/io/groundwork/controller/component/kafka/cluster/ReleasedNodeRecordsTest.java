package io.groundwork.controller.component.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.history.RunHistory;
import io.groundwork.agent.history.RunNote;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the records that version 1.0.0 left on a host with a broker and a controller. */
class ReleasedNodeRecordsTest {
  private static final Path NODE = ReleasedSamples.path("node1");

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  @BeforeEach
  void putTheRecordsOnNode1() throws IOException {
    try (Stream<Path> files = Files.walk(NODE)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        cluster.facts("node1").file("/" + NODE.relativize(file), Files.readString(file));
      }
    }
  }

  @Test
  void theRecordsOfTheLastStartSayWhatRuns() {
    Facts facts = cluster.gathered("node1");
    RunningProcess broker = RunningProcess.ofBroker(facts);
    RunningProcess controller = RunningProcess.ofController(facts);

    assertThat(List.of(broker.id(), controller.id())).containsExactly("0", "3000");
    assertThat(broker.directories()).containsExactly("/var/lib/kafka");
    assertThat(broker.listeners().values()).singleElement().hasToString("10.77.0.11:9092");
    assertThat(controller.listeners().values()).singleElement().hasToString("10.77.0.11:9093");
    assertThat(new InstalledMachine(facts).startedVersion("kafka.service", "kafka"))
        .hasToString("4.4.0");
  }

  @Test
  void theClusterKeepsItsIdAndItsFirstControllers() {
    PlanContext planContext = cluster.planContext();
    StorageFormat format = StorageFormat.of(planContext, Controllers.of(planContext).orElseThrow());

    assertThat(format.clusterId()).isEqualTo("zNG7_ODz9S8DJY_zaIGI4g");
    assertThat(format.firstControllers())
        .startsWith("3000@10.77.0.11:9093:d0m1uBXzMoFdqzLYbqV1Rg,3001@")
        .endsWith(",3002@10.77.0.13:9093:Mcj294OLY8ycFHBhayELrg");
    assertThat(StorageFormat.isFirstInstallation(planContext)).isFalse();
  }

  @Test
  void theHistoryOfTheNodeIsRead() throws IOException {
    List<String> unreadable = new ArrayList<>();
    List<RunNote> runs =
        new RunHistory(NODE.resolve("var/lib/groundwork/runs")).readRuns(unreadable);

    assertThat(unreadable).isEmpty();
    assertThat(runs)
        .singleElement()
        .satisfies(run -> assertThat(run.resources()).hasSize(32).contains("service kafka.service"))
        .extracting(RunNote::user, RunNote::version, RunNote::result, RunNote::ended)
        .containsExactly("root@vm", "1.0.0", "whole", 1_798_247_298_032L);
  }
}
