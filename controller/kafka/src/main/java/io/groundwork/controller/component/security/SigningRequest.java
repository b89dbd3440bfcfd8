package io.groundwork.controller.component.security;

import io.groundwork.inventory.Host;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcRSAContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequestBuilder;
import org.bouncycastle.pkcs.bc.BcPKCS10CertificationRequestBuilder;

/** Creates keys, and the requests with which another authority issues their certificates. */
public final class SigningRequest {
  private static final int RSA_BITS = 3072;

  private SigningRequest() {}

  /** The kinds of keys. The constants are spelled as users type them. */
  public enum KeyKind {
    ec,
    rsa;

    /** Returns the kind of an unencrypted PKCS #8 key in PEM form. */
    public static KeyKind of(String key) throws IOException {
      return parse(key) instanceof ECPrivateKeyParameters ? ec : rsa;
    }

    /** Returns a new key of this kind in that form. */
    public String newKey() throws IOException {
      if (this == ec) {
        return EcKeys.pem(EcKeys.random());
      }
      try {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(RSA_BITS);
        return EcKeys.pem("PRIVATE KEY", generator.generateKeyPair().getPrivate().getEncoded());
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /**
   * Returns the request of a host as PEM, for all names under which clients connect to it.
   *
   * @param key an unencrypted PKCS #8 key as PEM
   * @param names further names of the host
   */
  public static String of(Host host, String key, List<String> names) throws IOException {
    AsymmetricKeyParameter own = parse(key);
    Set<String> addresses = new LinkedHashSet<>(List.of(host.address(), host.name()));
    addresses.addAll(names);
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    extensions.addExtension(
        Extension.subjectAlternativeName,
        false,
        new GeneralNames(
            addresses.stream().map(CertificateAuthority::address).toArray(GeneralName[]::new)));
    PKCS10CertificationRequestBuilder builder =
        new BcPKCS10CertificationRequestBuilder(
            CertificateAuthority.name(host.name(), ""), publicKey(own));
    builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
    try {
      return EcKeys.pem("CERTIFICATE REQUEST", builder.build(signer(own)).getEncoded());
    } catch (OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static AsymmetricKeyParameter parse(String key) throws IOException {
    return PrivateKeyFactory.createKey(EcKeys.content(key));
  }

  private static AsymmetricKeyParameter publicKey(AsymmetricKeyParameter key) {
    if (key instanceof ECPrivateKeyParameters ec) {
      return new ECPublicKeyParameters(
          ec.getParameters().getG().multiply(ec.getD()), ec.getParameters());
    }
    RSAPrivateCrtKeyParameters rsa = (RSAPrivateCrtKeyParameters) key;
    return new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
  }

  private static ContentSigner signer(AsymmetricKeyParameter key) throws OperatorCreationException {
    return key instanceof ECPrivateKeyParameters ec
        ? CertificateSigner.signer(ec)
        : new BcRSAContentSignerBuilder(
                new AlgorithmIdentifier(
                    PKCSObjectIdentifiers.sha256WithRSAEncryption, DERNull.INSTANCE),
                new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256, DERNull.INSTANCE))
            .build(key);
  }
}
