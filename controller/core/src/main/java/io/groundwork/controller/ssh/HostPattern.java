package io.groundwork.controller.ssh;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Matches the hosts field of a known_hosts line: comma-separated patterns with {@code *}, {@code ?}
 * and {@code !}, or one hashed name. See sshd(8), SSH_KNOWN_HOSTS FILE FORMAT.
 */
final class HostPattern {
  private static final String HASHED = "|1|";
  // OpenSSH hashes names with HMAC-SHA1 and a salt of 20 bytes.
  private static final int SALT = 20;

  private HostPattern() {}

  /**
   * Checks whether the field matches an address.
   *
   * @param place the address, or [address]:port if the port is not 22
   */
  static boolean matches(String field, String place) {
    String name = place.toLowerCase(Locale.ROOT);
    if (field.startsWith(HASHED)) {
      return hashMatches(field.substring(HASHED.length()), name);
    }
    boolean matches = false;
    for (String pattern : field.toLowerCase(Locale.ROOT).split(",", -1)) {
      if (pattern.startsWith("!") && glob(pattern.substring(1), name)) {
        return false;
      }
      matches |= glob(pattern, name);
    }
    return matches;
  }

  /**
   * Returns the field without the given address. Its other names stay. If one of their wildcards
   * also matches the address, an exception ({@code !}) is added.
   *
   * @return empty if the field contained nothing else
   */
  static String without(String field, String place) {
    if (field.startsWith(HASHED)) {
      return hashMatches(field.substring(HASHED.length()), place.toLowerCase(Locale.ROOT))
          ? ""
          : field;
    }
    List<String> left =
        Arrays.stream(field.split(",", -1)).filter(name -> !name.equalsIgnoreCase(place)).toList();
    if (left.stream().allMatch(name -> name.startsWith("!"))) {
      return "";
    }
    String rest = String.join(",", left);
    return matches(rest, place) ? rest + ",!" + place : rest;
  }

  /** Checks whether the field contains a hashed name. */
  static boolean isHashed(String field) {
    return field.startsWith(HASHED);
  }

  /** Returns the address as a hashed field with a new salt. */
  static String hashed(String place) {
    byte[] salt = new byte[SALT];
    new SecureRandom().nextBytes(salt);
    Base64.Encoder encoder = Base64.getEncoder();
    return HASHED
        + encoder.encodeToString(salt)
        + "|"
        + encoder.encodeToString(hash(salt, place.toLowerCase(Locale.ROOT)));
  }

  private static byte[] hash(byte[] salt, String name) {
    try {
      Mac mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(salt, "HmacSHA1"));
      return mac.doFinal(name.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean hashMatches(String saltAndHash, String name) {
    int bar = saltAndHash.indexOf('|');
    if (bar < 0) {
      return false;
    }
    try {
      byte[] salt = Base64.getDecoder().decode(saltAndHash.substring(0, bar));
      byte[] hash = Base64.getDecoder().decode(saltAndHash.substring(bar + 1));
      return MessageDigest.isEqual(hash, hash(salt, name));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Brackets are no wildcards here, unlike in a PathMatcher: they enclose an address. */
  private static boolean glob(String pattern, String name) {
    return (pattern.contains("*") || pattern.contains("?"))
        ? name.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q").replace("?", "\\E.\\Q"))
        : pattern.equals(name);
  }
}
