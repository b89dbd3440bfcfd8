package io.groundwork.controller.runtime;

import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The programs that a node needs to run the agent.
 *
 * @param agent the runtime image with the agent
 * @param probeDigest the digest of the probe, which runs on the same image
 * @param probe returns the probe. It is built at the first call, because that takes longer than the
 *     agent, and not every command needs it
 */
public record AgentRuntime(Bundle agent, String probeDigest, Supplier<Bundle> probe) {

  /**
   * An archive that is uploaded to each node once, to /var/lib/groundwork/KIND/DIGEST.
   *
   * @param kind agent or probe
   * @param digest identifies the inputs (JDK, jar, recipe), so that a build on another day or
   *     machine has the same name; SHA-256 in lower-case hex
   * @param sha256 the digest of the archive itself, verified on the node
   * @param size the bytes to upload
   * @param unpacked the bytes on the node's disk
   */
  public record Bundle(
      String kind, String digest, Path file, String sha256, long size, long unpacked) {}
}
