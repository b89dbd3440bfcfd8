package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.TemplateModels;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The keepalived of one control plane. It can hold the virtual address only while its own API
 * server is ready.
 *
 * @param controlPlanes the addresses of all, sorted
 */
public record Keepalived(KubeNode node, String address, List<String> controlPlanes) {
  static final String UNIT = "keepalived.service";
  static final String CONFIG = "/etc/keepalived/keepalived.conf";
  static final String ENABLED = "/etc/systemd/system/multi-user.target.wants/" + UNIT;
  static final FileLines INSTANCES = new FileLines(CONFIG, "vrrp_instance ");
  static final String OWN_INSTANCE = "vrrp_instance groundwork_";

  private static final String DROP_INS = "/etc/systemd/system/" + UNIT + ".d";
  private static final String DROP_IN = DROP_INS + "/10-groundwork.conf";
  private static final String CURL = "/usr/bin/curl";

  /** SELinux lets only the scripts in this directory connect to any port. */
  private static final String SCRIPTS = "/usr/libexec/keepalived";

  private static final String HEALTH_CHECK =
      """
      #!/bin/sh
      # Written by Groundwork; its next run undoes what is changed here.
      exec %s -q --silent --fail --insecure --noproxy '*' --max-time 4 --output /dev/null https://%s:%s/readyz
      """;

  /** Returns it; empty for a worker, and without {@code virtual_address}. */
  public static Optional<Keepalived> of(Inventory inventory, KubeNode node) {
    List<String> all =
        KubeNode.controlPlanes(inventory).stream().map(Host::address).sorted().toList();
    return Optional.ofNullable(node.settings().controlPlane() ? node.settings().cluster() : null)
        .flatMap(KubernetesClusterSettings::virtualIp)
        .map(address -> new Keepalived(node, address, all));
  }

  public static List<FactRequest<?>> requests() {
    List<FactRequest<?>> requests = FactRequest.PathState.of(List.of(ENABLED, CURL));
    requests.add(INSTANCES);
    return requests;
  }

  public Prerequisites prerequisites() {
    return Prerequisites.of(List.of(packages(), service()));
  }

  /** The package curl conflicts with EL's curl-minimal, which has the program, too. */
  private Packages packages() {
    Stream<String> names =
        node.has(CURL) ? Stream.of("keepalived") : Stream.of("keepalived", "curl");
    return new Packages("keepalived", names.map(Wanted::any).toList());
  }

  List<Resource> installation() {
    var dropIn = new TemplateModels.DropIn(service().inputs(), service().record(), "");
    String script = HEALTH_CHECK.formatted(CURL, node.host().address(), KubernetesCluster.API_PORT);
    return List.of(
        packages(),
        new Directory(SCRIPTS, "root", "root", "0755", false),
        file(healthCheck(), script, "0755"),
        file(CONFIG, Templates.render("kubeadm/keepalived.conf", this), "0644"),
        new Directory(DROP_INS, "root", "root", "0755", false),
        file(DROP_IN, Templates.render("kubeadm/record.conf", dropIn), "0644"),
        new Directory(service().record(), "root", "root", "0700", false));
  }

  static Service service() {
    return new Service(UNIT, List.of(DROP_IN, CONFIG), RecordStore.started(UNIT), "");
  }

  private static File file(String path, String text, String mode) {
    return new File(path, text, "root", "root", mode, false);
  }

  boolean isInstalled() {
    return node.facts().text(INSTANCES).orElse("").contains(instance());
  }

  public String instance() {
    return OWN_INSTANCE + address + " {";
  }

  public String healthCheck() {
    return SCRIPTS + "/groundwork-api-server";
  }

  /** Returns the interface whose network has both the node's address and the virtual one. */
  public Optional<String> device() {
    return ClusterPreflight.networks(node)
        .filter(route -> route.network().contains(address))
        .filter(route -> route.network().contains(node.host().address()))
        .map(ClusterPreflight.LinkRoute::device)
        .findFirst();
  }

  public int routerId() {
    return Math.max(1, Integer.parseInt(address.substring(address.lastIndexOf('.') + 1)));
  }

  /** Different priorities keep two control planes from taking the address at the same moment. */
  public int priority() {
    return 250 - 200 * controlPlanes.indexOf(node.host().address()) / controlPlanes.size();
  }

  public List<String> peers() {
    return controlPlanes.stream().filter(each -> !each.equals(node.host().address())).toList();
  }

  /** Returns the command that prints the address if this machine has it. */
  public List<String> holderCommand() {
    return List.of("ip", "-o", "address", "show", "to", address);
  }
}
