package io.groundwork.controller.lab;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.groundwork.controller.fixture.HostsYaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Debian's docker-registry with one image. It runs on this machine, in the network of a lab. */
public final class LabRegistry implements AutoCloseable {
  public static final String USER = "robot";
  public static final String PASSWORD = "pull-4711-secret";

  /** The image without its registry. Its container sleeps. */
  public static final String IMAGE = "lab/sleeper:1";

  private static final Pattern LISTENING = Pattern.compile("listening on ([0-9.]+:\\d+)");

  private static final String PREPARE =
      """
      apt-get -qq download docker-registry || { apt-get -qq update; apt-get -qq download docker-registry; }
      dpkg -x docker-registry_*.deb .
      new='openssl req -x509 -newkey rsa:2048 -nodes -days 2'
      $new -subj /CN=authority -keyout ca.key -out ca.crt
      $new -subj /CN=registry -keyout tls.key -out tls.crt -CA ca.crt -CAkey ca.key \
        -addext subjectAltName=IP:$address -addext basicConstraints=CA:FALSE
      openssl pkcs12 -export -in tls.crt -inkey tls.key -out tls.p12 -passout pass:$password
      echo $user:$(perl -e 'print crypt(shift, q($2y$04$abcdefghijklmnopqrstuu))' $password) >users
      part() { basenc -w0 --base64url | tr -d =; }
      token=$(printf '{"alg":"RS256","x5c":["%s"]}' $(openssl x509 -in tls.crt -outform der | base64 -w0) | part)
      token+=.$(printf '{"iss":"lab","aud":"lab","exp":%s,"access":[%s]}' $(date -d tomorrow +%s) \
        '{"type":"repository","name":"lab/sleeper","actions":["pull","push"]}' | part)
      printf %s $token.$(printf %s $token | openssl dgst -sha256 -sign tls.key | part) >token
      printf '{"token":"%s"}' $(cat token) >token.json
      """;

  private static final String PUSH =
      """
      send() { curl -fsS --noproxy '*' --cacert ca.crt $login "$@"; }
      digest() { echo sha256:$(sha256sum <$1 | cut -c-64); }
      blob() {
        place=$(send -X POST -w '%header{location}' $url/v2/lab/sleeper/blobs/uploads/)
        send -T $1 "$place&digest=$(digest $1)"
        printf '{"mediaType":"application/vnd.oci.image.%s","digest":"%s","size":%s}' $2 $(digest $1) $(stat -c %s $1)
      }
      tar -chf layer /bin/sleep $(ldd /bin/sleep | grep -o '/lib[^ ]*')
      printf '{"architecture":"%s","os":"linux","config":%s,"rootfs":{"type":"layers","diff_ids":["%s"]}}' \
        $(dpkg --print-architecture) '{"Entrypoint":["/bin/sleep","infinity"]}' $(digest layer) >config
      type=application/vnd.oci.image.manifest.v1+json
      printf '{"schemaVersion":2,"mediaType":"%s","config":%s,"layers":[%s]}' \
        $type $(blob config config.v1+json) $(blob layer layer.v1.tar) >manifest
      send -T manifest -H Content-Type:$type $url/v2/lab/sleeper/manifests/1
      """;

  /** What a client needs. */
  public enum Access {
    /** Nothing: the registry speaks plain HTTP. */
    OPEN,
    /** The CA, and the password in each request. */
    PASSWORD,
    /** The CA, and a token that a second server issues for the password, as at Docker Hub. */
    TOKEN
  }

  private final Path files = Files.createTempDirectory("lab-registry");
  private final HttpsServer tokens = HttpsServer.create();
  private final String address;
  private final Access access;
  private RunningCommand process;

  private LabRegistry(String address, Access access) throws IOException {
    this.address = address;
    this.access = access;
  }

  /** Starts a registry for the hosts of a lab that is up. */
  public static LabRegistry start(Lab lab, Access access) throws Exception {
    return start(gateway(lab), access);
  }

  static LabRegistry start(String address, Access access) throws Exception {
    LabRegistry registry = new LabRegistry(address, access);
    try {
      registry.serve();
      return registry;
    } catch (Exception | AssertionError e) {
      registry.close();
      throw e;
    }
  }

  /** Returns the address at which the hosts of a lab reach this machine. */
  public static String gateway(Lab lab) {
    return lab.on("node1", "echo ${SSH_CLIENT%% *}").expectExit(0).text();
  }

  private void serve() throws IOException, GeneralSecurityException, InterruptedException {
    bash(PREPARE);
    issueTokens();
    Files.writeString(files.resolve("config.yaml"), configuration());
    String start = "cd $0 && exec usr/bin/docker-registry serve config.yaml 2>&1";
    process = RunningCommand.start(Map.of(), List.of("bash", "-c", start, files.toString()));
    process.awaitOutput(LISTENING);
    String login = access == Access.TOKEN ? "--oauth2-bearer $(cat token)" : "-u $user:$password";
    bash("url=" + url() + " login=\"" + login + "\"\n" + PUSH);
  }

  private void bash(String script) {
    LoopDisks.here(
        "cd $0; address=%s user=%s password=%s; %s".formatted(address, USER, PASSWORD, script),
        files);
  }

  private String configuration() {
    String common =
        "version: 0.1\nstorage: {filesystem: {rootdirectory: data}}\nhttp:\n  addr: "
            + address
            + ":0\n";
    String tls = "  tls: {certificate: tls.crt, key: tls.key}\n";
    return switch (access) {
      case OPEN -> common;
      case PASSWORD -> common + tls + "auth: {htpasswd: {realm: lab, path: users}}";
      case TOKEN ->
          common
              + tls
              + "auth: {token: {realm: 'https://%s:%d/', service: lab, issuer: lab, rootcertbundle: ca.crt}}"
                  .formatted(address, tokens.getAddress().getPort());
    };
  }

  private void issueTokens() throws IOException, GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    char[] secret = PASSWORD.toCharArray();
    keys.init(KeyStore.getInstance(files.resolve("tls.p12").toFile(), secret), secret);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    tokens.setHttpsConfigurator(new HttpsConfigurator(tls));
    tokens.bind(new InetSocketAddress(InetAddress.getByName(address), 0), 0);
    tokens
        .createContext(
            "/",
            exchange -> {
              exchange.sendResponseHeaders(200, 0);
              Files.copy(files.resolve("token.json"), exchange.getResponseBody());
              exchange.close();
            })
        .setAuthenticator(
            new BasicAuthenticator("lab") {
              @Override
              public boolean checkCredentials(String user, String password) {
                return user.equals(USER) && password.equals(PASSWORD);
              }
            });
    tokens.start();
  }

  /** Returns ADDRESS:PORT. */
  public String name() {
    return LISTENING.matcher(log()).results().toList().get(0).group(1);
  }

  public String url() {
    return (access == Access.OPEN ? "http://" : "https://") + name();
  }

  public String image() {
    return name() + "/" + IMAGE;
  }

  public Path authority() {
    return files.resolve("ca.crt");
  }

  public String log() {
    return process.outputSoFar();
  }

  /** Adds the registry to {@code kubeadm.registries}. */
  public void addTo(HostsYaml inventory) {
    inventory.set(
        "/components/kubeadm/registries/" + name(),
        access == Access.OPEN
            ? "{mirror: '" + url() + "'}"
            : "{authority: %s, user: %s, password: %s}".formatted(authority(), USER, PASSWORD));
  }

  @Override
  public void close() {
    tokens.stop(0);
    if (process != null) {
      process.kill();
      process.await(Duration.ofMinutes(1));
    }
    LoopDisks.here("rm -r $0", files);
  }
}
