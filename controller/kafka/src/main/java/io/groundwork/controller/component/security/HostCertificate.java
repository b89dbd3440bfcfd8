package io.groundwork.controller.component.security;

import io.groundwork.controller.component.HexDigest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/**
 * What a host needs to prove its name.
 *
 * @param key its private key, as PEM
 * @param certificate its certificate, as PEM, and that of its authority if others need it
 * @param end when the certificate expires
 */
record HostCertificate(String key, String certificate, Instant end) {

  /** Begins the first line of each file with a certificate, which says when that expires. */
  static final String VALIDITY = "Valid until ";

  private static final Duration WARNING = Duration.ofDays(30);

  /** Returns the first line of a file with a certificate. */
  static String firstLine(Instant end) {
    return VALIDITY + end + "\n";
  }

  /** Checks whether a certificate expires so soon that the user must know. */
  static boolean endsSoon(Instant end, Instant now) {
    return end.isBefore(now.plus(WARNING));
  }

  /** Returns the same with the certificate of its authority. */
  HostCertificate with(String authority) {
    return new HostCertificate(key, certificate + authority, end);
  }

  /** Returns the SHA-256 of the host's certificate, in hex. */
  String fingerprint() throws IOException {
    return HexDigest.sha256(EcKeys.content(certificate));
  }
}
