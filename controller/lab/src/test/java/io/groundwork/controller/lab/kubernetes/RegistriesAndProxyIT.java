package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabProxy;
import io.groundwork.controller.lab.LabRegistry;
import io.groundwork.controller.lab.LabRegistry.Access;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Supplies two nodes from servers whose name only a proxy knows. */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RegistriesAndProxyIT {
  private static final String REGISTRIES = "/components/kubeadm/registries";
  private static final String INTERNET = "/components/baseline/internet";
  private static final String SERVERS = "pgrep -x 'kube-apiserver|kube-proxy|kubelet'";
  private final List<AutoCloseable> started = new ArrayList<>();
  private final Lab lab;
  private LabProxy proxy;
  private LabRegistry tokens;
  private LabRegistry passwords;
  private LabRegistry mirror;
  private String packages;

  RegistriesAndProxyIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void startServers(@TempDir Path folder) throws Exception {
    lab.up("2", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    String gateway = LabRegistry.gateway(lab);
    tokens = closedLater(LabRegistry.start(lab, Access.TOKEN));
    passwords = closedLater(LabRegistry.start(lab, Access.PASSWORD));
    mirror = closedLater(LabRegistry.start(lab, Access.OPEN));
    proxy = closedLater(new LabProxy(gateway, folder));
    servePackages(gateway, folder);
  }

  private <T extends AutoCloseable> T closedLater(T server) {
    started.add(server);
    return server;
  }

  /** Makes each host's repository available only by HTTP. */
  private void servePackages(String gateway, Path folder) throws IOException {
    for (String node : List.of("node1", "node2")) {
      String script = Lab.sources() + "/vagrant/nspawn/lab --name " + lab.directory().getFileName();
      LoopDisks.here(
          "mkdir $0; " + script + " enter " + node + " tar -C /srv/repo -c . | tar -C $0 -x",
          folder.resolve(node));
      lab.asRoot(node, "rm -rf /etc/apt/sources.list{,.d/*} ");
    }
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName(gateway), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          Path file = Path.of(folder + exchange.getRequestURI().getPath()).normalize();
          if (file.startsWith(folder) && Files.isRegularFile(file)) {
            exchange.sendResponseHeaders(200, Files.size(file));
            Files.copy(file, exchange.getResponseBody());
          } else {
            exchange.sendResponseHeaders(404, -1);
          }
          exchange.close();
        });
    server.start();
    started.add(() -> server.stop(0));
    packages = "http://" + LabProxy.HIDDEN_NAME + ":" + server.getAddress().getPort();
  }

  @AfterAll
  void stopServers() throws Exception {
    for (AutoCloseable server : started) {
      server.close();
    }
  }

  private HostsYaml inventory() {
    String baseline =
        "{packages: [%s], repositories: [{name: far, url: '%s/%s', key: 'file:///srv/repo/lab.asc'}]}";
    String hidden = mirror.url().replaceFirst("[0-9.]+", LabProxy.HIDDEN_NAME);
    HostsYaml inventory =
        lab.kafka4Inventory()
            .remove("/components/kubernetes-storage")
            .remove("/components/kubernetes-kafka")
            .set("/hosts/node1/roles", "[kubeadm]")
            .set("/hosts/node2/roles", "[kubeadm]")
            .set("/hosts/node1/baseline", baseline.formatted("libnfs-utils", packages, "node1"))
            .set("/hosts/node2/baseline", baseline.formatted("xfsprogs", packages, "node2"))
            .set(INTERNET + "/proxy", "'" + proxy.url() + "'")
            .set(REGISTRIES + "/images.test", "{mirror: '%s'}".formatted(hidden));
    return with(tokens, inventory);
  }

  private static HostsYaml with(LabRegistry registry, HostsYaml inventory) {
    registry.addTo(inventory);
    return inventory;
  }

  private void startPod(String name, String image) {
    lab.asRoot(
        "node1",
        """
        export KUBECONFIG=/etc/kubernetes/admin.conf PATH=$PATH:/usr/local/bin
        kubectl run %1$s --image=%2$s --image-pull-policy=Always
        kubectl wait --for=condition=Ready --timeout=60s pod/%1$s || { kubectl describe pod/%1$s; false; }
        """
            .formatted(name, image));
  }

  private static String run(int exit, HostsYaml inventory, String... command) {
    String[] arguments =
        Stream.concat(Stream.of(command), Stream.of("-i", inventory.write().toString()))
            .toArray(String[]::new);
    CommandOutput output =
        Groundwork.start(arguments).await(Duration.ofMinutes(10)).expectExit(exit);
    String text = output.out() + output.err();
    System.out.println(text);
    assertThat(text).doesNotContain(LabProxy.PASSWORD, LabRegistry.PASSWORD);
    return text.replaceAll("\\s+", " ");
  }

  @Test
  @Order(1)
  void checkNamesAMissingProxyAWrongPasswordAndAnUnknownAuthority() {
    HostsYaml wrong =
        with(passwords, inventory())
            .remove(INTERNET)
            .set(REGISTRIES + "/" + tokens.name() + "/password", "mistyped")
            .remove(REGISTRIES + "/" + passwords.name() + "/authority");

    // The table would wrap the texts, at places that depend on the ports.
    assertThat(run(3, wrong, "check", "--output", "json"))
        .contains("set baseline.internet", "rejects the user and password", "does not trust");
  }

  @Test
  @Order(2)
  void packagesAndImagesComeThroughTheProxyAndOnlyRootSeesThePasswords() {
    run(0, inventory(), "install");
    startPod("mirrored", "images.test/" + LabRegistry.IMAGE);
    startPod("token", tokens.image());

    assertThat(proxy.log())
        .contains(".deb", "ns=images.test", "CONNECT " + tokens.name())
        .doesNotContain(":6443");
    assertThat(run(0, inventory(), "install")).contains("Nothing to do");
    String search =
        "{ systemctl show containerd; grep -rhs 4711 /etc /var/lib/groundwork /var/log; } || true";
    assertThat(
            lab.asRoot(
                "node1",
                "runuser -u nobody -- sh -c '" + search + "'; cat /etc/kubernetes/manifests/*"))
        .contains("groundwork.env")
        .doesNotContain(LabProxy.PASSWORD, LabRegistry.PASSWORD);
  }

  @Test
  @Order(3)
  void aMemberGetsAnotherRegistryAndAnExceptionWhileItsPodsGoOn() {
    String servers = lab.asRoot("node1", SERVERS);
    String gateway = LabRegistry.gateway(lab);
    HostsYaml edited =
        with(passwords, inventory())
            .remove(REGISTRIES + "/" + tokens.name())
            .set(INTERNET + "/no_proxy", "[" + gateway.replaceFirst("\\d+$", "0/24") + "]");

    assertThat(run(2, edited, "plan", "--diff")).contains("containerd.service");
    run(0, edited, "install");
    startPod("password", passwords.image());

    assertThat(proxy.log()).doesNotContain(passwords.name());
    assertThat(lab.asRoot("node1", "cd /etc/containerd; ls certs.d; cat config.toml"))
        .doesNotContain(tokens.name());
    assertThat(lab.asRoot("node1", SERVERS)).isEqualTo(servers);
  }

  @Test
  @Order(4)
  void removedSettingsLeaveNoPassword() {
    run(0, inventory().remove(INTERNET).remove(REGISTRIES), "install");

    String places =
        "/etc/containerd /var/lib/groundwork/started /proc/$(pgrep -x containerd)/environ";
    assertThat(
            lab.asRoot(
                "node1",
                "ls /etc/containerd/certs.d; grep -rlE '4711-?secret' " + places + " || true"))
        .isEmpty();
  }

  @Test
  @Order(5)
  void everyNodePullsTheTestImage() {
    String setting = REGISTRIES + "/" + tokens.name() + "/test_image";

    assertThat(run(0, inventory().set(setting, LabRegistry.IMAGE), "install"))
        .contains("test images pulled");
    assertThat(run(3, inventory().set(setting, "lab/sleeper:2"), "verify")).contains("not found");
  }
}
