package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.fixture.Damage;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A running cluster lists clients, but its hosts have no firewalld. */
class UnenforcedClientsTest {
  private final DamagedCluster cluster = DamagedCluster.installed(Mode.KRAFT, 3);

  @BeforeEach
  void listClients() {
    cluster.inventory.set("/components/baseline", "{firewall: open, clients: [10.0.0.0/8]}");
  }

  @Test
  void anInstallWithoutChangesIsRefusedUntilTheHostsAcceptIt() {
    for (String command : List.of("plan", "install", "verify")) {
      assertThat(cluster.expect(3, command).problems()).contains("enforce baseline.clients");
    }

    for (String host : cluster.inventory.hosts()) {
      cluster.inventory.set("/hosts/" + host + "/accept", "[firewall]");
    }

    cluster.expect(0, "install");
  }

  @ParameterizedTest
  @CsvSource({
    "SERVICE_STOPPED, start",
    "SERVICE_STOPPED, install",
    "REINSTALLED, rebuild --host node2 --host-key FINGERPRINT"
  })
  void aRepairIsNotRefused(Damage damage, String command) {
    cluster.damage("node2", damage);

    cluster.expect(0, command);

    assertThat(cluster.running(Broker.UNIT)).hasSize(3);
  }
}
