package io.groundwork.controller.runtime;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.controller.runtime.RuntimeImage.Program;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** Builds a runtime: links the image, adds the agent and the probe, and packs both. */
final class RuntimeBuilder {
  /** Must be increased whenever the build steps change, so that old bundles are not reused. */
  static final int RECIPE = 1;

  private final RuntimeJdk jdk;
  private final Path agentJar;
  private final Path probeJar;

  RuntimeBuilder(RuntimeJdk jdk, Path agentJar, Path probeJar) {
    this.jdk = jdk;
    this.agentJar = agentJar;
    this.probeJar = probeJar;
  }

  /** Builds the runtime in an empty directory. Its record is written last. */
  void build(Path into) throws IOException {
    Path image = into.resolve("image");
    Path probe = into.resolve("probe");
    RuntimeImage runtimeImage = RuntimeImage.create(jdk, image);
    runtimeImage.install(Program.PROBE, probeJar, probe);
    runtimeImage.install(Program.AGENT, agentJar, image);
    String glibc = GlibcRequirement.of(List.of(image.resolve("lib"), image.resolve("bin")));
    String from = "recipe " + RECIPE + " " + jdk.version() + " " + jdk.arch();
    String agentDigest = Sha256.of(from + " agent " + Sha256.of(agentJar));
    String probeDigest = Sha256.of(from + " probe " + Sha256.of(probeJar));
    AgentRuntime runtime =
        new AgentRuntime(
            pack("agent", agentDigest, image, into),
            pack("probe", probeDigest, probe, into),
            jdk.arch(),
            glibc,
            jdk.version());
    RuntimeImage.delete(image);
    RuntimeImage.delete(probe);
    new RuntimeRecord(into).write(runtime);
  }

  private static Bundle pack(String kind, String digest, Path directory, Path into)
      throws IOException {
    Path tarball = into.resolve(kind + ".tar.gz");
    long unpacked = new TarPacker().pack(directory, tarball);
    return new Bundle(kind, digest, tarball, Sha256.of(tarball), Files.size(tarball), unpacked);
  }

  /** Packs a directory so that root's tar unpacks all files with root as their owner. */
  private static final class TarPacker {
    // Level 4 compresses almost as well as level 9, in a third of the time.
    private static final int LEVEL = 4;
    private final int level;

    TarPacker() {
      this(LEVEL);
    }

    TarPacker(int level) {
      this.level = level;
    }

    /**
     * Packs everything in a directory, sorted by name.
     *
     * @return the unpacked size in bytes
     */
    long pack(Path directory, Path tarball) throws IOException {
      GzipParameters parameters = new GzipParameters();
      parameters.setCompressionLevel(level);
      parameters.setBufferSize(64 * 1024);
      long unpacked = 0;
      try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(tarball), 1 << 18);
          OutputStream gzip = new GzipCompressorOutputStream(out, parameters);
          TarArchiveOutputStream tar = new TarArchiveOutputStream(gzip);
          Stream<Path> walk = Files.walk(directory)) {
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        List<Path> files = walk.filter(file -> !file.equals(directory)).sorted().toList();
        for (Path file : files) {
          unpacked += add(tar, directory, file);
        }
      }
      return unpacked;
    }

    private static long add(TarArchiveOutputStream tar, Path directory, Path file)
        throws IOException {
      String name = directory.relativize(file).toString();
      TarArchiveEntry entry;
      if (Files.isSymbolicLink(file)) {
        entry = new TarArchiveEntry(name, TarConstants.LF_SYMLINK);
        entry.setLinkName(Files.readSymbolicLink(file).toString());
      } else {
        boolean isDirectory = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
        entry = new TarArchiveEntry(isDirectory ? name + "/" : name);
        entry.setMode(isDirectory || Files.isExecutable(file) ? 0755 : 0644);
        entry.setSize(isDirectory ? 0 : Files.size(file));
      }
      entry.setModTime(Files.getLastModifiedTime(file, LinkOption.NOFOLLOW_LINKS));
      entry.setIds(0, 0);
      tar.putArchiveEntry(entry);
      if (entry.isFile()) {
        Files.copy(file, tar);
      }
      tar.closeArchiveEntry();
      return entry.getSize();
    }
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
