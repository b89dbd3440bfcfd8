package io.groundwork.controller.runtime;

import io.groundwork.agent.ClassListLambdas;
import io.groundwork.controller.runtime.RuntimeImage.JdkTools;
import io.groundwork.controller.runtime.RuntimeImage.Program;
import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipFile;

/**
 * Builds the class-data archive of a program. It contains the classes in the memory layout of the
 * JVM, so that they are mapped instead of parsed at every start.
 */
final class ClassDataArchive {
  // Logging goes to stderr, because the JVM prints warnings to stdout, which carries the frames.
  // The archive is valid only for these heap options.
  private static final List<String> OPTIONS =
      List.of(
          "-Xlog:disable",
          "-Xlog:all=error:stderr",
          "-Xshare:auto",
          // Java 17 maps the archive's objects (strings, the module graph) only with G1.
          "-XX:+UseG1GC",
          "-XX:ParallelGCThreads=1",
          "-XX:-UsePerfData",
          // Mapping the archive at its original address avoids relocating it.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // Most agents live for a second, of which compiling took a quarter without paying off.
          "-XX:CompileThresholdScaling=20",
          // Digests and ciphers compile early: their fast code is used only by optimized callers.
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=CompileThresholdScaling,sun.security.provider.*::*,0.01",
          "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.01",
          // So does the arithmetic of TLS handshakes.
          "-XX:CompileCommand=CompileThresholdScaling,sun.security.util.math.*::*,0.1",
          // Statistics for the optimizing compiler slow down code that is mostly never optimized.
          "-XX:-C1ProfileBranches",
          "-XX:-C1ProfileCalls",
          "-XX:-C1ProfileVirtualCalls",
          "-XX:-C1ProfileInlinedCalls",
          "-XX:-C1ProfileCheckcasts",
          "-XX:TypeProfileLevel=0",
          // Reflection would generate a class for each accessor, which costs more than it saves.
          // The first option prevents that on Java 17, the second on later versions.
          "-Dsun.reflect.inflationThreshold=1000",
          "-Djdk.reflect.useNativeAccessorOnly=true",
          "-Xms24m",
          "-Xmx256m",
          "-Xss512k",
          // The table grows when needed; clearing one of the default size takes milliseconds.
          "-XX:StringTableSize=1024",
          // The node's only UTF-8 locale may be that of any language.
          "-Duser.language=en",
          "-Dfile.encoding=UTF-8");
  private final Path java;
  private final Program program;
  private final Path directory;

  ClassDataArchive(Path image, Program program, Path directory) {
    this.java = image.resolve("bin/java");
    this.program = program;
    this.directory = directory;
  }

  void build() throws IOException {
    String archive = program.kind + ".jsa";
    Path list = directory.resolve("classes.list");
    train(list);
    complete(list);
    addLambdas(list);
    dump(archive);
    Files.delete(list);
    Files.write(directory.resolve(program.kind + ".args"), arguments(archive));
    verifyIsUsed();
  }

  /** Writes only the options, with which the program starts without an archive of its own. */
  void writeOptionsOnly() throws IOException {
    List<String> arguments = new ArrayList<>(OPTIONS);
    arguments.addAll(List.of("-cp", program.jar, program.main));
    Files.write(directory.resolve(program.kind + ".args"), arguments);
  }

  /**
   * Runs the program with a training workload, and then with an empty input, to record the loaded
   * classes.
   */
  private void train(Path list) throws IOException {
    Set<String> loaded = new LinkedHashSet<>();
    for (List<String> arguments : List.of(List.of("--train"), session())) {
      List<String> command = command("-Xshare:off", "-XX:DumpLoadedClassList=" + list);
      command.add(program.main);
      command.addAll(arguments);
      JdkTools.run(directory, command);
      for (String line : Files.readAllLines(list)) {
        addName(loaded, line);
      }
    }
    Files.write(list, loaded);
    RuntimeImage.delete(directory.resolve("home"));
  }

  /**
   * Adds the name of a class without its number. Later JVMs number the classes, and the numbers of
   * two runs contradict each other.
   */
  private static void addName(Set<String> names, String line) {
    int number = line.indexOf(" id: ");
    if (!line.startsWith("#") && !line.contains(" super: ")) {
      names.add(number < 0 ? line : line.substring(0, number));
    }
  }

  private List<String> session() {
    return List.of("none", "none", directory.resolve("home").toString());
  }

  /** Adds the program's own classes that the training did not load. */
  private void complete(Path list) throws IOException {
    Set<String> lines = new LinkedHashSet<>(Files.readAllLines(list));
    try (ZipFile jar = new ZipFile(directory.resolve(program.jar).toFile())) {
      jar.stream()
          .map(entry -> entry.getName())
          .filter(name -> name.startsWith("io/groundwork/") && name.endsWith(".class"))
          .filter(name -> !name.endsWith("package-info.class"))
          .map(name -> name.substring(0, name.length() - ".class".length()))
          .sorted()
          .forEach(lines::add);
    }
    Files.write(list, lines);
  }

  private void addLambdas(Path list) throws IOException {
    List<String> command = command();
    command.addAll(List.of(ClassListLambdas.class.getName(), list.toString()));
    JdkTools.run(directory, command);
  }

  private void dump(String archive) throws IOException {
    List<String> command =
        command(
            "-Xshare:dump",
            "-XX:SharedClassListFile=classes.list",
            "-XX:SharedArchiveFile=" + archive);
    JdkTools.run(directory, command);
  }

  private List<String> command(String... options) {
    List<String> command = new ArrayList<>(List.of(java.toString()));
    command.addAll(OPTIONS);
    command.remove("-Xshare:auto");
    command.addAll(List.of(options));
    // A relative path, because the archive is valid only for the same class path on the node.
    command.addAll(List.of("-cp", program.jar));
    return command;
  }

  private List<String> arguments(String archive) {
    List<String> arguments = new ArrayList<>(OPTIONS);
    arguments.add("-XX:SharedArchiveFile=" + archive);
    arguments.addAll(List.of("-cp", program.jar, program.main));
    return arguments;
  }

  /** Verifies that the JVM uses the archive. It ignores an unsuitable one without a message. */
  private void verifyIsUsed() throws IOException {
    List<String> command = new ArrayList<>(arguments(program.kind + ".jsa"));
    command.add(command.indexOf("-cp"), "-Xlog:class+load=info:file=loaded.log");
    command.add(0, java.toString());
    command.addAll(session());
    JdkTools.run(directory, command);
    Path log = directory.resolve("loaded.log");
    String wanted = program.main + " source: shared objects file";
    boolean used = Files.readAllLines(log).stream().anyMatch(line -> line.contains(wanted));
    Files.delete(log);
    RuntimeImage.delete(directory.resolve("home"));
    if (!used) {
      throw new RuntimeBuildException(
          "the class-data archive of the " + program.kind + " is not used by " + java,
          "Use another JDK 17 or later.");
    }
  }
}
