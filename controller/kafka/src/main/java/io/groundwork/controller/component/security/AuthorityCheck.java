package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Checks that the members of a running cluster accept what the operator's authority signs. */
record AuthorityCheck(PlanContext planContext, AuthorityFolder folder, Findings findings) {

  static AuthorityCheck of(PlanContext planContext, Findings findings) {
    return new AuthorityCheck(planContext, AuthorityFolder.of(planContext.inventory()), findings);
  }

  private HostCheck on(Host host) {
    return new HostCheck(findings, host.name(), SecurityChecklist.AUTHORITY);
  }

  /**
   * Creates the authority if there is none. Never does so for a cluster that has one elsewhere: its
   * members would part.
   *
   * @param encrypted hosts whose services were started with encrypted connections
   */
  void provide(List<Host> encrypted) {
    if (folder.exists()) {
      return;
    }
    if (!encrypted.isEmpty() && !folder.hasFormer()) {
      on(encrypted.get(0))
          .error(
              "the cluster has a certificate authority (CA), but there is none in " + folder.path(),
              "without its key, no certificate can be issued",
              underFormerName(encrypted.get(0))
                  .map(former ->
                      "The cluster was renamed, and its CA is still in "
                          + former.path()
                          + ". Rename that folder to "
                          + folder.path()
                          + ", and run the command again.")
                  .orElse(
                      "Copy the folder from the machine on which the cluster was installed, or from a backup"
                          + " (groundwork restore FILE --files DIR), or set components.security.authority."));
      return;
    }
    try {
      folder.create(planContext.inventory().cluster());
    } catch (IOException e) {
      throw new InvalidInputException(
          "certificate authority",
          "cannot be created in " + folder.path() + ": " + e,
          "Set components.security.authority to a folder that you can write.");
    }
  }

  /** Returns the default folder for the name that a host has recorded, if it has an authority. */
  private Optional<AuthorityFolder> underFormerName(Host host) {
    return new InstalledMachine(planContext.facts(host))
        .cluster()
        .filter(name -> !name.equals(planContext.inventory().cluster()))
        .map(name -> AuthorityFolder.of(planContext.inventory(), name))
        .filter(AuthorityFolder::exists);
  }

  /** Reminds of an authority that is still accepted although it was replaced. */
  void remindOfFormer(Host host) {
    if (folder.hasFormer()) {
      on(host)
          .warning(
              "the former CA is still accepted",
              "clients and running services may still need it",
              "When all clients have new files, run 'groundwork restart'. Then remove former.key"
                  + " and former.crt from "
                  + folder.path()
                  + ", and run install.");
    }
  }

  /** Warns if brokers must accept all that the authority has signed, also retired keys. */
  void warnIfTrustedAsAWhole() {
    if (!folder.exists() || !SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      return;
    }
    KafkaTrust trust = KafkaTrust.of(planContext);
    for (Host host : planContext.hostsWith(EncryptedServices.BROKER)) {
      String obstacle = trust.obstacle(host);
      if (obstacle != null) {
        new HostCheck(findings, host.name(), SecurityChecklist.ACCEPTED_KEYS)
            .warning(
                "brokers accept every key that the CA has signed, also retired ones",
                obstacle,
                "Let users log in with SASL/SCRAM, or remove the cause. Until then, only a new"
                    + " CA locks keys out: docs/guides/security.md shows how.");
        return;
      }
    }
  }

  /**
   * Checks that a running service was started with a certificate that all others will still accept.
   * Kafka reads the one that it shows to controllers only at its start.
   */
  void checkRunning(Host host, HostIdentity identity) {
    requireStopAfterExpiry(host, identity);
    String started = planContext.facts(host).smallText(identity.startedWith()).orElse("");
    if (started.isEmpty()) {
      return;
    }
    try {
      String its = CertificateAuthority.name(started);
      List<String> accepted = folder.authorities().names();
      if (!accepted.contains(its)) {
        on(host)
            .error(
                identity.service()
                    + " runs with a certificate from "
                    + its
                    + ", not "
                    + String.join("; ", accepted),
                "the others would no longer accept it",
                "If the CA was replaced on another machine, copy the folder from there to "
                    + folder.path()
                    + ". If former.key and former.crt were removed, put them back until 'groundwork"
                    + " restart' has run.");
      }
    } catch (IOException e) {
      throw new IllegalStateException("the copy at " + host.name() + " is damaged", e);
    }
  }

  /** Running members accept a new authority only because the former one certifies it. */
  private void requireStopAfterExpiry(Host host, HostIdentity identity) {
    Facts facts = planContext.facts(host);
    String unit = identity.service() + ".service";
    if (folder.hasFormer()
        && CertificateExpiry.authorityHasExpired(facts, identity)
        && facts.isListening(unit)) {
      on(host)
          .error(
              identity.service() + " runs with a CA that has expired",
              "it would refuse the certificates of the new CA",
              "Run 'groundwork stop', then install: docs/runbooks/runbook-certificate.md shows how.");
    }
  }
}
