package io.groundwork.controller.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.FakeTicker;
import io.groundwork.controller.engine.ScriptedGate;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.EventSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitNotesTest {
  private final FakeTicker ticker = new FakeTicker();
  private final List<String> notes = new ArrayList<>();
  private final EventSink events =
      event -> {
        if (event instanceof Event.Note note) {
          notes.add(ticker.second() + " " + note.text());
        }
      };

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClosedGateSaysWhyEveryHalfMinuteWithoutSecrets(boolean extendsOnProgress)
      throws InterruptedException {
    Gate gate =
        new ScriptedGate(
            Duration.ofSeconds(80),
            extendsOnProgress,
            null,
            () -> new Verdict.NotYet("bad password=geheim"));

    Verdict _ =
        new GatePoller(ticker, (host, query) -> new Answer.Text(""), events, s -> Optional.empty())
            .await(
                gate,
                GateTimeout.of(gate),
                new WaitNotes(gate, (verdict, time) -> verdict, events, ticker));

    assertThat(notes)
        .containsExactly(
            "30 waiting: gate scripted (bad password=********",
            "60 waiting: gate scripted (bad password=********");
  }
}
