package io.groundwork.controller.component.kafka.moves;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.StallCause;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * Follows one batch of moves, which may take as long as its remaining bytes fall. It makes progress
 * when fewer bytes or partitions are left than ever before, or fewer bytes than a minute ago: a
 * replica may have had to start again.
 */
final class MoveProgress {
  /** The timeout of the gates. It is never reached, because {@link #judge} ends the wait. */
  static final Duration UNLIMITED = Duration.ofDays(3650);

  /** The time without progress that stops the run. */
  private static final Duration STALL = Duration.ofMinutes(10);

  /** The time over which rates are measured. Kafka throttles in bursts of some seconds. */
  private static final Duration WINDOW = Duration.ofMinutes(1);

  private static final Duration SHORTEST_WINDOW = Duration.ofSeconds(5);

  private final LongSupplier nanos;
  private final long bytesPerSecond;
  private final Consumer<String> warning;

  /** The readings of the last minute, after the last one that is older. */
  private final Deque<Reading> readings = new ArrayDeque<>();

  private long fewestBytes = Long.MAX_VALUE;
  private int fewestMoving = Integer.MAX_VALUE;
  private long lastRecord;
  private boolean hasWarned;

  /**
   * What is unfinished.
   *
   * @param moving the number of partitions, or of replicas within brokers
   * @param left the bytes that their new replicas lack
   * @param copied the bytes that these have
   */
  record Unfinished(int moving, long left, long copied) {

    /** Does not rely on Kafka's list of moves, which may be newer or older than the replicas. */
    static Unfinished of(List<PartitionMove> moves, Answer.Layout layout) {
      Map<String, PartitionLayout> byName = new HashMap<>();
      layout.partitions().forEach(each -> byName.put(each.toString(), each));
      int moving = 0;
      long left = 0;
      long copied = 0;
      for (PartitionMove move : moves) {
        PartitionLayout partition = byName.get(move.toString());
        if (partition == null) {
          continue;
        }
        List<Integer> behind =
            move.to().stream().filter(id -> !partition.inSync().contains(id)).toList();
        moving += partition.isMoving() || !behind.isEmpty() ? 1 : 0;
        for (int broker : behind) {
          int at = partition.replicas().indexOf(broker);
          long own = at < 0 ? 0 : partition.bytes().get(at);
          copied += own;
          left += partition.largestReplicaBytes() - own;
        }
      }
      return new Unfinished(moving, left, copied);
    }
  }

  private record Reading(long nanos, Unfinished unfinished) {}

  /**
   * @param bytesPerSecond the throttle
   * @param warning receives the reason once the batch has made no progress for a minute
   */
  MoveProgress(LongSupplier nanos, long bytesPerSecond, Consumer<String> warning) {
    this.nanos = nanos;
    this.bytesPerSecond = bytesPerSecond;
    this.warning = warning;
    this.lastRecord = nanos.getAsLong();
  }

  void add(Unfinished unfinished) {
    long now = nanos.getAsLong();
    Reading older = null;
    while (!readings.isEmpty() && now - readings.getFirst().nanos() >= WINDOW.toNanos()) {
      older = readings.removeFirst();
    }
    if (older != null) {
      readings.addFirst(older);
    }
    readings.addLast(new Reading(now, unfinished));
    if (unfinished.left() < fewestBytes || unfinished.moving() < fewestMoving) {
      fewestBytes = Math.min(fewestBytes, unfinished.left());
      fewestMoving = Math.min(fewestMoving, unfinished.moving());
      lastRecord = now;
    }
  }

  /** Returns how long these bytes take at the present rate; empty unless the bytes fall. */
  Optional<Duration> timeFor(long bytes) {
    long falling = -rate(Unfinished::left);
    return falling > 0 ? Optional.of(Duration.ofSeconds(bytes / falling + 1)) : Optional.empty();
  }

