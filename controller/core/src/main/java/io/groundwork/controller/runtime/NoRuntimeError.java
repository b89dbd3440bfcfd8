package io.groundwork.controller.runtime;

import io.groundwork.agent.platform.Platform;
import io.groundwork.agent.platform.ProgramRequirements.Mismatch;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.session.SessionException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Explains why no JDK can run the agent on a host, and how to provide one. */
final class NoRuntimeError {
  private final String host;
  private final Platform platform;
  private final @Nullable String option;
  private final List<String> reasons = new ArrayList<>();
  private final Set<String> hostHas = new LinkedHashSet<>();
  private @Nullable String what;
  private @Nullable LinkException firstUnlinked;

  /**
   * @param option names the folder with tarballs; null if the command has an inventory
   */
  NoRuntimeError(String host, Platform platform, @Nullable String option) {
    this.option = option;
    this.host = host;
    this.platform = platform;
  }

  /** Adds a JDK that fits no host. */
  void add(String jdk, String reason) {
    reasons.add(jdk + " " + reason);
  }

  /** Adds a JDK that would fit. */
  void add(String jdk, LinkException failure) {
    add(jdk, "cannot be linked: " + failure.why());
    if (firstUnlinked == null) {
      firstUnlinked = failure;
    }
  }

  /** Adds a JDK that does not fit this host. */
  void add(String jdk, Mismatch mismatch) {
    add(jdk, mismatch.needs());
    hostHas.add(mismatch.has());
    if (what == null) {
      what =
          switch (mismatch.kind()) {
            case PROCESSOR -> "unsupported CPU";
            case C_LIBRARY -> "C library unsupported";
            case LIBRARY_TOO_OLD -> "C library too old";
            case LIBRARY_MISSING -> "library missing";
          };
    }
  }

  SessionException exception() {
    String node = hostHas.isEmpty() ? "" : "the node " + String.join(" and ", hostHas) + ", but ";
    return new SessionException(
        host,
        what == null ? "no JDK for the agent" : what,
        node + String.join(", and ", reasons),
        firstUnlinked == null ? nextStep() : firstUnlinked.nextStep() + " Or: " + nextStep());
  }

  private String nextStep() {
    if (platform.libc().toLowerCase(Locale.ROOT).contains("musl")) {
      return "Use a machine with a distribution that is based on glibc.";
    }
    Optional<Temurin> build = Temurin.of(platform.arch());
    if (option != null) {
      return """
      Put the .tar.gz of a JDK that runs on the node (Java 17 or later, with 'jdk' in its name) \
      into a folder, and name the folder with %s DIR. Eclipse Temurin for %s needs only glibc 2.17: %s\
      """
          .formatted(
              option, platform.arch(), build.map(Temurin::url).orElse("https://adoptium.net"));
    }
    return """
    Set components.agent.runtime_jdk to a JDK that runs on the node. Eclipse Temurin for %s \
    (https://adoptium.net) needs only glibc 2.17. If the inventory has jdk.archive, give it and its \
    digest the values below instead. Otherwise add under components:
      agent:
        runtime_jdk:
          archive: %s
          sha256: %s\
    """
        .formatted(
            platform.arch(),
            build.map(Temurin::url).orElse("PATH_OR_URL_OF_THE_TAR_GZ"),
            build.map(Temurin::sha256).orElse("ITS_DIGEST"));
  }
}
