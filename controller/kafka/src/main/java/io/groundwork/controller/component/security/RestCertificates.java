package io.groundwork.controller.component.security;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The certificates of a service's REST port, which its members show as servers and as clients. They
 * have an authority of their own: Kafka does not accept them, and the port accepts no host or user
 * of Kafka.
 *
 * @param key the private key and its certificates, as PEM
 * @param secret the private key alone
 * @param trusted the certificates of the accepted authorities, as PEM
 */
public record RestCertificates(String key, String secret, String trusted) {

  /** Issues them for a host. Another {@link Credentials#renewal} locks all earlier ones out. */
  public static RestCertificates of(Inventory inventory, Host host, String service, int renewal) {
    try {
      Authorities authorities =
          AuthorityFolder.of(inventory).authorities().derive(service + " " + renewal);
      List<String> names = Stream.of(host.address(), host.name()).distinct().toList();
      HostCertificate issued =
          authorities.issue(new Subject(host.name(), service, names, renewal), Instant.now());
      return new RestCertificates(
          HostCertificate.firstLine(issued.end()) + issued.key() + issued.certificate(),
          issued.key(),
          authorities.trusted());
    } catch (IOException e) {
      throw new IllegalStateException("cannot issue the REST certificate of " + host.name(), e);
    }
  }

  /** Does not show the key. */
  @Override
  public String toString() {
    return "the certificates of a REST port";
  }
}
