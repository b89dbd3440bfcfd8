package io.groundwork.agent.download;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/**
 * The certificate authorities that downloads trust: Java's own, the system's, and those that the
 * variables of OpenSSL and curl name. A packed Java runtime has a fixed list, which {@code
 * update-ca-trust} and {@code update-ca-certificates} do not reach.
 *
 * @param bundles the system's files. As in OpenSSL, a file that cannot be read is skipped
 * @param withJava whether Java's own count. On a host they do not: its runtime is from elsewhere
 * @param further certificates as PEM
 */
public record SystemAuthorities(
    Map<String, String> environment, List<Path> bundles, boolean withJava, String further) {
  /** Of Debian, Red Hat, SUSE, and Alpine and macOS. */
  public static final List<Path> BUNDLES =
      List.of(
          Path.of("/etc/ssl/certs/ca-certificates.crt"),
          Path.of("/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem"),
          Path.of("/etc/ssl/ca-bundle.pem"),
          Path.of("/etc/ssl/cert.pem"));

  private static final Pattern PEM =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  public SystemAuthorities(Map<String, String> environment, List<Path> bundles, boolean withJava) {
    this(environment, bundles, withJava, "");
  }

  /** Returns a factory for connections that trust these authorities. */
  SSLSocketFactory socketFactory() throws IOException {
    try {
      Set<Certificate> authorities = new LinkedHashSet<>();
      if (withJava) {
        authorities.addAll(List.of(TrustStores.manager(null).getAcceptedIssuers()));
      }
      for (Path file : files()) {
        authorities.addAll(parse(Files.readString(file, StandardCharsets.ISO_8859_1)));
      }
      authorities.addAll(parse(further));
      if (authorities.isEmpty()) {
        throw new HttpRequests.Refused(
            "no CA certificates are installed; install the package ca-certificates");
      }
      return TrustStores.sockets(TrustStores.of(authorities));
    } catch (GeneralSecurityException e) {
      throw new HttpRequests.Refused("the CA certificates cannot be loaded: " + e);
    }
  }

  private Set<Path> files() throws IOException {
    List<Path> files = new ArrayList<>(bundles);
    for (String variable : List.of("SSL_CERT_FILE", "CURL_CA_BUNDLE")) {
      files.add(Path.of(environment.getOrDefault(variable, "")));
    }
    for (String name : environment.getOrDefault("SSL_CERT_DIR", "").split(":", -1)) {
      Path directory = Path.of(name);
      if (!name.isEmpty() && Files.isDirectory(directory) && Files.isReadable(directory)) {
        try (Stream<Path> entries = Files.list(directory)) {
          entries.forEach(files::add);
        }
      }
    }
    Set<Path> readable = new LinkedHashSet<>();
    for (Path file : files) {
      if (Files.isRegularFile(file) && Files.isReadable(file)) {
        readable.add(file.toRealPath());
      }
    }
    return readable;
  }

  public static List<Certificate> parse(String text) throws CertificateException {
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<Certificate> certificates = new ArrayList<>();
    Matcher block = PEM.matcher(text);
    while (block.find()) {
      byte[] pem = block.group().getBytes(StandardCharsets.ISO_8859_1);
      try {
        certificates.add(factory.generateCertificate(new ByteArrayInputStream(pem)));
      } catch (CertificateException e) {
        // An entry that Java cannot read is not trusted, and must not disable the others.
      }
    }
    return certificates;
  }
}
