package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.kubernetes.StatefulService.Variable;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Runs a script of a pod in a temporary directory. A stand-in for Java records how it is called.
 */
public final class PodScript {
  private final Path root;
  private final Map<String, String> environment = new HashMap<>();

  public PodScript(Path root, StatefulService service, String pod) throws IOException {
    this.root = root;
    for (String directory : List.of("config", "data", "tmp", "java/bin")) {
      Files.createDirectories(root.resolve(directory));
    }
    for (ConfigFile file :
        Stream.of(service.podFiles(), service.permanentFiles()).flatMap(List::stream).toList()) {
      addConfig(file.name(), file.text());
    }
    for (Variable variable : service.container().environment()) {
      environment.put(variable.name(), variable.value());
    }
    environment.put("POD", pod);
    environment.put("JAVA_HOME", root.resolve("java").toString());
    failJavaFor("nothing");
  }

  /** Sets the variable that names the program's directory, and creates its libraries there. */
  public PodScript program(String variable, String libraries) throws IOException {
    Files.createDirectories(root.resolve("program").resolve(libraries));
    return variable(variable, root.resolve("program").toString());
  }

  public PodScript variable(String name, String value) {
    environment.put(name, value);
    return this;
  }

  /** Adds a file to the pod's configuration. */
  public void addConfig(String name, String text) throws IOException {
    // The scripts have fixed paths.
    String moved = text.replaceAll("(?<![\\w/$}.-])/(config|data|tmp)\\b", root + "/$1");
    Files.writeString(root.resolve("config").resolve(name), moved);
  }

  /** Makes Java fail if it is called with this word. */
  public void failJavaFor(String word) throws IOException {
    Path java = root.resolve("java/bin/java");
    String calls = root.resolve("calls").toString();
    Files.writeString(
        java, "#!/bin/sh\necho \"$*\" >>" + calls + "\ncase $* in *" + word + "*) exit 1;; esac\n");
    if (!java.toFile().setExecutable(true)) {
      throw new IOException(java + " cannot be made executable");
    }
  }

  /** Gives the program a tool that prints this text, and ends with this exit code. */
  public void addTool(String name, String output, int exit) throws IOException {
    Path tool = Files.createDirectories(root.resolve("program/bin")).resolve(name);
    Files.writeString(tool, "#!/bin/sh\ncat <<'END'\n" + output + "\nEND\nexit " + exit + "\n");
    if (!tool.toFile().setExecutable(true)) {
      throw new IOException(tool + " cannot be made executable");
    }
  }

  /** Makes the volume unusable, also for root. */
  public void breakVolume() throws IOException {
    Files.delete(root.resolve("data"));
    Files.createFile(root.resolve("data"));
  }

  /** Returns a path on the volume. */
  public Path data(String path) {
    return root.resolve("data").resolve(path);
  }

  /** Runs a script and returns its exit code. */
  public int run(String script, String... arguments) throws IOException {
    Files.deleteIfExists(root.resolve("calls"));
    List<String> command =
        Stream.concat(
                Stream.of("sh", root.resolve("config").resolve(script).toString()),
                Stream.of(arguments))
            .toList();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectError(root.resolve("errors").toFile())
            .redirectOutput(root.resolve("output").toFile());
    builder.environment().putAll(environment);
    try {
      return builder.start().waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  public String errors() throws IOException {
    return Files.readString(root.resolve("errors"));
  }

  /** Returns the arguments of each call of Java in the last run. */
  public List<String> javaCalls() throws IOException {
    Path calls = root.resolve("calls");
    return Files.exists(calls) ? Files.readAllLines(calls) : List.of();
  }

  /** Returns a configuration that the script has written. */
  public Properties properties(String name) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(root.resolve("tmp").resolve(name))) {
      properties.load(reader);
    }
    return properties;
  }
}
