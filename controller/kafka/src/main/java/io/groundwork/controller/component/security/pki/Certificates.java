package io.groundwork.controller.component.security.pki;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads, orders and writes X.509 certificates. */
public final class Certificates {
  private static final String TYPE = "CERTIFICATE";
  private static final Set<String> TYPES = Set.of(TYPE, "X509 CERTIFICATE", "PKCS7");

  private Certificates() {}

  /** Returns the certificates of a file in PEM, DER or PKCS #7 form; at least one. */
  public static List<X509Certificate> read(Path file) throws UnusableFileException {
    List<PemFile.Block> blocks = PemFile.read(file).blocks();
    List<X509Certificate> all = new ArrayList<>();
    if (blocks.isEmpty()) {
      all.addAll(decode(file, PemFile.bytes(file)));
    }
    for (PemFile.Block block : blocks) {
      if (TYPES.contains(block.type())) {
        all.addAll(decode(file, block.text().getBytes(StandardCharsets.UTF_8)));
      }
    }
    if (all.isEmpty()) {
      throw new UnusableFileException(
          file,
          "contains no certificate",
          "it needs a block that begins with -----BEGIN CERTIFICATE-----");
    }
    return List.copyOf(all);
  }

  static List<X509Certificate> decode(Path file, byte[] bytes) throws UnusableFileException {
    try {
      return CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(bytes))
          .stream()
          .map(X509Certificate.class::cast)
          .toList();
    } catch (CertificateException e) {
      throw new UnusableFileException(
          file,
          "cannot be read as certificates: " + e.getMessage(),
          "check it with: openssl x509 -noout -text -in " + file);
    }
  }

  /** Returns the certificate for a key. Of several, it is a valid one that lasts longest. */
  public static Optional<X509Certificate> forKey(PrivateKeyFile key, List<X509Certificate> all) {
    return all.stream().filter(key::fits).max(byValidity());
  }

  /**
   * Returns a certificate, followed by its issuer, that one's issuer, and so on, as far as known.
   */
  public static List<X509Certificate> chain(X509Certificate first, List<X509Certificate> others) {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = Optional.of(first);
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      next =
          others.stream()
              .filter(other -> !isRoot(last) && !chain.contains(other) && isIssuer(other, last))
              .max(byValidity());
    }
    return chain;
  }

  private static Comparator<X509Certificate> byValidity() {
    Instant now = Instant.now();
    return Comparator.comparing((X509Certificate each) -> isValid(each, now))
        .thenComparing(Certificates::end);
  }

  static boolean isValid(X509Certificate certificate, Instant now) {
    return !start(certificate).isAfter(now) && !end(certificate).isBefore(now);
  }

  static Instant start(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant();
  }

  static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  static boolean isRoot(X509Certificate certificate) {
    return isIssuer(certificate, certificate);
  }

  static boolean isIssuer(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false; // Another authority of the same name has signed it.
    }
  }

  /** Returns the certificates as PEM blocks. */
  public static String pem(List<X509Certificate> certificates) {
    return certificates.stream()
        .map(each -> PemFile.block(TYPE, encoded(each)))
        .collect(Collectors.joining());
  }

  static byte[] encoded(X509Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (CertificateEncodingException e) {
      throw new IllegalStateException("a certificate that was read cannot be encoded", e);
    }
  }
}
