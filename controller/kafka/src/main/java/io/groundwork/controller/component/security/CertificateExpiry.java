package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.report.StatusSample;
import io.groundwork.inventory.Host;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warns before certificates expire. The first line of their files says when, because the files with
 * keys must not leave the hosts.
 */
final class CertificateExpiry {

  private static final String WHY = "clients and members cannot connect afterwards";

  private CertificateExpiry() {}

  static FileLines request(String path) {
    return new FileLines(path, HostCertificate.VALIDITY);
  }

  /** Returns what must be read of the files of a host. */
  static List<FileLines> requests(HostIdentity identity) {
    return List.of(
        request(identity.keyPath()),
        request(identity.authorityPath()),
        request(GivenCertificates.PATH));
  }

  /** Checks whether a host has a service's certificate. */
  static boolean isInstalled(Facts facts, HostIdentity identity) {
    return facts.hasLine(request(identity.keyPath()));
  }

  /** Checks the files of a host. */
  static void check(PlanContext planContext, Host host, HostIdentity identity, Findings findings) {
    Facts facts = planContext.facts(host);
    Instant now = Instant.ofEpochMilli(facts.clockMillis());
    Instant own = end(facts, identity.keyPath());
    if (own != null) {
      new HostCheck(findings, host.name(), SecurityChecklist.CERTIFICATE)
          .warning(
              "its certificate " + expiry(own, now),
              WHY,
              own.isBefore(now)
                  ? "Renew it: docs/runbooks/runbook-certificate.md shows how."
                  : "Run install, which renews it.");
    }
    Instant given = writtenEnd(facts, GivenCertificates.PATH);
    if (given != null
        && host.has(EncryptedServices.BROKER)
        && GivenCertificates.of(planContext.inventory())
            .filter(folder -> folder.endsSoon(host, given, now))
            .isPresent()) {
      new HostCheck(findings, host.name(), SecurityChecklist.CLIENTS_CERTIFICATE)
          .warning(
              "the certificate that it shows to clients " + expiry(given, now),
              "they cannot connect afterwards",
              "Renew it in the folder components.security.certificates, and run install.");
    }
    Instant authority = end(facts, identity.authorityPath());
    boolean isKnown =
        findings.all().stream()
            .anyMatch(finding -> finding.check().equals(SecurityChecklist.AUTHORITY));
    if (authority != null && !isKnown) {
      new HostCheck(findings, host.name(), SecurityChecklist.AUTHORITY)
          .warning(
              "the cluster's CA " + expiry(authority, now),
              WHY,
              authority.isBefore(now)
                  ? "Replace it: docs/runbooks/runbook-certificate.md shows how."
                  : "Replace it: docs/guides/security.md shows how.");
    }
  }

  /** Returns when the certificates of a host's encrypted services expire. */
  static List<StatusSample> ends(PlanContext planContext, Host host) {
    List<StatusSample> ends = new ArrayList<>();
    for (String service : EncryptedServices.started(planContext, host)) {
      for (FileLines file : requests(new HostIdentity(service))) {
        Instant end = writtenEnd(planContext.facts(host), file.path());
        if (end != null) {
          ends.add(StatusSample.certificate(host.name(), file.path(), end));
        }
      }
    }
    return ends.stream().distinct().toList();
  }

  /** Checks whether the newest authority that a service has got has expired. */
  static boolean authorityHasExpired(Facts facts, HostIdentity identity) {
    Instant end = writtenEnd(facts, identity.authorityPath());
    return end != null && end.toEpochMilli() < facts.clockMillis();
  }

  private static String expiry(Instant end, Instant now) {
    return (end.isBefore(now) ? "expired at " : "expires at ") + end;
  }

  /** Returns when a certificate expires if that is soon; otherwise null. */
  private static @Nullable Instant end(Facts facts, String path) {
    Instant end = writtenEnd(facts, path);
    Instant now = Instant.ofEpochMilli(facts.clockMillis());
    return end != null && HostCertificate.endsSoon(end, now) ? end : null;
  }

  private static @Nullable Instant writtenEnd(Facts facts, String path) {
    String line = facts.text(request(path)).orElse("");
    if (!line.startsWith(HostCertificate.VALIDITY)) {
      return null;
    }
    try {
      return Instant.parse(line.substring(HostCertificate.VALIDITY.length()).strip());
    } catch (DateTimeParseException e) {
      // The file was edited by hand. Install writes it again.
      return null;
    }
  }
}
