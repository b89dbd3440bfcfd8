package io.groundwork.controller.component.security;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Authorities of which each certifies the one before it. Those who trust any of them accept what
 * the first one signs.
 */
final class AuthorityChain {
  private final List<CertificateAuthority> authorities;

  /** Creates the chain. An authority that is listed again keeps its first place. */
  AuthorityChain(List<CertificateAuthority> listed) throws IOException {
    Map<String, CertificateAuthority> distinct = new LinkedHashMap<>();
    for (CertificateAuthority authority : listed) {
      distinct.putIfAbsent(authority.certificate(), authority);
    }
    this.authorities = List.copyOf(distinct.values());
  }

  /** Issues a certificate, followed by those that lead to each authority. */
  HostCertificate issue(Subject subject, Instant now) throws IOException {
    HostCertificate certificate = authorities.get(0).issue(subject, now);
    for (int i = 1; i < authorities.size(); i++) {
      certificate = certificate.with(authorities.get(i).certify(authorities.get(i - 1)));
    }
    return certificate;
  }

  /** Returns the authorities' own certificates, each as PEM. */
  List<String> certificates() throws IOException {
    List<String> certificates = new ArrayList<>();
    for (CertificateAuthority authority : authorities) {
      certificates.add(authority.certificate());
    }
    return certificates;
  }
}
