package io.groundwork.controller.component.security.pki;

import io.groundwork.controller.component.HexDigest;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertStore;
import java.security.cert.CertificateFactory;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXCertPathBuilderResult;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/**
 * A server's certificate with those between it and an authority that clients trust.
 *
 * @param shown what the server sends to clients: its own certificate, then each one's issuer
 * @param path the certificates on which clients rely, from the server's to the trusted one
 */
public record ServerChain(
    List<X509Certificate> shown, List<X509Certificate> path, ServerNames names) {
  private static final String ANY_USE = KeyPurposeId.anyExtendedKeyUsage.getId();
  private static final int DIGITAL_SIGNATURE = 0;

  /**
   * A renewal is overdue in the last fifth of a certificate's life; automatic ones come earlier.
   */
  private static final int WARNING_PARTS = 5;

  /**
   * Finds the chain, and checks it as the other side of a connection does.
   *
   * @param file where the certificates are from, for messages
   * @param given the server's certificate and any others, in any order. If they are a chain
   *     already, the server shows exactly these
   * @param trusted the roots, and perhaps intermediates
   * @param use serverAuth, or clientAuth for the chain with which a client logs in
   */
  public static ServerChain of(
      Path file,
      X509Certificate own,
      List<X509Certificate> given,
      List<X509Certificate> trusted,
      KeyPurposeId use)
      throws UnusableFileException {
    try {
      checkDates(file, own, "");
      List<String> uses = own.getExtendedKeyUsage();
      if (uses != null && !uses.contains(use.getId()) && !uses.contains(ANY_USE)) {
        String side = use.equals(KeyPurposeId.id_kp_serverAuth) ? "server" : "client";
        throw new UnusableFileException(
            file,
            "is not for " + side + "s",
            "request one with the extended key usage " + side + "Auth");
      }
      if (own.getKeyUsage() != null && !own.getKeyUsage()[DIGITAL_SIGNATURE]) {
        throw new UnusableFileException(
            file, "does not let its key sign", "request one with the key usage digitalSignature");
      }
      List<X509Certificate> all = Stream.concat(given.stream(), trusted.stream()).toList();
      List<X509Certificate> path = findPath(own, all, trusted).orElse(null);
      if (path == null) {
        throw explain(file, Certificates.chain(own, all), trusted);
      }
      List<X509Certificate> needed =
          path.stream().filter(each -> each.equals(own) || !Certificates.isRoot(each)).toList();
      return new ServerChain(isChain(given, path) ? given : needed, path, ServerNames.of(own));
    } catch (GeneralSecurityException e) {
      throw new UnusableFileException(
          file, "cannot be checked: " + e.getMessage(), "request another certificate");
    }
  }

  /** Prefers a valid root, because clients built on OpenSSL accept no other end of a chain. */
  private static Optional<List<X509Certificate>> findPath(
      X509Certificate own, List<X509Certificate> all, List<X509Certificate> trusted)
      throws GeneralSecurityException {
    if (trusted.contains(own) && Certificates.isRoot(own)) {
      return Optional.of(List.of(own));
    }
    Instant now = Instant.now();
    Set<?> issuers =
        all.stream().map(X509Certificate::getIssuerX500Principal).collect(Collectors.toSet());
    List<X509Certificate> related =
        trusted.stream().filter(each -> issuers.contains(each.getSubjectX500Principal())).toList();
    List<X509Certificate> valid =
        related.stream().filter(each -> Certificates.isValid(each, now)).toList();
    for (List<X509Certificate> anchors :
        List.of(valid.stream().filter(Certificates::isRoot).toList(), valid, related)) {
      if (anchors.isEmpty()) {
        continue;
      }
      try {
        PKIXBuilderParameters parameters = parameters(own, anchors);
        parameters.addCertStore(
            CertStore.getInstance("Collection", new CollectionCertStoreParameters(all)));
        PKIXCertPathBuilderResult found =
            (PKIXCertPathBuilderResult) CertPathBuilder.getInstance("PKIX").build(parameters);
        List<X509Certificate> path = new ArrayList<>();
        found.getCertPath().getCertificates().forEach(each -> path.add((X509Certificate) each));
        path.add(found.getTrustAnchor().getTrustedCert());
        return Optional.of(List.copyOf(path));
      } catch (CertPathBuilderException e) {
        // It never says why. If no anchors are left, explain() does.
      }
    }
    return Optional.empty();
  }

  private static PKIXBuilderParameters parameters(
      X509Certificate own, List<X509Certificate> anchors) throws GeneralSecurityException {
    X509CertSelector target = new X509CertSelector();
    target.setCertificate(own);
    PKIXBuilderParameters parameters =
        new PKIXBuilderParameters(
            anchors.stream().map(each -> new TrustAnchor(each, null)).collect(Collectors.toSet()),
            target);
    parameters.setRevocationEnabled(false);
    return parameters;
  }

  /** Checks whether the certificates are the path, with or without the issuers of its last one. */
  private static boolean isChain(List<X509Certificate> given, List<X509Certificate> path) {
    int needed = Math.max(1, path.size() - 1);
    return given.size() >= needed
        && given.subList(0, needed).equals(path.subList(0, needed))
        && Certificates.chain(given.get(0), given).equals(given);
  }

  private static UnusableFileException explain(
      Path file, List<X509Certificate> chain, List<X509Certificate> trusted)
      throws GeneralSecurityException, UnusableFileException {
    int anchor =
        IntStream.range(1, chain.size())
            .filter(i -> trusted.contains(chain.get(i)))
            .findFirst()
            .orElse(-1);
    if (anchor < 0) {
      X509Certificate last = chain.get(chain.size() - 1);
      return new UnusableFileException(
          file,
          "cannot be used with authority.crt: its chain ends at the issuer "
              + last.getIssuerX500Principal(),
          Certificates.isRoot(last)
              ? "add this root to authority.crt"
              : "add the certificate of this issuer: an intermediate's to the file, a root's to authority.crt");
    }
    for (X509Certificate between : chain.subList(1, anchor)) {
      checkDates(file, between, "depends on " + between.getSubjectX500Principal() + ", which ");
    }
    String why = "no path leads to it";
    try {
      CertPathValidator.getInstance("PKIX")
          .validate(
              CertificateFactory.getInstance("X.509").generateCertPath(chain.subList(0, anchor)),
              parameters(chain.get(0), List.of(chain.get(anchor))));
    } catch (CertPathValidatorException e) {
      why = Objects.requireNonNullElse(e.getMessage(), why);
    }
    return new UnusableFileException(
        file, "cannot be used with authority.crt: " + why, "show this message to your CA");
  }

  private static void checkDates(Path file, X509Certificate certificate, String subject)
      throws UnusableFileException {
    Instant now = Instant.now();
    if (Certificates.end(certificate).isBefore(now)) {
      throw new UnusableFileException(
          file, subject + "has expired at " + Certificates.end(certificate), "renew it");
    }
    if (Certificates.start(certificate).isAfter(now)) {
      throw new UnusableFileException(
          file,
          subject + "is not valid yet, only from " + Certificates.start(certificate),
          "check the clocks");
    }
  }

  /**
   * Checks whether a client that trusts only the certificates of this PEM file accepts the chain.
   */
  public boolean isTrustedBy(Path file, String pem) throws UnusableFileException {
    return Certificates.decode(file, pem.getBytes(StandardCharsets.UTF_8)).stream()
        .anyMatch(known ->
            path.stream()
                .anyMatch(each -> each.equals(known) || Certificates.isIssuer(known, each)));
  }

  /** Returns when the server's own certificate expires. */
  public Instant end() {
    return Certificates.end(path.get(0));
  }

  /**
   * Checks whether an end is so near, for the life of the server's certificate, as to warn of it.
   */
  public boolean isNear(Instant end, Instant now) {
    Duration life = Duration.between(Certificates.start(path.get(0)), end());
    return end.isBefore(now.plus(life.dividedBy(WARNING_PARTS)));
  }

  /** Describes the first expiry in the path, as the end of a sentence; empty if it is not near. */
  public Optional<String> nearExpiry(Instant now) {
    X509Certificate first = Collections.min(path, Comparator.comparing(Certificates::end));
    Instant end = Certificates.end(first);
    String subject =
        first.equals(path.get(0))
            ? ""
            : "depends on " + first.getSubjectX500Principal() + ", which ";
    return isNear(end, now)
        ? Optional.of(subject + (end.isBefore(now) ? "has expired at " : "expires at ") + end)
        : Optional.empty();
  }

  /** Returns the SHA-256 of all certificates that the server shows, in hex. */
  public String fingerprint() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    shown.forEach(each -> all.writeBytes(Certificates.encoded(each)));
    return HexDigest.sha256(all.toByteArray());
  }
}
