package io.groundwork.controller.component.shared.setting;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.topics.TopicValidation;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.zookeeper.ZooKeeperProperties;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.value.NamedUnit;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a hint for a property with a unit is safe to follow. */
class PropertySpellingTest {
  private static final Version KAFKA = Version.parse("3.9.2");

  private static Violation kafka(String name, String value) {
    return Objects.requireNonNull(KafkaProperties.problem(name, value, KAFKA));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.retention.days        | 30     | write log.retention.hours: 720
          log.retention.day         | 1.5    | write log.retention.hours: 36
          log.retention.d           | -1     | write log.retention.hours: -1
          log.retention.weeks       | 2      | write log.retention.hours: 336
          log.retention.mins        | 120    | write log.retention.minutes: 120
          log.retention.secs        | 90     | write log.retention.ms: 90000
          log.retention.gb          | 100    | write log.retention.bytes: 107374182400
          log.retention.kbytes      | 1      | write log.retention.bytes: 1024
          retention.days            | 7      | write log.retention.hours: 168
          log_retention_days        | 7      | write log.retention.hours: 168
          log.retension.days        | 7      | write log.retention.hours: 168
          KAFKA_LOG_RETENTION_DAYS  | 7      | write log.retention.hours: 168
          log.retention             | 7d     | write log.retention.hours: 168
          log.retention.hour        | 7      | log.retention.hours
          log.retention.huors       | 7      | log.retention.hours
          offsets.retention.days    | 7      | write offsets.retention.minutes: 10080
          offsets.retention.ms      | 60000  | write offsets.retention.minutes: 1
          offsets.retention.ms      | 1000   | convert the value to the unit of offsets.retention.minutes
          log.roll.days             | 1      | write log.roll.hours: 24
          log.segment.mb            | 512    | write log.segment.bytes: 536870912
          log.segment.gb            | 4      | convert the value to the unit of log.segment.bytes
          replica.lag.time.max.s    | 30     | write replica.lag.time.max.ms: 30000
          quota.window.size.ms      | 2000   | write quota.window.size.seconds: 2
          log.cleaner.io.max.mb.per.second | 1 | write log.cleaner.io.max.bytes.per.second: 1048576
          listener.name.a.connections.max.reauth.s | 5 | write listener.name.a.connections.max.reauth.ms: 5000
          offsets.load.buffer.size.mb | 5    | offsets.load.buffer.size is similar; convert the value to the unit that it has
          log.retention.ms          | 2w     | write 1209600000
          log.retention.hours       | 30m    | write log.retention.minutes: 30
          log.retention.ms          | 6M     | it could be minutes or months: write a number of milliseconds
          """)
  void theHintKeepsTheAmount(String name, String value, String hint) {
    assertThat(kafka(name, value).hint()).isEqualTo(hint);
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention,30",
    "log.retention,30m",
    "log.retention.m,6",
    "log.retention.dys,30",
    "log.retention.us,30",
    "log.retention.days,1.000",
    "log.retention.days,6M"
  })
  void anUnclearAmountGetsNoLineToCopy(String name, String value) {
    assertThat(kafka(name, value).hint())
        .startsWith("convert the value to the unit of log.retention.bytes or log.retention.hours");
  }

  @Test
  void aNameThatWasOnlyAWarningStaysOne() {
    assertThat(kafka("log.retention.days", "30").isWarning()).isFalse();
    assertThat(kafka("offsets.retention.days", "7").isWarning()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(classes = {KafkaProperties.class, TopicValidation.class, ZooKeeperProperties.class})
  void noPropertyGetsAHintWithAnotherUnitAndTheSameNumber(Class<?> owner) {
    Version release = Version.parse("3.9");
    PropertyDefinitions table = PropertyDefinitions.read(owner);
    PropertyValidation validation = new PropertyValidation("It", table, UnaryOperator.identity());
    List<String> names =
        table.all(release).stream()
            .map(PropertyDefinition::name)
            .filter(name -> NamedUnit.in(name) != null)
            .toList();

    assertThat(names).hasSizeGreaterThan(10);
    for (String name : names) {
      for (String unit : List.of(".days", ".gb")) {
        String written = NamedUnit.stem(name) + unit;
        assertThat(Objects.requireNonNull(validation.checkFound(written, "1", release)).hint())
            .as(written)
            .matches("write \\S+: \\d{2,}|.*convert the value.*");
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          snapSizeLimitInMb: 2        | write snapSizeLimitInKb: 2048
          fsync.warningthresholds: 2  | write fsync.warningthresholdms: 2000
          maxSessionTimeoutSec: 40    | maxSessionTimeout is similar; convert the value
          """)
  void zooKeepersNamesHaveUnitsToo(String line, String hint) {
    PlanContextBuilder cluster =
        PlanContextBuilder.threeNodes().set("/components/zookeeper/properties", "{" + line + "}");

    assertThat(cluster.validate("zookeeper").messagesWithHint())
        .singleElement()
        .asString()
        .contains(hint);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.retention.ms: 59999                          | 1
          log.retention.hours: 0                           | 1
          log.retention.minutes: +0                        | 1
          log.retention.ms: 30, log.retention.hours: 0     | 1
          log.retention.ms: 60000, log.retention.hours: 0  | 0
          log.retention.minutes: 1                         | 0
          log.retention.ms: -1                             | 0
          """)
  void aRetentionBelowAMinuteIsAWarning(String lines, int warnings) {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4().set("/components/kafka/properties", "{" + lines + "}");

    assertThat(cluster.validate().messages())
        .hasSize(warnings)
        .allMatch(message -> message.matches("warning: .* kept for less than a minute"));
  }
}
