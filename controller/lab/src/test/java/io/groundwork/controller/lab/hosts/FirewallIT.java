package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Opens ports with firewalld on real hosts, and checks that a change that locks out the controller
 * is reverted.
 */
@Tag(Suite.HOSTS)
@OnLab(own = true)
class FirewallIT {
  private final Lab lab;

  FirewallIT(Lab lab) {
    this.lab = lab;
  }

  /** Installs only the baseline, since the services do not matter here. */
  private CommandOutput install(HostsYaml inventory) {
    String file = inventory.write().toString();
    return Groundwork.run("install", "-i", file, "--only", "baseline", "--output", "json");
  }

  @Test
  void peersAreAdmittedAndALockoutIsReverted() {
    lab.up("--family", "rpm");
    HostsYaml inventory = lab.inventory();
    install(inventory).expectExit(0);
    String peer = inventory.get("/hosts/node2/address");
    String rule = "address=\"" + peer + "\" port port=\"2888\" protocol=\"tcp\" accept";
    assertThat(lab.asRoot("node1", "firewall-cmd --list-rich-rules")).contains(rule);
    assertThat(lab.asRoot("node1", "firewall-cmd --permanent --list-rich-rules")).contains(rule);
    assertThat(install(inventory).expectExit(0).count("changed")).isZero();

    allowSshOnlyByManagedRule();
    CommandOutput refused = install(inventory).expectExit(3);
    JsonNode gate =
        refused.events("gate").stream()
            .filter(e -> e.path("host").asString("").equals("node1"))
            .findFirst()
            .orElseThrow();
    assertThat(gate.path("verdict").asString("")).isEqualTo("never");
    assertThat(gate.path("why").asString("")).contains("the node has reverted the change");
    lab.on("node1", "true").expectExit(0);
    assertThat(lab.asRoot("node1", "ls /run/systemd/system")).doesNotContain("groundwork-undo");
  }

  @Test
  void theRunThatSwitchesTlsOnEndsWithThePlaintextPortClosed(@TempDir Path authority) {
    lab.up("1", "--family", "rpm");
    HostsYaml inventory =
        lab.kafka4Inventory()
            .set("/components/security", "{encryption: none, authority: " + authority + "}");
    Groundwork.install(inventory).expectExit(0);
    assertThat(openPorts()).containsOnly("9092");

    inventory.set("/components/security/encryption", "required");
    String file = inventory.write().toString();
    assertThat(Groundwork.run("install", "-i", file, "--yes").expectExit(0).out())
        .contains("the firewall closes 9092/tcp, 9093/tcp", ":9094")
        .doesNotContain(":9092");

    assertThat(openPorts()).containsOnly("9094", "9095");
    Groundwork.run("plan", "-i", file).expectExit(0);
  }

  /** Returns the ports of the active and the permanent rules. */
  private List<String> openPorts() {
    String rules =
        "{ firewall-cmd --list-rich-rules; firewall-cmd --permanent --list-rich-rules; }";
    return lab.asRoot("node1", rules + " | grep -oP 'port=\"\\K[0-9]+'").lines().toList();
  }

  /**
   * Allows SSH only by a rule that is recorded as Groundwork's own. As no role needs this rule, the
   * next install removes it and locks out the controller.
   */
  private void allowSshOnlyByManagedRule() {
    lab.asRoot(
        "node1",
        """
        rule='rule family="ipv4" port port="22" protocol="tcp" accept'
        for when in "" --permanent; do
          firewall-cmd $when --add-rich-rule="$rule"
          firewall-cmd $when --remove-service=ssh
        done
        echo "public $rule" | tee -a /var/lib/groundwork/firewall/live \\
          >>/var/lib/groundwork/firewall/kept
        """);
  }
}
