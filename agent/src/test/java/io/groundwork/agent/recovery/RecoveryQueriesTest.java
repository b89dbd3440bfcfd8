package io.groundwork.agent.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RecoveryAnswer;
import io.groundwork.agent.query.RecoveryAnswer.Piece;
import io.groundwork.agent.query.RecoveryQuery;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryQueriesTest {
  @TempDir Path root;

  private <A extends Answer> QueryResult<A> ask(RecoveryQuery<A> query) {
    return QueryResult.of(query, new RecoveryQueries(root, new LiveView()).answer(query));
  }

  @Test
  void aFileArrivesWholeThoughItsZerosAreNotSent() throws IOException {
    byte[] content = {1, 2, 0, 0, 0, 3, 0, 0};
    String source = Files.write(root.resolve("log.1"), content).toString();

    for (int position = 0; position < content.length; position += 4) {
      Piece piece = ask(new RecoveryQuery.ReadPiece(source, position, 4, 0)).orThrow();
      assertThat(piece.bytes()).hasSize(2);
      ask(new RecoveryQuery.StagePiece("0", "log.1", content.length, position, piece, 0)).orThrow();
    }

    assertThat(Path.of(root + RecoveryFiles.STAGED + "/0/log.1")).hasBinaryContent(content);
  }

  @Test
  void aNameThatLeavesTheStagedFolderIsRefused() {
    var query = new RecoveryQuery.StagePiece("0", "../../data", 0, 0, new Piece(new byte[0]), 0);

    assertThat(ask(query).isFailed()).isTrue();
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void aReplicaHasTheLeaderEpochOfItsCheckpointAndItsLastProducer() throws IOException {
    for (String name : List.of("orders-0", "__cluster_metadata-0", "old-0.1a-delete")) {
      Path partition = Files.createDirectory(root.resolve(name));
      ByteBuffer batch = ByteBuffer.allocate(61).putInt(8, 49).putInt(12, 2).put(16, (byte) 2);
      Files.write(partition.resolve("0".repeat(20) + ".log"), batch.putLong(43, 3000).array());
      Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n2\n2 0\n6 1\n");
    }

    var replicas = ask(new RecoveryQuery.Replicas(List.of(root.toString(), root + "/gone"), 0));

    assertThat(replicas.orThrow().byPartition())
        .isEqualTo(
            Map.of(
                "orders-0",
                new RecoveryAnswer.StoredReplica(
                    new HostAnswer.ReplicaEnd(new LogEnd(2, 1), 0, ""), 6, 3000)));
  }
}
