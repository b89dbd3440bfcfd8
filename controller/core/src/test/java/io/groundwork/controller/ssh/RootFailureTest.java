package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RootFailureTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          sudo: a password is required                         | Set sudo.password
          sudo: interactive authentication is required         | Set sudo.password
          sudo-rs: interactive authentication is required      | Set sudo.password
          sudo-rs: Maximum 3 incorrect authentication attempts | Set the correct password
          sudo-rs: I'm sorry ops. I'm afraid I can't do that   | Allow the user in the sudoers file
          """)
  void bothImplementationsOfSudoGetTheRightAdvice(String log, String advice) {
    SshTarget target = SshTarget.of(HostsYaml.host("{address: 10.0.0.1, ssh: {user: ops}}"));

    assertThat(RootFailure.of(target, RootAccess.root("ops", false), "", log, 1).nextStep())
        .startsWith(advice);
  }
}
