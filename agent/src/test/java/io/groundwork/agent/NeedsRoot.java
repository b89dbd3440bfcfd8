package io.groundwork.agent;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks tests whose subject is the real owner of a file, for which the noted owners of {@code
 * FileOwners} do not suffice. For other users they are skipped.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "user.name", matches = "root", disabledReason = NeedsRoot.REASON)
@AddLifecycleHook(NeedsRoot.ForJqwik.class)
public @interface NeedsRoot {
  String REASON = "only root can change the owner of a file";

  /** Skips properties, whose engine ignores JUnit's conditions. */
  final class ForJqwik implements SkipExecutionHook {
    @Override
    public SkipResult shouldBeSkipped(LifecycleContext context) {
      return System.getProperty("user.name").equals("root")
          ? SkipResult.doNotSkip()
          : SkipResult.skip(REASON);
    }
  }
}
