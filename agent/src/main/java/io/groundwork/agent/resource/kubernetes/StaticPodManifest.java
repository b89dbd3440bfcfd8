package io.groundwork.agent.resource.kubernetes;

import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The manifest from which the kubelet runs a server of the control plane, as kubeadm writes it. The
 * kubelet replaces the pod when anything in the manifest changes.
 */
public record StaticPodManifest(String server, String text) {
  /** The annotation with the time of the last renewal of the certificates. */
  public static final String RENEWAL = "groundwork-certificates";

  public static final List<String> SERVERS =
      List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler");

  /** Where kubeadm keeps the data of etcd. */
  public static final String ETCD_DATA = "/var/lib/etcd";

  private static final int LONGEST = 1 << 20;
  private static final String ANNOTATIONS = "  annotations:\n";
  private static final Pattern METADATA = Pattern.compile("(?m)^metadata:\n(  \\w.*\n(?: .*\n)*)");
  private static final Pattern RENEWED = Pattern.compile("(?m)^    " + RENEWAL + ": \"(.*)\"\n");
  private static final Pattern IMAGE = Pattern.compile("(?m)^[ -]+image: [\"']?([^\\s\"']+)");
  private static final Pattern DATA = Pattern.compile("(?m)^ +- --data-dir=(/\\S+)");

  /** Reads the manifests of all servers. */
  public static List<StaticPodManifest> all(NodeView node) throws IOException {
    List<StaticPodManifest> all = new ArrayList<>();
    for (String server : SERVERS) {
      all.add(read(node, server));
    }
    return all;
  }

  /** Reads the manifest of a server. */
  public static StaticPodManifest read(NodeView node, String server) throws IOException {
    if (node.stat(path(server)) == null) {
      throw new IOException(path(server) + " is missing; put the file back");
    }
    return new StaticPodManifest(server, node.text(path(server), LONGEST));
  }

  public static String path(String server) {
    return "/etc/kubernetes/manifests/" + server + ".yaml";
  }

  /** Returns the image of the first container. */
  public String image() {
    return find(IMAGE);
  }

  /** Returns the value of {@link #RENEWAL}; empty if there is none. */
  public String renewal() {
    return find(RENEWED);
  }

  /** Returns the directory with etcd's data in its container; empty for other servers. */
  public String dataDirectory() {
    return find(DATA);
  }

  /**
   * Returns where etcd's data are on the node. After a restore by hand, the volume often has
   * another path than its mount.
   */
  public String hostDataDirectory() {
    Path data = Path.of(dataDirectory().isEmpty() ? ETCD_DATA : dataDirectory());
    List<String> items = List.of(text.split("(?m)^ *- ", -1));
    String mount =
        items.stream()
            .filter(item -> data.startsWith(value(item, "mountPath")))
            .max(Comparator.comparingInt(item -> value(item, "mountPath").length()))
            .orElse(null);
    if (mount == null) {
      return data.toString();
    }
    Path below = Path.of(value(mount, "mountPath")).relativize(data);
    return items.stream()
        .filter(
            item -> item.contains("hostPath:") && value(item, "name").equals(value(mount, "name")))
        .map(item -> Path.of(value(item, "path"), value(mount, "subPath")).resolve(below))
        .findFirst()
        .orElse(data)
        .toString();
  }

  /** Returns the first value of a key in an item of a YAML list; empty if it has none. */
  private static String value(String item, String key) {
    Matcher found =
        Pattern.compile("(?m)^[^#\\n]*?\\b" + key + ": +[\"']?([^\\s\"',}]+)").matcher(item);
    return found.find() ? found.group(1) : "";
  }

  /** Returns the value of an option of the server, such as {@code name}; empty if it has none. */
  public String option(String name) {
    return find(Pattern.compile("(?m)^ +- --" + Pattern.quote(name) + "=(\\S+)"));
  }

  private String find(Pattern pattern) {
    Matcher found = pattern.matcher(text);
    return found.find() ? found.group(1) : "";
  }

  /** Returns the manifest with another value of {@link #RENEWAL}. */
  public StaticPodManifest withRenewal(String value) throws IOException {
    String plain = RENEWED.matcher(text).replaceAll("");
    Matcher metadata = METADATA.matcher(plain);
    String block = metadata.find() ? metadata.group(1) : "";
    if (block.isEmpty() || (block.contains("annotations:") && !block.contains(ANNOTATIONS))) {
      throw new IOException(
          path(server)
              + " does not have kubeadm's layout; run 'kubeadm certs renew all', and restart the"
              + " servers of the control plane yourself");
    }
    String changed =
        (block.contains(ANNOTATIONS) ? block : ANNOTATIONS + block)
            .replace(ANNOTATIONS, ANNOTATIONS + "    " + RENEWAL + ": \"" + value + "\"\n");
    return new StaticPodManifest(
        server, plain.substring(0, metadata.start(1)) + changed + plain.substring(metadata.end(1)));
  }
}
