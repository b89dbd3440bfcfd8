package io.groundwork.controller.runtime;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipParameters;

/**
 * Packs a directory so that a shell unpacks it with gzip and coreutils, because a minimal
 * installation of EL has no tar.
 *
 * <p>Each entry is a line {@code KIND SIZE NAME}, followed by that many bytes: the content of a
 * file, or the target of a link. The last line is {@code end SECONDS}, with the time of all files.
 */
public final class BundlePacker {
  static final String ENDING = ".bundle.gz";

  /**
   * Defines the shell function {@code unpack DIRECTORY}, which reads an uncompressed bundle from
   * standard input, and fails if it is incomplete. Unlike head, dd never reads ahead.
   */
  public static final String UNPACK =
      """
      content() { dd bs=64k count="$size" iflag=count_bytes,fullblock status=none; };
      unpack() (
        cd "$1" || exit 1; umask 022; set -- .;
        while read -r kind size name; do
          case $kind in
            directory) mkdir "$name";;
            file) content > "$name";;
            program) content > "$name" && chmod 0755 "$name";;
            link) ln -s -- "$(content)" "$name";;
            end) exec touch -h -d "@$size" "$@";;
            *) false;;
          esac || exit 1;
          set -- "$@" "$name";
        done;
        exit 1;
      );
      """;

  // Level 4 compresses almost as well as level 9, in a third of the time.
  private static final int LEVEL = 4;

  private BundlePacker() {}

  /**
   * Packs everything in a directory, sorted by name.
   *
   * @param stamp the modification time of the unpacked files
   * @return the unpacked size in bytes
   */
  static long pack(Path directory, FileTime stamp, Path bundle) throws IOException {
    GzipParameters parameters = new GzipParameters();
    parameters.setCompressionLevel(LEVEL);
    parameters.setBufferSize(64 * 1024);
    long unpacked = 0;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(bundle), 1 << 18);
        OutputStream gzip = new GzipCompressorOutputStream(out, parameters);
        Stream<Path> walk = Files.walk(directory)) {
      for (Path file : walk.filter(each -> !each.equals(directory)).sorted().toList()) {
        unpacked += add(gzip, "./" + directory.relativize(file), file);
      }
      writeLine(gzip, "end " + stamp.to(TimeUnit.SECONDS));
    }
    return unpacked;
  }

  private static long add(OutputStream out, String name, Path file) throws IOException {
    if (name.contains("\n")) {
      throw new IOException(file + " has a line break in its name");
    }
    if (Files.isSymbolicLink(file)) {
      byte[] target = Files.readSymbolicLink(file).toString().getBytes(StandardCharsets.UTF_8);
      writeLine(out, "link " + target.length + " " + name);
      out.write(target);
      return 0;
    }
    if (Files.isDirectory(file)) {
      writeLine(out, "directory 0 " + name);
      return 0;
    }
    writeLine(out, (isProgram(file) ? "program " : "file ") + Files.size(file) + " " + name);
    return Files.copy(file, out);
  }

  /** Reads the mode, because nothing counts as executable on a disk mounted with noexec. */
  private static boolean isProgram(Path file) throws IOException {
    return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
  }

  private static void writeLine(OutputStream out, String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
