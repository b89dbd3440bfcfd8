package io.groundwork.probe.client;

import java.util.concurrent.ExecutionException;

/** Finds the root cause of an exception, and describes it. */
public final class ClientErrors {

  /** Returns the innermost exception; the outer ones only wrap it. */
  public static Throwable root(Throwable error) {
    Throwable root = error;
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      root = cause;
    }
    return root;
  }

  /**
   * Returns the message of the root cause. If the given exception wraps it, its own message comes
   * first.
   */
  public static String describe(Throwable error) {
    Throwable root = root(error);
    String message = root.getMessage();
    String text = message == null || isPlain(root) ? root.toString() : message;
    boolean carried = !root.equals(error) && !(error instanceof ExecutionException);
    return carried ? error.getMessage() + ": " + text : text;
  }

  /** Returns whether the message needs the class name, as for exceptions of the JDK. */
  private static boolean isPlain(Throwable error) {
    return error instanceof Error || error.getClass().getName().startsWith("java.");
  }

  private ClientErrors() {}

  /** Thrown if a query has no answer, with the reason. */
  public static final class UnansweredException extends Exception {
    private static final long serialVersionUID = 1L;
    private final boolean permanent;
    private final boolean clientIsUnusable;

    public UnansweredException(String why, boolean permanent) {
      this(why, permanent, false);
    }

    /**
     * @param clientIsUnusable whether the client would fail again with the same error: it remembers
     *     what a server supports, also if that server has only just started
     */
    UnansweredException(String why, boolean permanent, boolean clientIsUnusable) {
      super(why);
      this.permanent = permanent;
      this.clientIsUnusable = clientIsUnusable;
    }

    public boolean isClientUnusable() {
      return clientIsUnusable;
    }

    public String reason() {
      return String.valueOf(getMessage());
    }

    public boolean isPermanent() {
      return permanent;
    }
  }
}
