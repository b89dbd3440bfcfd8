package io.groundwork.controller.component.security;

import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;

/**
 * A key, and the request with which another authority issues its certificate.
 *
 * @param key as PEM
 * @param request as PEM
 */
public record SigningRequest(String key, String request) {

  /**
   * Creates the request of a host for all names under which clients connect to it.
   *
   * @param key the key of an earlier request as PEM; empty for a new one
   * @param names further names of the host
   * @throws IOException if the key cannot be used
   */
  public static SigningRequest of(Host host, String key, List<String> names) throws IOException {
    ECPrivateKeyParameters own = key.isEmpty() ? EcKeys.random() : EcKeys.read(key);
    Set<String> addresses = new LinkedHashSet<>(List.of(host.address(), host.name()));
    addresses.addAll(names);
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    extensions.addExtension(
        Extension.subjectAlternativeName,
        false,
        new GeneralNames(
            addresses.stream().map(CertificateAuthority::address).toArray(GeneralName[]::new)));
    PKCS10CertificationRequestBuilder builder =
        new PKCS10CertificationRequestBuilder(
            CertificateAuthority.name(host.name(), ""), EcKeys.publicKey(own));
    builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
    try {
      byte[] request = builder.build(CertificateSigner.signer(own)).getEncoded();
      return new SigningRequest(EcKeys.pem(own), EcKeys.pem("CERTIFICATE REQUEST", request));
    } catch (OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }
}
