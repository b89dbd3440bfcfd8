package io.groundwork.controller.load;

/** Fails a test that lost acknowledged messages. Such a test gets no second try. */
public final class LostMessagesError extends AssertionError {
  private LostMessagesError(String message) {
    super(message);
  }

  /**
   * Fails if any message is missing.
   *
   * @param evidence what was sent and what was found
   */
  public static void throwIfAny(long missing, String evidence) {
    if (missing > 0) {
      throw new LostMessagesError(missing + " acknowledged messages are missing: " + evidence);
    }
  }
}
