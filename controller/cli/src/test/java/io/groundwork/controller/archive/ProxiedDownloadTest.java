package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.groundwork.agent.download.ArchiveUrl;
import io.groundwork.agent.download.BasicLogin;
import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.download.DownloadRetries;
import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.download.HttpRequests;
import io.groundwork.agent.download.SystemAuthorities;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DownloadQuery;
import io.groundwork.agent.query.handler.DownloadQueries;
import io.groundwork.controller.command.Main;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Downloads from a mirror whose certificate Java does not know, directly and through a proxy. */
@Timeout(300)
class ProxiedDownloadTest {
  private static final byte[] BYTES = "an archive".getBytes(StandardCharsets.UTF_8);
  private static final String PASSWORD = "password";

  @TempDir static Path keys;
  private static HttpsServer mirror;
  private static Path bundle;

  @TempDir Path cache;
  private LoopbackProxy proxy;
  private List<Path> bundles;

  @BeforeAll
  static void startMirror() throws Exception {
    Path file = keys.resolve("mirror.p12");
    Process keytool =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-alias",
                "mirror",
                "-dname",
                "CN=mirror",
                "-ext",
                "san=dns:mirror.invalid,ip:127.0.0.1",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString())
            .start();
    assertThat(keytool.waitFor()).isZero();
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    String base64 =
        Base64.getMimeEncoder().encodeToString(store.getCertificate("mirror").getEncoded());
    Path authorities = Files.createDirectory(keys.resolve("authorities"));
    bundle =
        Files.writeString(authorities.resolve("all.pem"), pem("AAAA") + "# ours\n" + pem(base64));

    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(store, PASSWORD.toCharArray());
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(managers.getKeyManagers(), null, null);
    mirror = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    mirror.setHttpsConfigurator(new HttpsConfigurator(tls));
    mirror.createContext("/", ProxiedDownloadTest::answer);
    mirror.start();
  }

  private static String pem(String base64) {
    return "-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----\n";
  }

  /** Redirects to the query, if there is one. */
  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String location = exchange.getRequestURI().getQuery();
      if (location != null) {
        exchange.getResponseHeaders().set("Location", location);
      }
      exchange.sendResponseHeaders(location == null ? 200 : 302, BYTES.length);
      exchange.getResponseBody().write(BYTES);
    }
  }

  @AfterAll
  static void stopMirror() {
    mirror.stop(0);
  }

  @BeforeEach
  void startProxy() throws IOException {
    proxy = new LoopbackProxy("ops:p@ss", mirror.getAddress().getPort());
    bundles = List.of(keys.resolve("missing"), bundle);
  }

  @AfterEach
  void stopProxy() throws IOException {
    proxy.close();
  }

  @Test
  void theAuthoritiesOfTheSystemAndOfTheVariablesAreTrusted() throws Exception {
    assertDownloads(direct("/system"), Map.of());

    bundles = List.of();
    assertThatThrownBy(() -> assertDownloads(direct("/none"), Map.of()))
        .hasMessageContainingAll("does not trust", "SSL_CERT_FILE");
    assertDownloads(direct("/file"), Map.of("SSL_CERT_FILE", bundle.toString()));
    assertDownloads(direct("/directory"), Map.of("SSL_CERT_DIR", bundle.getParent().toString()));
  }

  @Test
  void eachTargetOfARedirectGetsItsOwnProxy() throws Exception {
    assertDownloads(
        direct("/a?https://mirror.invalid/b"),
        Map.of("https_proxy", proxy("ops:p%40ss@"), "no_proxy", "127.0.0.0/8"));

    assertThat(proxy.logins()).containsExactly("ops:p@ss mirror.invalid:443");
  }

  @Test
  void theNameInTheCertificateIsStillChecked() {
    assertThatThrownBy(() ->
            assertDownloads("https://other.invalid/a", Map.of("https_proxy", proxy("ops:p%40ss@"))))
        .hasMessageContainingAll("through the proxy 127.0.0.1:", "TLS", "other.invalid")
        .hasMessageNotContaining("ss@");
  }

  @Test
  void aWrongPasswordIsSentOnceAndNeverShown() {
    String url = "https://mirror.invalid/a";
    assertThatThrownBy(() -> assertDownloads(url, Map.of("https_proxy", proxy("ops:hunter2@"))))
        .hasMessageContaining("(https_proxy) rejected the user and password")
        .hasMessageNotContaining("hunter2");
    assertThat(proxy.logins()).hasSize(1);

    assertThatThrownBy(() -> assertDownloads(url, Map.of("https_proxy", proxy(""))))
        .hasMessageContaining("requires a login");
  }

  @Test
  void aRedirectFromHttpsToHttpIsRefused() {
    assertThatThrownBy(() -> assertDownloads(direct("/a?http://127.0.0.1:1/b"), Map.of()))
        .hasMessageContaining("a redirect to http://127.0.0.1:1/b");
  }

  @Test
  void aHostUsesItsProxyAndTrustsOnlyItsOwnAuthorities() throws Exception {
    Answer.Failure untrusted = (Answer.Failure) firstByteOnHost(List.of(otherAuthority()));
    assertThat(untrusted.reason())
        .contains("(baseline.proxy)", "the host does not trust", "update-ca-certificates");
    assertThat(((Answer.Failure) firstByteOnHost(List.of())).reason())
        .endsWith("install the package ca-certificates");

    assertThat(firstByteOnHost(bundles)).isEqualTo(new Answer.Text(""));
    assertThat(proxy.logins()).containsOnly("ops:p@ss mirror.invalid:443");
    assertThat(proxy.heads())
        .as("the proxy sees no login of the mirror")
        .noneMatch(head -> head.contains("\nAuthorization"));
  }

  @Test
  void theCommandGivesTheProxyItsLogin() throws Exception {
    Files.writeString(
        cache.resolve("hosts.yaml"),
        """
        cluster: proxied
        ssh: {password: unused, known_hosts: known, port: 1}
        components:
          jdk: {archive: "https://mirror.invalid/jdk.tar.gz", sha512: "%s"}
        hosts:
          a: {address: 127.0.0.1, roles: [jdk]}
        """
            .formatted(SampleTarball.sha512(BYTES)));
    ProcessBuilder plan =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dgroundwork.home=" + Path.of("..").toAbsolutePath(),
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "plan")
            .directory(cache.toFile())
            .redirectErrorStream(true);
    plan.environment().clear();
    plan.environment().put("https_proxy", proxy("ops:p%40ss@"));
    plan.environment().put("SSL_CERT_FILE", bundle.toString());
    plan.environment().put("XDG_CACHE_HOME", cache.toString());
    plan.environment().put("XDG_STATE_HOME", cache.toString());
    Process process = plan.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();

    assertThat(proxy.logins()).as(output).containsOnly("ops:p@ss mirror.invalid:443");
  }

  /** Returns a file with one of Java's authorities. */
  private Path otherAuthority() throws Exception {
    TrustManagerFactory java = TrustManagerFactory.getInstance("PKIX");
    java.init((KeyStore) null);
    byte[] first =
        ((X509TrustManager) java.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
    return Files.writeString(
        cache.resolve("other.pem"), pem(Base64.getMimeEncoder().encodeToString(first)));
  }

  private Answer firstByteOnHost(List<Path> authorities) {
    return new DownloadQueries(new HostDownloader(cache, authorities, new DownloadRetries(1, 1)))
        .answer(
            new DownloadQuery.FirstByte(
                new ArchiveUrl("https://mirror.invalid/a", new BasicLogin("ci", "hunter2")),
                HttpProxy.parse("baseline.proxy", proxy("ops:p%40ss@")),
                (long) BYTES.length));
  }

  private String proxy(String login) {
    return "http://" + login + "127.0.0.1:" + proxy.port();
  }

  private static String direct(String path) {
    return "https://127.0.0.1:" + mirror.getAddress().getPort() + path;
  }

  private void assertDownloads(String url, Map<String, String> variables) throws Exception {
    HttpRequests requests =
        new HttpRequests(
            new ProxyVariables(variables), new SystemAuthorities(variables, bundles, true));
    Path file =
        new DownloadCache(cache, DownloadListener.SILENT, requests, new DownloadRetries(5, 1))
            .get(new ArchiveUrl(url, null), ExpectedDigest.sha512(SampleTarball.sha512(BYTES)));
    assertThat(file).hasBinaryContent(BYTES);
  }
}
