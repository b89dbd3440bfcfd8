package io.groundwork.agent.query.handler;

import io.groundwork.agent.query.EnsembleIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** Encrypts connections to ZooKeeper members, with the certificate of this host. */
final class EnsembleSocket {
  private static final String KEY_START = "-----BEGIN PRIVATE KEY-----";
  private static final String KEY_END = "-----END PRIVATE KEY-----";
  private static final char[] NO_PASSWORD = {};

  private EnsembleSocket() {}

  /**
   * Encrypts a connection.
   *
   * @param host the name or address that the member must prove
   * @throws IOException if either side does not accept the other's certificate
   */
  static SSLSocket encrypt(Socket connected, String host, int port, EnsembleIdentity identity)
      throws IOException {
    SSLSocket socket =
        (SSLSocket) context(identity).getSocketFactory().createSocket(connected, host, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  static SSLContext context(EnsembleIdentity identity) throws IOException {
    try {
      String own = read(identity.keyPath());
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(
          "host",
          privateKey(own),
          NO_PASSWORD,
          certificates(own.substring(own.indexOf(KEY_END) + KEY_END.length())));
      Certificate[] authorities = certificates(read(identity.authorityPath()));
      for (int i = 0; i < authorities.length; i++) {
        store.setCertificateEntry("authority" + i, authorities[i]);
      }
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, NO_PASSWORD);
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          "the certificate in " + identity.keyPath() + " cannot be used: " + e.getMessage(), e);
    }
  }

  private static String read(String path) throws IOException {
    try {
      return Files.readString(Path.of(path), StandardCharsets.US_ASCII);
    } catch (NoSuchFileException e) {
      throw new IOException(path + " does not exist on this host", e);
    }
  }

  private static PrivateKey privateKey(String pem) throws GeneralSecurityException {
    int start = pem.indexOf(KEY_START);
    int end = pem.indexOf(KEY_END);
    if (start < 0 || end < start) {
      throw new GeneralSecurityException("it has no private key");
    }
    byte[] key = Base64.getMimeDecoder().decode(pem.substring(start + KEY_START.length(), end));
    return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key));
  }

  private static Certificate[] certificates(String pem) throws GeneralSecurityException {
    byte[] bytes = pem.strip().getBytes(StandardCharsets.US_ASCII);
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
