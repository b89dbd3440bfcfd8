package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.KnownHosts.HostKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads private keys that ssh-keygen has written. */
class PrivateKeysTest {
  @TempDir Path directory;

  @BeforeEach
  void setUp() {
    requireTool("ssh-keygen");
    new SshAlgorithms(new SshLog("node1")); // every connection does this before it reads a key
    assertThat(Security.getProvider("BC")).isNull();
  }

  /**
   * Skips the test if a tool is not installed. If GROUNDWORK_NO_SKIP is set, the test fails
   * instead.
   */
  private static void requireTool(String tool) {
    boolean here = Files.isExecutable(Path.of("/usr/bin", tool));
    if (System.getenv("GROUNDWORK_NO_SKIP") != null) {
      assertThat(here).as(tool + " is installed").isTrue();
    }
    assumeTrue(here, "there is no " + tool + " (Debian: apt install openssh-client)");
  }

  @ParameterizedTest
  @CsvSource({
    "ed25519, RFC4716",
    "rsa, RFC4716",
    "ecdsa, RFC4716",
    "rsa, PEM",
    "ecdsa, PEM",
    "rsa, PKCS8",
    "ecdsa, PKCS8"
  })
  void allKeyTypesAreReadWithAndWithoutPassphrase(String type, String format) throws Exception {
    // Java decrypts PKCS#8 only with ASCII passphrases, because PBES2's key factory requires them.
    String hard = format.equals("PKCS8") ? "pass phrase" : "päss phrase";
    List<String> passphrases = format.equals("PEM") ? List.of("") : List.of("", hard);
    for (String passphrase : passphrases) {
      Path file = keygen(type, format, passphrase);

      KeyPair key = new PrivateKeys().read(hop(passphrase), file);

      String publicLine = Files.readString(Path.of(file + ".pub"));
      assertThat(publicLine).contains(HostKey.of(key.getPublic()).blob());
      assertThat(key.getPrivate()).isNotNull();
    }
  }

  @ParameterizedTest
  @CsvSource({"ed25519, RFC4716", "ecdsa, PKCS8"})
  void aMissingOrWrongPassphraseIsReportedAndNotShown(String type, String format) throws Exception {
    Path file = keygen(type, format, "the right one");

    assertThat(refusal(file, "").why()).contains("it has a passphrase");
    assertThat(refusal(file, "hunter2").why())
        .contains("the passphrase is wrong")
        .doesNotContain("hunter2");
  }

  @Test
  void anEncryptedKeyInTheOldPemFormatIsRefusedWithASolution() throws Exception {
    SessionException refusal = refusal(keygen("rsa", "PEM", "pass phrase"), "pass phrase");
    assertThat(refusal.why()).contains("encrypted in the old PEM format");
    assertThat(refusal.nextStep()).contains("ssh-keygen -p -f FILE");
  }

  @Test
  void aMissingOrInvalidKeyFileIsReported() throws Exception {
    Path none = directory.resolve("none");
    assertThat(refusal(none, "").why()).contains("the file does not exist");

    Path text = Files.writeString(directory.resolve("text"), "hello\n");
    assertThat(refusal(text, "").why())
        .startsWith("cannot use the key " + text)
        .contains("it is not a private key");
    assertThat(refusal(directory, "").why()).endsWith("it is a directory");
  }

  @Test
  void keysOfTheSshAgentAreListedAndSign() throws Exception {
    requireTool("ssh-agent");
    Path socket = directory.resolve("agent");
    Process agent = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).start();
    try {
      assertThat(agent.getInputStream().read()).isPositive(); // the agent has bound its socket
      Path file = keygen("ed25519", "RFC4716", "");
      ProcessBuilder add = new ProcessBuilder("ssh-add", file.toString());
      add.environment().put("SSH_AUTH_SOCK", socket.toString());
      run(add);

      OpenSshAgentClient client = new OpenSshAgentClient(socket);

      List<byte[]> identities = client.identities();
      assertThat(identities).hasSize(1);
      byte[] signature = client.sign(identities.get(0), new byte[] {1, 2, 3}, 0);
      assertThat(new String(signature, StandardCharsets.ISO_8859_1)).contains("ssh-ed25519");
    } finally {
      agent.destroy();
      agent.waitFor(5, TimeUnit.SECONDS);
    }
  }

  @Test
  void theFileOfAFidoKeyIsLeftToTheSshAgent() throws Exception {
    try (OpenSshTools tools = new OpenSshTools(directory)) {
      Path file = tools.fidoKey("id_ed25519_sk");

      assertThat(PrivateKeys.isUsableAlone(file)).isFalse();
      assertThat(refusal(file, "").nextStep()).endsWith("ssh-add " + file);
    }
  }

  @Test
  void theCertificateOfAFidoKeyInTheSshAgentIsListed() throws Exception {
    requireTool("ssh-agent");
    try (OpenSshTools tools = new OpenSshTools(directory)) {
      Path file = tools.fidoKey("id_ed25519_sk");
      Path certificate = tools.certify(tools.key("authority"), file);
      tools.addToAgent(file);
      Path socket = Path.of(tools.environment().get("SSH_AUTH_SOCK"));

      assertThat(new OpenSshAgentClient(socket).identities())
          .containsExactly(
              UserKey.read(file).orElseThrow().wire(),
              UserKey.read(certificate).orElseThrow().wire());
    }
  }

  private SessionException refusal(Path file, String passphrase) {
    return catchThrowableOfType(
        SessionException.class, () -> new PrivateKeys().read(hop(passphrase), file));
  }

  private static SshTarget hop(String passphrase) {
    String ssh = passphrase.isEmpty() ? "{}" : "{passphrase: " + passphrase + "}";
    return SshTarget.of(HostsYaml.host("{address: 10.7.0.1, ssh: " + ssh + "}"));
  }

  private Path keygen(String type, String format, String passphrase) throws Exception {
    Path file = Files.createTempDirectory(directory, "key").resolve("id");
    List<String> command = new ArrayList<>(List.of("ssh-keygen", "-q", "-t", type, "-m", format));
    // The smallest keys, and one round of the key derivation, keep the tests fast.
    command.addAll(List.of("-a", "1", "-b", type.equals("rsa") ? "2048" : "256"));
    command.addAll(List.of("-N", passphrase, "-f", file.toString()));
    run(new ProcessBuilder(command));
    return file;
  }

  private static void run(ProcessBuilder builder) throws Exception {
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
