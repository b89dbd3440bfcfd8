package io.groundwork.controller.component.security;

import java.io.IOException;
import java.time.Instant;
import java.util.List;

/**
 * Issues a certificate with made-up keys, so that the launcher can create a class-data archive of
 * the classes that this loads. Not used in runs.
 */
public final class KeyClassDataTraining {
  private KeyClassDataTraining() {}

  public static void main(String[] arguments) throws IOException {
    Instant now = Instant.now();
    CertificateAuthority created = CertificateAuthority.create("training", now);
    CertificateAuthority root = CertificateAuthority.read(created.key(), created.certificate());
    CertificateAuthority hosts = root.derive("hosts");
    var host = new CertificateAuthority.Subject("a", "hosts", List.of("127.0.0.1", "a"), 1);
    var _ = CertificateAuthority.name(root.certify(hosts));
    var _ = hosts.issue(host, now).fingerprint();
  }
}
