package io.groundwork.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberPrincipalBuilderTest {
  private static final String OLD = "CN=node2,OU=groundwork-hosts";
  private static final String RULES =
      "RULE:^CN=[^,]*,OU=groundwork-hosts$/groundwork/,RULE:^CN=([^,]*)$/$1/,DEFAULT";

  private Path file;

  @BeforeEach
  void writeEmptyList(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("refused-keys.txt"), "# a comment\n");
  }

  /** Connects with a certificate, and returns the user of the first request. */
  private String connect(String subject) {
    MemberPrincipalBuilder builder = new MemberPrincipalBuilder();
    builder.configure(
        Map.of(
            MemberPrincipalBuilder.REFUSED, file.toString(), "ssl.principal.mapping.rules", RULES));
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
  void namesFollowTheMappingRules() {
    assertThat(connect(OLD)).isEqualTo("groundwork");
    assertThat(connect("CN=shop")).isEqualTo("shop");
  }

  @Test
  void aNewConnectionOfAListedKeyIsRefusedAtOnce() throws IOException {
    connect(OLD);
    Files.writeString(file, OLD + "\n");

    assertThatThrownBy(() -> connect(OLD)).hasMessageContaining("is locked out");
    assertThat(connect("CN=node2 key 2,OU=groundwork-hosts")).isEqualTo("groundwork");
    assertThat(connect("CN=node2")).isEqualTo("node2");
  }

  @Test
  void anOpenConnectionSeesTheListAfterASecond() throws IOException {
    AtomicLong nanos = new AtomicLong();
    RefusedSubjects list = new RefusedSubjects(file, nanos::get);
    assertThat(list.contains(OLD)).isFalse();
    Files.writeString(file, OLD + "\n");
    nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));

    assertThat(list.contains(OLD)).isTrue();
  }

  @Test
  void aListThatVanishesStaysInForce() throws IOException {
    Files.writeString(file, OLD + "\n");
    connect("CN=shop");
    Files.delete(file);

    assertThat(connect("CN=shop")).isEqualTo("shop");
    assertThatThrownBy(() -> connect(OLD)).hasMessageContaining("is locked out");
  }

  @Test
  void aListThatWasNeverReadIsNotTakenForEmpty() throws IOException {
    Files.delete(file);
    assertThatThrownBy(() -> connect(OLD)).hasMessageContaining("cannot be read");
  }
}
