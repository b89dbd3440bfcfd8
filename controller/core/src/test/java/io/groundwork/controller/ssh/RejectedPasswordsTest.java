package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.session.SessionException.HostKeyException;
import io.groundwork.controller.session.SessionException.RejectedPasswordException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Secret;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejectedPasswordsTest extends SshConnectorScenario {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void sshdGetsAWrongPasswordOnceAndThenTheRightOne(boolean isInteractive) throws Exception {
    sshd.accept("root", "right");
    if (isInteractive) {
      sshd.requireKeyboardInteractive();
    }
    Host host = host("password: mistyped-" + isInteractive);

    assertThat(refusal(host).nextStep()).contains("ssh.password", "refuses root's password");
    assertThat(refusal(host)).isInstanceOf(RejectedPasswordException.class);
    assertThat(sshd.wrongPasswords()).isEqualTo(1);
    open(host("password: right")).connection().close();
  }

  @Test
  void aKeyScanDoesNotRepeatThePasswordOfABastion() {
    Host host =
        host(
            "bastion: {address: 127.0.0.1, port: "
                + sshd.port()
                + ", user: gate, password: mistyped}");

    assertThat(refusal(host).nextStep()).contains("ssh.bastion.password");
    assertThatThrownBy(() -> new SshHostKeys().compare(host))
        .isInstanceOf(RejectedPasswordException.class);
    assertThat(sshd.wrongPasswords()).isEqualTo(1);
  }

  @Test
  void sudoGetsAWrongPasswordOnceAndIsKilledBeforeItCountsAnother() throws Exception {
    CompletableFuture<List<String>> signalsAtEndOfInput = new CompletableFuture<>();
    List<String> typed = new CopyOnWriteArrayList<>();
    sshd.run((line, in, out, err) -> {
      byte[] prompt =
          line.substring(line.indexOf('['), line.indexOf(']') + 1).getBytes(StandardCharsets.UTF_8);
      BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
      while (true) {
        err.write(prompt);
        err.flush();
        String answer = null;
        try {
          answer = lines.readLine();
        } finally {
          if (answer == null) {
            signalsAtEndOfInput.complete(List.copyOf(sshd.signals()));
          }
        }
        if (answer == null) {
          return 1;
        }
        typed.add(answer);
      }
    });
    Host host = host("user: ops, key: " + key, "mistyped");

    assertThat(List.of(refusal(host), refusal(host)))
        .hasOnlyElementsOfType(RejectedPasswordException.class);
    assertThat(typed).containsExactly("mistyped");
    assertThat(signalsAtEndOfInput.get(30, TimeUnit.SECONDS)).containsExactly("KILL");
  }

  @Test
  void aSystemThatStillBootsHasNotRejectedThePassword() {
    PasswordPrompt prompt = new PasswordPrompt(new Secret("right"));
    assertThat(new String(prompt.getResponse("Password: ", false))).isEqualTo("right");
    prompt.init(null, "", "System is booting up. See pam_nologin(8)");

    assertThat(prompt.explainsFailure()).isFalse();
  }

  @Test
  void aStrictLoginSendsNoPasswordToAnUnknownKeyDespiteAcceptNew() {
    assertThat(refusal(host("password: unsent").withStrictHostKeys()))
        .isInstanceOf(HostKeyException.class);
    assertThat(sshd.wrongPasswords()).isZero();
  }
}
