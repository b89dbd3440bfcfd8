package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.RecoveryQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpochEndsTest {
  @ParameterizedTest
  @CsvSource({"1, 10", "2, 50", "4, 50", "6, 80", "7, " + Long.MAX_VALUE})
  void aLeaderEpochEndsWhereTheNextOneBegins(long epoch, long end, @TempDir Path logs)
      throws IOException {
    Path partition = Files.createDirectory(logs.resolve("orders-0"));
    Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n3\n2 10\n6 50\n7 80\n");
    var query =
        new RecoveryQuery.EpochEnds(
            List.of(logs.toString()), Map.of("orders-0", epoch, "absent-0", epoch), 0);

    assertThat(ReplicaLogs.epochEnds(query, new LiveView()))
        .isEqualTo(new HostAnswer.EpochEnds(Map.of("orders-0", end)));
  }
}
