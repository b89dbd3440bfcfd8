package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.session.SessionException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
@Tag(Suite.PLATFORMS)
class OpenSshLoginIT extends OpenSshScenario {

  @Test
  void theAgentSignsForAKeyWithAPassphraseHoweverManyKeysItHolds() throws Exception {
    OpenSshServer sshd = sshd(key);
    for (int i = 0; i < 7; i++) {
      tools.addToAgent(tools.key("other" + i));
    }
    tools.addToAgent(key);
    lock(key);

    assertLogsIn(at(sshd) + ", key: " + key);
    assertLogsIn(at(sshd) + ", key: " + key + ", agent: true");
    assertLogsIn(at(sshd) + ", key: " + key + ", passphrase: wrong");
    assertLogsIn(at(sshd) + ", key: " + key + ".pub");
    assertLogsIn(at(sshd) + ", " + config("IdentityFile " + key));

    SessionException unnamed = refusal(at(sshd) + ", agent: true");
    assertThat(unnamed.what()).isEqualTo("login refused");
    assertThat(unnamed.why()).contains("the ssh-agent's keys (8)", "allows no more attempts");
    assertThat(unnamed.nextStep()).contains("ssh.key", "ssh.config");
  }

  @Test
  void thePassphraseIsReportedOnlyIfNothingElseIsAccepted() throws Exception {
    OpenSshServer sshd = sshd(key);
    lock(key);

    SessionException alone = refusal(at(sshd) + ", key: " + key);
    assertThat(alone.what()).isEqualTo("key");
    assertThat(alone.why()).isEqualTo("cannot use the key " + key + ": it has a passphrase");

    tools.addToAgent(tools.key("other"));
    SessionException both = refusal(at(sshd) + ", key: " + key);
    assertThat(both.why()).contains("rejected the ssh-agent's keys (1)", "it has a passphrase");
    assertThat(both.nextStep()).contains("ssh-add " + key);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
  void certificatesStandForTheHostAndTheUser(String type) throws Exception {
    Path authority = tools.key("authority", type, "");
    Path host = tools.key("certified-host", type, "");
    Path user = tools.key("user", type, "");
    OpenSshServer sshd =
        sshdWith(
            "HostKey " + host,
            "HostCertificate " + tools.certify(authority, host, "-h", "-n", "127.0.0.1"),
            "TrustedUserCAKeys " + authority + ".pub");
    String trust = "@cert-authority 127.0.0.* " + OpenSshTools.publicKey(authority);
    Files.writeString(knownHosts, trust);
    String ssh = at(sshd) + ", host_keys: strict, ";

    tools.certify(authority, user, "-n", USER, "-V", "20200101:20200102");
    assertThat(refusal(ssh + "key: " + user).why()).contains(user + "-cert.pub (expired 2020-01-0");

    Path certificate = tools.certify(authority, user, "-n", USER);
    assertLogsIn(ssh + "key: " + user);

    tools.addToAgent(user);
    lock(user);
    Files.delete(certificate);
    assertLogsIn(ssh + "key: " + user);
    assertLogsIn(ssh + "agent: true");

    assertThat(new SshHostKeys().compare(host("k1", at(sshd))).trusted()).isTrue();
    assertThat(knownHosts).hasContent(trust);
  }

  @Test
  void aCertificateOnDiskCountsForAKeyInTheAgent() throws Exception {
    Path authority = tools.key("authority");
    OpenSshServer sshd = sshdWith("HostKey " + hostKey, "TrustedUserCAKeys " + authority + ".pub");
    tools.addToAgent(key);
    lock(key);
    Path elsewhere = Files.move(tools.certify(authority, key, "-n", USER), directory.resolve("c"));

    assertLogsIn(
        at(sshd) + ", " + config("IdentityFile " + key + "\nCertificateFile " + elsewhere));
  }

  /** OpenSSH 7.4 knows RSA certificates only under their old name. */
  @Test
  void anOldSshdGetsTheOldNameOfAnRsaCertificate() throws Exception {
    Path authority = tools.key("authority");
    Path user = tools.key("user", "rsa", "");
    tools.certify(authority, user, "-n", USER);
    OpenSshServer sshd =
        sshdWith(
            "HostKey " + hostKey,
            "TrustedUserCAKeys " + authority + ".pub",
            "PubkeyAcceptedKeyTypes ssh-rsa-cert-v01@openssh.com");

    assertLogsIn(at(sshd) + ", key: " + user);
  }

  @Test
  void theConfigCannotTurnTheCheckOfHostKeysOff() throws Exception {
    OpenSshServer sshd = sshd(key);
    String ssh =
        config(
            """
            Host k1
              HostName 127.0.0.1
              Port %d
              IdentityFile %s
              HostKeyAlias fresh
              StrictHostKeyChecking no
              NoHostAuthenticationForLocalhost yes
              UserKnownHostsFile /dev/null
            """
                .formatted(sshd.port(), key));

    assertThat(refusal(ssh + ", host_keys: strict").what()).isEqualTo("host key unknown");

    Files.writeString(knownHosts, "[127.0.0.1]:" + sshd.port() + " " + OpenSshTools.publicKey(key));
    assertThat(refusal(ssh).what()).isEqualTo("host key changed");

    Files.delete(knownHosts);
    assertLogsIn(ssh);
    assertThat(knownHosts).content().startsWith("fresh ssh-ed25519 ");
  }
}
