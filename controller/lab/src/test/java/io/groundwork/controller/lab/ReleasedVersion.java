package io.groundwork.controller.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs a released version. It is taken from this repository's history, and builds itself once. */
public enum ReleasedVersion {
  V1_0_0("bd64e11c"),
  V1_2_0("d42539f2"),
  V1_4_0("085374e6"),
  V1_6_0("23814c1ae");

  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private static final String EXTRACT =
      """
      set -euo pipefail
      [ ! -d "$2" ] || exit 0
      git -C "$1" cat-file -e "$3" || { echo "this clone lacks $3: run git fetch --unshallow"; exit 1; }
      rm -rf "$2.part"; mkdir "$2.part"
      git -C "$1" archive "$3" | tar -x -C "$2.part"
      # Error Prone only checks, and takes most of the time of a build.
      sed -i '/<arg>-Xplugin:ErrorProne/d' "$2.part/pom.xml"
      mv "$2.part" "$2"
      """;

  /** Releases up to 1.5.0 were made for Java 17, and what they write may depend on it. */
  private static final String ON_JAVA_17 =
      """
      jlink=$(compgen -G '/usr/lib/jvm/*17*/bin/jlink' | head -n 1)
      [ -n "$jlink" ] || { echo "this release needs a JDK 17 in /usr/lib/jvm" >&2; exit 1; }
      JAVA_HOME=${jlink%/bin/jlink} exec "$0" "$@"
      """;

  private final String commit;

  ReleasedVersion(String commit) {
    this.commit = commit;
  }

  /** Runs a command and waits for its end. */
  public CommandOutput run(String... arguments) {
    Path tree = Lab.sources().resolve("controller/target/released-" + commit);
    List<String> extract =
        List.of("bash", "-c", EXTRACT, "-", Lab.sources() + "", tree + "", commit);
    RunningCommand.start(Map.of(), extract).await(TIMEOUT).expectExit(0);
    Stream<String> launcher =
        compareTo(V1_6_0) < 0
            ? Stream.of("bash", "-c", ON_JAVA_17, tree + "/groundwork")
            : Stream.of(tree + "/groundwork");
    return RunningCommand.start(
            Map.of("GROUNDWORK_BUILD", "yes"),
            Stream.concat(launcher, Stream.of(arguments)).toList())
        .await(TIMEOUT);
  }
}
