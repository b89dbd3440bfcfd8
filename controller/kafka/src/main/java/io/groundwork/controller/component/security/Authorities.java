package io.groundwork.controller.component.security;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authority that signs a cluster's certificates, and the one that it replaces.
 *
 * <p>Members read some certificates only at their start, and clients keep those that they got. So
 * as long as there is a former authority, members accept certificates of both, and the former one
 * certifies the current one. Then everyone accepts everyone, whatever they have read.
 *
 * @param former null if the authority was never replaced, or all members and clients have moved
 */
record Authorities(CertificateAuthority current, @Nullable CertificateAuthority former) {

  /** Returns the certificates of the accepted authorities as PEM, that of the current one first. */
  String trusted() throws IOException {
    return current.certificate() + (former == null ? "" : former.certificate());
  }

  /** Returns the sorted names of the accepted authorities. */
  List<String> names() throws IOException {
    return former == null
        ? List.of(current.name())
        : Stream.of(current.name(), former.name()).sorted().toList();
  }

  /** Returns the authorities for another purpose: {@link CertificateAuthority#derive}. */
  Authorities derive(String purpose) throws IOException {
    return new Authorities(current.derive(purpose), former == null ? null : former.derive(purpose));
  }

  /** Returns the current authority, and the former one if there is one. */
  List<CertificateAuthority> all() {
    return former == null ? List.of(current) : List.of(current, former);
  }

  /** Issues a certificate that those who trust either authority accept. */
  HostCertificate issue(Subject subject, Instant now) throws IOException {
    return new AuthorityChain(all()).issue(subject, now);
  }
}
