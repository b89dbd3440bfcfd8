package io.groundwork.controller.runtime;

import io.groundwork.agent.query.ProbeOptions;
import io.groundwork.controller.runtime.RuntimeImage.JdkTools;
import io.groundwork.controller.runtime.RuntimeImage.Program;
import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the class-data archive of a program. It contains the classes in the memory layout of the
 * JVM, so that they are mapped instead of parsed at every start. From Java 25 on, it is an
 * ahead-of-time cache, in which they are also linked.
 */
final class ClassDataArchive {
  // Logging goes to stderr, because the JVM prints warnings to stdout, which carries the frames.
  // The archive is valid only for these heap options.
  private static final List<String> AGENT_OPTIONS =
      List.of(
          "-Xlog:disable",
          "-Xlog:all=error:stderr",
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

  /**
   * Java 25 would also store machine code for this processor, and run it on any other one without a
   * check. A later Java may lack these options.
   */
  private static final List<String> NO_MACHINE_CODE =
      List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

  private static final int FIRST_WITH_CACHE = 25;
  private static final String RECORDING = "training.out";

  private final Path image;
  private final Program program;
  private final Path directory;

  ClassDataArchive(Path image, Program program, Path directory) {
    this.image = image;
    this.program = program;
    this.directory = directory;
  }

  /** Checks whether a directory has an archive of the program. */
  static boolean exists(Program program, Path directory) {
    return Stream.of(".aot", ".jsa")
        .anyMatch(ending -> Files.exists(directory.resolve(program.kind + ending)));
  }

  void build() throws IOException {
    boolean hasCache = RuntimeJdk.feature(RuntimeJdk.at(image).release()) >= FIRST_WITH_CACHE;
    List<String> use = hasCache ? createCache() : dumpClasses();
    Files.delete(directory.resolve(RECORDING));
    Files.write(directory.resolve(program.kind + ".args"), arguments(use));
    verifyIsUsed(use);
  }

  /** Writes only the options, with which the program starts without an archive of its own. */
  void writeOptionsOnly() throws IOException {
    Files.write(directory.resolve(program.kind + ".args"), arguments(List.of()));
  }

  /** Returns the options that use the cache. */
  private List<String> createCache() throws IOException {
    String recording = "-XX:AOTConfiguration=" + RECORDING;
    String cache = "-XX:AOTCache=" + program.kind + ".aot";
    run(with(NO_MACHINE_CODE, "-XX:AOTMode=record", recording), "--train");
    run(with(NO_MACHINE_CODE, "-XX:AOTMode=create", recording, cache));
    return List.of(cache);
  }

  /** Returns the options that use the archive. */
  private List<String> dumpClasses() throws IOException {
    String archive = "-XX:SharedArchiveFile=" + program.kind + ".jsa";
    run(List.of("-Xshare:off", "-XX:DumpLoadedClassList=" + RECORDING), "--train");
    run(List.of("-Xshare:dump", "-XX:SharedClassListFile=" + RECORDING, archive));
    return List.of(archive);
  }

  private void run(List<String> options, String... programArguments) throws IOException {
    List<String> command = with(arguments(options), programArguments);
    command.addFirst(image.resolve("bin/java").toString());
    JdkTools.run(directory, command);
  }

  private List<String> arguments(List<String> options) {
    List<String> arguments = with(program == Program.AGENT ? AGENT_OPTIONS : ProbeOptions.ALL);
    arguments.addAll(options);
    // A relative path, because the archive is valid only for the same class path on the node.
    return with(arguments, "-cp", program.jar, program.main);
  }

  private static List<String> with(List<String> first, String... more) {
    List<String> all = new ArrayList<>(first);
    all.addAll(List.of(more));
    return all;
  }

  /** Verifies that the JVM uses the archive. It starts without an unsuitable one. */
  private void verifyIsUsed(List<String> use) throws IOException {
    Path home = directory.resolve("home");
    run(with(use, "-Xlog:class+load=info:file=loaded.log"), "none", "none", home.toString());
    Path log = directory.resolve("loaded.log");
    String wanted = program.main + " source: shared objects file";
    boolean used = Files.readAllLines(log).stream().anyMatch(line -> line.contains(wanted));
    Files.delete(log);
    RuntimeImage.delete(home);
    if (!used) {
      throw new RuntimeBuildException(
          "the class-data archive of the "
              + program.kind
              + " is not used by "
              + image.resolve("bin/java"),
          "Use another JDK 17 or later.");
    }
  }
}
