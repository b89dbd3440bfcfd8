package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answers to a {@link ToolQuery}. */
public sealed interface ToolAnswer extends Answer {
  /** Where a tool writes. */
  enum Channel {
    STDOUT,
    STDERR
  }

  /** Bytes that a tool has written. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Piece(Channel channel, byte[] bytes) {}

  /**
   * What a tool has written since the last answer.
   *
   * @param exit its exit code; null while more may follow
   */
  record Output(List<Piece> pieces, @Nullable Integer exit) implements ToolAnswer {}

  /** The properties with which a client logs in. */
  record Credentials(Map<String, String> properties) implements ToolAnswer {
    @Override
    public String toString() {
      return "the credentials of a member";
    }
  }
}
