package io.groundwork.controller.component.security.pki;

import io.groundwork.controller.component.IpAddresses;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * The names and addresses under which Kafka's clients accept a server's certificate.
 *
 * @param names DNS names, in which a star stands for a part of the first label, or all of it
 */
public record ServerNames(List<String> names, List<String> addresses) {

  static ServerNames of(X509Certificate certificate) throws CertificateParsingException {
    List<String> names = new ArrayList<>();
    List<String> addresses = new ArrayList<>();
    Collection<List<?>> entries = certificate.getSubjectAlternativeNames();
    for (List<?> entry : entries == null ? List.<List<?>>of() : entries) {
      if (entry.get(0).equals(GeneralName.dNSName)) {
        names.add(String.valueOf(entry.get(1)));
      } else if (entry.get(0).equals(GeneralName.iPAddress)) {
        addresses.add(String.valueOf(entry.get(1)));
      }
    }
    // Clients look at the common name only if there is no other name.
    RDN[] common =
        X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded())
            .getRDNs(BCStyle.CN);
    if (names.isEmpty() && common.length > 0) {
      names.add(common[common.length - 1].getFirst().getValue().toString());
    }
    return new ServerNames(List.copyOf(names), List.copyOf(addresses));
  }

  /** Checks whether a client that connects to this name or address accepts the certificate. */
  public boolean cover(String host) {
    return IpAddresses.isLiteral(host)
        ? addresses.stream().anyMatch(address -> IpAddresses.isSameAddress(address, host))
        : names.stream().anyMatch(name -> matches(normal(name), normal(host)));
  }

  private static String normal(String name) {
    return name.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
  }

  private static boolean matches(String pattern, String name) {
    int star = pattern.indexOf('*');
    if (star < 0 || star > pattern.indexOf('.')) {
      return pattern.equals(name);
    }
    int end = name.length() - (pattern.length() - star - 1);
    return end >= star
        && name.startsWith(pattern.substring(0, star))
        && name.endsWith(pattern.substring(star + 1))
        && !name.substring(star, end).contains(".");
  }

  /** Lists the names, and marks those that are written like an address. */
  @Override
  public String toString() {
    return Stream.concat(
            addresses.stream(),
            names.stream().map(name -> IpAddresses.isLiteral(name) ? "DNS:" + name : name))
        .toList()
        .toString();
  }
}
