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
import java.nio.file.attribute.PosixFilePermission;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/** Builds a runtime: first the image with the agent, and later the probe for that image. */
final class RuntimeBuilder {
  /** Must be increased whenever the build steps change, so that old bundles are not reused. */
  static final int RECIPE = 5;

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

    /** Reads the mode, because nothing counts as executable on a disk mounted with noexec. */
    private static boolean isProgram(Path file) throws IOException {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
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
        entry.setMode(isDirectory || isProgram(file) ? 0755 : 0644);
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
