package io.groundwork.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.LogEntries.Entry;
import io.groundwork.agent.query.ServiceQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogSearchTest {
  private static final Instant NOW = Instant.parse("2020-01-01T00:00:00Z");
  private static final String START = "INFO Registered `kafka:type=kafka.Log4jController` MBean";

  @TempDir Path logs;

  /** The service's time zone is nine hours ahead. Each file ends ten seconds before the present. */
  private void write(String name, String... entries) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < entries.length; i++) {
      text.append("2020-01-01 08:59:%d,000 %s\n".formatted(51 + i - entries.length, entries[i]));
    }
    Files.setLastModifiedTime(
        Files.writeString(logs.resolve(name), text), FileTime.from(NOW.minusSeconds(10)));
  }

  private List<Entry> search(int megabytes) {
    var query = new ServiceQuery.Log(logs + "/server.log", List.of("gave up"), megabytes, 1000);
    return ((LogEntries) LogSearch.answer(query, NOW)).all();
  }

  @Test
  void anEntryHasItsAgeAndItsInnermostException() throws IOException {
    write(
        "server.log",
        "WARN gave up a\nOuter: x\n\tat here\nCaused by: Inner: é\n\tat there",
        "INFO other",
        "WARN gave up b");

    assertThat(search(1))
        .containsExactly(
            new Entry(10, "WARN gave up b", ""), new Entry(12, "WARN gave up a", "Inner: é"));
  }

  @Test
  void rotatedFilesCountBackToTheStartOfTheProcess() throws IOException {
    write("server.log.2", "WARN gave up long ago");
    write("server.log.1", "WARN gave up before", START, "WARN gave up since");
    write("server.log");

    assertThat(search(1)).extracting(Entry::message).containsExactly("WARN gave up since");
  }

  @Test
  void anEntryAcrossTwoWindowsIsFoundOnceIfTheLimitAllows() throws IOException {
    write(
        "server.log",
        "WARN gave up\nCause: " + "x".repeat(100),
        "INFO " + "y".repeat((1 << 20) - 80));

    assertThat(search(2)).singleElement().matches(entry -> entry.exception().length() == 107);
    assertThat(search(1)).isEmpty();
  }

  @Test
  void aLinkIsNotFollowed() throws IOException {
    write("other", "WARN gave up");
    Files.createSymbolicLink(logs.resolve("server.log"), logs.resolve("other"));

    assertThat(search(1)).isEmpty();
  }

  @Test
  void kafkasExceptionSaysMoreThanItsCause() throws IOException {
    String invalid = "org.apache.kafka.common.InvalidRecordException: x";
    write("server.log", "WARN gave up\nOuter\nCaused by: " + invalid + "\nCaused by: Underflow");

    assertThat(search(1)).extracting(Entry::exception).containsExactly(invalid);
  }
}
