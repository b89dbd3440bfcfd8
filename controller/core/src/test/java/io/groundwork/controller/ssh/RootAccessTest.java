package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.session.SessionException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Starts the agent as root with a sudo password. */
class RootAccessTest extends SshConnectorScenario {
  @Test
  void theSudoPasswordIsSentOnlyAtThePromptAndNeverAsAnArgument() throws Exception {
    AtomicReference<String> seen = new AtomicReference<>("");
    sshd.run((line, in, out, err) -> {
      String prompt = line.substring(line.indexOf("[groundwork-"), line.indexOf("] ") + 1);
      assertThat(in.available()).isZero();
      err.write(prompt.getBytes(StandardCharsets.UTF_8));
      err.flush();
      StringBuilder answer = new StringBuilder();
      int b;
      while ((b = in.read()) >= 0 && b != '\n') {
        answer.append((char) b);
      }
      seen.set(line + "|" + answer);
      return agent(out, "");
    });

    open(host("user: ops, key: " + key, "s3 cret")).connection().close();

    assertThat(seen.get()).endsWith("|s3 cret").contains("sudo -S -p");
    assertThat(seen.get().indexOf("s3 cret")).isEqualTo(seen.get().lastIndexOf("s3 cret"));
  }

  @Test
  void aWrongSudoPasswordHasItsOwnError() {
    sshd.run((line, in, out, err) -> {
      String prompt = line.substring(line.indexOf("[groundwork-"), line.indexOf("] ") + 1);
      for (int i = 0; i < 2; i++) {
        err.write((prompt + "Sorry, try again.\n").getBytes(StandardCharsets.UTF_8));
        err.flush();
      }
      return in.readAllBytes().length > 0 ? 1 : 2;
    });

    SessionException refusal = refusal(host("user: ops, key: " + key, "s3 cret"));

    assertThat(refusal.what()).isEqualTo("sudo password");
    assertThat(refusal.why()).contains("rejected").doesNotContain("s3 cret");
  }
}
