package io.groundwork.agent.resource.kubernetes;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.KubernetesCertificates;
import io.groundwork.agent.resource.TempMachine;
import io.groundwork.agent.resource.drift.Difference;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the container runtime, kubeadm, kubectl and the routes of a machine: a cluster with the
 * node w1 and any number of objects.
 */
public final class FakeKubernetes {
  public static final String ROUTES = "/proc/net/route";
  public static final String NO_ROUTES = "Iface Destination Gateway Flags RefCnt Use Metric Mask\n";

  /** The Secrets that Pulsar has already, as a table; null if the API server does not answer. */
  public @Nullable String pulsarSecrets = "";

  /** Why the API server rejects objects; empty if it accepts them. */
  public String rejection = "";

  public final TreeSet<String> images = new TreeSet<>();
  private final TreeMap<String, String> labels = new TreeMap<>();
  private final List<String> logins = new ArrayList<>();
  private final List<String> taints = new ArrayList<>();
  private String annotation = "";
  private String dns = "{\"data\":{\"Corefile\":\"forward . /etc/resolv.conf\"}}";
  private boolean hasObjects;
  private boolean hasRelease;
  private String chartRevision = "";
  private final TempMachine machine;

  public FakeKubernetes(TempMachine machine) {
    this.machine = machine;
  }

  public CommandResult run(List<String> argv) throws IOException {
    switch (argv.get(0)) {
      case "ctr" -> images.add("docker.io/lab/zookeeper:3.9");
      case "kubeadm" -> {
        if (argv.get(1).equals("init")) {
          leaveRenewalIncomplete();
        }
        boolean joins = !argv.get(1).equals("reset");
        for (String file : List.of("kubelet.conf", "admin.conf")) {
          if (joins) {
            machine.put("/etc/kubernetes/" + file, "kind: Config\n");
          } else {
            Files.delete(machine.at("/etc/kubernetes/" + file));
          }
        }
      }
      case "kubectl" -> {
        if (!rejection.isEmpty()) {
          return new CommandResult(1, rejection);
        }
        kubectl(argv);
      }
      case "env" -> hasRelease = argv.contains("helm");
      case "sh" ->
          chartRevision =
              argv.stream()
                  .filter(each -> each.startsWith("--labels="))
                  .map(label -> "lb\tmetallb\t1\tdeployed\t\t" + label.replaceFirst(".*=", ""))
                  .findFirst()
                  .orElseThrow();
      case "ip" ->
          // 10.244.2.0/24 through 10.77.0.12, in the byte order of the machine.
          machine.put(ROUTES, NO_ROUTES + "eth0 0002F40A 0C004D0A 0003 0 0 0 00FFFFFF 0 0 0\n");
      default -> throw new AssertionError("not scripted: " + argv);
    }
    return new CommandResult(0, "");
  }

  private void leaveRenewalIncomplete() throws IOException {
    machine.put(KubernetesCertificates.STARTED, "");
    for (String server :
        List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
      machine.put(StaticPodManifest.path(server), "metadata:\n  name: " + server + "\n");
    }
  }

  private void kubectl(List<String> argv) {
    switch (argv.get(3)) {
      case "label" -> labels.put("disk", "ssd");
      case "taint" -> taints.add(argv.get(argv.size() - 1));
      case "annotate" -> annotation = argv.get(argv.size() - 1).replaceFirst("[^=]*=", "");
      case "patch" -> dns = argv.get(argv.size() - 1).substring("--patch=".length());
      case "rollout" -> {}
      case "delete" -> hasObjects &= argv.get(4).equals("pods");
      default -> throw new AssertionError("not scripted: " + argv);
    }
  }

  /** Returns kubectl's list of objects that are written one to a line, with tabs between fields. */
  public static Answer.Text listOf(String lines) {
    return new Answer.Text(lines.replaceAll("(?m)^(?=.)", ObjectRow.BEGIN + "\t").strip());
  }

  public Answer answer(KubernetesQuery<?> query) {
    if (query.equals(ChartRevision.query("lb"))) {
      return listOf(chartRevision);
    }
    if (query instanceof KubernetesQuery.MissingOfRelease) {
      return new Answer.Text("");
    }
    if (query instanceof KubernetesQuery.Images) {
      return new Answer.Text(String.join("\n", images));
    }
    if (query instanceof KubernetesQuery.Read read && read.path().endsWith("/coredns")) {
      return new Answer.Text(dns);
    }
    if (query instanceof KubernetesQuery.Apply apply && apply.manifest().name().equals("login")) {
      logins.add(apply.manifest().text());
      return new Answer.Text("applied");
    }
    if (query instanceof KubernetesQuery.Objects objects && objects.namespace().equals("console")) {
      return listOf(logins.isEmpty() ? "" : "login");
    }
    if (query instanceof KubernetesQuery.Differences || query instanceof KubernetesQuery.Apply) {
      if (!rejection.isEmpty()) {
        return new Answer.Failure(rejection, false);
      }
      if (query instanceof KubernetesQuery.Apply) {
        hasObjects = true;
        return new Answer.Text("applied");
      }
      return new ClusterAnswer.Differences(
          hasObjects
              ? List.of()
              : List.of(new Difference("ConfigMap kafka/settings", "", "present")));
    }
    if (query instanceof KubernetesQuery.Objects objects && objects.kind().equals("nodes")) {
      String taint =
          taints.isEmpty()
              ? ""
              : "[{\"effect\":\"NoSchedule\",\"key\":\"dedicated\",\"value\":\"kafka\"}]";
      String label = labels.isEmpty() ? "{}" : "{\"disk\":\"ssd\"}";
      return listOf("w1\t" + label + "\t" + taint + "\t" + annotation);
    }
    if (query.equals(ChartRevision.query("pulsar"))) {
      return pulsarSecrets == null
          ? new Answer.Failure("connection refused", false)
          : listOf(hasRelease ? "pulsar\tpulsar\t1\tdeployed" : "");
    }
    if (query instanceof KubernetesQuery.Objects objects && objects.namespace().equals("pulsar")) {
      return pulsarSecrets == null
          ? new Answer.Failure("connection refused", false)
          : listOf(hasRelease ? "pulsar-groundwork\tr1" : pulsarSecrets);
    }
    return listOf(hasObjects ? "settings" : "");
  }
}
