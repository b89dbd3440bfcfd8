package io.groundwork.agent.server;

import io.groundwork.agent.condition.OutgoingConnections;
import io.groundwork.agent.condition.TemporaryListeners;
import io.groundwork.agent.engine.Converger;
import io.groundwork.agent.engine.DriftDetector;
import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.engine.Outcome;
import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.history.RunHistory;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.query.handler.QueryHandler;
import io.groundwork.agent.resource.PlannedFiles;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.agent.wire.SizeLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Executes the requests of the controller. */
final class RequestHandler {
  private final Machine machine;
  private final Node node;
  private final NodeLock lock;
  private final QueryHandler queryHandler;
  private final RunHistory runHistory;
  private final TemporaryListeners temporaryListeners = new TemporaryListeners();
  private volatile boolean finishing;

  RequestHandler(
      Machine machine,
      IncomingArchives incomingArchives,
      NodeLock lock,
      QueryHandler queryHandler,
      RunHistory runHistory) {
    this.machine = machine;
    this.node = machine.node(incomingArchives, queryHandler::answer);
    this.lock = lock;
    this.queryHandler = queryHandler;
    this.runHistory = runHistory;
  }

  /** Stops applying resources after the current one, and stops the command of {@code exec}. */
  void finish() {
    finishing = true;
    queryHandler.stopUserCommand();
  }

  /** Executes a request. Errors are sent as its reply. */
  void execute(Request request, @Nullable ViewerGuard viewer, ReplySink replies)
      throws IOException {
    Reply last;
    try {
      last =
          viewer == null
              ? answer(request, replies)
              : viewer.answer(request, admitted -> answer(admitted, replies));
    } catch (IOException | RuntimeException | LinkageError e) {
      last = new Reply.Failed(ErrorMessages.describe(e), SystemError.of(e));
    }
    replies.reply(last);
  }

  private Reply answer(Request request, ReplySink replies) throws IOException {
    if (request instanceof Request.Observe observe) {
      return observe(observe.resources(), replies);
    }
    if (request instanceof Request.Apply apply) {
      return apply(apply.resources(), replies);
    }
    if (request instanceof Request.ListLeftovers listLeftovers) {
      return left(listLeftovers.resources());
    }
    if (request instanceof Request.Query query) {
      return new Reply.Answered(queryHandler.answer(query.query()));
    }
    if (request instanceof Request.CollectFacts collectFacts) {
      return new Reply.CollectedFacts(machine.facts(collectFacts.requests()));
    }
    if (request instanceof Request.Lock asked) {
      return lock.acquire(asked.who());
    }
    if (request instanceof Request.Diagnose diagnose) {
      return new Reply.Diagnosed(machine.diagnose(diagnose.diagnosisRequest()));
    }
    if (request instanceof Request.ReadHistory) {
      List<String> unreadable = new ArrayList<>();
      return new Reply.History(runHistory.readRuns(unreadable), unreadable);
    }
    return check(request);
  }

  /** Executes the requests that only preflight checks use. */
  private Reply check(Request request) throws IOException {
    if (request instanceof Request.CollectCondition collectCondition) {
      return new Reply.CollectedCondition(machine.conditions(collectCondition.conditionRequest()));
    }
    if (request instanceof Request.ReadClock) {
      return new Reply.ClockTime(System.currentTimeMillis());
    }
    if (request instanceof Request.MeasureSpeed) {
      return new Reply.Done();
    }
    if (request instanceof Request.OpenListeners asked) {
      return new Reply.EndpointResults(temporaryListeners.open(asked.endpoints(), asked.millis()));
    }
    if (request instanceof Request.CloseListeners) {
      temporaryListeners.close();
      return new Reply.Done();
    }
    if (request instanceof Request.TestConnections asked) {
      return new Reply.EndpointResults(
          OutgoingConnections.probe(asked.endpoints(), asked.timeoutMillis()));
    }
    throw new IllegalArgumentException(request.getClass().getSimpleName() + " is not supported");
  }

  private Reply observe(List<Resource> resources, ReplySink replies) throws IOException {
    DriftDetector driftDetector = new DriftDetector(machine.view(resources, queryHandler::answer));
    PlannedFiles planned = new PlannedFiles();
    ObservationBatches seen = new ObservationBatches(replies);
    for (Resource each : resources) {
      seen.add(driftDetector.observe(each, planned));
    }
    seen.flush();
    return new Reply.Done();
  }

  private Reply left(List<Resource> resources) throws IOException {
    List<String> left = new ArrayList<>();
    for (Resource each : resources) {
      left.addAll(each.leftovers(machine.view(List.of(), queryHandler::answer)));
    }
    return new Reply.RemovalLeftovers(left);
  }

  /**
   * Adds a change to the history. Continues after an error, since the log of the controller also
   * has the change.
   */
  void recordChange(String what) {
    try {
      runHistory.recordChange(what);
    } catch (IOException e) {
      System.err.println("this run could not be recorded on the node: " + e);
    }
  }

  private Reply apply(List<Resource> resources, ReplySink replies) throws IOException {
    Converger converger = new Converger(node);
    for (int i = 0; i < resources.size() && (!finishing || resources.get(i).isRecovery()); i++) {
      Outcome outcome = converger.apply(resources.get(i));
      if (!outcome.drift().isEmpty()) {
        recordChange(resources.get(i).id());
      }
      replies.reply(new Reply.Applied(i, outcome.drift(), outcome.millis(), outcome.errorText()));
      if (outcome.error() != null) {
        break;
      }
    }
    return new Reply.Done();
  }

  /**
   * Collects observations, so that a frame contains many of them without exceeding its size limit.
   */
  private static final class ObservationBatches {
    /**
     * Number of characters that completes a batch. A character takes at most four bytes, and one
     * more observation may follow.
     */
    private static final int FULL = SizeLimits.CONTROL / 16;

    private final ReplySink replies;
    private List<Reply.Observation> gathered = new ArrayList<>();
    private int characters;

    ObservationBatches(ReplySink replies) {
      this.replies = replies;
    }

    void add(Outcome outcome) throws IOException {
      gathered.add(new Reply.Observation(outcome.drift(), outcome.millis(), outcome.errorText()));
      for (Difference each : outcome.drift().differences()) {
        characters += each.seen().length() + each.wanted().length();
      }
      if (characters > FULL) {
        flush();
      }
    }

    void flush() throws IOException {
      if (!gathered.isEmpty()) {
        replies.reply(new Reply.Observed(gathered));
        gathered = new ArrayList<>();
        characters = 0;
      }
    }
  }

  /** Receives the replies to one request. */
  @FunctionalInterface
  interface ReplySink {

    /**
     * Sends a reply.
     *
     * @throws IOException if the controller is gone
     */
    void reply(Reply reply) throws IOException;
  }
}
