package io.groundwork.controller.engine.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.controller.report.Event.Level;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataDiskUsageTest {
  /** The first row is ext4, whose blocks for root count neither as used nor as free. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "800 | 150 | 100 | 90 | true | WARNING | /data/1 is 85 % full, 150 B free",
        "1 | 999 | 0 | 0 | true | PASS | /data/1 is 1 % full, 999 B free",
        "941 | 59 | 100 | 90 | true | ERROR | /data/1 is 95 % full, 59 B free",
        "500 | 500 | 100 | 0 | true | ERROR | /data/1 is 50 % full, 500 B free; 100 % of the inodes are used",
        "500 | 500 | 100 | 90 | false | ERROR | /data/1 is 50 % full, 500 B free; /mnt is read-only"
      })
  void aDiskIsDescribedAsDfDoes(
      long used,
      long free,
      long inodes,
      long freeInodes,
      boolean isWritable,
      Level level,
      String text) {
    DataDiskUsage.Usage usage =
        DataDiskUsage.usage(
            "a", new Answer.Disk("/data/1", "/mnt", used, free, inodes, freeInodes, isWritable));

    assertThat(usage.level()).isEqualTo(level);
    assertThat(usage.text()).isEqualTo(text);
  }
}
