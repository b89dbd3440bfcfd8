package io.groundwork.controller.component.security.pki;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.jspecify.annotations.Nullable;

/** An RSA or elliptic-curve key from a file: PKCS #1, SEC 1 or PKCS #8, encrypted or not. */
public final class PrivateKeyFile {
  /**
   * The type of an unencrypted PKCS #8 block, the only form that Kafka reads without a password.
   */
  public static final String PKCS8 = "PRIVATE KEY";

  private static final Map<ASN1ObjectIdentifier, String> ALGORITHMS =
      Map.of(PKCSObjectIdentifiers.rsaEncryption, "RSA", X9ObjectIdentifiers.id_ecPublicKey, "EC");
  private static final String KINDS = "use an RSA key, or one on the curve P-256, P-384 or P-521";

  private final PrivateKey key;
  private final byte[] encoded;

  /** The key's signature of one byte, which only its certificates verify. */
  private final byte[] signed;

  /**
   * @param file where the key is from, for messages
   */
  PrivateKeyFile(Path file, PrivateKeyInfo info) throws UnusableFileException {
    String algorithm = ALGORITHMS.get(info.getPrivateKeyAlgorithm().getAlgorithm());
    if (algorithm == null) {
      throw new UnusableFileException(file, "has a kind of key that Kafka cannot read", KINDS);
    }
    try {
      // Without the attributes that Windows adds.
      encoded =
          new PrivateKeyInfo(info.getPrivateKeyAlgorithm(), info.parsePrivateKey()).getEncoded();
      key = KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      Signature signature = signature();
      signature.initSign(key);
      signature.update((byte) 1);
      signed = signature.sign();
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw new UnusableFileException(
          file, "has a key that Java cannot use: " + e.getMessage(), KINDS);
    }
  }

  /**
   * Reads the one key of a PEM file.
   *
   * @param password the file with the password, in case the key is encrypted; it need not exist
   */
  public static PrivateKeyFile read(Path file, @Nullable Path password)
      throws UnusableFileException {
    List<PemFile.Block> keys =
        PemFile.read(file).blocks().stream().filter(block -> block.type().endsWith(PKCS8)).toList();
    if (keys.size() != 1) {
      throw new UnusableFileException(
          file,
          keys.isEmpty() ? "contains no key in PEM form" : "contains " + keys.size() + " keys",
          "it needs one block that begins with -----BEGIN … PRIVATE KEY-----");
    }
    Object parsed = parse(file, keys.get(0));
    PasswordFile lock = new PasswordFile(password);
    if (parsed instanceof PKCS8EncryptedPrivateKeyInfo encrypted) {
      parsed =
          lock.open(file, word -> encrypted.decryptPrivateKeyInfo(PasswordFile.decryptors(word)));
    } else if (parsed instanceof PEMEncryptedKeyPair encrypted) {
      parsed =
          lock.open(
              file, word -> encrypted.decryptKeyPair(new BcPEMDecryptorProvider(bytewise(word))));
    }
    return new PrivateKeyFile(
        file,
        parsed instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : (PrivateKeyInfo) parsed);
  }

  /** OpenSSL takes the password's bytes in UTF-8, the decryptor one byte of each character. */
  private static char[] bytewise(char[] password) {
    byte[] bytes = new String(password).getBytes(StandardCharsets.UTF_8);
    return new String(bytes, StandardCharsets.ISO_8859_1).toCharArray();
  }

  private static Object parse(Path file, PemFile.Block block) throws UnusableFileException {
    try (PEMParser parser = new PEMParser(new StringReader(block.text()))) {
      return parser.readObject();
    } catch (IOException | RuntimeException e) {
      // The parser's message may quote the key.
      throw new UnusableFileException(
          file,
          "has a block " + block.type() + " that cannot be read",
          "check it with: openssl pkey -noout -in " + file);
    }
  }

  /** Returns the key as an unencrypted PKCS #8 block. */
  public String pem() {
    return PemFile.block(PKCS8, encoded);
  }

  /** Checks whether a certificate is for this key. */
  public boolean fits(X509Certificate certificate) {
    try {
      Signature signature = signature();
      signature.initVerify(certificate.getPublicKey());
      signature.update((byte) 1);
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException e) {
      return false; // The certificate's key has another algorithm or size.
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private Signature signature() throws GeneralSecurityException {
    return Signature.getInstance(
        key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
  }
}
