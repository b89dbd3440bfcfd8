package io.groundwork.controller.command.kafka;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.ToolAnswer;
import io.groundwork.agent.query.ToolQuery;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.Arrays;

/** Connects a running tool to this process. Its bytes become no events, so no log has them. */
final class ToolStreams {
  private static final int INPUT_BYTES = 256 << 10;

  private final Session session;
  private byte lastShown;

  ToolStreams(Session session) {
    this.session = session;
  }

  /** Sends the input in the background, until it ends or the tool takes no more. */
  void sendInput(InputStream input) {
    DaemonThreads.start(
        "input",
        () -> {
          byte[] buffer = new byte[INPUT_BYTES];
          try {
            int count;
            do {
              count = Math.max(0, input.read(buffer));
            } while (send(new ToolQuery.Write(Arrays.copyOf(buffer, count))) && count > 0);
          } catch (IOException e) {
            // The end of its input would let the tool succeed with a part.
            Terminal.warn("groundwork: the input cannot be read: " + e.getMessage());
            interrupt();
          }
        });
  }

  /** Does what Ctrl-C would do to the tool. */
  void interrupt() {
    var _ = send(new ToolQuery.Interrupt());
  }

  /** Returns false if the tool or the session has ended, which {@link #copyOutput} reports. */
  private boolean send(ToolQuery<?> query) {
    try {
      return session.ask(query).isAnswered();
    } catch (SessionException e) {
      return false;
    }
  }

  /**
   * Copies the output until the tool ends, and returns its exit code. The tool is interrupted once
   * stdout takes nothing more, as after {@code | head}.
   *
   * @param isScreen whether stdout is a terminal, which messages must not be able to control
   */
  QueryResult<Integer> copyOutput(PrintStream out, PrintStream err, boolean isScreen) {
    while (true) {
      QueryResult<ToolAnswer.Output> next = session.ask(new ToolQuery.Read());
      if (!next.isAnswered()) {
        return new QueryResult.Failed<>(next.why());
      }
      for (ToolAnswer.Piece piece : next.answer().pieces()) {
        if (piece.channel() == ToolAnswer.Channel.STDERR) {
          err.writeBytes(printable(piece.bytes()));
        } else {
          out.writeBytes(isScreen ? printable(piece.bytes()) : piece.bytes());
        }
      }
      Integer exit = next.answer().exit();
      if (exit != null) {
        return new QueryResult.Answered<>(exit);
      } else if (out.checkError()) {
        interrupt();
      }
    }
  }

  /** Replaces control characters byte by byte, because a piece may end within a character. */
  private byte[] printable(byte[] bytes) {
    byte[] shown = bytes.clone();
    for (int i = 0; i < shown.length; i++) {
      int value = shown[i] & 0xff;
      if (value < ' ' && value != '\n' && value != '\t') {
        shown[i] = '?';
      } else if (lastShown == (byte) 0xc2 && value >= 0x80 && value < 0xa0) {
        shown[i] = (byte) 0xbf; // U+0080 to U+009F become an inverted question mark.
      }
      lastShown = shown[i];
    }
    return shown;
  }
}
