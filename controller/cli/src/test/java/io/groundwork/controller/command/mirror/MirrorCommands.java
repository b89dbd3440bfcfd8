package io.groundwork.controller.command.mirror;

import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorClusters;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.report.ExitCodes;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands for the mirror of {@link MirrorClusters}. */
abstract class MirrorCommands {
  static final MirrorAnswer.Silence GONE = new MirrorAnswer.Silence("no broker answers", false);

  MirrorClusters clusters;
  String output = "";
  String question = "";

  /** Agrees, and keeps the question. */
  final UserConsent consent =
      text -> {
        question = text;
        return true;
      };

  @BeforeEach
  void install(@TempDir Path folder) {
    clusters = new MirrorClusters(folder);
  }

  int run(Operation operation) {
    RunScenario scenario = new RunScenario(clusters.standby);
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    FakeSession old = new FakeSession("old1", scenario.journal);
    old.facts = new FactsBuilder("old1", "10.78.0.11");
    scenario.nodes.put("old1", old);
    scenario.nodes.values().forEach(node -> node.answers = this::answer);
    scenario.run(operation);
    output = scenario.events.toString();
    return scenario.exit();
  }

  Answer answer(NodeQuery<?> query) {
    return clusters.answer(query);
  }

  int failOver(Kind kind) {
    return run(new FailoverOperation("prod", kind, false, consent));
  }

  void set(String setting, String value) {
    clusters.standby.set(MirrorClusters.PROD + "/" + setting, value);
  }

  void loseTheSource() {
    clusters.answers.put(MirrorQuery.ReadSource.class, GONE);
  }
}
