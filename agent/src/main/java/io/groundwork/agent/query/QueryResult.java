package io.groundwork.agent.query;

import io.groundwork.agent.error.SystemError;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The result of a {@link NodeQuery}: its answer, or the reason why there is none. */
public sealed interface QueryResult<A> {

  /** The system has answered. */
  record Answered<A>(A answer) implements QueryResult<A> {
    @Override
    public String why() {
      return "";
    }
  }

  /** There is no answer now; a retry may get one. */
  record NotYet<A>(String why, SystemError error) implements QueryResult<A> {
    public NotYet(String why) {
      this(why, SystemError.OTHER);
    }
  }

  /** There is no answer, and a retry cannot get one. */
  record Failed<A>(String why) implements QueryResult<A> {}

  /** Checks what has arrived against the type that the query declares. */
  static <A extends Answer> QueryResult<A> of(NodeQuery<A> query, Answer answer) {
    if (answer instanceof Answer.Failure failure) {
      return failure.permanent()
          ? new Failed<>(failure.reason())
          : new NotYet<>(failure.reason(), failure.error());
    }
    Class<A> type = query.answerType();
    return type.isInstance(answer)
        ? new Answered<>(type.cast(answer))
        : new NotYet<>("unexpected answer: " + answer);
  }

  static <A> QueryResult<A> unanswered(String why, boolean isPermanent) {
    return isPermanent ? new Failed<>(why) : new NotYet<>(why);
  }

  /** Returns why there is no answer; empty if there is one. */
  String why();

  /** Returns the error of the node's system that has prevented the answer. */
  default SystemError error() {
    return SystemError.OTHER;
  }

  default boolean isAnswered() {
    return this instanceof Answered;
  }

  default boolean isFailed() {
    return this instanceof Failed;
  }

  /** Returns the answer. Call it only after {@link #isAnswered}. */
  default A answer() {
    throw new IllegalStateException("there is no answer: " + why());
  }

  default Optional<A> optional() {
    return isAnswered() ? Optional.of(answer()) : Optional.empty();
  }

  default A orElse(A other) {
    return isAnswered() ? answer() : other;
  }

  /** Returns a part of the answer, or the other value if there is no answer. */
  default <B> B mapOrElse(Function<A, B> part, B other) {
    return map(part).orElse(other);
  }

  /** Returns whether there is an answer, and it meets the condition. */
  default boolean matches(Predicate<A> condition) {
    return isAnswered() && condition.test(answer());
  }

  /** Returns the answer, or throws with the reason as the message. */
  default A orThrow() throws IOException {
    return orThrow(IOException::new);
  }

  /** Returns the answer, or throws the exception that is made from the reason. */
  default <E extends Exception> A orThrow(Function<String, E> exception) throws E {
    if (!isAnswered()) {
      throw exception.apply(why());
    }
    return answer();
  }

  default <B> QueryResult<B> map(Function<A, B> mapper) {
    return flatMap(answer -> new Answered<>(mapper.apply(answer)));
  }

  default <B> QueryResult<B> flatMap(Function<A, QueryResult<B>> mapper) {
    if (isAnswered()) {
      return mapper.apply(answer());
    }
    return isFailed() ? new Failed<>(why()) : new NotYet<>(why(), error());
  }
}
