package io.groundwork.agent.query.handler;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Begins a TLS connection to see which certificate a server shows, and which authorities it
 * accepts. Nothing is sent over the connection, so it does not matter whether the server can be
 * trusted.
 */
final class TlsHandshake {
  private final Map<String, String> seen = new TreeMap<>();

  static Answer answer(NodeQuery.TlsServer query) {
    return new TlsHandshake().connect(query);
  }

  private Answer connect(NodeQuery.TlsServer query) {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(query.host(), query.port()), query.timeoutMillis());
      plain.setSoTimeout(query.timeoutMillis());
      SSLContext context = SSLContext.getInstance("TLSv1.2");
      context.init(
          new KeyManager[] {new NoCertificate()}, new TrustManager[] {new AnyServer()}, null);
      try (SSLSocket socket =
          (SSLSocket)
              context.getSocketFactory().createSocket(plain, query.host(), query.port(), true)) {
        // Newer versions do not always name the authorities.
        socket.setEnabledProtocols(new String[] {"TLSv1.2"});
        socket.startHandshake();
      }
    } catch (IOException e) {
      // A server that wants a certificate ends the connection after it has shown its own.
      if (seen.isEmpty()) {
        return new Answer.Failure(ResourceErrors.describe(e), false);
      }
    } catch (GeneralSecurityException e) {
      return new Answer.Failure("this Java runtime does not support TLS 1.2: " + e, true);
    }
    return new Answer.Tree(seen);
  }

  /** Remembers the server's certificate. */
  private final class AnyServer extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
      try {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(chain[0].getEncoded());
        seen.put(NodeQuery.TlsServer.CERTIFICATE, HexFormat.of().formatHex(digest));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  /** Remembers the authorities from which the server accepts certificates; offers none. */
  private final class NoCertificate extends X509ExtendedKeyManager {
    @Override
    public @Nullable String chooseClientAlias(
        String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
      TreeSet<String> names = new TreeSet<>();
      for (Principal issuer : issuers == null ? new Principal[0] : issuers) {
        names.add(issuer.getName());
      }
      seen.put(NodeQuery.TlsServer.AUTHORITIES, String.join("; ", names));
      return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String type, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public String @Nullable [] getServerAliases(String type, Principal @Nullable [] issuers) {
      return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
        String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
      return null;
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
      return null;
    }
  }
}
