package io.groundwork.controller.runtime;

import io.groundwork.agent.platform.JdkPrograms;
import io.groundwork.agent.platform.Platform;
import io.groundwork.agent.platform.ProgramRequirements;
import io.groundwork.agent.platform.ProgramRequirements.Mismatch;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.agent.AgentComponent;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the runtime of each host from the first JDK that can run there: agent.runtime_jdk,
 * Groundwork's own, the host's jdk, and the jdk of other hosts; without an inventory, the offered
 * JDKs. An archive is fetched only if no earlier JDK fits, and nothing is linked before the choice
 * is made.
 */
public final class HostRuntimes implements RuntimeProvider {
  private static final int OLDEST_JAVA = 17;
  private final Inventory inventory;
  private final Path ownJdk;
  private final RuntimeJdks jdks;
  private final RuntimeCache cache;
  private final @Nullable OfferedJdks offered;
  private @Nullable Candidate own;
  private @Nullable AgentRuntime ownRuntime;

  /**
   * A JDK from which a runtime could be made.
   *
   * @param name for messages
   * @param requirements empty if it is not for Linux
   * @param feature its Java version, such as 17
   */
  private record Candidate(
      String name,
      Optional<ProgramRequirements> requirements,
      int feature,
      Supplier<AgentRuntime> runtime) {}

  /**
   * @param ownJdk the home of the JDK that runs the controller
   * @param offered null if the user has written the inventory
   */
  public HostRuntimes(
      Inventory inventory,
      Path ownJdk,
      RuntimeJdks jdks,
      RuntimeCache cache,
      @Nullable OfferedJdks offered) {
    this.offered = offered;
    this.inventory = inventory;
    this.ownJdk = ownJdk;
    this.jdks = jdks;
    this.cache = cache;
  }

  @Override
  public @Nullable AgentRuntime firstChoice(Host host) {
    if (offered != null) {
      // The host must describe itself, since the services' JDK is chosen for it, too.
      return null;
    }
    ArchiveSpec spec = AgentComponent.runtimeJdk(host);
    if (spec != null) {
      return cache.find(jdks.home(jdks.resolve(spec)));
    }
    return ownRuntime();
  }

  /** Returns the runtime of Groundwork's own JDK; null if it is not built yet. */
  private synchronized @Nullable AgentRuntime ownRuntime() {
    if (ownRuntime == null) {
      ReleaseRuntime release = cache.release();
      ownRuntime = release != null ? release.runtime() : cache.find(ownJdk);
    }
    return ownRuntime;
  }

  @Override
  public AgentRuntime of(Host host, Platform platform) {
    if (offered != null) {
      offered.addHost(spec ->
          fromArchive(spec)
              .requirements
              .filter(needs -> needs.unmetBy(platform).isEmpty())
              .isPresent());
    }
    NoRuntimeError error =
        new NoRuntimeError(host.name(), platform, offered == null ? null : offered.option());
    for (Supplier<Candidate> next : candidates(host)) {
      Candidate jdk;
      try {
        jdk = next.get();
      } catch (OfferedJdks.UnavailableJdkException e) {
        error.add("another JDK", "is not available: " + e.getMessage());
        continue;
      }
      Optional<Mismatch> mismatch = jdk.requirements.flatMap(needs -> needs.unmetBy(platform));
      if (jdk.requirements.isEmpty()) {
        error.add(jdk.name, "is not a JDK for Linux");
      } else if (jdk.feature < OLDEST_JAVA) {
        error.add(jdk.name, "is older than Java " + OLDEST_JAVA);
      } else if (mismatch.isPresent()) {
        error.add(jdk.name, mismatch.get());
      } else {
        try {
          return jdk.runtime.get();
        } catch (LinkException e) {
          error.add(jdk.name, e);
        }
      }
    }
    throw error.exception();
  }

  private List<Supplier<Candidate>> candidates(Host host) {
    List<Supplier<Candidate>> all = new ArrayList<>();
    Set<String> locations = new HashSet<>();
    ArchiveSpec set = AgentComponent.runtimeJdk(host);
    if (set != null) {
      locations.add(set.location());
      all.add(() -> requireUsable(fromArchive(set)));
    }
    all.add(this::own);
    Stream.concat(Stream.of(host), inventory.hosts().values().stream())
        .filter(each -> each.has(HostJdk.NAME))
        .flatMap(each -> HostJdk.archiveSpec(each).stream())
        .filter(spec -> locations.add(spec.location()))
        .forEachOrdered(spec -> all.add(() -> fromArchive(spec)));
    if (offered != null) {
      for (Supplier<ArchiveSpec> archive : offered.archives()) {
        all.add(() -> fromArchive(archive.get()));
      }
    }
    return all;
  }

  /** Refuses a setting that cannot be right for any host. */
  private static Candidate requireUsable(Candidate jdk) {
    if (jdk.requirements.isEmpty() || jdk.feature < OLDEST_JAVA) {
      throw new RuntimeBuildException(
          jdk.name + " is not Java " + OLDEST_JAVA + " or later for Linux",
          "Set components.agent.runtime_jdk.archive to the .tar.gz of such a JDK, or remove the"
              + " setting.",
          ExitCodes.BAD_INPUT);
    }
    return jdk;
  }

  private Candidate fromArchive(ArchiveSpec spec) {
    ArchiveFile file = jdks.resolve(spec);
    return new Candidate(
        spec.component() + " (" + file.name() + ")",
        file.programs().stream().findFirst(),
        RuntimeJdk.feature(file.release()),
        () -> cache.of(jdks.unpack(file)));
  }

  private synchronized Candidate own() {
    if (own == null) {
      own = findOwn();
    }
    return own;
  }

  private Candidate findOwn() {
    ReleaseRuntime release = cache.release();
    if (release != null) {
      return own(release.jdk(), Optional.of(release.requirements()), release::runtime);
    }
    try {
      RuntimeJdk jdk = RuntimeJdk.at(ownJdk);
      return own(jdk.version(), JdkPrograms.requirements(ownJdk), () -> cache.of(ownJdk));
    } catch (IOException e) {
      throw new RuntimeBuildException(
          ownJdk + " cannot be read: " + e, "Run Groundwork with a complete JDK (25 or later).");
    }
  }

  private static Candidate own(
      String version, Optional<ProgramRequirements> requirements, Supplier<AgentRuntime> runtime) {
    return new Candidate(
        "Groundwork's own JDK (" + version + ")", requirements, OLDEST_JAVA, runtime);
  }
}
