package io.groundwork.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RefusedSubjectsTest {
  private static final X500Principal OLD = new X500Principal("CN=node2,OU=groundwork-hosts");
  private static final String RULES =
      "RULE:^CN=[^,]*,OU=groundwork-hosts$/groundwork/,RULE:^CN=([^,]*)$/$1/,DEFAULT";

  private Path file;

  @BeforeEach
  void writeEmptyList(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("refused-keys.txt"), "# a comment\n");
  }

  private Map<String, String> properties() {
    return Map.of(RefusedSubjects.PATH, file.toString(), "ssl.principal.mapping.rules", RULES);
  }

  /** Returns the user of a request, as a controller reads it from a broker. */
  private String user(String subject) {
    MemberPrincipalBuilder builder = new MemberPrincipalBuilder();
    builder.configure(properties());
    SSLSession session =
        (SSLSession)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SSLSession.class},
                (_, _, _) -> new X500Principal(subject));
    var context = new SslAuthenticationContext(session, InetAddress.getLoopbackAddress(), "MTLS");
    return builder.deserialize(builder.serialize(builder.build(context))).getName();
  }

  @Test
  void aRequestOfAListedKeyIsRefusedAndOthersGetTheirUsualNames() throws IOException {
    Files.writeString(file, OLD.getName() + "\n");

    assertThatThrownBy(() -> user(OLD.getName())).hasMessageContaining("is locked out");
    assertThat(user("CN=node2 key 2,OU=groundwork-hosts")).isEqualTo("groundwork");
    assertThat(user("CN=node2")).isEqualTo("node2");
  }

  @Test
  void aHandshakeRefusesAListedKeyAtOnceAsClientAndAsServer() throws Exception {
    MemberTrustProvider creator = new MemberTrustProvider();
    creator.configure(properties());
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(MemberTrustProvider.ALGORITHM, creator.getProvider());
    factory.init((KeyStore) null);
    X509TrustManager trust = (X509TrustManager) factory.getTrustManagers()[0];
    X509Certificate[] chain = {trust.getAcceptedIssuers()[0]};
    trust.checkClientTrusted(chain, "RSA");

    Files.writeString(file, chain[0].getSubjectX500Principal().getName() + "\n");

    assertThatThrownBy(() -> trust.checkClientTrusted(chain, "RSA"))
        .hasMessageContaining("is locked out");
    assertThatThrownBy(() -> trust.checkServerTrusted(chain, "RSA"))
        .hasMessageContaining("is locked out");
  }

  @Test
  void anOpenConnectionSeesTheListAfterASecondAndKeepsItIfTheFileVanishes() throws Exception {
    AtomicLong nanos = new AtomicLong();
    RefusedSubjects list = new RefusedSubjects(file, nanos::get);
    list.check(OLD);
    Files.writeString(file, OLD.getName() + "\n");
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    assertThatThrownBy(() -> list.check(OLD)).hasMessageContaining("is locked out");

    Files.delete(file);
    list.read();

    list.check(new X500Principal("CN=shop"));
    assertThatThrownBy(() -> list.check(OLD)).hasMessageContaining("is locked out");
  }

  @Test
  void aListThatWasNeverReadIsNotTakenForEmpty() throws IOException {
    Files.delete(file);
    assertThatThrownBy(() -> user("CN=shop")).hasMessageContaining("cannot be read");
  }
}
