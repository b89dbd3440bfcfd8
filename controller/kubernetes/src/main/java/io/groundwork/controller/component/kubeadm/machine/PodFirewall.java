package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets the packets of pods through firewalld, if the inventory asks to open it. Open ports do not
 * suffice, because firewalld also filters what a node forwards.
 */
public final class PodFirewall {
  private static final int SECONDS = 60;

  private PodFirewall() {}

  /**
   * Returns the commands that trust the pod network now and after a reboot, unless it has a zone.
   */
  public static List<Resource> resources(KubeNode node) {
    KubernetesClusterSettings cluster = node.settings().cluster();
    boolean opens =
        node.host().has("baseline")
            && node.host().settings("baseline", BaselineSettings.class).firewall()
                == BaselineSettings.Firewall.OPEN;
    if (cluster == null || !opens || !node.facts().traits().isFirewalldRunning()) {
      return List.of();
    }
    String pods = cluster.podNetwork().text();
    return List.of(trust(pods, List.of()), trust(pods, List.of("--permanent")));
  }

  private static Resource trust(String pods, List<String> options) {
    return new ConditionalCommand(
        command(options, "--zone=trusted", "--add-source=" + pods),
        "",
        command(options, "--get-zone-of-source=" + pods),
        command(options, "--zone=trusted", "--remove-source=" + pods),
        SECONDS);
  }

  private static List<String> command(List<String> options, String... arguments) {
    List<String> command = new ArrayList<>(List.of("firewall-cmd"));
    command.addAll(options);
    command.addAll(List.of(arguments));
    return command;
  }
}
