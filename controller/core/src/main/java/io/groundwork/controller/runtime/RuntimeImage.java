package io.groundwork.controller.runtime;

import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Links the runtime image, and installs programs with their class-data archives. */
public final class RuntimeImage {
  // The modules that the agent (java.base) and the probe's ZooKeeper and Kafka clients load,
  // determined with jdeps and by running them; jdk.crypto.ec is for encrypted connections, and
  // the two of jdk.security for Kerberos.
  private static final String MODULES =
      "java.base,java.logging,java.management,java.naming,java.security.jgss,java.security.sasl,"
          + "java.xml,jdk.crypto.ec,jdk.security.auth,jdk.security.jgss,jdk.unsupported";

  /** Large files of a JDK that the agent does not read. */
  private static final Pattern UNUSED = Pattern.compile("src\\.zip|ct\\.sym|classes_.*\\.jsa");

  /** A program that runs on the image. */
  enum Program {
    AGENT("agent", "groundwork-agent.jar", "io.groundwork.agent.Agent"),
    PROBE("probe", "groundwork-probe.jar", "io.groundwork.probe.Probe");

    final String kind;
    final String jar;
    final String main;

    Program(String kind, String jar, String main) {
      this.kind = kind;
      this.jar = jar;
      this.main = main;
    }
  }

  // A fixed time stamp in whole seconds. Class-data archives record the time stamps of the image
  // and the jar, and a bundle stores only whole seconds.
  static final FileTime STAMP = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
  private final Path home;
  private final boolean runsHere;

  private RuntimeImage(Path home, boolean runsHere) {
    this.home = home;
    this.runsHere = runsHere;
  }

  /** Creates an image in a new directory. */
  static RuntimeImage create(RuntimeJdk jdk, Path home) throws IOException {
    boolean runsHere = runsHere(jdk.home());
    if (runsHere && Files.exists(jdk.home().resolve("bin/jlink")) && !jdk.lacksModules()) {
      link(jdk, home);
    } else {
      copy(jdk, home);
    }
    stamp(home);
    return new RuntimeImage(home, runsHere);
  }

  /** Returns an image in which the agent is installed. */
  static RuntimeImage withAgent(Path home) {
    return new RuntimeImage(home, ClassDataArchive.exists(Program.AGENT, home));
  }

  /** Tries a JVM, which may be for another processor or a newer C library than this machine's. */
  private static boolean runsHere(Path home) throws IOException {
    if (home.equals(Path.of(System.getProperty("java.home")))) {
      return true;
    }
    try {
      JdkTools.run(home, List.of(home.resolve("bin/java").toString(), "-Xmx32m", "-version"));
      return true;
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException | RuntimeBuildException e) {
      return false;
    }
  }

  /**
   * Copies the runtime of a JDK, with all modules. It has no jlink that works here, and that of the
   * controller, if there is one, links only its own version.
   */
  private static void copy(RuntimeJdk jdk, Path home) throws IOException {
    Files.createDirectories(home.resolve("bin"));
    for (String part : List.of("bin/java", "conf", "lib", "release")) {
      try (Stream<Path> files = Files.walk(jdk.home().resolve(part))) {
        for (Path file : (Iterable<Path>) files::iterator) {
          if (!UNUSED.matcher(String.valueOf(file.getFileName())).matches()) {
            Files.copy(file, home.resolve(jdk.home().relativize(file)), LinkOption.NOFOLLOW_LINKS);
          }
        }
      }
    }
  }

  private static void link(RuntimeJdk jdk, Path home) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(jdk.home().resolve("bin/jlink").toString());
    // It ends before the optimizing compiler would pay.
    command.add("-J-XX:TieredStopAtLevel=1");
    if (jdk.hasJmods()) {
      command.addAll(List.of("--module-path", jdk.home().resolve("jmods").toString()));
    }
    command.addAll(List.of("--add-modules", MODULES, "--output", home.toString()));
    command.addAll(List.of("--strip-java-debug-attributes", "--no-header-files"));
    command.addAll(List.of("--no-man-pages", "--vm", "server"));
    try {
      JdkTools.run(jdk.home(), command);
    } catch (RuntimeBuildException e) {
      throw LinkException.of(jdk, e);
    }
    delete(home.resolve("legal"));
    delete(home.resolve("bin/keytool"));
    delete(home.resolve("bin/rmiregistry"));
  }

  /**
   * Installs a program in a directory: the jar, its options, and a class-data archive that the JVM
   * is verified to use. Only a JVM that runs here can write such an archive.
   */
  void install(Program program, Path jar, Path directory) throws IOException {
    Files.createDirectories(directory);
    Path copy = directory.resolve(program.jar);
    Files.copy(jar, copy, StandardCopyOption.REPLACE_EXISTING);
    Files.setLastModifiedTime(copy, STAMP);
    ClassDataArchive archive = new ClassDataArchive(home, program, directory);
    if (runsHere) {
      archive.build();
    } else {
      archive.writeOptionsOnly();
    }
    stamp(directory);
  }

  private static void stamp(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        if (!Files.isSymbolicLink(file)) {
          Files.setLastModifiedTime(file, STAMP);
        }
      }
    }
  }

  public static void delete(Path root) throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : (Iterable<Path>) files.sorted(Comparator.reverseOrder())::iterator) {
        Files.delete(file);
      }
    }
  }

  /** Runs the tools of a JDK to build a runtime. */
  static final class JdkTools {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int TAIL = 2000;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
      // The probe is built in the background, and a run may end before it.
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
    }

    private JdkTools() {}

    /**
     * Runs a program with empty standard input and waits for its end.
     *
     * @return its output
     * @throws RuntimeBuildException if it fails
     */
    static String run(Path directory, List<String> command) throws IOException {
      return run(directory, command, LIMIT);
    }

    static String run(Path directory, List<String> command, Duration limit) throws IOException {
      // Reading a pipe would last as long as the program, whatever the limit.
      Path output = Files.createTempFile("groundwork-jdk-tool", ".log");
      try {
        return run(new ProcessBuilder(command).directory(directory.toFile()), output, limit);
      } finally {
        Files.delete(output);
      }
    }

    private static String run(ProcessBuilder builder, Path output, Duration limit)
        throws IOException {
      Process process =
          builder
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .redirectInput(Path.of("/dev/null").toFile())
              .start();
      RUNNING.add(process);
      try {
        boolean hasEnded = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        if (!hasEnded || process.exitValue() != 0) {
          throw new RuntimeBuildException(
              builder.command().get(0)
                  + (hasEnded ? " failed: " : " has not ended within " + limit.toSeconds() + " s: ")
                  + text.substring(Math.max(0, text.length() - TAIL)),
              "Check that the JDK is complete, and that the disk of the cache is not full.");
        }
        return text;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      } finally {
        process.destroyForcibly();
        RUNNING.remove(process);
      }
    }
  }
}
