package io.groundwork.agent.recovery;

import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.data.ReplicaLogs;
import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RecoveryAnswer;
import io.groundwork.agent.query.RecoveryAnswer.Piece;
import io.groundwork.agent.query.RecoveryAnswer.StoredReplica;
import io.groundwork.agent.query.RecoveryQuery;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Answers the queries of a recovery that need no probe.
 *
 * @param root the directory that stands for / in the view
 */
public record RecoveryQueries(Path root, NodeView view) {
  private static final Pattern PARTITION = Pattern.compile("(?!__cluster_metadata-).+-[0-9]+");
  private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w.-]*");

  public Answer answer(RecoveryQuery<?> query) {
    try {
      if (query instanceof RecoveryQuery.Replicas replicas) {
        return read(replicas);
      } else if (query instanceof RecoveryQuery.ReadPiece piece) {
        return read(piece);
      }
      return stage((RecoveryQuery.StagePiece) query);
    } catch (IOException e) {
      return new Answer.Failure(ErrorMessages.describe(e), false);
    }
  }

  private Answer read(RecoveryQuery.Replicas query) throws IOException {
    Map<String, StoredReplica> replicas = new TreeMap<>();
    for (String directory : query.directories()) {
      List<String> names =
          view.stat(directory) == null
              ? List.of()
              : view.list(directory).stream().filter(PARTITION.asMatchPredicate()).toList();
      var ends = new NodeQuery.ReplicaEnds(List.of(directory), names, query.timeoutMillis());
      for (var each :
          QueryResult.of(ends, ReplicaLogs.answer(ends, view)).orThrow().byPartition().entrySet()) {
        String path = directory + "/" + each.getKey();
        int epoch =
            Math.max(each.getValue().end().leaderEpoch(), ReplicaLogs.checkpointEpoch(path, view));
        replicas.put(each.getKey(), new StoredReplica(each.getValue(), epoch, producerId(path)));
      }
    }
    return new RecoveryAnswer.Replicas(replicas);
  }

  private long producerId(String partition) throws IOException {
    List<LogSegment> segments = LogSegment.among(partition, view.list(partition));
    return segments.isEmpty() ? -1 : segments.get(segments.size() - 1).recentProducerId(view);
  }

  /** ZooKeeper fills its logs up with zeros, 64 MiB at a time. */
  private Piece read(RecoveryQuery.ReadPiece query) throws IOException {
    byte[] bytes = view.readAt(query.path(), query.position(), query.length());
    int length = bytes.length;
    while (length > 0 && bytes[length - 1] == 0) {
      length--;
    }
    return new Piece(Arrays.copyOf(bytes, length));
  }

  private Answer stage(RecoveryQuery.StagePiece query) throws IOException {
    if (!Stream.of(query.folder(), query.name()).allMatch(PLAIN_NAME.asMatchPredicate())) {
      return new Answer.Failure(query.folder() + "/" + query.name() + " is no file name", true);
    }
    Path folder = root.resolve(RecoveryFiles.STAGED.substring(1)).resolve(query.folder());
    Files.createDirectories(folder);
    try (RandomAccessFile file =
        new RandomAccessFile(folder.resolve(query.name()).toFile(), "rw")) {
      file.setLength(query.size());
      file.seek(query.position());
      file.write(query.piece().bytes());
    }
    return new Answer.Text(query.name());
  }
}
