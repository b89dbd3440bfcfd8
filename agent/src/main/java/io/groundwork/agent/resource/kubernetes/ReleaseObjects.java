package io.groundwork.agent.resource.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.NAME;
import static io.groundwork.agent.query.objects.ObjectRow.PHASE;
import static io.groundwork.agent.query.objects.ObjectRow.READY_REPLICAS;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the state of a {@link HelmRelease} from its objects in the cluster. */
public record ReleaseObjects(NodeView node, String release, String namespace) {
  /** The phase of a pod whose main containers have not started yet. */
  public static final String WAITING = "Pending";

  private static final int KUBECTL_MILLIS = 30_000;
  private static final String VALUES = ".data.revision";
  private static final String CONDITIONS = ".status.conditions[?(@.status==\"True\")].type";

  /** Returns helm's last attempt. An earlier one stays 'deployed' if this one has failed. */
  public Optional<ChartRevision> lastRevision() throws IOException {
    return ChartRevision.parse(node.ask(ChartRevision.query(release)).orThrow().text()).stream()
        .filter(revision -> revision.namespace().equals(namespace))
        .findFirst();
  }

  /** Returns the name of the ConfigMap that identifies the values. */
  public String marker() {
    return release + "-groundwork";
  }

  /** Returns what the marker contains; empty if there is none. */
  public String markedValues() throws IOException {
    return list("configmaps", "", VALUES)
        .filter(map -> map.name().equals(marker()))
        .map(map -> map.text(VALUES))
        .findFirst()
        .orElse("");
  }

  /** Returns the jobs that Kubernetes has given up, unless the release works without them. */
  public List<String> failedJobs(Initialization initialization) throws IOException {
    List<String> failed =
        jobs(initialization).stream()
            .filter(job -> job.words(CONDITIONS).contains("Failed"))
            .map(ObjectRow::name)
            .sorted()
            .toList();
    return failed.isEmpty() || hasReadyPod(initialization) ? List.of() : failed;
  }

  /** Checks whether the jobs are known to have succeeded. An upgrade without them removes them. */
  public boolean isDone(Initialization initialization) throws IOException {
    List<ObjectRow> jobs = jobs(initialization);
    return (!jobs.isEmpty()
            && jobs.stream().allMatch(job -> job.words(CONDITIONS).contains("Complete")))
        || hasReadyPod(initialization);
  }

  /** Returns the labels of the release's pods, without those of its jobs. */
  public String podSelector() {
    return "release=" + release + ",!job-name";
  }

  public boolean hasWaitingPods() throws IOException {
    return list("pods", podSelector(), PHASE).anyMatch(pod -> pod.text(PHASE).equals(WAITING));
  }

  /** Returns the jobs that exist. */
  private List<ObjectRow> jobs(Initialization initialization) throws IOException {
    return list("jobs", "", CONDITIONS)
        .filter(job -> initialization.jobs().contains(job.name()))
        .toList();
  }

  private boolean hasReadyPod(Initialization initialization) throws IOException {
    return list("statefulsets", "", READY_REPLICAS)
        .anyMatch(set ->
            set.name().equals(initialization.statefulSet()) && set.number(READY_REPLICAS) > 0);
  }

  /** Lists objects with their names and one more field. */
  private Stream<ObjectRow> list(String kind, String selector, String column) throws IOException {
    KubernetesQuery.Objects query =
        new KubernetesQuery.Objects(
            kind, namespace, selector, List.of(NAME, column), KUBECTL_MILLIS);
    return query.rows(node.ask(query).orThrow()).stream();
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
