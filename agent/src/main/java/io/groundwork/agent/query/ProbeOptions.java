package io.groundwork.agent.query;

import java.util.List;

/** The options of the probe's JVM, on the node and in its class-data training. */
public final class ProbeOptions {
  public static final List<String> ALL =
      List.of(
          // Otherwise the JVM would write warnings to standard output, which is used for frames.
          "-Xlog:disable",
          "-Xlog:all=error:stderr",
          // The probe lives for seconds. So it uses only the fast compiler, with higher thresholds,
          // and just enough heap for a cluster within ClusterLimits.
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=5",
          "-Xmx384m",
          // The arithmetic of TLS handshakes compiles early.
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=CompileThresholdScaling,sun.security.util.math.*::*,0.04",
          // Mapping the archive at its original address avoids relocating it.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // Java 17 maps the archive's objects only with this collector.
          "-XX:+UseG1GC",
          "-XX:ParallelGCThreads=1",
          "-XX:-UsePerfData",
          // Since Java 18, reflection would otherwise create method handles, which does not pay off
          // for few calls.
          "-Djdk.reflect.useNativeAccessorOnly=true");

  private ProbeOptions() {}
}
