package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery.Contents;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.MetadataGate;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares what a cluster stores before and after one step of a migration, with a gate for each
 * reading. Clients are at work meanwhile, so what is new, further partitions and higher offsets are
 * no differences. Nor are offsets that Kafka may have deleted itself; see {@link FormerOffsets}.
 */
final class ContentComparison {
  private static final int SHOWN = 10;

  /** This many groups may expire in one step even if they are most of a cluster's groups. */
  private static final int FEW_GROUPS = 3;

  private static final List<String> KINDS =
      List.of(Contents.TOPIC, Contents.SETTING, Contents.QUOTA, Contents.USER, Contents.RIGHT);

  private final Brokers brokers;
  private final LongSupplier nanos;

  /** Null before the first reading, and after the step: a run has several comparisons. */
  private @Nullable Before before;

  private String proof = "";

  /**
   * The first reading.
   *
   * @param nanos when it began
   * @param topics their descriptions, for each page of their names
   */
  private record Before(
      long nanos,
      MigrationAnswer.Names names,
      Map<String, String> cluster,
      Map<List<String>, Map<String, String>> topics,
      Map<String, FormerOffsets> groups) {}

  ContentComparison(Brokers brokers) {
    this(brokers, System::nanoTime);
  }

  ContentComparison(Brokers brokers, LongSupplier nanos) {
    this.brokers = brokers;
    this.nanos = nanos;
  }

  /** Returns the gate that reads the contents before the step. */
  Gate before() {
    return new Reading(brokers, "contents read", this::read);
  }

  /** Returns the gate that passes when they are still there. */
  Gate after() {
    return new Reading(brokers, "contents unchanged", this::compare);
  }

  private synchronized Verdict read(ContentPages pages) throws UnreadableException {
    Before read =
        new Before(
            nanos.getAsLong(),
            pages.names(),
            pages.cluster(),
            new LinkedHashMap<>(),
            new HashMap<>());
    for (List<String> page : TopicReader.batches(read.names().topics())) {
      read.topics().put(page, pages.topics(page));
    }
    Map<String, String> shared = new HashMap<>();
    Set<String> standalone = Set.copyOf(read.names().standalone());
    pages.offsets(
        read.names(),
        group -> {
          read.groups()
              .put(
                  group.name(),
                  new FormerOffsets(
                      group,
                      standalone.contains(group.name()),
                      name -> shared.computeIfAbsent(name, own -> own)));
          return true;
        });
    before = read;
    proof = count(read);
    return new Verdict.Pass(proof);
  }

  private synchronized Verdict compare(ContentPages pages) throws UnreadableException {
    Before former = before;
    if (former == null) {
      return proof.isEmpty()
          ? new Verdict.Never("the contents were not read before the step")
          : new Verdict.Pass(proof);
    }
    Differences differences = new Differences();
    compare(former.cluster(), pages.cluster(), differences);
    for (Map.Entry<List<String>, Map<String, String>> page : former.topics().entrySet()) {
      compare(page.getValue(), pages.topics(page.getKey()), differences);
    }
    Map<String, Integer> expired = compareOffsets(former, pages, differences);
    if (differences.count > 0) {
      return new Verdict.NotYet(
          differences
              + ". If you or a client changed this during the step, run install again. Otherwise restore it first");
    }
    if (!expired.isEmpty()) {
      proof +=
          "; unused offsets that have expired or were deleted: %d, of %s"
              .formatted(
                  expired.values().stream().mapToLong(Integer::longValue).sum(),
                  Format.shortList(List.copyOf(expired.keySet())));
    }
    before = null;
    return new Verdict.Pass(proof);
  }

  /** Returns the number of expired offsets by group. */
  private Map<String, Integer> compareOffsets(
      Before former, ContentPages pages, Differences differences) throws UnreadableException {
    String minutes = former.cluster().get(Contents.OFFSET_RETENTION);
    boolean isRetentionOver =
        minutes != null
            && Duration.ofNanos(nanos.getAsLong() - former.nanos()).toMinutes()
                >= Long.parseLong(minutes);
    Map<String, Integer> expired = new TreeMap<>();
    pages.offsets(
        former.names(),
        now -> {
          FormerOffsets group = Objects.requireNonNull(former.groups().get(now.name()));
          int count = group.compare(now, isRetentionOver, differences::add);
          if (count > 0) {
            expired.put(now.name(), count);
          }
          return true;
        });
    long withOffsets = former.groups().values().stream().filter(group -> group.count() > 0).count();
    if (!isRetentionOver && expired.size() > FEW_GROUPS && 2L * expired.size() > withOffsets) {
      differences.add(
          "%d of %d groups have lost offsets, too many for Kafka's expiry: %s"
              .formatted(
                  expired.size(), withOffsets, Format.shortList(List.copyOf(expired.keySet()))));
    }
    return expired;
  }

  private static void compare(
      Map<String, String> before, Map<String, String> after, Differences differences) {
    before.forEach((what, former) -> {
      String now = after.get(what);
      if (what.equals(Contents.OFFSET_RETENTION)) {
        return;
      }
      if (now == null) {
        differences.add(what + " is missing");
      } else if (!(what.startsWith(Contents.TOPIC) ? now.startsWith(former) : now.equals(former))) {
        differences.add(what + " was " + shortened(former) + ", is " + shortened(now));
      }
    });
  }

  private static String shortened(String value) {
    return value.length() > 120 ? value.substring(0, 120) + " ..." : value;
  }

  private static String count(Before contents) {
    StringBuilder text = new StringBuilder();
    for (String kind : KINDS) {
      long count =
          Stream.concat(Stream.of(contents.cluster()), contents.topics().values().stream())
              .flatMap(page -> page.keySet().stream())
              .filter(what -> what.startsWith(kind))
              .count();
      text.append(kind.equals(Contents.RIGHT) ? "ACL" : kind.strip())
          .append("s: ")
          .append(count)
          .append(", ");
    }
    return text
        + "offsets: "
        + contents.groups().values().stream().mapToLong(FormerOffsets::count).sum();
  }

  /** The first differences, and the number of all. */
  private static final class Differences {
    private final List<String> first = new ArrayList<>();
    private long count;

    void add(String difference) {
      if (count++ < SHOWN) {
        first.add(difference);
      }
    }

    @Override
    public String toString() {
      return String.join("; ", first) + (count > SHOWN ? " ... (" + count + ")" : "");
    }
  }

  private interface Judge {
    Verdict of(ContentPages pages) throws UnreadableException;
  }

  private record Reading(Brokers brokers, String name, Judge judge) implements MetadataGate {

    @Override
    public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
      return judge.of(new ContentPages(brokers, nodeQueries));
    }
  }
}
