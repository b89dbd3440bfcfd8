package io.groundwork.controller.times;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Prints the slowest test classes at the end of a run with what they waited for, and marks those
 * that took much longer than listed in {@code test-times.properties}. It never fails a build,
 * because machines differ.
 */
@AutoService(TestExecutionListener.class)
public final class SlowTestsReport implements TestExecutionListener {
  private static final String EXPECTED = "/test-times.properties";
  private static final int ROWS = 10;
  private static final int WAITS = 4;
  private static final double MUCH_SLOWER = 1.5;

  /** Smaller differences are regarded as noise. */
  private static final double MIN_SECONDS = 5;

  private record ClassTime(String name, double seconds, Map<String, Long> waits) {}

  private final List<ClassTime> rows = Collections.synchronizedList(new ArrayList<>());
  private final Map<TestIdentifier, Long> began = new ConcurrentHashMap<>();

  @Override
  public void executionStarted(TestIdentifier test) {
    if (isTopLevelClass(test)) {
      began.put(test, System.nanoTime());
      WaitTimes.take();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (isTopLevelClass(test)) {
      double seconds = (System.nanoTime() - began.get(test)) / 1e9;
      rows.add(new ClassTime(test.getDisplayName(), seconds, WaitTimes.take()));
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    rows.removeIf(row -> row.seconds() < MIN_SECONDS);
    if (rows.isEmpty()) {
      return;
    }
    rows.sort(Comparator.comparingDouble(ClassTime::seconds).reversed());
    Properties expected = readExpected();
    System.out.println("Slowest test classes, in seconds; what they waited for:");
    rows.stream().limit(ROWS).forEach(row -> System.out.println(line(row, expected)));
    rows.stream()
        .filter(row -> row.seconds() > MUCH_SLOWER * usual(row, expected))
        .forEach(row -> System.out.println(slower(row, expected)));
    // Surefire's forks run a test plan for each class.
    rows.clear();
  }

  private static boolean isTopLevelClass(TestIdentifier test) {
    return test.isContainer()
        && test.getSource().filter(ClassSource.class::isInstance).isPresent()
        && test.getParentIdObject().filter(id -> id.getSegments().size() == 1).isPresent();
  }

  private static String line(ClassTime row, Properties expected) {
    String waits =
        row.waits().entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(WAITS)
            .filter(wait -> wait.getValue() >= 1000)
            .map(wait -> wait.getKey() + " " + wait.getValue() / 1000)
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "  %-24s %5.0f (usually %s)  %s",
        row.name(),
        row.seconds(),
        text(row, expected),
        waits);
  }

  private static String slower(ClassTime row, Properties expected) {
    return String.format(
        Locale.ROOT,
        "  %s took %.0f s instead of %s s. Find the cause. If the longer time is intended, change"
            + " controller/core/src/test/resources%s",
        row.name(),
        row.seconds(),
        text(row, expected),
        EXPECTED);
  }

  private static String text(ClassTime row, Properties expected) {
    return expected.getProperty(row.name(), "?");
  }

  /** Returns the usual time of a class. A class that is not in the file yet counts as usual. */
  private static double usual(ClassTime row, Properties expected) {
    String seconds = expected.getProperty(row.name());
    return seconds == null ? row.seconds() : Double.parseDouble(seconds);
  }

  private static Properties readExpected() {
    Properties expected = new Properties();
    try (InputStream file = SlowTestsReport.class.getResourceAsStream(EXPECTED)) {
      expected.load(file);
      return expected;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
