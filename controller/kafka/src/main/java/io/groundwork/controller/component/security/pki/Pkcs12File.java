package io.groundwork.controller.component.security.pki;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.ContentInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.operator.InputDecryptorProvider;
import org.bouncycastle.pkcs.PKCS12PfxPdu;
import org.bouncycastle.pkcs.PKCS12SafeBag;
import org.bouncycastle.pkcs.PKCS12SafeBagFactory;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.jspecify.annotations.Nullable;

/**
 * The one key of a PKCS #12 file, and its certificates.
 *
 * @param certificates in the order of the file
 */
public record Pkcs12File(PrivateKeyFile key, List<X509Certificate> certificates) {

  private record Content(List<PrivateKeyInfo> keys, List<byte[]> certificates) {}

  /**
   * Reads a file.
   *
   * @param password the file with the password; without it, the password is empty
   */
  public static Pkcs12File read(Path file, @Nullable Path password) throws UnusableFileException {
    ContentInfo[] parts = parts(file, PemFile.bytes(file));
    Content content =
        new PasswordFile(password)
            .open(file, word -> content(parts, PasswordFile.decryptors(word)));
    if (content.keys().size() != 1) {
      throw new UnusableFileException(
          file,
          "contains " + content.keys().size() + " keys",
          "export one key with its certificates");
    }
    List<X509Certificate> certificates = new ArrayList<>();
    for (byte[] encoded : content.certificates()) {
      certificates.addAll(Certificates.decode(file, encoded));
    }
    return new Pkcs12File(
        new PrivateKeyFile(file, content.keys().get(0)), List.copyOf(certificates));
  }

  private static ContentInfo[] parts(Path file, byte[] bytes) throws UnusableFileException {
    try {
      return new PKCS12PfxPdu(bytes).getContentInfos();
    } catch (IOException | RuntimeException e) {
      throw new UnusableFileException(
          file, "is not a PKCS #12 file", "convert a Java keystore with keytool -importkeystore");
    }
  }

  private static Content content(ContentInfo[] parts, InputDecryptorProvider decryptors)
      throws IOException, PKCSException {
    Content content = new Content(new ArrayList<>(), new ArrayList<>());
    for (ContentInfo part : parts) {
      PKCS12SafeBagFactory bags =
          part.getContentType().equals(PKCSObjectIdentifiers.encryptedData)
              ? new PKCS12SafeBagFactory(part, decryptors)
              : new PKCS12SafeBagFactory(part);
      for (PKCS12SafeBag bag : bags.getSafeBags()) {
        Object value = bag.getBagValue();
        if (value instanceof X509CertificateHolder certificate) {
          content.certificates().add(certificate.getEncoded());
        } else if (value instanceof PKCS8EncryptedPrivateKeyInfo encrypted) {
          content.keys().add(encrypted.decryptPrivateKeyInfo(decryptors));
        } else if (value instanceof PrivateKeyInfo key) {
          content.keys().add(key);
        }
      }
    }
    return content;
  }
}
