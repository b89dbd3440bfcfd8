package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TablesTest {
  private static final List<String> HEADS = List.of("gate", "said", "time");
  private static final List<List<String>> ROWS =
      List.of(
          List.of(
              "kafka: produce and consume",
              "topic of 3 partitions with 3 replicas in sync after 120 ms; a message through each",
              "2.5 s"),
          List.of("zookeeper: one leader", "node1 leads", "10 ms"));

  @Test
  void aTableFitsTheTerminal() {
    for (int room : new int[] {60, 80, 100, 120}) {
      assertThat(Tables.of(HEADS, ROWS, room).lines())
          .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(room));
    }
  }

  @Test
  void wrappedColumnsLoseNothing() {
    String words = Tables.of(HEADS, ROWS, 60).replaceAll("[|+\\s-]+", " ");
    assertThat(words).contains("topic of", "replicas", "message", "node1 leads", "2.5 s");
  }

  @Test
  void narrowColumnsDoNotWrapWhereThereIsRoom() {
    assertThat(Tables.of(HEADS, ROWS.subList(1, 2), 200).lines()).hasSize(5);
  }

  @Test
  void rowsBecomeParagraphsWhereATableWouldSplitWords() {
    List<List<String>> rows =
        List.of(List.of("20261217-093856-install-21394", "root@controller", "done"));
    assertThat(Tables.of(List.of("run", "who", "result"), rows, 50))
        .isEqualTo("20261217-093856-install-21394 · who\n  root@controller · result done\n");
    assertThat(Tables.of(HEADS, ROWS, 5)).contains("said", "time");
  }

  @Test
  void noWordOfATableIsSplit() {
    for (int room : new int[] {60, 80, 100}) {
      String table = Tables.of(HEADS, ROWS, room);
      assertThat(table).contains("zookeeper:", "partitions", "replicas", "message");
    }
  }

  @Test
  void withoutRowsThereIsNoTable() {
    assertThat(Tables.of(HEADS, List.of(), 80)).isEmpty();
  }
}
