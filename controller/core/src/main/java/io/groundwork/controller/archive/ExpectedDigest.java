package io.groundwork.controller.archive;

import java.util.Locale;
import java.util.Optional;

/**
 * The digest that an archive must have.
 *
 * @param hex in lower case
 */
record ExpectedDigest(Kind kind, String hex) {
  static final Kind SHA512 = new Kind("sha512", 128);
  static final Kind SHA256 = new Kind("sha256", 64);

  /**
   * A digest algorithm.
   *
   * @param algorithm the name in the inventory, and the extension of digest files
   * @param digits the number of hexadecimal digits
   */
  record Kind(String algorithm, int digits) {

    /** Reads the digest of an archive from the text of a digest file. */
    Optional<ExpectedDigest> read(String text, String name) {
      return DigestFile.read(text, name, digits).map(hex -> new ExpectedDigest(this, hex));
    }
  }

  static ExpectedDigest sha512(String hex) {
    return new ExpectedDigest(SHA512, hex.toLowerCase(Locale.ROOT));
  }

  static ExpectedDigest sha256(String hex) {
    return new ExpectedDigest(SHA256, hex.toLowerCase(Locale.ROOT));
  }

  @Override
  public String toString() {
    return kind.algorithm() + " " + hex;
  }
}
