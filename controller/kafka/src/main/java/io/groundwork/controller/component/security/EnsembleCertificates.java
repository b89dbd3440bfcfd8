package io.groundwork.controller.component.security;

import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The certificates of ZooKeeper's members and of those who connect to them. They have an authority
 * of their own: a user of Kafka with a certificate must not reach ZooKeeper, where every client can
 * change everything.
 */
public final class EnsembleCertificates {
  private static final String PURPOSE = "ZooKeeper";

  private EnsembleCertificates() {}

  /**
   * Returns the accepted authorities. Those of the newer generation come first: one that is still
   * trusted after a retirement must never have certified a retired one.
   */
  private static AuthorityChain authorities(PlanContext planContext) throws IOException {
    List<CertificateAuthority> roots =
        AuthorityFolder.of(planContext.inventory()).authorities().derive(PURPOSE).all();
    List<CertificateAuthority> chain = new ArrayList<>();
    for (KeyGeneration generation : ClusterKeys.of(planContext).stage().accepted()) {
      for (CertificateAuthority root : roots) {
        chain.add(generation.authority(root));
      }
    }
    return new AuthorityChain(chain);
  }

  /**
   * Returns the files of a host.
   *
   * @param group the group of the service's user
   */
  public static List<Resource> files(
      PlanContext planContext, Host host, EnsembleIdentity identity, String group) {
    try {
      AuthorityChain authorities = authorities(planContext);
      HostCertificate certificate =
          authorities.issue(HostIdentity.subject(host, List.of()), Instant.now());
      String trusted = String.join("", authorities.certificates());
      return List.of(
          new File(
              identity.keyPath(),
              certificate.key() + certificate.certificate(),
              "root",
              group,
              "0640",
              List.of(certificate.key())),
          new File(identity.authorityPath(), trusted, "root", group, "0644", false));
    } catch (IOException e) {
      throw new IllegalStateException(
          "cannot issue the ZooKeeper certificate of " + host.name(), e);
    }
  }
}
