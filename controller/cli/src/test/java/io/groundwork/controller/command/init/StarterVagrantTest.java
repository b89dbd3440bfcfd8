package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StarterVagrantTest {
  private static final String NAT =
      "2: enp0s3    inet 10.0.2.15/24 brd 10.0.2.255 scope global dynamic enp0s3\n";
  private static final String PRIVATE = "5: enp0s9    inet 192.168.57.1#/21 scope global enp0s9\n";

  @TempDir Path folder;

  private static PrivateNetwork network(int machines, String listing) {
    return PrivateNetwork.find(listings(machines, listing));
  }

  /** In the listing, # stands for the number of the machine. */
  private static Map<String, String> listings(int machines, String listing) {
    Map<String, String> listings = new LinkedHashMap<>();
    for (int i = 1; i <= machines; i++) {
      listings.put("node" + i, listing.replace("#", Integer.toString(i)));
    }
    return listings;
  }

  @ParameterizedTest
  @CsvSource({
    "kafka kafka-controller, 4, kafka-controller, 3",
    "kafka kafka-controller, 2, kafka-controller, 1",
    "kafka zookeeper, 3, zookeeper, 3",
    "kubeadm nfs, 3, kubernetes-storage, 1",
    "nfs, 2, nfs, 1"
  })
  void eachLabHasAValidInventory(String roles, int machines, String role, int hostsWithRole)
      throws IOException {
    var schemas = new ComponentRegistry().schemas();
    String text =
        new StarterVagrant(schemas, List.of(roles.split(" ")), folder)
            .text(".", listings(machines, NAT + PRIVATE));

    Path file = Files.writeString(folder.resolve("hosts.yaml"), text);
    var result = InventoryLoader.load(file, schemas, SecretSource.ofThisMachine());
    ServiceLoader.load(Component.class)
        .forEach(each -> each.validate(result.draft(), result.checks()));

    assertThat(result.problems()).isEmpty();
    Inventory inventory = result.inventory();
    assertThat(inventory.hosts().values())
        .filteredOn(host -> host.roles().contains(role))
        .hasSize(hostsWithRole);
    Host second = inventory.hosts().get("node2");
    assertThat(second.address()).isEqualTo("192.168.57.12");
    assertThat(Path.of(second.ssh().vagrant()).normalize()).isEqualTo(folder);
  }

  @Test
  void theLabStatesThatItIsOpenAndListsClientsOnlyWhereFirewalldRuns() throws IOException {
    var starter =
        new StarterVagrant(
            new ComponentRegistry().schemas(), List.of("kafka", "kafka-controller"), folder);
    Map<String, String> listings = listings(2, NAT + PRIVATE);
    assertThat(starter.text(".", listings)).contains("encryption: none").doesNotContain("clients");

    listings.merge("node2", "firewalld\n", String::concat);
    assertThat(starter.text(".", listings))
        .containsOnlyOnce("clients")
        .containsPattern("node2: .*baseline: \\{clients: \\[192.168.56.0/21]}");

    listings.merge("node1", "firewalld\n", String::concat);
    assertThat(starter.text(".", listings))
        .containsOnlyOnce("clients")
        .contains("\n    clients: [192.168.56.0/21]\n");
  }

  @Test
  void thePrivateNetworkComesBeforeAPublicOneAndBridges() {
    String others =
        """
        3: enp0s8    inet 192.168.1.#/24 scope global dynamic enp0s8
        4: docker0    inet 172.17.0.#/16 scope global docker0
        """;

    assertThat(network(2, NAT + others + PRIVATE).cidr()).isEqualTo("192.168.56.0/21");
    assertThat(network(1, PRIVATE + NAT).cidr()).isEqualTo("192.168.56.0/21");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        NAT,
        "2: eth0    inet 192.168.121.#/24 scope global dynamic eth0",
        NAT + "3: eth1    inet 192.168.56.11/24 scope global eth1",
        NAT + "3: eth1    inet 192.168.#.11/24 scope global eth1"
      })
  void withoutAPrivateNetworkTheMissingLineIsNamed(String listing) {
    assertThatThrownBy(() -> network(2, listing))
        .hasMessageContaining("config.vm.network \"private_network\", ip: \"192.168.56.11\"");
  }

  @Test
  void initWithVagrantsSshConfigurationDoesNotTakeTheFirstCard() throws IOException {
    Files.writeString(
        folder.resolve("config"),
        "Host k1\nHostName 192.168.121.7\nIdentityFile /lab/.vagrant/machines/k1/libvirt/private_key\n");

    StarterLogin.Login login =
        new StarterLogin(folder, false).of(HostArguments.parse("init", List.of("k1")));

    assertThat(login.hosts().get(0).address()).isEqualTo(StarterLogin.UNKNOWN_ADDRESS);
    assertThat(login.settings()).anyMatch(line -> line.contains("init --vagrant"));
  }

  @ParameterizedTest
  @CsvSource({"zookeeper, AARCH64_17", "kubeadm, AARCH64"})
  void armMachinesGetAJdkForArm(String role, Temurin jdk) throws IOException {
    Files.createFile(folder.resolve("OpenJDK17U-jdk_x64_linux_hotspot_17.0.9_9.tar.gz"));
    var starter = new StarterVagrant(new ComponentRegistry().schemas(), List.of(role), folder);

    assertThat(starter.text(".", listings(3, "aarch64\n" + NAT + PRIVATE)))
        .contains(jdk.url(), jdk.sha256())
        .doesNotContain("x64");
  }

  @Test
  void theExampleHasTheJdkOfInit() {
    assertThat(Path.of("../inventory/examples/vagrant.yaml"))
        .content()
        .contains(Temurin.X64.url(), Temurin.X64.sha256());
  }

  @Test
  void aBoxWithOldControlGroupsGetsAKubernetesThatRunsThere() throws IOException {
    var starter = new StarterVagrant(new ComponentRegistry().schemas(), List.of("kubeadm"), folder);
    assertThat(starter.text(".", listings(3, "cgroup 1\n" + NAT + PRIVATE)))
        .contains("version: 1.34.13");
  }
}
