package io.groundwork.controller.component.security;

import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_clientAuth;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.security.pki.Certificates;
import io.groundwork.controller.component.security.pki.PemFile;
import io.groundwork.controller.component.security.pki.Pkcs12File;
import io.groundwork.controller.component.security.pki.PrivateKeyFile;
import io.groundwork.controller.component.security.pki.ServerChain;
import io.groundwork.controller.component.security.pki.ServerNames;
import io.groundwork.controller.component.security.pki.UnusableFileException;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Certificates from the users' own authority, which brokers show to clients. Members of the cluster
 * keep proving who they are with Groundwork's own.
 *
 * <p>A folder on this machine has authority.crt, and for each host HOST.key and HOST.crt, or
 * HOST.p12. HOST.password opens what is encrypted. Files that Kafka can read go to the hosts as
 * they are; others are converted.
 */
public final class GivenCertificates {
  /** The name of the setting. */
  public static final String SETTING = "certificates";

  /** Where a broker finds its key and certificate. */
  public static final String PATH = "/etc/kafka/clients.pem";

  /** Where a broker's host has the certificates with which clients recognize it. */
  public static final String AUTHORITY_PATH = "/etc/kafka/clients-authority.pem";

  static final FactRequest.WholeFile INSTALLED_AUTHORITY =
      new FactRequest.WholeFile(AUTHORITY_PATH);

  private static final String AUTHORITY = "authority.crt";
  private static final Function<Inventory, Optional<GivenCertificates>> READ =
      GivenCertificates::read;

  private final Path folder;

  /** A viewer lacks the folder, and writes no file. */
  private final boolean isWithheld;

  /** By host. Each file is read once, so that a renewal during a run cannot mix two states. */
  private final Map<String, Issued> issued = new HashMap<>();

  private @Nullable Trusted trusted;

  /**
   * What a host was given.
   *
   * @param file the one with its certificate
   * @param key as PEM
   * @param certificates those that it shows, as PEM
   */
  private record Issued(Path file, Secret key, String certificates, ServerChain chain) {}

  private record Trusted(List<X509Certificate> certificates, String pem) {}

  GivenCertificates(Path folder) {
    this(folder, false);
  }

  private GivenCertificates(Path folder, boolean isWithheld) {
    this.folder = folder;
    this.isWithheld = isWithheld;
  }

  /** Returns the certificates of an inventory; empty if Groundwork issues them. */
  public static Optional<GivenCertificates> of(Inventory inventory) {
    return inventory.once(READ);
  }

  private static Optional<GivenCertificates> read(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .findFirst()
        .map(GivenCertificates::setting)
        .map(setting ->
            new GivenCertificates(
                LocalPaths.resolve(setting, inventory.file().toAbsolutePath().resolveSibling(""))
                    .toAbsolutePath()
                    .normalize(),
                inventory.keys() == KeyAccess.NONE));
  }

  private static @Nullable String setting(Host host) {
    return host.settings(SecuritySettings.NAME, SecuritySettings.class).certificates();
  }

  /** Checks whether a host shows such a certificate. */
  public static boolean areGiven(Host host) {
    return setting(host) != null;
  }

  /** Checks whether a host has such a certificate, perhaps from an earlier inventory. */
  public static boolean wereGiven(Facts facts) {
    return facts.text(CertificateExpiry.request(PATH)).isPresent();
  }

  /** Returns Kafka's settings for a listener. */
  public static Map<String, String> kafkaProperties(String prefix) {
    return Map.of(prefix + "ssl.keystore.type", "PEM", prefix + "ssl.keystore.location", PATH);
  }

  /** Returns the files of a host. */
  public List<Resource> files(Host host, String group) {
    if (isWithheld) {
      return List.of();
    }
    Issued own = require(host);
    String key = own.key().reveal();
    return List.of(
        new File(
            PATH,
            HostCertificate.firstLine(own.chain().end()) + key + "\n" + own.certificates(),
            "root",
            group,
            "0640",
            List.of(key)),
        new File(AUTHORITY_PATH, authority(), "root", group, "0644", false));
  }

  /** Returns the SHA-256 of all certificates that a host shows, in hex. */
  public String fingerprint(Host host) {
    return isWithheld ? "" : require(host).chain().fingerprint();
  }

  /** Checks whether a certificate of a host that ends at this time must be renewed now. */
  boolean endsSoon(Host host, Instant end, Instant now) {
    return isWithheld ? HostCertificate.endsSoon(end, now) : require(host).chain().isNear(end, now);
  }

  /** Warns if clients that have the installed authority.crt would refuse a host's certificate. */
  void checkRoot(Host host, Facts facts, Findings findings) {
    String installed = facts.text(INSTALLED_AUTHORITY).orElse("");
    HostCheck check = new HostCheck(findings, host.name(), SecurityChecklist.CLIENTS_ROOT);
    String next =
        "Unless all clients have the new root, add it to the former authority.crt first: docs/guides/certificates.md shows how.";
    try {
      if (!installed.isBlank()
          && !issued(host).chain().isTrustedBy(Path.of(AUTHORITY_PATH), installed)) {
        check.warning(
            "its next certificate is from a root that the installed authority.crt lacks",
            "clients that trust only that file can no longer connect",
            next);
      }
    } catch (UnusableFileException e) {
      check.warning(String.valueOf(e.getMessage()), "it is unknown whether the root changes", next);
    }
  }

