package io.groundwork.agent.platform;

import io.groundwork.agent.store.RecordStore;
import java.util.List;
import java.util.stream.Stream;

/** The advice for hosts on which fapolicyd allows only the files of packages. */
public final class Fapolicyd {
  /** The agent is in the second one if /var is mounted noexec. */
  public static final List<String> AGENT = List.of(RecordStore.FOLDER + "/", "/opt/groundwork/");

  /** The directories below /opt from which services run programs and jars. */
  private static final String PROGRAMS =
      "jdk zookeeper kafka kafka-plugins kafka-connect-plugins groundwork-login jmx-agent node-exporter"
          + " groundwork-mirror cni cni-plugins containerd runc crictl kubeadm kubelet kubectl helm";

  /** The directories below /var/cache into which services unpack native libraries. */
  private static final String LIBRARIES = "zookeeper kafka kafka-controller kafka-connect";

  private Fapolicyd() {}

  /**
   * Returns the directories of the agent and of all services, for a host that cannot be planned
   * because its agent is blocked. Only root can create those that the host does not need.
   */
  public static List<String> allDirectories() {
    return Stream.of(AGENT.stream(), below("/opt/", PROGRAMS), below("/var/cache/", LIBRARIES))
        .flatMap(directories -> directories)
        .toList();
  }

  private static Stream<String> below(String parent, String names) {
    return Stream.of(names.split(" ", -1)).map(name -> parent + name + "/");
  }

  /**
   * Returns the command that allows directories. The number of the file puts its rules before
   * fapolicyd's own ones that deny libraries and programs.
   */
  public static String allow(List<String> directories) {
    return "printf 'allow perm=any all : dir=%s\\n' "
        + String.join(" ", directories)
        + " >>/etc/fapolicyd/rules.d/35-groundwork.rules"
        + " && fagenrules --load && systemctl restart fapolicyd";
  }
}
