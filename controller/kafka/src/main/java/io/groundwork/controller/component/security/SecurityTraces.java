package io.groundwork.controller.component.security;

import io.groundwork.controller.component.PlanContext;
import java.util.List;

/** Finds what a cluster has of the component security, besides its members' listeners. */
public record SecurityTraces(PlanContext planContext) {
  /** Returns the users that the hosts have recorded as existing. */
  public List<String> users() {
    return CredentialRecord.of(planContext).accounts().entrySet().stream()
        .filter(account -> account.getValue().exists())
        .map(account -> account.getKey().substring(account.getKey().indexOf(' ') + 1))
        .toList();
  }

  /** Checks whether this machine has the cluster's certificate authority. */
  public boolean hasAuthority() {
    return AuthorityFolder.of(planContext.inventory()).exists();
  }

  /**
   * Checks whether the component has work in a cluster without TLS: quotas, or the files of an
   * earlier time with TLS, which a reset must remove.
   */
  public boolean hasWorkWithoutTls() {
    return planContext.hostsWith(SecuritySettings.NAME).stream()
        .anyMatch(host -> {
          SecuritySettings settings = SecuritySettings.of(host);
          return settings.defaultQuota() != null
              || settings.users().values().stream().anyMatch(user -> user.quota() != null)
              || (EncryptedServices.of(host).stream()
                      .anyMatch(service ->
                          CertificateExpiry.isInstalled(
                              planContext.facts(host), new HostIdentity(service)))
                  && hasAuthority());
        });
  }
}
