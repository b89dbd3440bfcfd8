package io.groundwork.controller.runtime;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.controller.runtime.RuntimeImage.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Builds a runtime: first the image with the agent, and later the probe for that image. */
final class RuntimeBuilder {
  /** Must be increased whenever the build steps change, so that old bundles are not reused. */
  static final int RECIPE = 7;

  private final RuntimeJdk jdk;
  private final Path programs;

  /**
   * @param programs the directory with the jars of the agent and the probe
   */
  RuntimeBuilder(RuntimeJdk jdk, Path programs) {
    this.jdk = jdk;
    this.programs = programs;
  }

  /** Builds the agent in an empty directory. The image stays there until the probe is built. */
  void buildAgent(Path into) throws IOException {
    Path image = into.resolve("image");
    RuntimeImage.create(jdk, image).install(Program.AGENT, jar(Program.AGENT), image);
    new RuntimeRecord(into)
        .set("probe.digest", digest(Program.PROBE))
        .write(pack("agent", digest(Program.AGENT), image, into));
  }

  /** Adds the probe to the directory with the agent. */
  Bundle buildProbe(Path into) throws IOException {
    Path image = into.resolve("image");
    Path probe = into.resolve("probe");
    RuntimeImage.delete(probe);
    RuntimeImage.withAgent(image).install(Program.PROBE, jar(Program.PROBE), probe);
    RuntimeRecord record = new RuntimeRecord(into);
    Bundle bundle = pack("probe", record.get("probe.digest"), probe, into);
    record.write(bundle);
    RuntimeImage.delete(image);
    RuntimeImage.delete(probe);
    return bundle;
  }

  private Path jar(Program program) {
    return programs.resolve(program.jar);
  }

  private String digest(Program program) throws IOException {
    // Builds of one JDK version with and without jlink give different images.
    String release = Sha256.of(jdk.home().resolve("release"));
    return Sha256.of(RECIPE + " " + release + " " + program.kind + " " + Sha256.of(jar(program)));
  }

  private static Bundle pack(String kind, String digest, Path directory, Path into)
      throws IOException {
    Path file = into.resolve(kind + BundlePacker.ENDING);
    long unpacked = BundlePacker.pack(directory, RuntimeImage.STAMP, file);
    return new Bundle(kind, digest, file, Sha256.of(file), Files.size(file), unpacked);
  }

  /** Computes SHA-256 digests of files and texts, in lower-case hex. */
  static final class Sha256 {

    private Sha256() {}

    static String of(String text) {
      return HexDigest.sha256(text.getBytes(StandardCharsets.UTF_8));
    }

    static String of(Path file) throws IOException {
      MessageDigest digest = HexDigest.sha256();
      byte[] buffer = new byte[1 << 17];
      try (InputStream in = Files.newInputStream(file)) {
        int n;
        while ((n = in.read(buffer)) > 0) {
          digest.update(buffer, 0, n);
        }
      }
      return HexFormat.of().formatHex(digest.digest());
    }
  }
}
