package io.groundwork.agent.resource.archive;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Starts the digests that archives can have. */
public final class Digests {
  private Digests() {}

  /**
   * Returns a new digest.
   *
   * @param algorithm sha256 or sha512
   * @throws IllegalArgumentException for another one
   */
  public static MessageDigest start(String algorithm) {
    try {
      return switch (algorithm) {
        case "sha512" -> MessageDigest.getInstance("SHA-512");
        case "sha256" -> MessageDigest.getInstance("SHA-256");
        default -> throw new IllegalArgumentException("unsupported digest type: " + algorithm);
      };
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime does not support " + algorithm, e);
    }
  }
}
