package io.groundwork.controller.component.security;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The files with which a service proves the name of its host, and recognizes the other members of
 * its cluster.
 *
 * @param service whose directory below /etc contains the files
 */
public record HostIdentity(String service) {

  /** The part of a certificate's name that says that it belongs to a host of the cluster. */
  public static final String HOSTS = "groundwork-hosts";

  /** The user as which members of the cluster, and Groundwork on their hosts, are known. */
  public static final String MEMBERS = "groundwork";

  /** Returns the path of the host's key and certificate. */
  public String keyPath() {
    return "/etc/" + service + "/host.pem";
  }

  /** Returns the path of the authority's certificate. */
  public String authorityPath() {
    return "/etc/" + service + "/authority.pem";
  }

  /** Returns the path of the certificates that the service trusts. */
  public String acceptedPath(PlanContext planContext) {
    return ClusterKeys.of(planContext).stage().equals(KeyStage.DIRECT)
        ? authorityPath()
        : "/etc/" + service + "/accepted.pem";
  }

  /** Returns the path of the list of single keys that the service refuses. */
  public String refusedPath() {
    return RefusedKeys.path(service);
  }

  /** Checks whether the service reads that list. An older one does so after the next lock-out. */
  public boolean readsRefusedKeys(PlanContext planContext, Host host) {
    return host.has(SecuritySettings.NAME)
        && ClusterKeys.of(planContext).planned(host, service).readsList();
  }

  private static Authorities authorities(Inventory inventory) {
    return AuthorityFolder.of(inventory).authorities();
  }

  /** Returns the copy of the cluster's authorities that the service makes at its start. */
  String startedWith() {
    return ServiceStartRecord.copyPath(service + ".service", authorityPath());
  }

  /** Returns the lines with which a unit records authorities and keys at each start. */
  public List<String> unitLines(PlanContext planContext, Host host) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "ExecStartPre=-/bin/cp --parents "
            + authorityPath()
            + " "
            + ServiceStartRecord.copyPath(service + ".service", "/"));
    lines.addAll(ClusterKeys.of(planContext).unitLines(host, service));
    return lines;
  }

  /**
   * Returns the files of a host. They are no inputs of the unit: a new certificate needs no
   * restart.
   *
   * @param names further names under which clients reach the service
   * @param group the group of the service's user
   */
  public List<Resource> files(
      PlanContext planContext, Host host, List<String> names, String group) {
    KafkaTrust trust = KafkaTrust.of(planContext);
    Authorities authorities = trust.authorities();
    try {
      HostCertificate certificate = trust.issue(subject(planContext, host, names), Instant.now());
      List<Resource> files = new ArrayList<>();
      files.add(
          new File(
              keyPath(),
              HostCertificate.firstLine(certificate.end())
                  + certificate.key()
                  + certificate.certificate(),
              "root",
              group,
              "0640",
              List.of(certificate.key())));
      files.add(
          new File(
              authorityPath(),
              HostCertificate.firstLine(authorities.current().end()) + authorities.trusted(),
              "root",
              group,
              "0644",
              false));
      if (!trust.stage().equals(KeyStage.DIRECT)) {
        String text =
            "Written by Groundwork: members accept these certificates.\n"
                + String.join("", trust.accepted(host, service, Instant.now()));
        files.add(new File(acceptedPath(planContext), text, "root", group, "0644", false));
      }
      if (readsRefusedKeys(planContext, host)) {
        files.add(ClusterKeys.of(planContext).refused().file(host, service));
      }
      return files;
    } catch (IOException e) {
      throw new IllegalStateException("cannot issue the certificate of " + host.name(), e);
    }
  }

  /** Returns the SHA-256 of a host's certificate, in hex. */
  public String fingerprint(PlanContext planContext, Host host, List<String> names) {
    try {
      return KafkaTrust.of(planContext)
          .issue(subject(planContext, host, names), Instant.now())
          .fingerprint();
    } catch (IOException e) {
      throw new IllegalStateException("cannot issue the certificate of " + host.name(), e);
    }
  }

  /** Returns the names of the certificates that the service trusts, as it shows them to clients. */
  public String acceptedNames(PlanContext planContext, Host host) {
    try {
      Set<String> names = new TreeSet<>();
      for (String certificate : KafkaTrust.of(planContext).accepted(host, service, Instant.now())) {
        names.add(CertificateAuthority.name(certificate));
      }
      return String.join("; ", names);
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode the name of the authority", e);
    }
  }

  /** Returns Kafka's settings for the host's key, and for a file of trusted certificates. */
  public Map<String, String> kafkaProperties(String trusted) {
    Map<String, String> properties = new TreeMap<>();
    properties.put("ssl.keystore.type", "PEM");
    properties.put("ssl.keystore.location", keyPath());
    properties.put("ssl.truststore.type", "PEM");
    properties.put("ssl.truststore.location", trusted);
    return properties;
  }

  /** Returns the host with the number of the key that the service has. */
  private Subject subject(PlanContext planContext, Host host, List<String> names) {
    Subject first = subject(host, names);
    int number = ClusterKeys.of(planContext).planned(host, service).number();
    return new Subject(
        RefusedKeys.commonName(host.name(), number), HOSTS, first.addresses(), first.renewal());
  }

  /** Returns a host with its own name and address, and further names. */
  static Subject subject(Host host, List<String> names) {
    Set<String> addresses = new LinkedHashSet<>(List.of(host.address(), host.name()));
    addresses.addAll(names);
    return new Subject(
        host.name(), HOSTS, List.copyOf(addresses), SecuritySettings.of(host).renewal());
  }

  /** Returns the certificate with which a client recognizes the brokers, as PEM. */
  public static String authorityCertificate(Inventory inventory) {
    try {
      return authorities(inventory).current().certificate();
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode the authority's certificate", e);
    }
  }
}
