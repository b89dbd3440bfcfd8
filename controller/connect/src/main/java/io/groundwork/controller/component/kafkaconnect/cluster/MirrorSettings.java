package io.groundwork.controller.component.kafkaconnect.cluster;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;

import io.groundwork.agent.topics.TopicWords;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.ValueFormat;
import io.groundwork.inventory.value.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A mirror in the inventory of the cluster that receives it. */
public record MirrorSettings(
    @Setting(
            doc =
                "The source: {inventory: ../prod/hosts.yaml, user: mirror}, or {brokers: \"k1:9092,k2:9092\", client: client.properties}.",
            required = true,
            elsewhere = "source")
        @OnChange(
            value = NO_RESTART,
            note = "The mirror's connectors restart. Another source cluster: refused.",
            see = "docs/guides/mirror.md")
        From from,
    @Setting(
            doc =
                "Topics to copy: [orders, audit-*]. A star at the end stands for any further characters.",
            required = true)
        List<String> topics,
    @Setting(
            doc = "Topics that are not copied although topics selects them, written like those.",
            value = "[]")
        List<String> exclude,
    @Setting(
            doc = "Consumer groups whose offsets are copied, written like the topics.",
            value = "[\"*\"]")
        List<String> groups,
    @Setting(
            doc =
                "same: a copy has the name of its topic. prefixed: the name of the mirror and a dot precede it.",
            value = "same")
        @OnChange(
            value = REFUSED,
            note = "Copying would begin again.",
            see = "docs/guides/mirror.md#refusals")
        TopicNaming names,
    @Setting(
            doc =
                "How old a message may get before it is copied. Beyond this, status and verify fail.",
            value = "1m")
        @OnChange(
            value = NO_RESTART,
            note = "Only the limit of status, verify and the alerts changes.",
            see = "docs/guides/mirror.md#readiness-of-the-standby")
        LagLimit maxLag,
    @Setting(
            doc = "Raise this number to give its accounts in this cluster other passwords.",
            value = "1",
            min = 1)
        int renewal) {

  /** The source of a mirror. */
  public record From(
      @Setting(doc = "Inventory of the source, if Groundwork manages it.")
          @Nullable String inventory,
      @Setting(doc = "User of that inventory as whom the mirror reads, if that cluster uses TLS.")
          @Nullable String user,
      @Setting(
              doc = "host:port of the brokers of any other Kafka, separated by commas.",
              elsewhere = "bootstrap_servers")
          @Nullable String brokers,
      @Setting(
              doc = "Properties file of a Java client for these brokers, if they need TLS or SASL.")
          @Nullable String client) {}

  /** What the copies are called. */
  public enum TopicNaming {
    SAME,
    PREFIXED
  }

  /** How far a mirror may be behind. */
  @ValueFormat("duration")
  public record LagLimit(Duration duration) {
    private static final Duration SHORTEST = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofDays(365);

    /** The workers store their positions every few seconds, so less cannot be measured. */
    public static LagLimit parse(String text) {
      Duration duration = Durations.parse(text);
      if (duration == null
          || Durations.bothReadings(text) != null
          || duration.compareTo(SHORTEST) < 0
          || duration.compareTo(LONGEST) > 0) {
        throw new IllegalArgumentException(
            "'"
                + text
                + "' is not a valid lag, expected 10s to 365d, with the unit s, m, h or d, such as 1m");
      }
      return new LagLimit(duration);
    }

    @Override
    public String toString() {
      return TopicWords.retention(duration.toMillis());
    }
  }
}
