package io.groundwork.agent.query.handler;

import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.agent.query.EtcdAnswer.NodeFile;
import io.groundwork.agent.resource.KubernetesMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads and writes the files that make a machine a control plane of its cluster.
 *
 * @param root the paths of all files are below it
 */
record ControlPlaneFiles(Path root) {
  /**
   * Where etcd's manifest waits while a restore replaces the data, so that no boot starts an empty
   * etcd.
   */
  static final String PARKED = "/etc/kubernetes/etcd.yaml.restoring";

  /** A machine counts as a member once it has this file. */
  private static final String MEMBER = "/etc/kubernetes/kubelet.conf";

  private static final String KUBERNETES = "/etc/kubernetes/";
  private static final String KUBELET = "/var/lib/kubelet/";

  /** kubeadm keeps copies of etcd's data there during an upgrade. */
  private static final String COPIES = KUBERNETES + "tmp/";

  private static final Pattern SAVED =
      Pattern.compile(
          "(/etc/kubernetes|/var/lib/kubelet/pki)(/(?!\\.\\.?(/|$))[^/]+)+|/var/lib/kubelet/[^/]+\\.(yaml|env)");

  /** All files must fit into one message. */
  private static final long MOST_BYTES = 16 << 20;

  EtcdAnswer.NodeFiles read() throws IOException {
    List<NodeFile> files = new ArrayList<>();
    long bytes = 0;
    for (String path : paths(FileVisitOption.FOLLOW_LINKS)) {
      Path file = at(path);
      if (staysLink(path)) {
        files.add(new NodeFile(path, 0, "", Files.readSymbolicLink(file).toString()));
      } else if (Files.isRegularFile(file)) {
        bytes += Files.size(file);
        if (bytes > MOST_BYTES) {
          throw new IOException(
              "with "
                  + path
                  + ", the files of Kubernetes exceed 16 MiB; move large ones out of "
                  + KUBERNETES);
        }
        int mode = (Integer) Files.getAttribute(file, "unix:mode") & 0777;
        files.add(
            new NodeFile(
                path.equals(PARKED) ? KubernetesMember.ETCD : path,
                mode,
                Base64.getEncoder().encodeToString(Files.readAllBytes(file)),
                ""));
      }
    }
    files.sort(Comparator.comparing(NodeFile::path));
    return new EtcdAnswer.NodeFiles(files);
  }

  /**
   * The kubelet renews its certificate only if the current one is a link. Any other link is saved
   * with what it points to, which a new system lacks.
   */
  private boolean staysLink(String path) {
    return Files.isSymbolicLink(at(path))
        && (path.endsWith("current.pem") || !Files.exists(at(path)));
  }

  private List<String> paths(FileVisitOption... options) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String folder : List.of(KUBERNETES, KUBELET, KUBELET + "pki/")) {
      if (Files.isDirectory(at(folder))) {
        Path real = at(folder).toRealPath();
        try (Stream<Path> all =
            Files.walk(real, folder.equals(KUBELET) ? 1 : Integer.MAX_VALUE, options)) {
          all.map(each -> folder + real.relativize(each))
              .filter(path -> SAVED.matcher(path).matches() && !path.startsWith(COPIES))
              .forEach(paths::add);
        } catch (UncheckedIOException e) {
          throw e.getCause();
        }
      }
    }
    return paths;
  }

  /**
   * Replaces the node's files, and leaves etcd's manifest at {@link #PARKED}.
   *
   * @param aside gets the present files
   */
  void replace(List<NodeFile> files, Path aside) throws IOException {
    for (String path :
        paths().stream().sorted(Comparator.comparing(each -> !each.equals(MEMBER))).toList()) {
      if (!Files.isDirectory(at(path), LinkOption.NOFOLLOW_LINKS)) {
        Path target = aside.resolve(path.substring(1));
        EtcdSnapshots.privateDirectory(target.resolveSibling(""));
        Files.move(at(path), target);
      }
    }
    for (NodeFile file :
        files.stream().sorted(Comparator.comparing(each -> each.path().equals(MEMBER))).toList()) {
      write(file, at(file.path().equals(KubernetesMember.ETCD) ? PARKED : file.path()));
    }
  }

  /** Requires that a backup names only files that {@link #read} would return. */
  static void requireOwn(List<NodeFile> files) throws IOException {
    for (NodeFile file : files) {
      if (!SAVED.matcher(file.path()).matches()) {
        throw new IOException(file.path() + " is no file of Kubernetes");
      }
    }
  }

  private static void write(NodeFile file, Path target) throws IOException {
    Path folder = Files.createDirectories(target.resolveSibling(""));
    if (!file.link().isEmpty()) {
      Files.createSymbolicLink(target, Path.of(file.link()));
      return;
    }
    // The kubelet ignores manifests whose names begin with a dot.
    Path part = Files.createTempFile(folder, ".groundwork", ".part");
    Files.write(part, file.bytes(), StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    Files.setAttribute(part, "unix:mode", file.mode() & 0777);
    Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
  }

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }
}
