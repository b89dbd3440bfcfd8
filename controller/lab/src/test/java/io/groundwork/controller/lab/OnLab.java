package io.groundwork.controller.lab;

import io.groundwork.controller.load.LostMessagesGuard;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a test on real hosts, which receives a {@link Lab} as a parameter. If this machine cannot
 * run a lab, the test is skipped with the reason. If GROUNDWORK_NO_SKIP is set, it fails.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith({LostMessagesGuard.class, LabExtension.class})
public @interface OnLab {
  /** State of the hosts before the first test of the class. */
  LabState value() default LabState.BARE;

  /** Whether the state is restored before every test. */
  boolean eachTest() default false;

  /**
   * Whether the class has a separate lab for other kinds of hosts. The class starts the hosts
   * itself; they are removed after its last test.
   */
  boolean own() default false;
}
