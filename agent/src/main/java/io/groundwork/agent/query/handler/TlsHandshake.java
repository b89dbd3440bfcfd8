package io.groundwork.agent.query.handler;

import io.groundwork.agent.download.SystemAuthorities;
import io.groundwork.agent.download.TrustStores;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Begins a TLS connection to see which certificate a server shows, and which authorities it
 * accepts, or whether a client accepts the server. Nothing is sent over the connection.
 */
final class TlsHandshake {
  private @Nullable String digest;
  private String chainDigest = "";
  private String authorities = "";

  /** Decides whether the server is accepted; null if every one is. */
  private final @Nullable X509ExtendedTrustManager client;

  private Instant firstExpiry = Instant.MAX;

  private TlsHandshake(@Nullable X509ExtendedTrustManager client) {
    this.client = client;
  }

  static Answer answer(NodeQuery.TlsServer query) {
    return new TlsHandshake(null).connect(query, query.host());
  }

  static Answer answer(NodeQuery.TlsClient query) {
    TlsHandshake handshake;
    try {
      handshake = new TlsHandshake(trusting(Path.of(query.trusted())));
    } catch (IOException | GeneralSecurityException e) {
      return new Answer.Failure(query.trusted() + " cannot be read: " + e, true);
    }
    NodeQuery.TlsServer server =
        new NodeQuery.TlsServer(query.host(), query.port(), query.timeoutMillis());
    Answer answer = handshake.connect(server, query.name());
    return answer instanceof HostAnswer.Certificate
        ? new Answer.Text(handshake.firstExpiry.toString())
        : answer;
  }

  private static X509ExtendedTrustManager trusting(Path file)
      throws IOException, GeneralSecurityException {
    List<Certificate> authorities =
        SystemAuthorities.parse(Files.readString(file, StandardCharsets.ISO_8859_1));
    if (authorities.isEmpty()) {
      throw new IOException("it contains no certificate");
    }
    return TrustStores.manager(TrustStores.of(authorities));
  }

  private Answer connect(NodeQuery.TlsServer query, String name) {
    try (Socket plain = new Socket()) {
      plain.connect(new InetSocketAddress(query.host(), query.port()), query.timeoutMillis());
      plain.setSoTimeout(query.timeoutMillis());
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {new NoCertificate()}, new TrustManager[] {new ServerRecorder()}, null);
      try (SSLSocket socket =
          (SSLSocket) context.getSocketFactory().createSocket(plain, name, query.port(), true)) {
        SSLParameters parameters = socket.getSSLParameters();
        if (client == null) {
          // Newer versions do not always name the authorities.
          parameters.setProtocols(new String[] {"TLSv1.2"});
        } else {
          parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
      }
    } catch (IOException e) {
      // A server that wants a certificate ends the connection after it has shown its own.
      if (digest == null) {
        return e.getCause() instanceof CertificateException refusal
            ? new Answer.Failure(
                String.valueOf(refusal.getMessage()).replaceAll("sun\\.security\\.\\S+: ", ""),
                true)
            : new Answer.Failure(ResourceErrors.describe(e), false);
      }
    } catch (GeneralSecurityException e) {
      return new Answer.Failure("this Java runtime does not support TLS 1.2: " + e, true);
    }
    return new HostAnswer.Certificate(Objects.requireNonNull(digest), chainDigest, authorities);
  }

  /** Remembers the server's certificates, unless the client refuses them. */
  private final class ServerRecorder extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
      try {
        byte[] own = MessageDigest.getInstance("SHA-256").digest(chain[0].getEncoded());
        digest = HexFormat.of().formatHex(own);
        MessageDigest all = MessageDigest.getInstance("SHA-256");
        for (X509Certificate each : chain) {
          all.update(each.getEncoded());
          Instant end = each.getNotAfter().toInstant();
          firstExpiry = end.isBefore(firstExpiry) ? end : firstExpiry;
        }
        chainDigest = HexFormat.of().formatHex(all.digest());
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      if (client != null) {
        client.checkServerTrusted(chain, type, socket);
      }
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
      if (client != null) {
        return null; // With TLS 1.3 the request precedes the certificate, so it proves nothing.
      }
      TreeSet<String> names = new TreeSet<>();
      for (Principal issuer : issuers == null ? new Principal[0] : issuers) {
        names.add(issuer.getName());
      }
      authorities = String.join("; ", names);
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
