package io.groundwork.controller.component.security;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides who signs the certificates of brokers and controllers, and whose they accept.
 *
 * <p>The authority of the hosts' generation signs them, and the cluster's authority certifies that
 * one. Clients trust the cluster's authority, so their files outlast every generation. Members
 * trust only the generation's authority, and brokers also the {@link AcceptedUsers}.
 */
record KafkaTrust(PlanContext planContext, Authorities authorities, KeyStage stage) {

  static KafkaTrust of(PlanContext planContext) {
    return new KafkaTrust(
        planContext,
        AuthorityFolder.of(planContext.inventory()).authorities(),
        ClusterKeys.of(planContext).stage());
  }

  /** Issues a certificate that all members and clients accept, whatever they were started with. */
  HostCertificate issue(Subject subject, Instant now) throws IOException {
    List<CertificateAuthority> chain = generations();
    chain.add(authorities.current());
    chain.addAll(beforeReplacement());
    chain.addAll(authorities.all());
    return new AuthorityChain(chain).issue(subject, now);
  }

  private List<CertificateAuthority> generations() throws IOException {
    List<CertificateAuthority> all = new ArrayList<>();
    for (KeyGeneration generation : stage.accepted()) {
      all.add(generation.authority(authorities.current()));
    }
    return all;
  }

  /** Returns the hosts' authority from before a replacement, while a service may still need it. */
  private List<CertificateAuthority> beforeReplacement() throws IOException {
    CertificateAuthority former = authorities.former();
    return former != null && runsSinceBeforeReplacement()
        ? List.of(stage.oldest().authority(former))
        : List.of();
  }

  private boolean runsSinceBeforeReplacement() throws IOException {
    for (Host host : EncryptedServices.hosts(planContext.inventory())) {
      if (!planContext.facts().containsKey(host.name())) {
        return true;
      }
      for (String service : EncryptedServices.started(planContext, host)) {
        String copy =
            planContext.facts(host).smallText(new HostIdentity(service).startedWith()).orElse("");
        if (!copy.isEmpty()
            && !CertificateAuthority.name(copy).equals(authorities.current().name())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the certificates that a service must trust, each as PEM. */
  List<String> accepted(Host host, String service, Instant now) throws IOException {
    List<CertificateAuthority> trusted = generations();
    trusted.addAll(beforeReplacement());
    boolean isBroker = service.equals(EncryptedServices.BROKER);
    boolean trustsRoot =
        stage.oldest().equals(KeyGeneration.DIRECT) || (isBroker && obstacle(host) != null);
    if (trustsRoot) {
      trusted.addAll(authorities.all());
    }
    List<String> certificates = new AuthorityChain(trusted).certificates();
    if (isBroker && !trustsRoot) {
      certificates.addAll(users().certificates(now));
    }
    return certificates;
  }

  private AcceptedUsers users() {
    return AcceptedUsers.of(planContext, authorities);
  }

  /** Returns why a broker cannot refuse retired keys; null if it can. */
  @Nullable String obstacle(Host broker) {
    HostJdk jdk = JavaVersionCheck.jdkOrNull(planContext, broker);
    return jdk == null ? null : users().obstacle(jdk);
  }
}
