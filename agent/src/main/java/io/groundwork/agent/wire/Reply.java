package io.groundwork.agent.wire;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.history.StoredFormat;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.drift.Drift;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message of the agent to the controller. */
public sealed interface Reply {

  /**
   * The greeting, which is the first frame.
   *
   * @param digest digest of the agent, as given at its start
   * @param probe whether the probe's program is on the node
   * @param records the format of the records on the node
   */
  record Hello(int protocol, String digest, long pid, boolean probe, StoredFormat records)
      implements Reply {}

  /** The facts of the node. */
  record CollectedFacts(Facts facts) implements Reply {}

  /**
   * The result of {@link Request.Lock}.
   *
   * @param holder the present holder; empty if the lock was acquired
   * @param whyUnwritable why the node cannot write its records; null if it can
   */
  record Locked(String holder, @Nullable String whyUnwritable) implements Reply {}

  /**
   * The runs that changed this node, oldest first.
   *
   * @param unreadable files that could not be read, each with the reason
   */
  record History(List<RunNote> runs, List<String> unreadable) implements Reply {}

  /** Some of the requested drifts, in order. More may follow. */
  record Observed(List<Observation> observations) implements Reply {}

  /** What a removal leaves on the node, each with the reason. */
  record RemovalLeftovers(List<String> what) implements Reply {}

  /**
   * The result of applying one resource.
   *
   * @param index its index in the requested list
   * @param drift the drift before the change
   * @param error empty unless it is stuck
   */
  record Applied(int index, Drift drift, long millis, String error) implements Reply {}

  /** The request is complete. */
  record Done() implements Reply {}

  /** The answer to a query. */
  record Answered(Answer answer) implements Reply {}

  /** The result of a diagnosis. */
  record Diagnosed(Symptoms symptoms) implements Reply {}

  /** The condition of the node, for preflight checks. */
  record CollectedCondition(Condition condition) implements Reply {}

  /** The clock of the node, in milliseconds since the epoch. */
  record ClockTime(long millis) implements Reply {}

  /** Whether each endpoint could be opened or reached, in their order. */
  record EndpointResults(List<EndpointResult> all) implements Reply {}

  /** The request failed. */
  record Failed(String why, SystemError error) implements Reply {}

  /** A line of the log of the Kafka and ZooKeeper clients. It belongs to no request. */
  record ClientLog(String line) implements Reply {}

  /** Answers {@link Request.Heartbeat}. */
  record Alive() implements Reply {}

  /** Requests the tarball with this digest. The frame has the id for the transfer. */
  record Fetch(String digest) implements Reply {}

  /**
   * Allows the controller to send this many further bytes of the transfer with the id of the frame.
   */
  record Credit(int bytes) implements Reply {}

  /** Reports how many bytes of the archive with this digest the node has downloaded itself. */
  record Downloaded(String digest, long bytes) implements Reply {}

  /** Cancels the transfer with the id of the frame. */
  record CancelTransfer() implements Reply {}

  /**
   * The last frame: the current step is finished and the lock is released. The end of output shows
   * that too, but later, since sudo keeps it open until the whole process has ended.
   */
  record Ended() implements Reply {}

  /**
   * The result of observing a resource.
   *
   * @param error why it could not be observed; empty if it could
   */
  record Observation(Drift drift, long millis, String error) {}
}
