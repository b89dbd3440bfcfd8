package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GivenCertificatesTest {
  @SuppressWarnings("TimeInStaticInitializer") // All certificates refer to one moment.
  private static final Instant NOW = Instant.now();

  private static final List<String> ADDRESS = List.of("10.0.0.11");

  private final Host host = HostsYaml.host("{address: 10.0.0.11}");
  @TempDir private Path folder;
  private CertificateAuthority authority;

  @BeforeEach
  void createAuthority() throws IOException {
    authority = CertificateAuthority.create("corporate", NOW);
    write("authority.crt", authority.certificate());
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private void issue(CertificateAuthority signer, List<String> addresses, Instant when)
      throws IOException {
    HostCertificate certificate = signer.issue(new Subject("node1", "", addresses, 1), when);
    write("node1.key", certificate.key());
    write("node1.crt", certificate.certificate());
  }

  private String problem() {
    Violation violation = new GivenCertificates(folder).check(host);
    return violation == null ? "" : violation.message();
  }

  @Test
  void aCertificateForTheAddressOfTheHostIsAccepted() throws IOException {
    issue(authority, ADDRESS, NOW);
    assertThat(problem()).isEmpty();
  }

  @Test
  void whatIsMissingIsNamed() {
    assertThat(problem()).contains("node1.key is missing");
  }

  @Test
  void aCertificateForAnotherAddressIsRefused() throws IOException {
    issue(authority, List.of("10.0.0.12"), NOW);
    assertThat(problem()).contains("[10.0.0.12]").contains("10.0.0.11");
  }

  @Test
  void expiredAndFutureCertificatesAreRefused() throws IOException {
    issue(authority, ADDRESS, NOW.minus(Duration.ofDays(5 * 365)));
    assertThat(problem()).contains("has expired");
    issue(authority, ADDRESS, NOW.plus(Duration.ofDays(2 * 365)));
    assertThat(problem()).contains("not valid yet");
  }

  @Test
  void aKeyThatDoesNotFitIsRefused() throws IOException {
    issue(authority, ADDRESS, NOW);
    write("node1.key", authority.key());
    assertThat(problem()).contains("node1.key does not belong to");
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefused() throws IOException {
    issue(CertificateAuthority.create("other", NOW), ADDRESS, NOW);
    assertThat(problem()).contains("cannot be used with authority.crt");
  }

  @Test
  void aRequestKeepsTheKeyOfTheFormerOne() throws IOException {
    SigningRequest first = SigningRequest.of(host, "", List.of());
    SigningRequest second = SigningRequest.of(host, first.key(), List.of());
    assertThat(second).isEqualTo(first);
    assertThat(first.request()).startsWith("-----BEGIN CERTIFICATE REQUEST-----");
  }
}
