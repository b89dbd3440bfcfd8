package io.groundwork.controller.runtime;

import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.controller.runtime.RuntimeBuilder.Sha256;
import io.groundwork.controller.runtime.RuntimeImage.Program;
import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides runtimes from the controller's cache, and builds missing ones. A lookup reads a few file
 * attributes and one small file. A build takes seconds and happens once, under a lock.
 */
public final class RuntimeCache {
  private final Path cache;
  private final Path programs;
  private final Consumer<String> notices;

  /** By the JDK's home, so that jlink does not fail again for each host. */
  private final Map<Path, LinkException> linkFailures = new ConcurrentHashMap<>();

  /**
   * @param cache the controller's cache directory
   * @param programs the directory with groundwork-agent.jar and groundwork-probe.jar
   * @param notices receives a line for the user before a build
   */
  public RuntimeCache(Path cache, Path programs, Consumer<String> notices) {
    this.cache = cache.resolve("runtime");
    this.programs = programs;
    this.notices = notices;
  }

  /** Returns the runtime that came with this release; null in a checkout. */
  @Nullable ReleaseRuntime release() {
    try {
      return ReleaseRuntime.find(programs);
    } catch (IOException e) {
      throw new RuntimeBuildException(
          "the agent's runtime in " + programs + " cannot be read: " + e,
          "Install Groundwork again.");
    }
  }

  /** Returns the runtime of a JDK if it is built already. */
  @Nullable AgentRuntime find(Path jdkHome) {
    try {
      return Files.exists(jdkHome.resolve("release")) ? read(directory(jdkHome), jdkHome) : null;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Returns the runtime of a JDK, and builds its agent if necessary. */
  AgentRuntime of(Path jdkHome) {
    AgentRuntime there = find(jdkHome);
    try {
      return there != null ? there : CacheLock.holding(cache, "lock", () -> buildAgent(jdkHome));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Returns the directory for the runtime of a JDK. */
  Path directory(Path jdkHome) throws IOException {
    String inputs =
        RuntimeBuilder.RECIPE
            + state(jdkHome.resolve("release"))
            + state(programs.resolve(Program.AGENT.jar))
            + state(programs.resolve(Program.PROBE.jar));
    return cache.resolve(Sha256.of(inputs).substring(0, 16));
  }

  /** Returns the attributes that reveal a changed file without reading it. */
  private static String state(Path file) throws IOException {
    BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
    return "|" + file.toAbsolutePath() + " " + now.size() + " " + now.lastModifiedTime().toMillis();
  }

  private @Nullable AgentRuntime read(Path directory, Path jdkHome) throws IOException {
    RuntimeRecord record = new RuntimeRecord(directory);
    Bundle agent = record.bundle("agent");
    return agent == null
        ? null
        : new AgentRuntime(agent, record.get("probe.digest"), () -> probe(directory, jdkHome));
  }

  private AgentRuntime buildAgent(Path jdkHome) throws IOException {
    if (linkFailures.containsKey(jdkHome)) {
      throw linkFailures.get(jdkHome);
    }
    Path directory = directory(jdkHome);
    if (new RuntimeRecord(directory).bundle("agent") == null) {
      RuntimeJdk jdk = RuntimeJdk.at(jdkHome);
      notices.accept("building the agent's Java runtime from " + jdk.version() + " (once) ...");
      Path building = cache.resolve("building");
      RuntimeImage.delete(building);
      RuntimeImage.delete(directory);
      Files.createDirectories(building);
      new RuntimeCacheCleanup(cache).run();
      try {
        new RuntimeBuilder(jdk, programs).buildAgent(building);
      } catch (LinkException e) {
        linkFailures.put(jdkHome, e);
        throw e;
      }
      Files.move(building, directory, StandardCopyOption.ATOMIC_MOVE);
    }
    return Objects.requireNonNull(read(directory, jdkHome));
  }

  private Bundle probe(Path directory, Path jdkHome) {
    try {
      Bundle there = new RuntimeRecord(directory).bundle("probe");
      // With a lock of its own, so that the agent of another JDK does not wait for it.
      return there != null
          ? there
          : CacheLock.holding(cache, "probe-lock", () -> buildProbe(directory, jdkHome));
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private Bundle buildProbe(Path directory, Path jdkHome) throws IOException {
    Bundle there = new RuntimeRecord(directory).bundle("probe");
    if (there != null) {
      return there;
    }
    notices.accept("building the probe that checks Kafka and ZooKeeper (once) ...");
    return new RuntimeBuilder(RuntimeJdk.at(jdkHome), programs).buildProbe(directory);
  }

  private RuntimeBuildException failure(IOException e) {
    return new RuntimeBuildException(
        "the agent's runtime cannot be built in " + cache + ": " + e,
        "Check its disk and permissions, or set XDG_CACHE_HOME to another directory.");
  }

  /**
   * Limits the size of the runtime cache. Before a new runtime is built, all but the newest few are
   * deleted. If a deleted one is needed again, it is rebuilt in seconds.
   */
  static final class RuntimeCacheCleanup {
    private static final int KEPT = 4;

    /** Younger runtimes are kept, because a run may still be uploading them. */
    private static final Duration SAFE = Duration.ofHours(12);

    private final Path cache;

    RuntimeCacheCleanup(Path cache) {
      this.cache = cache;
    }

    private record CachedRuntime(Path directory, Instant built) {}

    /** Deletes old runtimes. The caller must hold the lock of the cache. */
    void run() throws IOException {
      Instant old = Instant.now().minus(SAFE);
      List<CachedRuntime> all = runtimes();
      for (CachedRuntime each : all.subList(Math.min(KEPT, all.size()), all.size())) {
        if (each.built().isBefore(old)) {
          RuntimeImage.delete(each.directory());
        }
      }
    }

    /** Returns the cached runtimes, the newest first. */
    private List<CachedRuntime> runtimes() throws IOException {
      List<CachedRuntime> all = new ArrayList<>();
      try (Stream<Path> entries = Files.list(cache)) {
        for (Path entry : entries.toList()) {
          Path record = entry.resolve(RuntimeRecord.FILE);
          if (Files.isRegularFile(record)) {
            all.add(new CachedRuntime(entry, Files.getLastModifiedTime(record).toInstant()));
          }
        }
      }
      all.sort(Comparator.comparing(CachedRuntime::built).reversed());
      return all;
    }
  }
}
