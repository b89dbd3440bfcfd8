package io.groundwork.agent.query;

import io.groundwork.agent.query.objects.ObjectRow;
import java.util.List;

/**
 * A question to a Kubernetes cluster, or a change of it. It is sent to a control plane node, whose
 * kubectl and kubeadm answer it with the administrator's credentials of that node.
 */
public sealed interface KubernetesQuery<A extends Answer> extends NodeQuery<A> {

  /** Reads a path of the API server, such as {@code /readyz}. */
  record Read(String path, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Lists objects. {@link #rows} reads the answer.
   *
   * @param kind for example {@code pods}
   * @param namespace empty for all namespaces, and for objects without one
   * @param selector labels that the objects must have; empty for any
   * @param columns JSONPath expressions without braces, for example {@code .metadata.name}
   */
  record Objects(
      String kind, String namespace, String selector, List<String> columns, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {
    public Objects {
      columns = List.copyOf(columns);
    }

    public List<ObjectRow> rows(Answer.Text answer) {
      return ObjectRow.parse(answer.text(), columns);
    }
  }

  /**
   * Lists the objects of a directory's manifests like {@link Objects}; their List has a row, too.
   */
  record ObjectsOfFiles(String directory, List<String> columns, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * A manifest. It is no query.
   *
   * @param name stays the same when the manifest is edited
   * @param text empty to use the file
   * @param path of its file on the node
   * @param isUsers whether the user wrote it
   * @param accept the StatefulSets that may delete claims, as {@code NAMESPACE/NAME=REPLICAS}
   */
  record Manifest(String name, String text, String path, boolean isUsers, List<String> accept) {}

  /** Compares a manifest with the cluster, by the API server's own rules. */
  record Differences(Manifest manifest, int timeoutMillis)
      implements KubernetesQuery<ClusterAnswer.Differences>, ReadOnly<ClusterAnswer.Differences> {}

  /** Finds what would stop a user's manifest, and what applying it would leave as it is. */
  record ReviewManifest(Manifest manifest, int timeoutMillis)
      implements KubernetesQuery<ClusterAnswer.ObjectNotes>, ReadOnly<ClusterAnswer.ObjectNotes> {}

  /** Applies a manifest. The time limit holds for each command. */
  record Apply(Manifest manifest, int timeoutMillis) implements KubernetesQuery<Answer.Text> {}

  /**
   * Creates credentials with which a machine can join the cluster within the next minutes. They are
   * a token, the hash of the CA, and for a control plane a certificate key.
   *
   * @param config kubeadm's configuration on the queried node, if the machine joins as a control
   *     plane; empty for a worker
   */
  record JoinCredentials(String config, int timeoutMillis)
      implements KubernetesQuery<ClusterAnswer.Credentials> {
    public static final String TOKEN = "token";
    public static final String AUTHORITY = "ca-hash";
    public static final String CERTIFICATE_KEY = "certificate-key";
  }

  /** Lists the images that the container runtime of this node has. Returns one name per line. */
  record Images(int timeoutMillis) implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Waits until all pods of a workload are ready. Fails if they are not when the time is over.
   *
   * @param workload its kind and name, for example {@code daemonset/kube-proxy}
   */
  record RolledOut(String workload, String namespace, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /** Runs a program in a pod. Returns its output. */
  record Run(
      String namespace, String pod, String container, List<String> command, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, Trial<Answer.Text> {
    public Run {
      command = List.copyOf(command);
    }
  }

  /**
   * Opens TCP connections and resolves a name from within a pod on this node. The pod needs no
   * program for it. A refused connection counts as an answer, because the other pod's network has
   * sent it. Fails with the first target that does not answer.
   *
   * @param pod the uid of a running pod on this node
   * @param targets host:port of other pods
   * @param dnsServer the address of the cluster's DNS service
   * @param dnsName the name to resolve
   */
  record PodConnections(
      String pod, List<String> targets, String dnsServer, String dnsName, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {
    public PodConnections {
      targets = List.copyOf(targets);
    }
  }

  /**
   * Applies a manifest that exists only for a check.
   *
   * @param isDeletion whether to delete its objects instead
   */
  record Temporary(String manifest, boolean isDeletion, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, Trial<Answer.Text> {}

  /**
   * Moves all pods away from a node, and removes the node from the cluster. Nothing changes if the
   * cluster does not know the node.
   *
   * @param isGone whether the machine is gone, so that its pods cannot be stopped there
   */
  record RemoveNode(String node, boolean isGone, int timeoutMillis)
      implements KubernetesQuery<Answer.Text> {}

  /**
   * Cordons a node and evicts its pods, as far as their disruption budgets allow. Answered if none
   * is left. After a failure the node stays cordoned, so that the next attempt continues.
   */
  record Drain(String node, int timeoutMillis) implements KubernetesQuery<Answer.Text> {}

  /**
   * Uncordons a node after {@link Drain}, unless it was cordoned before that.
   *
   * @param awaitsWorkloads whether to fail until the workloads that the drain disturbed are ready
   */
  record EndDrain(String node, boolean awaitsWorkloads, int timeoutMillis)
      implements KubernetesQuery<Answer.Text> {}

  /**
   * Checks that the servers of the control plane on this node are ready, with their present
   * manifests.
   */
  record ServersCurrent(String node, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Saves a snapshot of the etcd on this node to a file that only root can read, in an existing
   * directory. The answer has nothing of its content.
   */
  record SaveEtcd(String node, String file, int timeoutMillis)
      implements KubernetesQuery<Answer.Text> {}

  /**
   * Checks that etcd can do without a member: all others vote and are healthy, and are at least
   * two.
   *
   * @param node the name of this node, whose etcd is asked
   * @param member the name of the other node
   * @param address of the other node; a member has no name before its first start
   */
  record EtcdWithout(String node, String member, String address, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Removes a member from etcd, if it does not answer and {@link EtcdWithout} holds. Nothing
   * changes if etcd does not list it.
   */
  record RemoveEtcdMember(String node, String member, String address, int timeoutMillis)
      implements KubernetesQuery<Answer.Text> {}

  /**
   * Removes a member from etcd for good, also a running one, if most of the others are healthy.
   * Nothing changes if etcd does not list it.
   */
  record ShrinkEtcd(String node, String member, String address, int timeoutMillis)
      implements KubernetesQuery<Answer.Text> {}

  /** Resolves the name of the API server. Returns one address per line. */
  record Addresses(String name, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /** Asks kubeadm, kubelet or kubectl in a tree on this node for its version, such as 1.34.3. */
  record ProgramVersion(String tree, String program, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Lists the objects of a Helm release's last revision like {@link ObjectsOfFiles}.
   *
   * @param ofHooks whether to list the Jobs and Pods of its hooks instead
   */
  record ObjectsOfRelease(
      String release, String namespace, boolean ofHooks, List<String> columns, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {
    /** The column with the events of a hook, such as {@code pre-install,pre-upgrade}. */
    public static final String HOOK = ".metadata.annotations.helm\\.sh/hook";
  }

  /** Lists the objects of a Helm release that have been deleted. Returns one per line. */
  record MissingOfRelease(String release, String namespace, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /**
   * Is answered once the helm that this node has started for a release has ended. The answer is the
   * error to show if its revision has not succeeded.
   */
  record HelmEnded(String release, int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}

  /** Reads the credentials of the cluster's administrator. */
  record AdminConfig(int timeoutMillis)
      implements KubernetesQuery<Answer.Text>, ReadOnly<Answer.Text> {}
}
