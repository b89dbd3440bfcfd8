package io.groundwork.controller.component.security;

import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;

/** Signs certificates and requests, always with the same result for the same content. */
final class CertificateSigner {
  private static final AlgorithmIdentifier ECDSA =
      new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
  private static final AlgorithmIdentifier SHA256 =
      new AlgorithmIdentifier(new ASN1ObjectIdentifier("2.16.840.1.101.3.4.2.1"));

  private CertificateSigner() {}

  static X509CertificateHolder sign(X509v3CertificateBuilder builder, ECPrivateKeyParameters key) {
    try {
      return builder.build(signer(key));
    } catch (OperatorCreationException e) {
      throw new IllegalStateException(e);
    }
  }

  static ContentSigner signer(ECPrivateKeyParameters key) throws OperatorCreationException {
    return new SignerBuilder().build(key);
  }

  /** Signs without random numbers (RFC 6979), so that equal content gets equal signatures. */
  private static final class SignerBuilder extends BcContentSignerBuilder {
    SignerBuilder() {
      super(ECDSA, SHA256);
    }

    @Override
    protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
      return new DSADigestSigner(
          new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
    }
  }
}
