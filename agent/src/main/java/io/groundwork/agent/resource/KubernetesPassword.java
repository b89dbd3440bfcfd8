package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * A Secret with a random password under the key {@code password}. It is generated once, on a
 * control plane, and only the cluster stores it.
 *
 * @param readers selects the pods that read it at their start
 */
public record KubernetesPassword(String namespace, String name, String readers)
    implements Resource {
  private static final int RANDOM_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Override
  public String id() {
    return "secret " + namespace + "/" + name;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return objects("").revert(context);
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public boolean changesAccess() {
    return true;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    if (node.stat(Kubectl.ADMIN) == null) {
      return Drift.described("cluster", "not created yet", "this secret");
    }
    QueryResult<Boolean> exists = exists(node);
    if (!exists.isAnswered()) {
      return Drift.of(Difference.unanswered("secret", exists.why(), "present"));
    }
    return exists.answer() ? Drift.NONE : Drift.of(new Difference("secret", "", "present"));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (exists(node).orThrow(why -> new IOException("the Secrets cannot be listed: " + why))) {
      return;
    }
    // The pods go first, so that none keeps a former password if the run is killed in between.
    CommandResult deleted =
        node.run(
            LIMIT,
            Kubectl.command(
                "delete",
                "pods",
                "--namespace=" + namespace,
                "--selector=" + readers,
                "--wait=false"));
    if (!deleted.ok()) {
      throw new IOException("kubectl delete failed: " + Kubectl.problem(deleted.output()));
    }
    byte[] random = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(random);
    objects(HexFormat.of().formatHex(random)).apply(node, drift);
  }

  private QueryResult<Boolean> exists(NodeView node) throws IOException {
    var names =
        new KubernetesQuery.Objects(
            "secrets", namespace, "", List.of(ObjectRow.NAME), (int) LIMIT.toMillis());
    return node.ask(names)
        .map(table -> names.rows(table).stream().map(ObjectRow::name).anyMatch(name::equals));
  }

  private KubernetesObjects objects(String password) {
    String encoded = Base64.getEncoder().encodeToString(password.getBytes(StandardCharsets.UTF_8));
    String manifest =
        """
        apiVersion: v1
        kind: Namespace
        metadata:
          name: "%1$s"
        ---
        apiVersion: v1
        kind: Secret
        metadata:
          name: "%2$s"
          namespace: "%1$s"
          labels: {app.kubernetes.io/name: "%2$s"}
        type: Opaque
        data:
          password: "%3$s"
        """
            .formatted(namespace, name, encoded);
    // The manifest has no file, so that the password is not on the node's disk.
    return new KubernetesObjects(name, manifest, "/dev/null");
  }
}
