package io.groundwork.controller.component.security;

import java.io.IOException;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Computes users' passwords from a key, so that they need not be stored. It is not the key of the
 * authority: passwords stay when that is replaced.
 *
 * @param key as PEM
 */
record UserPasswords(String key) {
  private static final int BYTES = 24;

  static UserPasswords create() throws IOException {
    return new UserPasswords(EcKeys.pem(EcKeys.random()));
  }

  /**
   * Returns the password of a user.
   *
   * @param renewal other numbers give another password
   */
  String password(String user, String renewal) throws IOException {
    byte[] bytes = EcKeys.deriveBytes(EcKeys.read(key), "password " + user + " " + renewal, BYTES);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  /** Returns what recognizes a password. Without this key, no guess can be tried against it. */
  String fingerprint(String user, String password) throws IOException {
    String purpose = "fingerprint " + user + " " + password;
    return HexFormat.of().formatHex(EcKeys.deriveBytes(EcKeys.read(key), purpose, BYTES / 2));
  }
}
