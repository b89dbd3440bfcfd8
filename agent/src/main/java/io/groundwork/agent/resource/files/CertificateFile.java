package io.groundwork.agent.resource.files;

import io.groundwork.agent.node.TextLines;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file of a Kubernetes control plane with a certificate: a PEM file, or a kubeconfig.
 *
 * @param name its path below /etc/kubernetes
 */
public record CertificateFile(String name) {
  /** Begins the line of a kubeconfig with the certificate. The key is in another line. */
  public static final String EMBEDDED = "    client-certificate-data: ";

  /** What {@code kubeadm certs renew all} renews. The kubelet renews its own certificate. */
  public static final List<CertificateFile> RENEWED =
      files(
          "pki/apiserver.crt",
          "pki/apiserver-etcd-client.crt",
          "pki/apiserver-kubelet-client.crt",
          "pki/front-proxy-client.crt",
          "pki/etcd/server.crt",
          "pki/etcd/peer.crt",
          "pki/etcd/healthcheck-client.crt",
          "admin.conf",
          "super-admin.conf",
          "controller-manager.conf",
          "scheduler.conf");

  /** The authorities that sign the others. kubeadm cannot renew them. */
  public static final List<CertificateFile> AUTHORITIES =
      files("pki/ca.crt", "pki/front-proxy-ca.crt", "pki/etcd/ca.crt");

  private static List<CertificateFile> files(String... names) {
    return Stream.of(names).map(CertificateFile::new).toList();
  }

  public String path() {
    return "/etc/kubernetes/" + name;
  }

  public boolean isKubeconfig() {
    return name.endsWith(".conf");
  }

  /** Returns when the certificate in the file's content expires; empty if there is none in it. */
  public Optional<Instant> expiry(String content) {
    try {
      byte[] pem =
          isKubeconfig()
              ? Base64.getDecoder().decode(TextLines.value(content, EMBEDDED).orElse(""))
              : content.getBytes(StandardCharsets.UTF_8);
      X509Certificate certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(new ByteArrayInputStream(pem));
      return Optional.of(certificate.getNotAfter().toInstant());
    } catch (CertificateException | IllegalArgumentException e) {
      return Optional.empty(); // Someone else manages this credential.
    }
  }
}
