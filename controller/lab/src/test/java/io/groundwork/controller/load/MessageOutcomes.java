package io.groundwork.controller.load;

import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Records the outcome of each message by its number, and how long each partition accepted none. */
final class MessageOutcomes {
  private static final long NONE_PENDING = -1;

  private final LongSupplier nanos;
  private final BitSet acknowledged = new BitSet();
  private final BitSet consumed = new BitSet();
  private final int[] pending;
  private final int[] accepted;
  private final long[] waitingSince;
  private final long[] longest;
  private int sent;
  private int refused;
  private String refusal = "";

  /**
   * Creates an empty record.
   *
   * @param nanos a monotonic clock that starts at 0 or later
   */
  MessageOutcomes(int partitions, LongSupplier nanos) {
    this.nanos = nanos;
    pending = new int[partitions];
    accepted = new int[partitions];
    waitingSince = new long[partitions];
    longest = new long[partitions];
    java.util.Arrays.fill(waitingSince, NONE_PENDING);
  }

  /** Records that a message is about to be sent, and returns its number. */
  synchronized int send(int partition) {
    pending[partition]++;
    if (waitingSince[partition] == NONE_PENDING) {
      waitingSince[partition] = nanos.getAsLong();
    }
    return sent++;
  }

  synchronized void acknowledge(int partition, int number) {
    acknowledged.set(number);
    pending[partition]--;
    accepted[partition]++;
    longest[partition] = Math.max(longest[partition], waited(partition));
    waitingSince[partition] = pending[partition] > 0 ? nanos.getAsLong() : NONE_PENDING;
    notifyAll();
  }

  /** Records that the producer gave up on a message. The partition still counts as unavailable. */
  synchronized void refuse(int partition, String why) {
    pending[partition]--;
    refused++;
    refusal = refusal.isEmpty() ? why : refusal;
    notifyAll();
  }

  /** Records that the running consumer has received a message. */
  synchronized void markConsumed(int number) {
    consumed.set(number);
    notifyAll();
  }

  /** Returns whether every partition has accepted a message. */
  synchronized boolean allPartitionsAccept() {
    for (int count : accepted) {
      if (count == 0) {
        return false;
      }
    }
    return true;
  }

  /** Discards the times measured so far, since the first messages include the time to connect. */
  synchronized void resetTimes() {
    java.util.Arrays.fill(longest, 0);
  }

  /** Returns whether no acknowledgement is pending and all acknowledged messages were consumed. */
  synchronized boolean isComplete() {
    for (int count : pending) {
      if (count > 0) {
        return false;
      }
    }
    return notConsumed() == 0;
  }

  /** Waits for the next change, for at most 100 ms. */
  @SuppressWarnings("WaitNotInLoop") // Its callers loop.
  synchronized void await() throws InterruptedException {
    wait(100);
  }

  synchronized int sent() {
    return sent;
  }

  /**
   * Returns the final report.
   *
   * @param found how often each message is in the log, by its number
   */
  synchronized LoadReport report(int[] found) {
    int lost = 0;
    int duplicates = 0;
    for (int number = 0; number < sent; number++) {
      int times = number < found.length ? found[number] : 0;
      lost += acknowledged.get(number) && times == 0 ? 1 : 0;
      duplicates += Math.max(0, times - 1);
    }
    Map<Integer, Duration> unavailable = new TreeMap<>();
    for (int partition = 0; partition < longest.length; partition++) {
      long longestWait = Math.max(longest[partition], waited(partition));
      unavailable.put(partition, Duration.ofNanos(longestWait));
    }
    return new LoadReport(
        sent,
        acknowledged.cardinality(),
        refused,
        lost,
        notConsumed(),
        duplicates,
        unavailable,
        refusal);
  }

  private int notConsumed() {
    BitSet missing = (BitSet) acknowledged.clone();
    missing.andNot(consumed);
    return missing.cardinality();
  }

  private long waited(int partition) {
    long since = waitingSince[partition];
    return since == NONE_PENDING ? 0 : nanos.getAsLong() - since;
  }
}
