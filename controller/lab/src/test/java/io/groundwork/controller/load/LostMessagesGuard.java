package io.groundwork.controller.load;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps a test that lost messages from being repeated. Maven starts the second try of a failed test
 * in the same JVM; it ends here with the first error, before any set-up.
 */
public final class LostMessagesGuard
    implements ExecutionCondition, AfterEachCallback, AfterAllCallback {
  private static final Map<String, LostMessagesError> LOSSES = new ConcurrentHashMap<>();

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    LostMessagesError loss = LOSSES.get(context.getUniqueId());
    if (loss != null) {
      throw new AssertionError("not repeated, because the first try lost messages", loss);
    }
    return ConditionEvaluationResult.enabled("no earlier try lost messages");
  }

  @Override
  public void afterEach(ExtensionContext context) {
    remember(context);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    remember(context);
  }

  private static void remember(ExtensionContext context) {
    for (Throwable cause = context.getExecutionException().orElse(null);
        cause != null;
        cause = cause.getCause()) {
      if (cause instanceof LostMessagesError loss) {
        LOSSES.put(context.getUniqueId(), loss);
      }
    }
  }
}
