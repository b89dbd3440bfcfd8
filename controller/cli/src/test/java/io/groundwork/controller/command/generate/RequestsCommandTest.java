package io.groundwork.controller.command.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.CommandLineFactory;
import io.groundwork.controller.fixture.CompanyAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestsCommandTest {
  private final PrintStream out = System.out;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  @TempDir private Path folder;

  /** The inventory names the folder already, as it does for a renewal or a new host. */
  @BeforeEach
  void writeInventory() throws IOException {
    System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
    Files.writeString(
        folder.resolve("hosts.yaml"),
        """
        cluster: c
        components:
          jdk: {archive: jdk.tar.gz}
          kafka:
            version: 4.4.0
            archive: kafka_2.13-4.4.0.tgz
            listeners: {office: {port: 9097, advertised: "{host}.example.com"}}
          security: {encryption: required, certificates: .}
        hosts:
          k1: {address: 10.0.0.11, roles: [kafka, kafka-controller], kafka: {id: 1}, kafka-controller: {id: 3000}}
        """);
  }

  @AfterEach
  void restoreOutput() {
    System.setOut(out);
  }

  private int requests(String... options) {
    Stream<String> fixed =
        Stream.of("requests", "-i", folder + "/hosts.yaml", "-o", folder.toString());
    return CommandLineFactory.run(
        System.nanoTime(), Stream.concat(fixed, Stream.of(options)).toArray(String[]::new));
  }

  private String request() throws Exception {
    return CompanyAuthority.run(folder, "openssl req -verify -noout -text -in k1.csr");
  }

  @Test
  void aRequestHasEveryNameThatClientsUse() throws Exception {
    assertThat(requests()).as(output.toString(StandardCharsets.UTF_8)).isZero();
    assertThat(request())
        .contains("verify OK", "P-256", "IP Address:10.0.0.11, DNS:k1, DNS:k1.example.com");
  }

  @Test
  void anRsaKeyIsKeptAndNeverReplacedByAnotherKind() throws Exception {
    assertThat(requests("--key", "rsa")).isZero();
    String first = request();
    assertThat(first).contains("verify OK", "rsaEncryption", "3072 bit");
    assertThat(requests()).isZero();
    assertThat(request()).isEqualTo(first);
    assertThat(requests("--key", "ec")).isEqualTo(5);
    assertThat(output.toString(StandardCharsets.UTF_8)).contains("rsa key");
  }

  @Test
  void aKeyFromElsewhereIsUsed() throws Exception {
    var _ = CompanyAuthority.run(folder, "openssl ecparam -genkey -name secp384r1 >k1.key");
    assertThat(requests()).isZero();
    assertThat(request()).contains("verify OK", "P-384");
  }
}
