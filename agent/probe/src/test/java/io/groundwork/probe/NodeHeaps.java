package io.groundwork.probe;

import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;

/** Runs main classes in processes with the heaps that probe and agent have on a host. */
public final class NodeHeaps {
  private NodeHeaps() {}

  public static ProcessBuilder probe(Class<?> main) {
    return java("-Xmx384m", main);
  }

  static ProcessBuilder agent(Class<?> main) {
    return java("-Xmx256m", main);
  }

  private static ProcessBuilder java(String heap, Class<?> main) {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            heap,
            "-Xlog:disable",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseG1GC",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName())
        .redirectError(Redirect.INHERIT);
  }
}
