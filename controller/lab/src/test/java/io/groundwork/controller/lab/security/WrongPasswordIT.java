package io.groundwork.controller.lab.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.AdviceJson;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands with a wrong password in the environment, and then with the right one. */
@Tag(Suite.SECURITY)
@OnLab(LabState.BARE)
class WrongPasswordIT {
  private final Lab lab;
  private final HostsYaml inventory;
  @TempDir private Path folder;

  WrongPasswordIT(Lab lab) {
    this.lab = lab;
    this.inventory = lab.kafka4Inventory().remove("/hosts/node3");
  }

  @Test
  void clientsLogInWithTheirOldFilesAfterTheAdvisedCommand() throws Exception {
    inventory
        .remove("/hosts/node2")
        .set("/components/security/encryption", "required")
        .set("/components/security/authority", folder.resolve("authority").toString())
        .set("/components/security/users", "{orders: {password: '${env:PW}'}, audit: {}}");
    run("right-one", "install").expectExit(0);
    for (String user : List.of("orders", "audit")) {
      run("right-one", "client", user, "-o", folder.resolve(user).toString()).expectExit(0);
    }

    inventory.remove("/components/security/users/audit");
    assertThat(run("wrong-one", "plan").expectExit(2).text())
        .contains("This retires the present password of audit, the present password of orders.");
    run("wrong-one", "install").expectExit(0);
    assertThatThrownBy(() -> logIn("orders")).hasCauseInstanceOf(SaslAuthenticationException.class);

    inventory.set("/components/security/users/audit", "{}");
    CommandOutput refused = run("right-one", "install", "--yes", "--output", "json").expectExit(3);
    Advice advice =
        refused.events("finding").stream()
            .filter(each -> each.path("level").asString("").equals("error"))
            .map(AdviceJson::read)
            .findFirst()
            .orElseThrow();
    List<String> advised =
        new ArrayList<>(
            ((AdviceStep.RunCommand) advice.remedies().get(0).steps().get(0)).arguments());
    assertThat(refused.out()).contains("run install with --reinstate audit");
    advised.addAll(List.of("--reinstate", "audit", "--go-back"));
    run("right-one", advised.toArray(String[]::new)).expectExit(0);

    logIn("orders");
    logIn("audit");
    run("right-one", "plan").expectExit(0);
  }

  @Test
  void openSshJudgesAWrongPasswordOnceAlthoughItHasTwoMethodsAndTheCommandTwoLogins() {
    lab.asRoot(
        "node2",
        """
        useradd -m typist; echo typist:right-one | chpasswd
        echo 'typist ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/typist
        sed -i '1i auth optional pam_exec.so log=/run/attempts /bin/echo attempt' /etc/pam.d/sshd
        sed -i -e '1i UsePAM yes' -e '1i PasswordAuthentication yes' -e '1i KbdInteractiveAuthentication yes' /etc/ssh/sshd_config
        systemctl restart ssh
        """);
    inventory
        .remove("/hosts/node1")
        .set("/hosts/node2/ssh", "{user: typist, password: '${env:PW}'}");

    assertThat(run("wrong-one", "reinstall", "--dry-run").expectExit(4).text())
        .contains("ssh.password");
    assertThat(lab.asRoot("node2", "grep -cx attempt /run/attempts")).isEqualTo("1");
    run("right-one", "plan").expectExit(2);
  }

  private CommandOutput run(String password, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("-i", inventory.write().toString()));
    return Groundwork.start(Map.of("PW", password), arguments.toArray(String[]::new))
        .await(Duration.ofMinutes(10));
  }

  private void logIn(String user) throws Exception {
    try (Admin admin = Admin.create(ClientSettings.read(folder.resolve(user)))) {
      assertThat(admin.describeCluster().nodes().get()).hasSize(1);
    }
  }
}
