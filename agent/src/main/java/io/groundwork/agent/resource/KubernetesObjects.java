package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.Differences;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.agent.resource.system.Polling;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Objects in a Kubernetes cluster, applied on a control plane node. The API server itself compares
 * them, with its defaults. Fields that others have set since are shown and never overwritten.
 *
 * @param name of the group of objects, for display
 * @param manifest YAML documents, parted by {@code ---}; empty to use the file as it is
 * @param path the file on the node that contains the manifest, written by an earlier resource
 */
public record KubernetesObjects(String name, String manifest, String path) implements Resource {
  private static final String EXPIRY = "ttlSecondsAfterFinished";
  private static final int RETRY_MILLIS = 5_000;
  private static final int KUBECTL_MILLIS = 60_000;
  private static final int LONGEST_FILE = 8 << 20;
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String NEW_KIND = "no matches for kind";
  private static final Pattern NEW_NAMESPACE = Pattern.compile("namespaces? \"[^\"]+\" not found");

  /** Names the difference if the API server could not compare the objects. */
  private static final String UNKNOWN = "objects";

  private static final Pattern REPLICAS = Pattern.compile("(?m)^ {2}replicas: (\\d{1,6})$");

  @Override
  public String id() {
    return "objects " + name;
  }

  /** Returns nothing if the cluster is reverted, too, because the objects disappear with it. */
  @Override
  public List<Resource> revert(RevertContext context) {
    return isRevertedWithCluster(context)
        ? List.of()
        : List.of(new Reverted(name, manifest, path, context.deletesData()));
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  private static boolean isRevertedWithCluster(RevertContext context) {
    return context.installed().stream().anyMatch(KubernetesMember.class::isInstance);
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    if (node.stat(Kubectl.ADMIN) == null) {
      return Drift.described("cluster", "not created yet", "these objects");
    }
    String text = text(node, manifest, path);
    if (text.isEmpty()) {
      return Drift.described("manifest", "not on the node yet", "applied");
    }
    QueryResult<ClusterAnswer.Differences> result = node.ask(new Differences(text, KUBECTL_MILLIS));
    if (!result.isAnswered()) {
      return NEW_NAMESPACE.matcher(result.why()).find()
          ? Drift.described("namespace", "missing", "present, with these objects")
          : Drift.of(
              Difference.unanswered(UNKNOWN, result.why(), "as in the manifest")
                  .comparedBy("manifest"));
    }
    boolean lacksOnlyJobs =
        result.answer().byObject().entrySet().stream()
            .allMatch(each -> each.getKey().startsWith("Job ") && each.getValue().isEmpty());
    if (lacksOnlyJobs && text.contains(EXPIRY) && hasRunJobs(node)) {
      return Drift.NONE;
    }
    Drift.Collector drift = new Drift.Collector();
    result.answer().byObject().forEach((object, diff) -> drift.add(difference(object, diff)));
    String conflicts = result.answer().conflicts();
    if (!conflicts.isEmpty()) {
      drift.add(
          Difference.described(
              "changed outside Groundwork", "%s", "as in the inventory", conflicts));
    }
    return drift.drift();
  }

  private static String text(NodeView node, String manifest, String path) throws IOException {
    if (!manifest.isEmpty()) {
      return manifest;
    }
    return node.stat(path) == null
        ? ""
        : new String(node.read(path, LONGEST_FILE), StandardCharsets.UTF_8);
  }

  private static Difference difference(String object, String diff) {
    return diff.isEmpty()
        ? new Difference(object, "", "present")
        : new Difference(object, without(diff, '+'), without(diff, '-'));
  }

  /** Returns one side of a unified diff, which contains the complete object. */
  private static String without(String diff, char other) {
    return diff.lines()
        .filter(line -> !line.isEmpty() && line.charAt(0) != other)
        .map(line -> line.substring(1))
        .collect(Collectors.joining("\n"));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    List<String> argv =
        Kubectl.command("apply", Kubectl.SERVER_SIDE, Kubectl.MANAGER, "--filename=" + path);
    checkReplicas(drift);
    if (drift.has(UNKNOWN)) {
      checkAll(node, argv);
    }
    CommandResult result = node.run(LIMIT, argv);
    for (int i = 0; !result.ok() && i < retries(result); i++) {
      Polling.pause(i == 0 ? 0 : RETRY_MILLIS, "interrupted while the objects were applied");
      result = node.run(LIMIT, argv);
    }
    String conflicts = Kubectl.conflicts(result.output());
    if (!conflicts.isEmpty()) {
      throw new IOException(
          "changed outside Groundwork, "
              + conflicts.replace("\n", " ")
              + "; set it in the inventory, or undo the change on this machine with: kubectl"
              + " --kubeconfig="
              + Kubectl.ADMIN
              + " apply --server-side --force-conflicts --field-manager=groundwork -f "
              + path);
    }
    if (!result.ok()) {
      throw new IOException("kubectl apply failed: " + Kubectl.problem(result.output()));
    }
    if (text(node, manifest, path).contains(EXPIRY) && !hasRunJobs(node)) {
      node.run(LIMIT, Kubectl.command("create", "configmap", jobsMarker(), "-n", "kube-system"))
          .orThrow("cannot record that the Jobs were created");
    }
  }

  /** Names the ConfigMap that tells every control plane not to create expired Jobs again. */
  private String jobsMarker() {
    return "groundwork-jobs-" + UUID.nameUUIDFromBytes(path.getBytes(StandardCharsets.UTF_8));
  }

  private boolean hasRunJobs(NodeView node) throws IOException {
    List<String> names = List.of(".metadata.name");
    var query = new KubernetesQuery.Objects("configmaps", "kube-system", "", names, KUBECTL_MILLIS);
    return node.ask(query).orThrow().text().contains(jobsMarker());
  }

  /** Objects may need a type, a namespace or a webhook that was applied just before them. */
  private static int retries(CommandResult result) {
    String output = result.output();
    if (output.contains("failed calling webhook")) {
      return 24;
    }
    return output.contains(NEW_KIND) || NEW_NAMESPACE.matcher(output).find() ? 2 : 0;
  }

  /** Fails if pods with volumes of their own would end, because others may not have their data. */
  private static void checkReplicas(Drift drift) throws IOException {
    for (Difference difference : drift.differences()) {
      int present = replicas(difference.seen());
      int wanted = replicas(difference.wanted());
      if (difference.what().startsWith("StatefulSet ") && wanted < present) {
        throw new IOException(
            difference.what()
                + " has "
                + present
                + " pods, but the inventory asks for "
                + wanted
                + ", and the others may not have the data of the last ones; move the data, then run"
                + " kubectl scale");
      }
    }
  }

  private static int replicas(String object) {
    Matcher found = REPLICAS.matcher(object);
    return found.find() ? Integer.parseInt(found.group(1)) : 0;
  }

  /**
   * Fails if the API server would reject one of the objects. kubectl would apply the others, which
   * may not work without it.
   */
  private static void checkAll(Node node, List<String> apply) throws IOException {
    List<String> argv = new ArrayList<>(apply);
    argv.add("--dry-run=server");
    CommandResult result = node.run(LIMIT, argv);
    if (!result.ok() && retries(result) == 0) {
      throw new IOException("nothing was applied: " + Kubectl.problem(result.output()));
    }
  }

  /**
   * Deletes objects from the cluster. Namespaces stay, because others may use them. Volumes and
   * their claims stay unless data is deleted, too; deleting them never deletes files.
   */
  public record Reverted(String name, String manifest, String path, boolean deletesData)
      implements Resource {
    private static final Pattern KIND = Pattern.compile("(?m)^kind: *(\\w+)");
    private static final Pattern METADATA = Pattern.compile("(?m)^metadata:((?:\\n(?: .*)?)*)");
    private static final Pattern NAME = Pattern.compile("(?m)^ {2}name: *\"?([^\\s\"]+)");
    private static final Pattern SPACE = Pattern.compile("(?m)^ {2}namespace: *\"?([^\\s\"]+)");
    private static final List<String> VOLUMES =
        List.of("PersistentVolume", "PersistentVolumeClaim", "StorageClass");

    @Override
    public String id() {
      return "no objects " + name;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      if (node.stat(Kubectl.ADMIN) == null) {
        return Drift.NONE;
      }
      Drift.Collector drift = new Drift.Collector();
      for (ObjectName object : objects(text(node, manifest, path))) {
        KubernetesQuery.Objects query =
            new KubernetesQuery.Objects(
                object.kind(), object.namespace(), "", List.of(".metadata.name"), KUBECTL_MILLIS);
        if (node.ask(query).orThrow().text().lines().anyMatch(object.name()::equals)) {
          drift.add(new Difference(object.toString(), "present", ""));
        }
      }
      return drift.drift();
    }

    private List<ObjectName> objects(String text) {
      List<ObjectName> objects = new ArrayList<>();
      for (String document : text.split("(?m)^---.*$", 0)) {
        String kind = first(KIND, document);
        boolean stays =
            kind.isEmpty()
                || kind.equals("Namespace")
                || kind.equals("Node")
                || (!deletesData && VOLUMES.contains(kind));
        if (!stays) {
          String metadata = first(METADATA, document);
          objects.add(new ObjectName(kind, first(SPACE, metadata), first(NAME, metadata)));
        }
      }
      return objects;
    }

    private static String first(Pattern pattern, String document) {
      Matcher found = pattern.matcher(document);
      return found.find() ? found.group(1) : "";
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      for (ObjectName object : objects(text(node, manifest, path))) {
        if (drift.has(object.toString())) {
          List<String> argv =
              new ArrayList<>(
                  Kubectl.command("delete", object.kind(), object.name(), "--ignore-not-found"));
          if (!object.namespace().isEmpty()) {
            argv.add("--namespace=" + object.namespace());
          }
          CommandResult result = node.run(LIMIT, argv);
          if (!result.ok()) {
            throw new IOException("kubectl delete failed: " + Kubectl.problem(result.output()));
          }
        }
      }
    }

    /** Kind, namespace (empty if it has none) and name of an object. */
    private record ObjectName(String kind, String namespace, String name) {
      @Override
      public String toString() {
        return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
      }
    }
  }
}
