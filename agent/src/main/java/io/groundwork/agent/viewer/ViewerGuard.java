package io.groundwork.agent.viewer;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Stands between a viewer and the agent, which runs as root. It does not trust the viewer's
 * program: a request is refused unless its kind is listed here, and all that it names is in the
 * host's {@link ViewerScope}.
 */
public final class ViewerGuard {
  public static final String REFUSED = "a viewer may not ask this";

  private final Set<FactRequest<?>> facts;
  private final SeenNames seen;
  private final ViewerQueries queries;
  private final ViewerAnswers answers;

  /** Executes a request that has one reply. */
  @FunctionalInterface
  public interface Handler {
    Reply execute(Request request) throws IOException;
  }

  public ViewerGuard(ViewerScope scope) {
    this.facts = new HashSet<>(scope.facts());
    this.seen = new SeenNames(scope);
    this.queries = new ViewerQueries(scope, seen);
    this.answers = new ViewerAnswers(scope);
  }

  /**
   * Returns what the viewer gets for a request.
   *
   * @throws IOException if it is refused, or has failed
   */
  public Reply answer(Request request, Handler handler) throws IOException {
    if (request instanceof Request.CollectFacts asked) {
      for (FactRequest<?> each : asked.requests()) {
        if (!facts.contains(each)) {
          throw new IOException(
              "the viewer's inventory is not the installed one, which does not need " + each);
        }
      }
      var collected = (Reply.CollectedFacts) handler.execute(request);
      seen.add(collected.facts());
      return new Reply.CollectedFacts(ViewerFacts.shown(collected.facts()));
    }
    if (request instanceof Request.Query asked) {
      var query = queries.admit(asked.query()).orElse(null);
      if (query == null) {
        return new Reply.Answered(new Answer.Failure(REFUSED, true));
      }
      Answer answer = ((Reply.Answered) handler.execute(new Request.Query(query))).answer();
      seen.add(query, answer);
      return new Reply.Answered(answers.shown(query, answer));
    }
    if (request instanceof Request.ReadHistory) {
      var history = (Reply.History) handler.execute(request);
      return new Reply.History(
          history.runs().stream().map(ViewerGuard::withoutArguments).toList(),
          history.unreadable().stream().map(each -> ViewerScope.HIDDEN).toList());
    }
    throw new IOException(REFUSED);
  }

  private static RunNote withoutArguments(RunNote note) {
    return new RunNote(
        note.run(),
        note.user(),
        "groundwork " + note.run().replaceFirst("^[^a-z]*([a-z]*).*", "$1"),
        note.cluster(),
        note.version(),
        note.began(),
        note.ended(),
        note.result(),
        note.changedCount(),
        List.of());
  }
}
