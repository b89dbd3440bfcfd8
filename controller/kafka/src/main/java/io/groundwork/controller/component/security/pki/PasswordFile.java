package io.groundwork.controller.component.security.pki;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PBES2Parameters;
import org.bouncycastle.asn1.pkcs.PBKDF2Params;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.crypto.BufferedBlockCipher;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.PBEParametersGenerator;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.io.CipherInputStream;
import org.bouncycastle.crypto.util.CipherFactory;
import org.bouncycastle.crypto.util.DigestFactory;
import org.bouncycastle.operator.DefaultSecretKeySizeProvider;
import org.bouncycastle.operator.InputDecryptor;
import org.bouncycastle.operator.InputDecryptorProvider;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.bc.BcPKCS12PBEInputDecryptorProviderBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Opens an encrypted key or a PKCS #12 file with the password in another file. It uses no provider
 * of Java's cryptography: the built-in one refuses passwords beyond ASCII, and some JDKs refuse
 * Bouncy Castle's from an unsigned jar.
 *
 * @param path the file whose first line is the password; if there is none, the password is empty
 */
record PasswordFile(@Nullable Path path) {
  private static final Map<ASN1ObjectIdentifier, Supplier<Digest>> DIGESTS =
      Map.of(
          PKCSObjectIdentifiers.id_hmacWithSHA1, DigestFactory::createSHA1,
          PKCSObjectIdentifiers.id_hmacWithSHA224, DigestFactory::createSHA224,
          PKCSObjectIdentifiers.id_hmacWithSHA256, DigestFactory::createSHA256,
          PKCSObjectIdentifiers.id_hmacWithSHA384, DigestFactory::createSHA384,
          PKCSObjectIdentifiers.id_hmacWithSHA512, DigestFactory::createSHA512);

  /** Reads encrypted content. */
  interface Decryption<T> {
    T with(char[] password) throws IOException, PKCSException;
  }

  /** Returns what an encrypted file contains. */
  <T> T open(Path file, Decryption<T> decryption) throws UnusableFileException {
    String password = read();
    // Programs encode an empty password with or without the zero that ends a text.
    for (String each : password.isEmpty() ? List.of("\0", "") : List.of(password)) {
      try {
        return decryption.with(each.toCharArray());
      } catch (IOException | PKCSException | RuntimeException e) {
        // A wrong password yields random bytes, on which the parser fails in many ways.
        if (e.getCause() instanceof OperatorCreationException unsupported) {
          throw new UnusableFileException(
              file,
              "is encrypted with an unsupported algorithm, " + unsupported.getMessage(),
              "export it again with AES-256 and PBKDF2, OpenSSL's default");
        }
      }
    }
    if (path == null || !Files.exists(path)) {
      throw new UnusableFileException(
          file,
          "is encrypted",
          path == null ? "decrypt it with openssl" : "put its password into " + path);
    }
    throw new UnusableFileException(
        file,
        "cannot be opened with the password in " + path.getFileName(),
        "correct the password: it is the file's first line");
  }

  private String read() throws UnusableFileException {
    if (path == null || !Files.exists(path)) {
      return "";
    }
    return PemFile.text(path, PemFile.bytes(path)).lines().findFirst().orElse("");
  }

  /** Returns what decrypts PBES2 with PBKDF2, and the older schemes of PKCS #12. */
  static InputDecryptorProvider decryptors(char[] password) {
    return algorithm -> {
      if (algorithm.getAlgorithm().on(PKCSObjectIdentifiers.pkcs_12PbeIds)) {
        return new BcPKCS12PBEInputDecryptorProviderBuilder().build(password).get(algorithm);
      }
      require(
          algorithm.getAlgorithm().equals(PKCSObjectIdentifiers.id_PBES2),
          algorithm.getAlgorithm());
      return new Pbes2(
          algorithm, cipher(PBES2Parameters.getInstance(algorithm.getParameters()), password));
    };
  }

  private static BufferedBlockCipher cipher(PBES2Parameters scheme, char[] password)
      throws OperatorCreationException {
    ASN1ObjectIdentifier function = scheme.getKeyDerivationFunc().getAlgorithm();
    require(function.equals(PKCSObjectIdentifiers.id_PBKDF2), function);
    PBKDF2Params derivation =
        PBKDF2Params.getInstance(scheme.getKeyDerivationFunc().getParameters());
    Supplier<Digest> digest = DIGESTS.get(derivation.getPrf().getAlgorithm());
    if (digest == null) {
      throw new OperatorCreationException(derivation.getPrf().getAlgorithm().getId());
    }
    AlgorithmIdentifier encryption =
        AlgorithmIdentifier.getInstance(scheme.getEncryptionScheme().toASN1Primitive());
    int bits = DefaultSecretKeySizeProvider.INSTANCE.getKeySize(encryption);
    require(bits > 0, encryption.getAlgorithm());
    PKCS5S2ParametersGenerator key = new PKCS5S2ParametersGenerator(digest.get());
    key.init(
        PBEParametersGenerator.PKCS5PasswordToUTF8Bytes(password),
        derivation.getSalt(),
        derivation.getIterationCount().intValueExact());
    try {
      return (BufferedBlockCipher)
          CipherFactory.createContentCipher(false, key.generateDerivedParameters(bits), encryption);
    } catch (IllegalArgumentException | ClassCastException e) {
      throw new OperatorCreationException(encryption.getAlgorithm().getId(), e);
    }
  }

  private static void require(boolean isSupported, ASN1ObjectIdentifier algorithm)
      throws OperatorCreationException {
    if (!isSupported) {
      throw new OperatorCreationException(algorithm.getId());
    }
  }

  private record Pbes2(AlgorithmIdentifier algorithm, BufferedBlockCipher cipher)
      implements InputDecryptor {
    @Override
    public AlgorithmIdentifier getAlgorithmIdentifier() {
      return algorithm;
    }

    @Override
    public InputStream getInputStream(InputStream encrypted) {
      return new CipherInputStream(encrypted, cipher);
    }
  }
}