  /** Returns the change per second; 0 without readings over some seconds of the last minute. */
  private long rate(ToLongFunction<Unfinished> bytes) {
    if (!isRecent()) {
      return 0;
    }
    Reading first = readings.getFirst();
    Reading last = readings.getLast();
    long time = last.nanos() - first.nanos();
    long change = bytes.applyAsLong(last.unfinished()) - bytes.applyAsLong(first.unfinished());
    return time < SHORTEST_WINDOW.toNanos() ? 0 : Math.round(change * 1e9 / time);
  }

  boolean isAdvancing() {
    return nanos.getAsLong() - lastRecord < WINDOW.toNanos() / 2;
  }

  private boolean isRecent() {
    return !readings.isEmpty() && nanos.getAsLong() - readings.getLast().nanos() < WINDOW.toNanos();
  }

  /** Closes the gate for good if the batch has made no progress for ten minutes. */
  Verdict judge(Verdict verdict) {
    Duration stall = Duration.ofNanos(nanos.getAsLong() - lastRecord);
    if (!(verdict instanceof Verdict.NotYet)
        || stall.compareTo(WINDOW) < 0
        || rate(Unfinished::left) < 0) {
      return verdict;
    }
    String why = "no progress for " + Format.age(stall.toSeconds()) + cause();
    if (stall.compareTo(STALL) >= 0) {
      return new Verdict.Never(verdict.why() + "; " + why);
    }
    if (!hasWarned) {
      hasWarned = true;
      warning.accept(isRecent() ? why : why + ": " + verdict.why());
    }
    return verdict;
  }

  /** The gate's own reason says it if the cluster does not answer. */
  private String cause() {
    if (!isRecent()) {
      return "";
    }
    long left = readings.getLast().unfinished().left();
    long copying = Math.max(0, rate(Unfinished::copied));
    long growing = rate(each -> each.left() + each.copied());
    String throttle = Format.bytes(bytesPerSecond) + "/s";
    if (left == 0) {
      return ": all is copied, but Kafka does not complete the move. Check the controller with 'groundwork status'";
    } else if (growing <= 0) {
      return ": %s are left, and nothing is copied. Read the logs of the brokers that get the replicas. If other throttled replicas use up the %s, run the command again with a higher --throttle"
          .formatted(Format.bytes(left), throttle);
    }
    return ": %s are left, producers add %s/s, and %s/s are copied. What a leader sends to in-sync replicas counts against the throttle of %s, too. Run the command again with --throttle %dMB/s or more; a rate that you have set for a broker applies instead"
        .formatted(
            Format.bytes(left),
            Format.bytes(growing),
            Format.bytes(copying),
            throttle,
            (Math.max(2 * bytesPerSecond, 4 * growing) + 999_999) / 1_000_000);
  }

  /** Returns the gate, which must {@link #add} what it reads, with this judgment. */
  Gate watch(Brokers brokers, Gate gate) {
    return new WatchedGate(brokers, gate, this);
  }

  /** Does the same for a step. */
  Step watch(Brokers brokers, Step step) {
    return new WatchedStep(brokers, step, this);
  }

  private record WatchedGate(Brokers brokers, Gate gate, MoveProgress progress)
      implements KafkaGate {
    @Override
    public String name() {
      return gate.name();
    }

    @Override
    public Duration timeout() {
      return UNLIMITED;
    }

    @Override
    public boolean isAdvancing() {
      return progress.isAdvancing();
    }

    @Override
    public List<StallCause> stallCauses(NodeQueries nodeQueries) {
      return gate.stallCauses(nodeQueries);
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return progress.judge(gate.check(nodeQueries));
    }
  }

  private record WatchedStep(Brokers brokers, Step step, MoveProgress progress)
      implements KafkaStep {
    @Override
    public String name() {
      return step.name();
    }

    @Override
    public Duration timeout() {
      return UNLIMITED;
    }

    @Override
    public boolean isAdvancing() {
      return progress.isAdvancing();
    }

    @Override
    public Verdict run(NodeChanges nodeChanges) {
      return progress.judge(step.run(nodeChanges));
    }
  }
}
