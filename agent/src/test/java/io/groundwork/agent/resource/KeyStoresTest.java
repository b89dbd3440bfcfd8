package io.groundwork.agent.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.PemText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyStoresTest {
  @TempDir Path root;
  private TempMachine machine;
  private final KeyStores stores = stores("/etc/rest");

  static KeyStores stores(String directory) {
    return new KeyStores(directory, pem("zookeeper.pem"), pem("zookeeper-authority.pem"), "root");
  }

  private static String pem(String name) {
    try (InputStream in = KeyStoresTest.class.getResourceAsStream("/ensemble/" + name)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @BeforeEach
  void write() throws IOException {
    machine = new TempMachine(root);
    Files.createDirectories(machine.at("/etc/rest"));
    stores.apply(machine.node(), stores.observe(machine.view()));
  }

  @Test
  void otherBytesWithTheSameContentAreNoDrift() throws Exception {
    Path file = machine.at("/etc/rest/key.p12");
    byte[] first = Files.readAllBytes(file);
    stores.apply(machine.node(), Drift.NONE);

    assertThat(Files.readAllBytes(file)).isNotEqualTo(first);
    assertThat(stores.observe(machine.view()).differences()).isEmpty();
    char[] password = KeyStores.PASSWORD.toCharArray();
    assertThat(KeyStore.getInstance(file.toFile(), password).getKey("key", password))
        .isEqualTo(PemText.privateKey(stores.key()));
  }

  @Test
  void anotherAuthorityAndADamagedFileAreDriftThatShowsNoKey() throws IOException {
    Files.write(machine.at("/etc/rest/key.p12"), new byte[] {1, 2, 3});
    KeyStores other = new KeyStores("/etc/rest", stores.key(), stores.key(), "root");

    Drift drift = other.observe(machine.view());

    assertThat(drift.differences())
        .extracting(Difference::what)
        .containsExactly("key.p12", "trusted.p12");
    assertThat(drift + " " + other).doesNotContain("PRIVATE KEY");
  }
}
