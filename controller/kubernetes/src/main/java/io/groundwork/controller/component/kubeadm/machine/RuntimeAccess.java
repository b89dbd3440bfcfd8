package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.download.HttpProxy;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.ParentDirectory;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.baseline.InternetAccess;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.Registries;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gives containerd its registries and its proxy, also on members. */
public record RuntimeAccess(Inventory inventory, KubeNode node) {
  public static final String DROP_INS = "/etc/systemd/system/containerd.service.d";
  public static final String DROP_IN = DROP_INS + "/zz-groundwork-pulls.conf";
  private static final String VARIABLES = "/etc/containerd/groundwork.env";
  private static final String UNIT = "containerd.service";
  private static final String NOTICE = "# Written by Groundwork; changes here are overwritten.\n";
  private static final int LIST_MILLIS = 30_000;

  /** Returns a phase for each member with such settings, so that one restarts after the other. */
  public static List<Phase> onMembers(PlanContext planContext) {
    List<Phase> phases = new ArrayList<>();
    for (KubeNode node : KubeNode.all(planContext)) {
      List<Resource> work =
          node.isMember() ? new RuntimeAccess(planContext.inventory(), node).ofMember() : List.of();
      if (!work.isEmpty()) {
        Phase phase = new Phase(KubeNode.NAME, "Registries", Map.of(node.name(), work));
        phases.add(phase.withGates(List.of(new Answers(node.name(), KubeNode.NAME))));
      }
    }
    return phases;
  }

  private List<Resource> ofMember() {
    List<Resource> work = files();
    new RegistryLogins(node).ofMember().ifPresent(work::add);
    if (!inputs().isEmpty()) {
      work.add(new Directory(RecordStore.started(UNIT), "root", "root", "0700", false));
      work.add(new Service(UNIT, inputs(), RecordStore.started(UNIT), ""));
    }
    return work;
  }

  List<Resource> files() {
    List<Resource> files = new RegistryFiles(new Registries(inventory, node.host()), node).all();
    if (!inputs().isEmpty()) {
      String record = RecordStore.started(UNIT);
      // Every user can ask systemd for the variables in a unit, but not for those in a file.
      String text =
          "[Service]\nEnvironmentFile=-%s\nExecStartPre=-/bin/cp --parents %s %s/\n"
              .formatted(VARIABLES, String.join(" ", inputs()), record);
      files.add(new ParentDirectory(DROP_IN));
      files.add(new File(DROP_IN, NOTICE + text, "root", "root", "0644", false));
      files.add(variables());
    }
    return files;
  }

  /** Returns the files read at a start. They stay, so that a removed setting restarts, too. */
  List<String> inputs() {
    boolean isUsed = proxy() != null || !new RegistryLogins(node).isEmpty() || node.has(DROP_IN);
    return isUsed && !node.usesDocker()
        ? List.of(DROP_IN, VARIABLES, ContainerdConfig.PATH)
        : List.of();
  }

  private File variables() {
    HttpProxy proxy = proxy();
    StringBuilder text = new StringBuilder(NOTICE);
    if (proxy != null) {
      new TreeMap<>(proxy.variables())
          .forEach(
              (name, value) -> text.append(name.toUpperCase(Locale.ROOT) + "=" + value + "\n"));
    }
    return new File(VARIABLES, text.toString(), "root", "root", "0600", false);
  }

  /** The plug-ins of a pod network inherit the proxy, and must reach the API without it. */
  @Nullable HttpProxy proxy() {
    HttpProxy proxy = InternetAccess.proxyOf(inventory, node.host());
    KubernetesClusterSettings cluster = node.settings().cluster();
    return proxy == null || cluster == null
        ? proxy
        : proxy
            .except(Stream.of(cluster.podNetwork().text(), cluster.serviceNetwork().text()))
            .except(Stream.of("svc", cluster.dnsDomain()))
            .except(
                Stream.ofNullable(cluster.endpoint())
                    .map(e -> e.replaceAll(":\\d+$|[\\[\\]]", "")));
  }

  /** Has no host, so that all nodes wait for it. */
  private record Answers(String node, String component) implements Gate {
    @Override
    public String name() {
      return "containerd answers on " + node;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return Verdict.of(
          nodeQueries.ask(node, new KubernetesQuery.Images(LIST_MILLIS)),
          images -> new Verdict.Pass("it lists its images"));
    }
  }
}
