package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.agent.query.NodeRequirement;
import io.groundwork.agent.query.NodeRequirement.Kind;
import io.groundwork.agent.resource.KubeadmUpgrade;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.Node;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists kubeadm's preflight checks with their names and severities, by version and role.
 *
 * <p>Source: cmd/kubeadm/app/preflight/checks.go of each version. Checks that only kubeadm itself
 * can make (KubeletVersion, ImagePull) are not in the list, but can be accepted.
 */
public final class PreflightRules {
  public static final List<Integer> CONTROL_PLANE_PORTS = List.of(6443, 10259, 10257, 2379, 2380);
  public static final int KUBELET_PORT = KubeadmUpgrade.KUBELET_PORT;
  public static final int LEAST_CPUS = 2;
  public static final int LEAST_MEGABYTES = 1700;
  public static final List<String> MANIFESTS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd");
  private static final String KUBERNETES = "/etc/kubernetes/";
  private static final List<String> BY_KUBEADM_ALONE =
      List.of("KubeletVersion", "KubernetesVersion", "IsDockerSystemdCheck", "FileExisting-crictl");

  private final List<NodeRequirement> all = new ArrayList<>();
  private final KubernetesMinorVersion minorVersion;

  private PreflightRules(KubernetesMinorVersion minorVersion) {
    this.minorVersion = minorVersion;
  }

  /** Returns all requirements for a machine that will initialize or join a cluster. */
  public static List<NodeRequirement> of(KubeNode kubeNode) {
    return of(
        kubeNode.host(),
        kubeNode.minorVersion(),
        kubeNode.settings().node(),
        kubeNode.usesDocker());
  }

  static List<NodeRequirement> of(
      Host host, KubernetesMinorVersion minorVersion, Node node, boolean docker) {
    PreflightRules rules = new PreflightRules(minorVersion);
    rules.system(node);
    rules.places(node);
    rules.kernel(host);
    rules.programs(docker);
    rules.services(docker);
    return rules.all;
  }

  /** Returns the distinct names of all checks, which an inventory may accept. */
  static List<String> checks(Host host, KubernetesMinorVersion minorVersion) {
    Stream<NodeRequirement> either =
        Stream.of(Node.values()).flatMap(n -> of(host, minorVersion, n, false).stream());
    return Stream.concat(either.map(NodeRequirement::check), BY_KUBEADM_ALONE.stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns kubeadm's name for the check of a kernel setting. */
  static String content(String sysctl) {
    return "FileContent-" + KernelRequirements.path(sysctl).replace('/', '-');
  }

  private void system(Node node) {
    if (node == Node.CONTROL_PLANE) {
      add("NumCPU", Kind.CPUS, "", String.valueOf(LEAST_CPUS), true);
      add("Mem", Kind.MEMORY, "", String.valueOf(LEAST_MEGABYTES), true);
    }
    add("SystemVerification", Kind.KERNEL, "", minorVersion.oldestKernel(), true);
    String controllers = "cpu,cpuacct,cpuset,devices,freezer,memory,pids";
    add("SystemVerification", Kind.CONTROLLERS, controllers, "", true);
    add("Hostname", Kind.NAME_RESOLVES, "", "", false);
    add("Swap", Kind.SWAP_OFF, "", "", minorVersion.swapIsError());
  }

  private void places(Node node) {
    port(KUBELET_PORT);
    if (node == Node.CONTROL_PLANE) {
      CONTROL_PLANE_PORTS.forEach(this::port);
      MANIFESTS.forEach(m -> absent(KUBERNETES + "manifests/" + m + ".yaml"));
      add("DirAvailable--var-lib-etcd", Kind.EMPTY, "/var/lib/etcd", "", true);
    } else {
      String manifests = KUBERNETES + "manifests";
      add("DirAvailable-" + manifests.replace('/', '-'), Kind.EMPTY, manifests, "", true);
      absent(KUBERNETES + "kubelet.conf");
      absent(KUBERNETES + "bootstrap-kubelet.conf");
      absent(KUBERNETES + "pki/ca.crt");
    }
  }

  private void kernel(Host host) {
    KernelRequirements.sysctls(host)
        .forEach((key, value) -> {
          boolean bridge = key.startsWith("net.bridge.");
          // Settings that kubeadm does not check are still needed, but only cause a warning.
          boolean fatal =
              !bridge || (minorVersion.asksForBridgeNetfilter() && key.endsWith("call-iptables"));
          add(content(key), Kind.SETTING, key, value, fatal);
        });
  }

  private void programs(boolean docker) {
    if (minorVersion.asksForConntrack()) {
      program("conntrack", true);
    }
    List.of("ip", "iptables", "mount", "nsenter").forEach(p -> program(p, true));
    List.of("ebtables", "ethtool", "socat", "tc", "touch").forEach(p -> program(p, false));
    if (!docker && minorVersion.asksForCrictl()) {
      program("crictl", minorVersion.crictlIsError());
    }
  }

  private void services(boolean docker) {
    String socket = docker ? KubeNode.DOCKER_SOCKET : KubeNode.CONTAINERD_SOCKET;
    add("CRI", Kind.SOCKET, socket, "", true);
    add("Service-Kubelet", Kind.ENABLED, "kubelet.service", "", false);
    add("Firewalld", Kind.INACTIVE, "firewalld.service", "", false);
  }

  private void program(String name, boolean fatal) {
    add("FileExisting-" + name, Kind.PROGRAM, name, "", fatal);
  }

  private void port(int port) {
    add("Port-" + port, Kind.PORT_FREE, String.valueOf(port), "", true);
  }

  private void absent(String path) {
    add("FileAvailable-" + path.replace('/', '-'), Kind.ABSENT, path, "", true);
  }

  private void add(String check, Kind kind, String subject, String wanted, boolean fatal) {
    all.add(new NodeRequirement(check, kind, subject, wanted, fatal));
  }
}
