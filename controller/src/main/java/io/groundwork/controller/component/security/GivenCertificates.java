package io.groundwork.controller.component.security;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Certificates from the users' own authority, which brokers show to clients. Members of the cluster
 * keep proving who they are with Groundwork's own.
 *
 * @param folder on this machine, with HOST.key and HOST.crt for each host, and authority.crt
 */
public record GivenCertificates(Path folder) {
  /** Where a broker finds its key and certificate. */
  public static final String PATH = "/etc/kafka/clients.pem";

  /** With this, Groundwork recognizes the broker when it checks the users' passwords. */
  private static final String AUTHORITY_PATH = "/etc/kafka/clients-authority.pem";

  private static final String AUTHORITY = "authority.crt";

  /** Returns the certificates of an inventory; empty if Groundwork issues them. */
  public static Optional<GivenCertificates> of(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .findFirst()
        .map(GivenCertificates::setting)
        .map(
            setting ->
                new GivenCertificates(
                    LocalPaths.resolve(
                            setting, inventory.file().toAbsolutePath().resolveSibling(""))
                        .toAbsolutePath()
                        .normalize()));
  }

  private static @Nullable String setting(Host host) {
    return host.settings(SecuritySettings.NAME, SecuritySettings.class).certificates();
  }

  /** Checks whether a host shows such a certificate. */
  public static boolean areGiven(Host host) {
    return setting(host) != null;
  }

  /** Returns Kafka's settings for a listener. */
  public static Map<String, String> kafkaProperties(String prefix) {
    return Map.of(prefix + "ssl.keystore.type", "PEM", prefix + "ssl.keystore.location", PATH);
  }

  /** Returns the files of a host. */
  public List<Resource> files(Host host, String group) {
    String key = read(host.name() + ".key");
    return List.of(
        new File(
            PATH,
            HostCertificate.firstLine(end(host)) + key.strip() + "\n" + read(host.name() + ".crt"),
            "root",
            group,
            "0640",
            List.of(key.strip())),
        new File(AUTHORITY_PATH, authority(), "root", group, "0644", false));
  }

  /** Returns the SHA-256 of a host's certificate, in hex. */
  public String fingerprint(Host host) {
    try {
      return HexDigest.sha256(certificate(host).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private Instant end(Host host) {
    return certificate(host).getNotAfter().toInstant();
  }

  private X509Certificate certificate(Host host) {
    try {
      return certificates(host.name() + ".crt").get(0);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the certificate was valid a moment ago", e);
    }
  }

  /** Returns the certificate with which clients recognize the brokers, as PEM. */
  public String authority() {
    return read(AUTHORITY);
  }

  private String read(String name) {
    try {
      return Files.readString(folder.resolve(name));
    } catch (IOException e) {
      throw new InvalidInputException(
          "certificates",
          folder.resolve(name) + " cannot be read: " + e,
          "Put it there, or remove components.security.certificates.");
    }
  }

  private List<X509Certificate> certificates(String name) throws GeneralSecurityException {
    byte[] text = read(name).getBytes(StandardCharsets.UTF_8);
    List<X509Certificate> certificates = new ArrayList<>();
    for (Certificate each :
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(text))) {
      certificates.add((X509Certificate) each);
    }
    if (certificates.isEmpty()) {
      throw new GeneralSecurityException("it contains no certificate");
    }
    return certificates;
  }

  /** Returns why clients would not accept the certificate of a host; null if they do. */
  @Nullable Violation check(Host host) {
    for (String file : List.of(AUTHORITY, host.name() + ".key", host.name() + ".crt")) {
      if (!Files.isReadable(folder.resolve(file))) {
        return new Violation(
            folder.resolve(file) + " is missing",
            "'groundwork requests' creates keys, and requests for your authority to sign");
      }
    }
    String file = folder.resolve(host.name() + ".crt").toString();
    try {
      List<X509Certificate> chain = certificates(host.name() + ".crt");
      X509Certificate own = chain.get(0);
      own.checkValidity();
      if (!names(own).contains(host.address())) {
        return new Violation(
            file + " is for " + names(own) + ", but clients connect to " + host.address(),
            "request one for this address: 'groundwork requests' does");
      }
      if (!fits(key(host, own), own)) {
        return new Violation(
            host.name() + ".key does not belong to " + file, "use the key of the request");
      }
      chain.get(chain.size() - 1).verify(certificates(AUTHORITY).get(0).getPublicKey());
      Instant end = own.getNotAfter().toInstant();
      return HostCertificate.endsSoon(end, Instant.now())
          ? Violation.warning(file + " expires at " + end, "renew it, and run install")
          : null;
    } catch (CertificateExpiredException e) {
      return new Violation(file + " has expired: " + e.getMessage(), "renew it");
    } catch (CertificateNotYetValidException e) {
      return new Violation(file + " is not valid yet: " + e.getMessage(), "check the clocks");
    } catch (GeneralSecurityException | IllegalArgumentException | IOException e) {
      return new Violation(
          file + " cannot be used with " + AUTHORITY + ": " + e.getMessage(),
          "the certificate must be signed by this authority, or contain those between them");
    }
  }

  /** Returns the names and addresses for which a certificate is valid. */
  private static List<String> names(X509Certificate certificate) throws GeneralSecurityException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null ? List.of() : names.stream().map(n -> String.valueOf(n.get(1))).toList();
  }

  private PrivateKey key(Host host, X509Certificate certificate)
      throws GeneralSecurityException, IOException {
    String text = read(host.name() + ".key");
    if (!text.contains("BEGIN PRIVATE KEY")) {
      throw new GeneralSecurityException(
          host.name() + ".key must be an unencrypted PKCS #8 key (BEGIN PRIVATE KEY)");
    }
    return KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
        .generatePrivate(new PKCS8EncodedKeySpec(EcKeys.content(text)));
  }

  /** Signs with the key, and checks that with the certificate. */
  private static boolean fits(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String algorithm = key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
    Signature signature = Signature.getInstance(algorithm);
    signature.initSign(key);
    signature.update((byte) 1);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update((byte) 1);
    return signature.verify(signed);
  }
}
