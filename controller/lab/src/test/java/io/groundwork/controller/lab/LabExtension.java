package io.groundwork.controller.lab;

import io.groundwork.controller.command.lab.DemoCommand.LabRequirements;
import io.groundwork.controller.report.FailureException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.parallel.Execution;

/**
 * Provides tests with a lab in the state that they require, or skips them with the reason why no
 * lab is available. The shared lab is started once for all tests of a run.
 */
final class LabExtension
    implements ExecutionCondition,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterAllCallback,
        LifecycleMethodExecutionExceptionHandler,
        TestWatcher,
        ParameterResolver {
  private static final ExtensionContext.Namespace LABS =
      ExtensionContext.Namespace.create(LabExtension.class);

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    String missing = missingRequirement();
    if (missing.isEmpty()) {
      return ConditionEvaluationResult.enabled("this machine can have a lab");
    }
    if (System.getenv("GROUNDWORK_NO_SKIP") != null) {
      throw new IllegalStateException(
          "GROUNDWORK_NO_SKIP is set and lab tests cannot run: " + missing);
    }
    if (context.getTestMethod().isEmpty()) {
      System.out.println("skipped " + context.getDisplayName() + ": " + missing);
    }
    return ConditionEvaluationResult.disabled(missing);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    OnLab annotation = annotation(context);
    if (!annotation.own() && !annotation.eachTest()) {
      sharedLab(context).restore(annotation.value());
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    OnLab annotation = annotation(context);
    if (annotation.eachTest() || (!annotation.own() && sharedLab(context).isDirty())) {
      sharedLab(context).restore(annotation.value());
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (annotation(context).own()) {
      ownLab(context).close();
    } else {
      sharedLab(context).switchOff();
    }
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable cause)
      throws Throwable {
    HostLogs.save(lab(context), context.getDisplayName());
    throw cause;
  }

  @Override
  public void testFailed(ExtensionContext context, Throwable cause) {
    Lab lab = lab(context);
    String test = context.getRequiredTestClass().getSimpleName() + " " + context.getDisplayName();
    HostLogs.save(lab, test);
    lab.markDirty();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Lab.class;
  }

  @Override
  public Lab resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return lab(context);
  }

  private static Lab lab(ExtensionContext context) {
    return annotation(context).own() ? ownLab(context) : sharedLab(context);
  }

  private static OnLab annotation(ExtensionContext context) {
    return context.getRequiredTestClass().getAnnotation(OnLab.class);
  }

  private static Lab ownLab(ExtensionContext context) {
    boolean concurrent = context.getRequiredTestClass().isAnnotationPresent(Execution.class);
    return Lab.ofThisRun(concurrent ? "iv" : "i2");
  }

  private static Lab sharedLab(ExtensionContext context) {
    String prefix = annotation(context).value() == LabState.KUBERNETES ? "ik" : "it";
    return context
        .getRoot()
        .getStore(LABS)
        .computeIfAbsent(prefix, SharedLab::of, SharedLab.class)
        .lab();
  }

  /**
   * A lab for many classes. If GROUNDWORK_LAB_OWNER has the id of a process, the lab and its
   * snapshots stay for the next run, and that process removes them.
   */
  private record SharedLab(Lab lab) implements AutoCloseable {
    private static final String OWNER = System.getenv().getOrDefault("GROUNDWORK_LAB_OWNER", "");

    static SharedLab of(String prefix) {
      Lab.removeLeftovers();
      return new SharedLab(OWNER.isEmpty() ? Lab.ofThisRun(prefix) : Lab.named(prefix + OWNER));
    }

    @Override
    public void close() {
      if (OWNER.isEmpty()) {
        lab.close();
      }
    }
  }

  private static String missingRequirement() {
    try {
      LabRequirements.mustHoldLabs();
      return Files.exists(Path.of("/proc/self/ns/pid")) ? "" : "this kernel has no namespaces";
    } catch (FailureException e) {
      return String.valueOf(e.getMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
