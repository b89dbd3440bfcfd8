package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.PluginScan;
import io.groundwork.agent.resource.archive.PluginContents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/**
 * Answers a {@link PluginScan} with Kafka's connect-plugin-path. That takes many seconds, so the
 * review and the gate of a run share the result.
 */
final class PluginScanner {
  private static final String TOOL = "org.apache.kafka.tools.ConnectPluginPath";

  private final CommandRunner commands;
  private final Map<List<String>, String> listings = new ConcurrentHashMap<>();

  PluginScanner(CommandRunner commands) {
    this.commands = commands;
  }

  Answer answer(PluginScan query) {
    List<String> needed = new ArrayList<>(List.of(query.javaHome(), query.kafkaHome()));
    needed.addAll(query.plugins());
    for (String directory : needed) {
      if (!Files.isDirectory(Path.of(directory))) {
        return new HostAnswer.Plugins(
            "", List.of(), "not checked: " + directory + " is not installed");
      }
    }
    try {
      List<Path> jars = jarsOfConnect(query.kafkaHome());
      if (jars.stream().noneMatch(jar -> name(jar).startsWith("connect-runtime"))) {
        return new Answer.Failure(
            query.kafkaHome()
                + "/libs has no connect-runtime. Set kafka-connect.version and"
                + " kafka-connect.archive to a complete release of Kafka",
            true);
      }
      String listing = query.plugins().isEmpty() ? "" : listing(query);
      return new HostAnswer.Plugins(listing, builtIn(jars), null);
    } catch (IOException | UncheckedIOException e) {
      return new Answer.Failure("the plug-ins cannot be scanned: " + e.getMessage(), true);
    }
  }

  private String listing(PluginScan query) throws IOException {
    List<String> command = command(query);
    String known = listings.get(command);
    if (known != null) {
      return known;
    }
    CommandResult result = commands.run(Duration.ofMillis(query.timeoutMillis()), command);
    List<String> lines =
        result.output().lines().filter(line -> !line.isBlank() && !line.startsWith("\t")).toList();
    if (!result.ok()) {
      String last = lines.isEmpty() ? "" : ": " + lines.get(lines.size() - 1);
      throw new IOException("Kafka's tool ended with exit code " + result.exitCode() + last);
    }
    String listing = String.join("\n", lines);
    listings.put(command, listing);
    return listing;
  }

  private static List<String> command(PluginScan query) {
    String home = query.kafkaHome();
    List<String> command = new ArrayList<>(List.of("runuser", "-u", query.user(), "--"));
    command.addAll(
        List.of(
            query.javaHome() + "/bin/java",
            "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            logging(home),
            "-cp",
            home + "/libs/*",
            TOOL,
            "list"));
    query.plugins().forEach(plugin -> command.addAll(List.of("--plugin-location", plugin)));
    return command;
  }

  /** Only the log says why a class does not load. Kafka 3 logs with log4j 1. */
  private static String logging(String home) {
    String kafka4 = home + "/config/tools-log4j2.yaml";
    return Files.exists(Path.of(kafka4))
        ? "-Dlog4j2.configurationFile=" + kafka4
        : "-Dlog4j.configuration=file:" + home + "/config/tools-log4j.properties";
  }

  private static List<Path> jarsOfConnect(String home) throws IOException {
    try (Stream<Path> files = Files.list(Path.of(home, "libs"))) {
      return files.filter(file -> name(file).matches("(connect-|kafka-clients).*\\.jar")).toList();
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  /** Reads the manifests of Java's service loader, because the tool leaves these classes out. */
  private static List<String> builtIn(List<Path> jars) throws IOException {
    Set<String> classes = new TreeSet<>();
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        classes.addAll(PluginContents.declaredClasses(zip));
      }
    }
    return List.copyOf(classes);
  }
}
