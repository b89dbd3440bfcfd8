package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.query.RecoveryAnswer;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Carries the newest copy through the operator's machine, and stages it on the receivers. */
public record CopyTransfer(QuorumSurvey survey) implements Step {
  private static final int PIECE = 512 << 10;
  private static final int PIECE_MILLIS = 120_000;

  @Override
  public String name() {
    return "newest copy sent";
  }

  @Override
  public String component() {
    return survey.quorum().name();
  }

  /** One attempt, which takes as long as the files need. */
  @Override
  public Duration timeout() {
    return Duration.ZERO;
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    SurvivingCopy source = survey.newest().orElseThrow();
    List<CopyHolder> receivers = survey.receivers();
    long bytes = 0;
    for (Map.Entry<String, Long> file : source.copy().files().entrySet()) {
      try {
        send(source.holder(), file.getKey(), file.getValue(), receivers, nodeChanges);
      } catch (UnreadableException e) {
        return new Verdict.Never(file.getKey() + " of " + source.holder() + ": " + e.why());
      }
      bytes += file.getValue();
    }
    return new Verdict.Pass(Format.size(bytes) + " from " + source.holder());
  }

  private void send(
      CopyHolder source, String path, long size, List<CopyHolder> receivers, NodeChanges nodes)
      throws UnreadableException {
    String name = path.substring(path.lastIndexOf('/') + 1);
    for (long position = 0; position == 0 || position < size; position += PIECE) {
      int length = (int) Math.min(PIECE, size - position);
      RecoveryAnswer.Piece piece =
          UnreadableException.expect(
              nodes.ask(
                  source.name(),
                  new RecoveryQuery.ReadPiece(path, position, length, PIECE_MILLIS)));
      for (CopyHolder receiver : receivers) {
        String folder = String.valueOf(survey.quorum().folderOf(receiver, name));
        var _ =
            nodes
                .change(
                    receiver.name(),
                    new RecoveryQuery.StagePiece(folder, name, size, position, piece, PIECE_MILLIS))
                .orThrow(why -> new UnreadableException(receiver.name() + ": " + why));
      }
    }
  }
}
