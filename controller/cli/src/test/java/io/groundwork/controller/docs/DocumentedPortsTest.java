package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the table of ports in docs/reference/nodes.md with the ports that components require.
 */
class DocumentedPortsTest {
  private static final Map<String, RequiredPort> REQUIRED = new TreeMap<>();

  private final Page table = Page.read("docs/reference/nodes.md").section("Ports");

  @BeforeAll
  static void findPorts(@TempDir Path authority) {
    for (PlanContextBuilder cluster : AllComponents.clusters(authority)) {
      Inventory inventory = cluster.inventory();
      for (Component component : AllComponents.components()) {
        for (Host host : inventory.with(component.schema().name())) {
          component
              .requirements(inventory, host)
              .ports()
              .forEach(port -> REQUIRED.put(port.ports(), port));
        }
      }
    }
  }

  @Test
  void everyPortHasARow() {
    List<String> documented = table.firstColumn();
    assertThat(
            REQUIRED.values().stream()
                .filter(port -> !documented.contains(port.ports()))
                .map(port -> "| `" + port.ports() + "` | " + port.what() + " | open for whom |"))
        .as("rows to add below 'Ports' in docs/reference/nodes.md")
        .isEmpty();
  }

  @Test
  void everyRowNamesAPortThatAComponentRequires() {
    assertThat(table.firstColumn().stream().filter(port -> !REQUIRED.containsKey(port)))
        .as("ports to remove from docs/reference/nodes.md, because no component requires them")
        .isEmpty();
  }

  @Test
  void aRowNamesTheClientsOnlyIfTheFirewallOpensThePortForThem() {
    for (List<String> row : table.rows()) {
      for (String port : Page.code(row.get(0))) {
        assertThat(Page.code(row.get(2)).contains("clients") || row.get(2).contains("everybody"))
            .as("whether the row of %s in docs/reference/nodes.md names `clients`", port)
            .isEqualTo(REQUIRED.containsKey(port) && REQUIRED.get(port).clients());
      }
    }
  }
}
