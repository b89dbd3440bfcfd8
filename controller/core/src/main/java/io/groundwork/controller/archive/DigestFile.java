package io.groundwork.controller.archive;

import io.groundwork.inventory.value.DigestText;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads digest files that are published next to an archive, or written by a tool of Linux or
 * Windows. A file has one digest on several lines, or one in each line: see {@link DigestText}.
 */
final class DigestFile {
  /** The size limit of a digest file in bytes, far larger than real ones. */
  static final int LONGEST = 16 * 1024;

  private DigestFile() {}

  /**
   * Returns the digest of an archive, or empty if the file does not contain it.
   *
   * @param name the file name of the archive; digests of other files are ignored
   * @param digits the number of hexadecimal digits of the digest
   */
  static Optional<String> read(String text, String name, int digits) {
    return Stream.concat(text.lines(), Stream.of(text))
        .map(DigestText::parse)
        .filter(Objects::nonNull)
        .filter(digest -> digest.file() == null || digest.file().equals(name))
        .map(DigestText::hex)
        .filter(hex -> hex.length() == digits)
        .findFirst();
  }
}
