package io.groundwork.controller.suite;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.groundwork.controller.suite.TestResults.Result;
import io.groundwork.controller.suite.TestResults.TestCase;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Ends {@code mvn verify} with the tests that it has skipped, and with what they need. */
public final class SkippedTests {
  private static final int MODULE_DEPTH = 2;

  private SkippedTests() {}

  /** Runs in Maven's own process. The arguments are the sources' folder and the build's start. */
  public static void main(String[] arguments) throws IOException {
    String text = describe(Path.of(arguments[0]), Instant.parse(arguments[1]));
    // No goal runs after Maven's summary, but a shutdown hook does. Maven destroys this thread's
    // group.
    ThreadGroup lasting = Thread.currentThread().getThreadGroup().getParent();
    Runtime.getRuntime().addShutdownHook(new Thread(lasting, () -> System.out.print(text)));
  }

  /** Returns two lines for each reason: the reason, and the classes with their numbers of tests. */
  static String describe(Path sources, Instant began) throws IOException {
    Map<String, Map<String, Long>> reasons =
        TestResults.read(reportsSince(sources, began)).tests().stream()
            .filter(test -> test.result() == Result.SKIPPED)
            .collect(
                groupingBy(
                    TestCase::reason,
                    TreeMap::new,
                    groupingBy(TestCase::type, TreeMap::new, counting())));
    StringBuilder text = new StringBuilder();
    reasons.forEach((reason, classes) ->
        text.append("Skipped: " + reason + "\n")
            .append(
                classes.entrySet().stream()
                    .map(each -> each.getKey() + " (" + each.getValue() + ")")
                    .collect(joining(", ", "  ", "\n"))));
    return text.toString();
  }

  /** Leaves out the reports of earlier builds, which Maven does not delete. */
  private static List<Path> reportsSince(Path sources, Instant began) throws IOException {
    List<Path> folders;
    try (Stream<Path> modules = Files.walk(sources, MODULE_DEPTH)) {
      folders =
          modules
              .flatMap(module ->
                  Stream.of("target/surefire-reports", "target/failsafe-reports")
                      .map(module::resolve))
              .filter(Files::isDirectory)
              .toList();
    }
    List<Path> reports = new ArrayList<>();
    for (Path folder : folders) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
        for (Path file : files) {
          if (!Files.getLastModifiedTime(file).toInstant().isBefore(began)) {
            reports.add(file);
          }
        }
      }
    }
    return reports;
  }
}
