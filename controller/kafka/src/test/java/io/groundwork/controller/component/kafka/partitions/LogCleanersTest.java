package io.groundwork.controller.component.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogCleanersTest {
  private static final String GIVEN_UP =
      "WARN [kafka-log-cleaner-thread-0]: Unexpected exception thrown when cleaning log Log(dir=/data/keys-0, topicId=a, topic=keys, partition=0). Marking its partition (keys-0) as uncleanable";

  private PlanContextBuilder cluster = Kafka4Install.complete();
  private List<Entry> log = List.of();
  private String threads = "java\nkafka-scheduler\nkafka-log-clean";
  private long replicaAge = 1000;

  private List<String> findings() {
    FakeQueries queries =
        (host, query) ->
            query instanceof ServiceQuery.Log
                ? new LogEntries(log)
                : query instanceof ServiceQuery.FileAge
                    ? new Answer.Numeric(replicaAge)
                    : new Answer.Text(threads);
    return new LogCleaners(queries)
        .check(Brokers.of(cluster.planContext()).orElseThrow().brokerOn("node2")).stream()
            .map(each -> each.level() + " " + each.seen() + ". " + each.action())
            .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "CorruptRecordException, rebuild --host node2 --replica keys-0",
    "IllegalStateException, restart --only kafka --limit node2"
  })
  void theNextStepForAnUncleanablePartitionDependsOnItsError(String exception, String step) {
    log = List.of(new Entry(720, GIVEN_UP, exception));

    assertThat(findings())
        .containsExactly(
            "WARNING the log cleaner gave up keys-0 12 min ago. Run groundwork " + step + ".");
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 60})
  void aCopyThatIsGoneOrNewIsNotNamed(long age) {
    log = List.of(new Entry(720, GIVEN_UP, "CorruptRecordException"));
    replicaAge = age;

    assertThat(findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"log.cleaner.threads: 3, 2 of 3", "log.cleaner.threads: 1,"})
  void deadThreadsAreCountedAgainstThoseThatWereStarted(String property, String dead) {
    cluster = PlanContextBuilder.kafka4().set("/components/kafka/properties", "{" + property + "}");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");

    assertThat(findings())
        .hasSize(dead == null ? 0 : 1)
        .allMatch(each -> each.contains(dead + " threads") && each.contains("restart"));
  }

  @Test
  void aJavaThatNamesNoThreadsProvesNoDeath() {
    threads = "java\njava";

    assertThat(findings()).isEmpty();
  }
}
