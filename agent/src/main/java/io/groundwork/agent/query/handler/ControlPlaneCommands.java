package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Answers queries about the servers of the control plane on this machine.
 *
 * @param root the paths of all files are below it
 * @param node the name of this machine in the cluster
 */
record ControlPlaneCommands(Path root, CommandRunner commands, String node, Duration limit) {
  private static final String NAMESPACE = "--namespace=kube-system";
  private static final String IMAGE = ".spec.containers[0].image";
  private static final String RENEWAL = ".metadata.annotations." + StaticPodManifest.RENEWAL;
  private static final List<String> POD = List.of(ObjectRow.NAME, IMAGE, RENEWAL, ObjectRow.READY);

  /**
   * Compares the pods with their manifests, because a replaced pod is listed as ready for a while.
   */
  Answer serversCurrent() throws IOException {
    List<StaticPodManifest> manifests = StaticPodManifest.all(view());
    String output =
        run("get", "pods", NAMESPACE, "--selector=tier=control-plane", ObjectRow.outputOfList(POD));
    List<ObjectRow> pods = ObjectRow.parse(Kubectl.withoutLog(output), POD);
    List<String> problems = new ArrayList<>();
    for (StaticPodManifest manifest : manifests) {
      List<ObjectRow> current =
          pods.stream()
              .filter(pod -> pod.name().equals(manifest.server() + "-" + node))
              .filter(pod -> pod.text(IMAGE).equals(manifest.image()))
              .filter(pod -> pod.text(RENEWAL).equals(manifest.renewal()))
              .toList();
      if (current.isEmpty()) {
        problems.add(manifest.server() + " does not run with its manifest yet");
      } else if (current.stream().noneMatch(ObjectRow::isReady)) {
        problems.add(manifest.server() + " is not ready");
      }
    }
    return problems.isEmpty()
        ? new Answer.Text("all servers are ready, with their present manifests")
        : new Answer.Failure(String.join("; ", problems), false);
  }

  /**
   * Saves a snapshot with the etcdctl in etcd's pod. That can write only to etcd's data directory,
   * so the file is moved from there.
   */
  Answer saveEtcd(String file) throws IOException {
    return saveEtcd(file, "groundwork-snapshot.db");
  }

  /** Saves it under another temporary name, so that it can run beside an upgrade. */
  Answer saveEtcd(String file, String temporaryName) throws IOException {
    StaticPodManifest etcd = StaticPodManifest.read(view(), "etcd");
    String data = etcd.hostDataDirectory();
    PathStatus database =
        etcd.dataDirectory().isEmpty() ? null : view().stat(data + "/member/snap/db");
    if (database == null) {
      return new Answer.Failure("etcd's manifest names no directory with a database", true);
    }
    String written = data + "/" + temporaryName;
    for (String path : List.of(written, file)) {
      // A full disk would stop etcd, and kubeadm makes a copy of its own.
      if (view().space(path).free() < 3 * database.size()) {
        return new Answer.Failure(
            "there is no room for %s; free %d MB on its file system"
                .formatted(path, ((3 * database.size()) >> 20) + 1),
            true);
      }
    }
    try {
      new EtcdCommands(commands, node, limit)
          .run("snapshot", "save", etcd.dataDirectory() + "/" + temporaryName);
      publish(at(written), at(file));
    } finally {
      for (String rest : List.of(written, written + ".part", file + ".part")) {
        Files.deleteIfExists(at(rest));
      }
    }
    return new Answer.Text(file + " on " + node + ", " + Files.size(at(file)) + " bytes");
  }

  static Answer addresses(String name) throws IOException {
    return new Answer.Text(
        Arrays.stream(InetAddress.getAllByName(name))
            .map(InetAddress::getHostAddress)
            .collect(Collectors.joining("\n")));
  }

  /** Replaces the target in one step, also from another file system. */
  private static void publish(Path source, Path target) throws IOException {
    Path part = target.resolveSibling(target.getFileName() + ".part");
    Files.setPosixFilePermissions(source, PosixFilePermissions.fromString("rw-------"));
    Files.move(source, part, StandardCopyOption.REPLACE_EXISTING);
    sync(part);
    Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
    sync(target.resolveSibling("."));
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  private NodeView view() {
    return new LiveView(root, commands);
  }

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }

  private String run(String... arguments) throws IOException {
    CommandResult result = commands.run(limit, Kubectl.command(arguments));
    if (!result.ok()) {
      throw new IOException(Kubectl.problem(result.output()));
    }
    return result.output();
  }
}
