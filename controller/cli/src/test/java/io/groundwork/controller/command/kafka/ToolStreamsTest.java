package io.groundwork.controller.command.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ToolAnswer;
import io.groundwork.controller.engine.ActionJournal;
import io.groundwork.controller.engine.FakeSession;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ToolStreamsTest {
  private static final String MESSAGE = "ü\t\u001b[2J\u009b2J\0\n";

  private static String shown(boolean isScreen) {
    FakeSession session = new FakeSession("node1", new ActionJournal());
    var piece = new ToolAnswer.Piece(ToolAnswer.Channel.STDOUT, MESSAGE.getBytes(UTF_8));
    session.answers = query -> new ToolAnswer.Output(List.of(piece), 0);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    assertThat(new ToolStreams(session).copyOutput(out, out, isScreen).answer()).isZero();
    return bytes.toString(UTF_8);
  }

  @Test
  void aPipeGetsEveryByte() {
    assertThat(shown(false)).isEqualTo(MESSAGE);
  }

  @Test
  void aMessageCannotControlTheTerminal() {
    assertThat(shown(true)).isEqualTo("ü\t?[2J¿2J?\n");
  }
}
