package io.groundwork.agent.query.handler;

import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the programs that were uploaded into memory. */
public final class MemoryUploads {
  /** Holds the agent or the probe if the disk was full or read-only when they were uploaded. */
  public static final String PATH = "/run/groundwork-agent";

  /** Returns where the upload has put a probe, given its directory on the disk. */
  public static Path locate(Path probe) {
    Path inMemory = Path.of(PATH, "probe", String.valueOf(probe.getFileName()));
    return !Files.isDirectory(probe) && Files.isDirectory(inMemory) ? inMemory : probe;
  }

  private MemoryUploads() {}
}
