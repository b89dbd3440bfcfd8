package io.groundwork.agent.resource.kubernetes;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.KubernetesQuery;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the state of a {@link HelmRelease} from its objects in the cluster. */
public record ReleaseObjects(NodeView node, String release, String namespace) {
  /** The phase of a pod whose main containers have not started yet. */
  public static final String WAITING = "Pending";

  private static final int KUBECTL_MILLIS = 30_000;

  /**
   * One attempt of helm.
   *
   * @param secret the name of its record, which ends with its number
   */
  public record Revision(String secret, String status) {
    int number() {
      return Integer.parseInt(secret.substring(secret.lastIndexOf(".v") + 2));
    }

    public boolean isDeployed() {
      return status.equals("deployed");
    }

    public boolean isPending() {
      return status.startsWith("pending-");
    }
  }

  /** Returns helm's last attempt. An earlier one stays 'deployed' if this one has failed. */
  public Optional<Revision> lastRevision() throws IOException {
    return list("secrets", "owner=helm,name=" + release, ".metadata.labels.status")
        .entrySet()
        .stream()
        .filter(secret -> secret.getKey().matches(".*\\.v[0-9]{1,9}"))
        .map(secret -> new Revision(secret.getKey(), secret.getValue()))
        .max(Comparator.comparingInt(Revision::number));
  }

  /** Returns the name of the ConfigMap that identifies the values. */
  public String marker() {
    return release + "-groundwork";
  }

  /** Returns what the marker contains; empty if there is none. */
  public String markedValues() throws IOException {
    return list("configmaps", "", ".data.revision").getOrDefault(marker(), "");
  }

  /** Returns the jobs that Kubernetes has given up, unless the release works without them. */
  public List<String> failedJobs(Initialization initialization) throws IOException {
    List<String> failed =
        jobs(initialization).entrySet().stream()
            .filter(job -> job.getValue().contains("Failed"))
            .map(Map.Entry::getKey)
            .toList();
    return failed.isEmpty() || hasReadyPod(initialization) ? List.of() : failed;
  }

  /** Checks whether the jobs are known to have succeeded. An upgrade without them removes them. */
  public boolean isDone(Initialization initialization) throws IOException {
    Map<String, String> jobs = jobs(initialization);
    return (!jobs.isEmpty() && jobs.values().stream().allMatch(job -> job.contains("Complete")))
        || hasReadyPod(initialization);
  }

  /** Returns the labels of the release's pods, without those of its jobs. */
  public String podSelector() {
    return "release=" + release + ",!job-name";
  }

  public boolean hasWaitingPods() throws IOException {
    return list("pods", podSelector(), ".status.phase").containsValue(WAITING);
  }

  /** Returns the conditions of each job that exists. */
  private Map<String, String> jobs(Initialization initialization) throws IOException {
    Map<String, String> jobs = list("jobs", "", ".status.conditions[?(@.status==\"True\")].type");
    jobs.keySet().retainAll(initialization.jobs());
    return jobs;
  }

  private boolean hasReadyPod(Initialization initialization) throws IOException {
    return list("statefulsets", "", ".status.readyReplicas")
        .getOrDefault(initialization.statefulSet(), "")
        .matches("[1-9][0-9]*");
  }

  /** Returns a column by the names of the objects. */
  private Map<String, String> list(String kind, String selector, String column) throws IOException {
    KubernetesQuery.Objects query =
        new KubernetesQuery.Objects(
            kind, namespace, selector, List.of(".metadata.name", column), KUBECTL_MILLIS);
    Map<String, String> cells = new TreeMap<>();
    node.ask(query)
        .orThrow()
        .text()
        .lines()
        .map(line -> (line + "\t").split("\t", -1))
        .forEach(row -> cells.put(row[0], row[1]));
    return cells;
  }

  /**
   * The jobs that a chart creates only at helm's first attempt. Upgrades repeat them until they
   * have succeeded, so they must keep what exists already.
   *
   * @param value of the chart; if true, an upgrade creates the jobs, too
   * @param jobs their names
   * @param statefulSet has a ready pod only after the jobs have succeeded
   */
  public record Initialization(String value, List<String> jobs, String statefulSet) {
    public Initialization {
      jobs = List.copyOf(jobs);
    }
  }
}
