package io.groundwork.agent.query.handler;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.download.TrustStores;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.LoginQuery.ProviderTrust;
import io.groundwork.agent.query.LoginQuery.TokenRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends requests to an OAuth provider. */
public final class ProviderHttp {
  private static final int MOST_BYTES = 1 << 19;

  /** What the provider has answered. */
  public record ProviderReply(int status, String body) {}

  private ProviderHttp() {}

  /** Reads a public document. */
  public static Answer answer(LoginQuery.Document query) {
    try {
      ProviderReply reply = read(open(query.url(), query.trust(), query.timeoutMillis()));
      return reply.status() == HttpURLConnection.HTTP_OK
          ? new Answer.Text(reply.body())
          : new Answer.Failure(query.url() + " answers with HTTP " + reply.status(), false);
    } catch (IOException e) {
      return new Answer.Failure(query.url() + ": " + describe(e), false);
    }
  }

  /** Asks for a token with the credentials of a client. */
  public static ProviderReply requestToken(TokenRequest request, int millis) throws IOException {
    HttpURLConnection connection = open(request.endpoint(), request.trust(), millis);
    String login = encoded(request.id()) + ":" + encoded(request.secret());
    String scope = request.scope() == null ? "" : "&scope=" + encoded(request.scope());
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty(
        "Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    connection.setRequestProperty("Content-Type", "application/x-www-form-urlencoded");
    connection.setDoOutput(true);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(("grant_type=client_credentials" + scope).getBytes(UTF_8));
    }
    return read(connection);
  }

  /** Describes a failed connection, with the setting that helps if there is one. */
  public static String describe(IOException e) {
    String message = String.valueOf(e.getMessage());
    if (e instanceof UnknownHostException) {
      return "the name cannot be resolved";
    }
    return message.contains("PKIX path building") || message.contains("trustAnchors")
        ? "its certificate is from a CA that is not trusted (see security.oauth.authority)"
        : message;
  }

  /** Returns sockets that trust these certificates, given as PEM, and no others. */
  public static SSLSocketFactory trusting(String certificates) throws IOException {
    try {
      InputStream text = new ByteArrayInputStream(certificates.getBytes(UTF_8));
      return TrustStores.sockets(
          TrustStores.of(CertificateFactory.getInstance("X.509").generateCertificates(text)));
    } catch (GeneralSecurityException e) {
      throw new IOException("the CA certificate cannot be used: " + e.getMessage(), e);
    }
  }

  private static SSLSocketFactory sockets(ProviderTrust trust) throws IOException {
    if (trust.authority() != null) {
      return trusting(trust.authority());
    }
    Path list = listOfJdk(trust.javaHome());
    try {
      return list == null
          ? HttpsURLConnection.getDefaultSSLSocketFactory()
          : TrustStores.sockets(KeyStore.getInstance(list.toFile(), "changeit".toCharArray()));
    } catch (GeneralSecurityException e) {
      throw new IOException(list + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static @Nullable Path listOfJdk(@Nullable String home) {
    if (home == null) {
      return null;
    }
    Path list = Path.of(home, "lib/security/cacerts");
    Path ofJava8 = Path.of(home, "jre/lib/security/cacerts");
    return Files.isRegularFile(list) ? list : Files.isRegularFile(ofJava8) ? ofJava8 : null;
  }

  private static HttpURLConnection open(String url, ProviderTrust trust, int millis)
      throws IOException {
    HttpURLConnection connection;
    try {
      if (!(URI.create(url).toURL().openConnection() instanceof HttpURLConnection http)) {
        throw new IOException("it is not an http or https address");
      }
      connection = http;
    } catch (IllegalArgumentException e) {
      throw new IOException("it is not a valid address", e);
    }
    if (connection instanceof HttpsURLConnection encrypted) {
      encrypted.setSSLSocketFactory(sockets(trust));
    }
    connection.setConnectTimeout(Math.max(1, millis / 2));
    connection.setReadTimeout(Math.max(1, millis / 2));
    connection.setRequestProperty("Accept", "application/json");
    return connection;
  }

  private static ProviderReply read(HttpURLConnection connection) throws IOException {
    try {
      int status = connection.getResponseCode();
      boolean isError = status >= HttpURLConnection.HTTP_BAD_REQUEST;
      try (InputStream in = isError ? connection.getErrorStream() : connection.getInputStream()) {
        return new ProviderReply(
            status, in == null ? "" : new String(in.readNBytes(MOST_BYTES), UTF_8));
      }
    } finally {
      connection.disconnect();
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }
}
