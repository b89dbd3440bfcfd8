package io.groundwork.controller.runtime;

import io.groundwork.agent.platform.JdkPrograms;
import io.groundwork.agent.platform.ProgramRequirements;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The agent's runtime that a release brings along, so that the first run need not link one. Linking
 * takes half a minute on a small machine.
 *
 * @param jdk the JDK that it was linked from, for messages
 */
record ReleaseRuntime(AgentRuntime runtime, String jdk, ProgramRequirements requirements) {

  /**
   * Builds it for a release.
   *
   * @param arguments the JDK from which it is linked, and the release's directory with the agent
   */
  public static void main(String[] arguments) throws IOException {
    Path programs = Path.of(arguments[1]).toAbsolutePath();
    Path directory = Files.createDirectories(programs.resolve("runtime"));
    RuntimeJdk jdk = RuntimeJdk.at(Path.of(arguments[0]));
    RuntimeBuilder builder = new RuntimeBuilder(jdk, programs);
    builder.buildAgent(directory);
    Bundle probe = builder.buildProbe(directory);
    new RuntimeRecord(directory)
        .set("jdk", jdk.version())
        .set("requirements", JdkPrograms.requirements(jdk.home()).orElseThrow().text())
        .write(probe);
  }

  /**
   * Returns the runtime if this is a release.
   *
   * @param programs the directory with the agent
   */
  static @Nullable ReleaseRuntime find(Path programs) throws IOException {
    RuntimeRecord record = new RuntimeRecord(programs.resolve("runtime"));
    Bundle agent = record.bundle("agent");
    Bundle probe = record.bundle("probe");
    return agent == null || probe == null
        ? null
        : new ReleaseRuntime(
            new AgentRuntime(agent, probe.digest(), () -> probe),
            record.get("jdk"),
            ProgramRequirements.parse(record.get("requirements")));
  }
}
