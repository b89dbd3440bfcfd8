package io.groundwork.agent.query.handler;

import io.groundwork.agent.download.TrustStores;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.resource.files.PemText;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Encrypts connections to ZooKeeper members, with the certificate of this host. */
final class EnsembleSocket {
  private static final char[] NO_PASSWORD = {};

  /** The store never leaves the memory. Java would stretch its empty password 10,000 times. */
  private static final KeyStore.PasswordProtection IN_MEMORY =
      new KeyStore.PasswordProtection(
          NO_PASSWORD, "PBEWithHmacSHA256AndAES_256", new PBEParameterSpec(new byte[16], 1));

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
      KeyStore store =
          TrustStores.of(List.of(PemText.certificates(read(identity.authorityPath()))));
      store.setEntry(
          "host",
          new KeyStore.PrivateKeyEntry(PemText.privateKey(own), PemText.certificates(own)),
          IN_MEMORY);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, NO_PASSWORD);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), new TrustManager[] {TrustStores.manager(store)}, null);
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
}