  /** Returns all certificates with which clients recognize the brokers, as PEM. */
  public String authority() {
    try {
      return isWithheld ? "" : trusted().pem();
    } catch (UnusableFileException e) {
      throw refusal(e);
    }
  }

  /** Returns the chain with which a client logs in, as PEM, unless the brokers would refuse it. */
  public String clientChain(Path file, X509Certificate own, List<X509Certificate> given)
      throws UnusableFileException {
    return Certificates.pem(
        ServerChain.of(file, own, given, trusted().certificates(), id_kp_clientAuth).shown());
  }

  private Issued require(Host host) {
    try {
      return issued(host);
    } catch (UnusableFileException e) {
      throw refusal(e);
    }
  }

  private static InvalidInputException refusal(UnusableFileException e) {
    return new InvalidInputException(
        SETTING,
        String.valueOf(e.getMessage()),
        "Run 'groundwork validate', which says what to do.");
  }

  /** Returns why clients would not accept the certificate of a host, or soon; null if they do. */
  @Nullable Violation check(Host host) {
    try {
      Issued own = issued(host);
      if (Files.exists(file(host, "p12")) && !own.file().equals(file(host, "p12"))) {
        return Violation.warning(
            file(host, "p12") + " is ignored, because there is " + own.file().getFileName(),
            "remove the one that is out of date");
      }
      return own.chain()
          .nearExpiry(Instant.now())
          .map(expiry -> Violation.warning(own.file() + " " + expiry, "renew it, and run install"))
          .orElse(null);
    } catch (UnusableFileException e) {
      return new Violation(String.valueOf(e.getMessage()), e.hint());
    }
  }

  /**
   * Returns why clients that connect to a name or address would not accept the certificate of a
   * host; null if they do, or if {@link #check} reports that it cannot be used at all.
   *
   * @param clients who connects, for the message
   */
  public @Nullable Violation checkName(Host host, String name, String clients) {
    Issued own;
    try {
      own = issued(host);
    } catch (UnusableFileException e) {
      return null;
    }
    ServerNames names = own.chain().names();
    if (names.cover(name)) {
      return null;
    }
    return new Violation(
        own.file() + " is for " + names + ", but " + clients + " connect to " + name,
        IpAddresses.isLiteral(name)
            ? "request one with this IP address, or give the inventory a name in its place"
            : "request one with this name: 'groundwork requests' does");
  }

  private synchronized Trusted trusted() throws UnusableFileException {
    if (trusted == null) {
      Path file = folder.resolve(AUTHORITY);
      if (!Files.exists(file)) {
        throw new UnusableFileException(
            file, "is missing", "put your CA's root certificates there");
      }
      List<X509Certificate> all = Certificates.read(file);
      trusted = new Trusted(all, text(file, all));
    }
    return trusted;
  }

  private synchronized Issued issued(Host host) throws UnusableFileException {
    Issued own = issued.get(host.name());
    if (own == null) {
      boolean isPkcs12 = Files.exists(file(host, "p12")) && !hasPem(host);
      own = isPkcs12 ? readPkcs12(host) : readPem(host);
      issued.put(host.name(), own);
    }
    return own;
  }

  private boolean hasPem(Host host) {
    return Files.exists(file(host, "key")) && Files.exists(file(host, "crt"));
  }

  private Issued readPkcs12(Host host) throws UnusableFileException {
    Path file = file(host, "p12");
    Pkcs12File store = Pkcs12File.read(file, file(host, "password"));
    X509Certificate own =
        Certificates.forKey(store.key(), store.certificates())
            .orElseThrow(() ->
                new UnusableFileException(
                    file, "has no certificate for its key", "export it again"));
    ServerChain chain =
        ServerChain.of(file, own, store.certificates(), trusted().certificates(), id_kp_serverAuth);
    return new Issued(
        file, new Secret(store.key().pem().strip()), Certificates.pem(chain.shown()), chain);
  }

  private Issued readPem(Host host) throws UnusableFileException {
    Path keyFile = file(host, "key");
    Path file = file(host, "crt");
    if (!hasPem(host)) {
      throw new UnusableFileException(
          Files.exists(keyFile) ? file : keyFile,
          "is missing, and so is " + host.name() + ".p12",
          "'groundwork requests' creates keys, and requests for your CA to sign");
    }
    PrivateKeyFile key = PrivateKeyFile.read(keyFile, file(host, "password"));
    List<X509Certificate> given = Certificates.read(file);
    X509Certificate own =
        Certificates.forKey(key, given)
            .orElseThrow(() ->
                new UnusableFileException(
                    keyFile,
                    "does not belong to " + file.getFileName(),
                    "use the key of the request"));
    ServerChain chain =
        ServerChain.of(file, own, given, trusted().certificates(), id_kp_serverAuth);
    PemFile written = PemFile.read(keyFile);
    return new Issued(
        file,
        new Secret((written.hasOnly(PrivateKeyFile.PKCS8) ? written.text() : key.pem()).strip()),
        chain.shown().equals(given) ? text(file, given) : Certificates.pem(chain.shown()),
        chain);
  }

  /** Returns the certificates of a file as PEM: its own text, if Kafka can read that. */
  private static String text(Path file, List<X509Certificate> certificates)
      throws UnusableFileException {
    PemFile written = PemFile.read(file);
    String pem = Certificates.pem(certificates);
    return written.hasExactly(pem) ? written.text() : pem;
  }

  private Path file(Host host, String extension) {
    return folder.resolve(host.name() + "." + extension);
  }
}
