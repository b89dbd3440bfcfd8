package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ReleasedSamples;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins what is computed from an authority's folder: another result locks out every client. */
class ReleasedAuthorityTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  private static final Path FOLDER = ReleasedSamples.path("authority");

  private final Authorities authorities = new AuthorityFolder(FOLDER, KeyAccess.ALL).authorities();

  @ParameterizedTest
  @CsvSource({
    "'{}', frWxb_6KVsFh7ICLRwt-Je3YqMrNcspu",
    "'{renewal: 2}', ogrjSBAGdT2EKnjxsZmzkET3kzdYNfoi"
  })
  void aUserKeepsTheComputedPassword(String user, String password) {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4()
            .set("/components/security/encryption", "required")
            .set("/components/security/authority", FOLDER.toString())
            .set("/components/security/users/orders", user);
    UserSettings settings =
        cluster
            .host("node1")
            .settings(SecuritySettings.NAME, SecuritySettings.class)
            .users()
            .get("orders");

    assertThat(Credentials.of(cluster.planContext()).password("orders", settings))
        .isEqualTo(password);
  }

  @Test
  void hostsAndUsersKeepTheirKeysAndCertificates() throws IOException {
    assertIssued(authorities, host(1), "host.pem");
    assertIssued(authorities, host(2), "host-renewed.pem");
    assertIssued(authorities, new Subject("orders", "", List.of(), 1), "user.pem");
  }

  @Test
  void aGenerationKeepsItsAuthorityAndKeys() throws IOException {
    CertificateAuthority root = authorities.current();
    HostCertificate issued =
        new AuthorityChain(List.of(new KeyGeneration(7, 2).authority(root), root))
            .issue(host(2), NOW);

    assertThat(issued.key() + issued.certificate())
        .isEqualTo(Files.readString(ReleasedSamples.of("1.1.0", "host-of-generation.pem")));
  }

  @Test
  void zooKeeperKeepsItsAuthorityAndKeys() throws IOException {
    Authorities derived = authorities.derive("ZooKeeper");

    assertThat(derived.trusted()).isEqualTo(computed("zookeeper-authorities.pem"));
    assertIssued(derived, host(1), "zookeeper-host.pem");
  }

  @Test
  void aFolderInANewerFormatIsNeitherReadNorWritten(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("format"), "2\n");
    AuthorityFolder newer = new AuthorityFolder(folder, KeyAccess.ALL);

    assertThatThrownBy(newer::authorities)
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("it has format 2");
    assertThatThrownBy(() -> newer.create("sample")).hasMessageContaining("it has format 2");
    assertThat(folder.toFile().list()).containsExactly("format");
  }

  private static Subject host(int renewal) {
    return new Subject("node1", HostIdentity.HOSTS, List.of("10.77.0.11", "node1"), renewal);
  }

  private static void assertIssued(Authorities issuer, Subject subject, String sample)
      throws IOException {
    HostCertificate issued = issuer.issue(subject, NOW);
    assertThat(issued.key() + issued.certificate()).as(sample).isEqualTo(computed(sample));
  }

  private static String computed(String name) throws IOException {
    return Files.readString(ReleasedSamples.path("computed/" + name));
  }
}
