package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.transport.TransportException;
import org.junit.jupiter.api.Test;

class AuthenticationTest {

  @Test
  void aPeerThatDisconnectsBeforeTheLoginIsALostConnection() throws Exception {
    SshTarget sshTarget = SshTarget.of(HostsYaml.host("{address: 10.7.0.1, ssh: {password: p}}"));
    try (SSHClient hungUp = new SSHClient(new SshAlgorithms(new SshLog("node1")))) {
      assertThatThrownBy(() -> new Authentication(sshTarget, new PrivateKeys()).run(hungUp))
          .isInstanceOf(TransportException.class)
          .hasMessageContaining("closed the connection");
    }
  }
}
