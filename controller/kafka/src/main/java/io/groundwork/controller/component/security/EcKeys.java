package io.groundwork.controller.component.security;

import io.groundwork.controller.component.security.pki.PemFile;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.util.BigIntegers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

/** Elliptic-curve keys (P-256) and their PEM form. */
final class EcKeys {
  private static final ECNamedDomainParameters CURVE =
      new ECNamedDomainParameters(
          SECObjectIdentifiers.secp256r1,
          CustomNamedCurves.getByOID(SECObjectIdentifiers.secp256r1));

  /** More than the 32 bytes of a key, so that the remainder is evenly distributed. */
  private static final int SEED_BYTES = 48;

  private EcKeys() {}

  static ECPrivateKeyParameters random() {
    BigInteger most = CURVE.getN().subtract(BigInteger.ONE);
    return key(BigIntegers.createRandomInRange(BigInteger.ONE, most, new SecureRandom()));
  }

  /** Returns the key that belongs to a purpose. Only the holder of the parent can compute it. */
  static ECPrivateKeyParameters derive(ECPrivateKeyParameters parent, String purpose) {
    BigInteger most = CURVE.getN().subtract(BigInteger.ONE);
    byte[] seed = deriveBytes(parent, purpose, SEED_BYTES);
    return key(new BigInteger(1, seed).mod(most).add(BigInteger.ONE));
  }

  /**
   * Returns secret bytes that belong to a purpose. Only the holder of the parent can compute them.
   */
  static byte[] deriveBytes(ECPrivateKeyParameters parent, String purpose, int length) {
    HKDFBytesGenerator bytes = new HKDFBytesGenerator(new SHA256Digest());
    bytes.init(
        new HKDFParameters(
            BigIntegers.asUnsignedByteArray(32, parent.getD()),
            null,
            purpose.getBytes(StandardCharsets.UTF_8)));
    byte[] derived = new byte[length];
    bytes.generateBytes(derived, 0, derived.length);
    return derived;
  }

  private static ECPrivateKeyParameters key(BigInteger number) {
    return new ECPrivateKeyParameters(number, CURVE);
  }

  static SubjectPublicKeyInfo publicKey(ECPrivateKeyParameters key) throws IOException {
    return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
        new ECPublicKeyParameters(
            new FixedPointCombMultiplier().multiply(CURVE.getG(), key.getD()), CURVE));
  }

  /** Returns the key in the form that Kafka, ZooKeeper and OpenSSL read. */
  static String pem(ECPrivateKeyParameters key) throws IOException {
    return pem("PRIVATE KEY", PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded());
  }

  static ECPrivateKeyParameters read(String pem) throws IOException {
    PrivateKeyInfo info = PrivateKeyInfo.getInstance(content(pem));
    if (PrivateKeyFactory.createKey(info) instanceof ECPrivateKeyParameters key) {
      return key;
    }
    throw new IOException("it is not an elliptic-curve key");
  }

  static String pem(String type, byte[] content) {
    return PemFile.block(type, content);
  }

  /** Returns the content of the first object in a PEM file. */
  static byte[] content(String pem) throws IOException {
    try (PemReader reader = new PemReader(new StringReader(pem))) {
      PemObject object = reader.readPemObject();
      if (object == null) {
        throw new IOException("it is not a PEM file");
      }
      return object.getContent();
    }
  }
}
