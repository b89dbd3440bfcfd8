package io.groundwork.controller.component.kafka.logins;

import java.util.Map;
import javax.security.auth.x500.X500Principal;

/** Reads the subjects of company certificates as people write them. */
public final class CompanySubject {
  /** The attributes that OpenSSL knows by names which Java does not. */
  private static final Map<String, String> NAMES =
      Map.of(
          "SN", "2.5.4.4",
          "GN", "2.5.4.42",
          "E", "1.2.840.113549.1.9.1",
          "TITLE", "2.5.4.12",
          "DESCRIPTION", "2.5.4.13",
          "BUSINESSCATEGORY", "2.5.4.15",
          "POSTALCODE", "2.5.4.17",
          "ORGANIZATIONIDENTIFIER", "2.5.4.97");

  private CompanySubject() {}

  /**
   * Returns the subject of a user in the form of RFC 2253.
   *
   * @throws IllegalArgumentException if the text is not a subject
   */
  static String normal(String written) {
    return parse(written).getName();
  }

  /**
   * Recognizes what OpenSSL prints without -nameopt RFC2253: spaces between the parts, after its
   * label or with the widest part first.
   */
  static boolean looksReversed(String written) {
    return written.strip().matches("(subject|C|ST|L|O|OU|DC) ?=.*[^\\\\], \\w+ ?=.*");
  }

  /** Compares subjects as brokers do. */
  public static boolean isSame(String written, X500Principal other) {
    return parse(written)
        .getName(X500Principal.RFC1779)
        .equals(other.getName(X500Principal.RFC1779));
  }

  private static X500Principal parse(String written) {
    return new X500Principal(written.strip().replaceFirst("^subject\\s*=\\s*", ""), NAMES);
  }
}
