package io.groundwork.probe.connect;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of one query to a worker, and repeats them while its cluster rebalances or the
 * leader is gone. It uses {@link HttpURLConnection}, because the node's runtime lacks the module of
 * the newer client.
 */
final class RestClient {
  private static final int PAUSE_MILLIS = 250;
  private static final int MOST_BYTES = 32 << 20;

  private final RestEndpoint worker;
  private final QueryDeadline deadline;
  private final @Nullable SSLSocketFactory encryption;

  RestClient(RestEndpoint worker, QueryDeadline deadline) throws UnansweredException {
    this.worker = worker;
    this.deadline = deadline;
    this.encryption =
        worker.certificate() == null ? null : context(worker.certificate()).getSocketFactory();
  }

  /** The status of a response, and its body. */
  record Response(int status, JsonValue body) {
    boolean isSuccess() {
      return status / 100 == 2;
    }

    boolean isNotFound() {
      return status == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /** Returns the worker's explanation on one line. It may quote settings, so they are masked. */
    String message() {
      return oneLine(body.get("message").textOr("HTTP status " + status));
    }

    /** Connect also answers with 409 when it refuses to create a connector twice. */
    boolean isDuplicate() {
      return status == HttpURLConnection.HTTP_CONFLICT && message().endsWith("already exists");
    }

    private boolean isTransient() {
      return switch (status) {
        case HttpURLConnection.HTTP_CONFLICT -> !isDuplicate();
        case HttpURLConnection.HTTP_INTERNAL_ERROR -> message().contains("forward REST request");
        default -> false;
      };
    }
  }

  /** Masks the secrets in a text of a worker, and joins its lines. */
  static String oneLine(String text) {
    return SecretWords.mask(text).strip().replaceAll("\\s+", " ");
  }

  /** Encodes a name as an element of a path. */
  static String element(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Returns the body of a page. */
  JsonValue get(String path) throws UnansweredException, InterruptedException {
    return require(send("GET", path, null));
  }

  /** Returns the body of a successful response. */
  JsonValue require(Response response) throws UnansweredException {
    if (!response.isSuccess()) {
      throw failure(response.message(), response.status() == HttpURLConnection.HTTP_BAD_REQUEST);
    }
    return response.body();
  }

  /** Returns the first response that is not transient. */
  Response send(String method, String path, @Nullable Map<String, ?> body)
      throws UnansweredException, InterruptedException {
    String delay = "";
    while (true) {
      Response response;
      try {
        response = exchange(method, path, body);
      } catch (SocketTimeoutException e) {
        throw failure("no answer within " + deadline.totalMillis() + " ms" + delay, false);
      } catch (ConnectException e) {
        throw failure(
            SystemError.of(e) == SystemError.REFUSED
                ? "connection refused, no process is listening"
                : String.valueOf(e.getMessage()),
            false);
      } catch (IOException e) {
        throw failure(e.getMessage() == null ? e.toString() : e.getMessage(), false);
      }
      if (!response.isTransient()) {
        return response;
      }
      delay = "; before that: " + response.message();
      if (deadline.remainingMillis() <= PAUSE_MILLIS) {
        throw failure(response.message(), false);
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  UnansweredException failure(String why, boolean isPermanent) {
    return new UnansweredException(worker.address() + ": " + why, isPermanent);
  }

  private Response exchange(String method, String path, @Nullable Map<String, ?> body)
      throws IOException {
    URI uri = URI.create((encryption == null ? "http://" : "https://") + worker.address() + path);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    try {
      if (connection instanceof HttpsURLConnection encrypted) {
        encrypted.setSSLSocketFactory(encryption);
      }
      connection.setRequestMethod(method);
      connection.setInstanceFollowRedirects(false);
      connection.setConnectTimeout(deadline.remainingMillis());
      connection.setReadTimeout(deadline.remainingMillis());
      connection.setRequestProperty("Accept", "application/json");
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setRequestProperty("Connection", "close");
      if (body != null) {
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
          out.write(JsonValue.write(body));
        }
      }
      return read(connection);
    } finally {
      connection.disconnect();
    }
  }

  private static Response read(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    boolean isError = status >= HttpURLConnection.HTTP_BAD_REQUEST;
    byte[] body;
    try (InputStream in = isError ? connection.getErrorStream() : connection.getInputStream()) {
      body = in == null ? new byte[0] : in.readNBytes(MOST_BYTES);
    }
    try {
      return new Response(status, JsonValue.parse(body));
    } catch (IOException e) {
      if (isError) {
        // Until a worker has started, its web server answers with pages of its own.
        return new Response(status, JsonValue.NONE);
      }
      // The parser's message quotes the document, which may hold passwords.
      throw new IOException("the answer is not JSON; is this the port of a worker?");
    }
  }

  /** Lets Kafka's client read the files, because it knows all types of keys in PEM. */
  static SSLContext context(RestEndpoint.Certificate certificate) throws UnansweredException {
    Map<String, String> settings =
        Map.of(
            "ssl.keystore.type",
            "PEM",
            "ssl.keystore.location",
            certificate.keyPath(),
            "ssl.truststore.type",
            "PEM",
            "ssl.truststore.location",
            certificate.authorityPath());
    try (DefaultSslEngineFactory factory = new DefaultSslEngineFactory()) {
      factory.configure(new ConfigDef().withClientSslSupport().parse(settings));
      return factory.sslContext();
    } catch (KafkaException e) {
      throw new UnansweredException(
          "the certificate in "
              + certificate.keyPath()
              + " cannot be used: "
              + ClientErrors.describe(e),
          false);
    }
  }
}
