package io.groundwork.agent.resource.files;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;

/** Reads the keys and certificates that Groundwork issues. */
public final class PemText {
  private static final String KEY_START = "-----BEGIN PRIVATE KEY-----";
  private static final String KEY_END = "-----END PRIVATE KEY-----";

  private PemText() {}

  /**
   * Checks whether all certificates in a text name an authority of Groundwork as their issuer. With
   * a key, only its own certificate counts: the chain may end at a company's authority.
   */
  public static boolean isIssuedByGroundwork(String text) {
    try {
      return Arrays.stream(certificates(text))
          .limit(text.contains(KEY_END) ? 1 : Long.MAX_VALUE)
          .map(each -> ((X509Certificate) each).getIssuerX500Principal().getName())
          .allMatch(issuer -> issuer.matches("CN=.+ authority [0-9a-f]{8}"));
    } catch (GeneralSecurityException notCertificates) {
      return false;
    }
  }

  /** Returns the EC key in a text. */
  public static PrivateKey privateKey(String pem) throws GeneralSecurityException {
    int start = pem.indexOf(KEY_START);
    int end = pem.indexOf(KEY_END);
    if (start < 0 || end < start) {
      throw new GeneralSecurityException("it has no private key");
    }
    byte[] key = Base64.getMimeDecoder().decode(pem.substring(start + KEY_START.length(), end));
    return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
  }

  /** Returns the certificates in a text; if it has a key, those that follow the key. */
  public static Certificate[] certificates(String pem) throws GeneralSecurityException {
    int end = pem.indexOf(KEY_END);
    String rest = end < 0 ? pem : pem.substring(end + KEY_END.length());
    byte[] bytes = rest.strip().getBytes(StandardCharsets.US_ASCII);
    Certificate[] all =
        CertificateFactory.getInstance("X.509")
            .generateCertificates(new ByteArrayInputStream(bytes))
            .toArray(new Certificate[0]);
    if (all.length == 0) {
      throw new GeneralSecurityException("it has no certificate");
    }
    return all;
  }
}
