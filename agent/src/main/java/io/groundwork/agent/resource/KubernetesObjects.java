package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.Differences;
import io.groundwork.agent.query.KubernetesQuery.Manifest;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Objects in a Kubernetes cluster, applied on a control plane node. The API server itself compares
 * them, with its defaults. A field that a person has changed since is shown, and never overwritten.
 *
 * @param name of the group of objects, for display
 * @param manifest YAML documents, parted by {@code ---}; empty to use the file as it is
 * @param path the file on the node that contains the manifest, written by an earlier resource
 * @param isUsers whether the user wrote the manifest
 * @param accept see {@link Manifest}
 */
public record KubernetesObjects(
    String name, String manifest, String path, boolean isUsers, List<String> accept)
    implements Resource {
  private static final int KUBECTL_MILLIS = 60_000;
  private static final int LONGEST_FILE = 8 << 20;
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** Describes objects that Groundwork has generated. */
  public KubernetesObjects(String name, String manifest, String path) {
    this(name, manifest, path, false, List.of());
  }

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
    if (manifest.isEmpty() && node.stat(path) == null) {
      return Drift.described("manifest", "not on the node yet", "applied");
    }
    QueryResult<ClusterAnswer.Differences> result =
        node.ask(new Differences(source(), KUBECTL_MILLIS));
    return result.isAnswered()
        ? new Drift(result.answer().all())
        : Drift.of(
            Difference.unanswered("objects", result.why(), "as in the manifest")
                .comparedBy("manifest"));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    node.change(new KubernetesQuery.Apply(source(), (int) LIMIT.toMillis()));
  }

  /** Returns the manifest for queries. */
  public Manifest source() {
    return new Manifest(name, manifest, path, isUsers, accept);
  }

  private static String text(NodeView node, String manifest, String path) throws IOException {
    if (!manifest.isEmpty()) {
      return manifest;
    }
    return node.stat(path) == null
        ? ""
        : new String(node.read(path, LONGEST_FILE), StandardCharsets.UTF_8);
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
                object.kind(), object.namespace(), "", List.of(ObjectRow.NAME), KUBECTL_MILLIS);
        if (query.rows(node.ask(query).orThrow()).stream()
            .map(ObjectRow::name)
            .anyMatch(object.name()::equals)) {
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
