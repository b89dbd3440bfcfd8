package io.groundwork.agent.query.handler;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.resource.archive.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Keeps the snapshots of etcd that are on their way to or from a backup. */
record EtcdSnapshots(Path root, CommandRunner commands, Duration limit) {
  /** Has the snapshot to restore, and the data that were made from it. */
  static final String WORK = EtcdQuery.SNAPSHOTS + "/restore";

  static final String PREPARED = WORK + "/data/member";

  private static final String RECEIVED = WORK + "/snapshot.db";
  private static final String OUTGOING = "backup-";
  private static final Duration ABANDONED = Duration.ofHours(6);

  Answer save(String node, String id) throws IOException {
    Path folder = privateDirectory(at(EtcdQuery.SNAPSHOTS));
    try (DirectoryStream<Path> earlier = Files.newDirectoryStream(folder, OUTGOING + "*")) {
      for (Path each : earlier) {
        if (Files.getLastModifiedTime(each).toInstant().isBefore(Instant.now().minus(ABANDONED))) {
          Files.deleteIfExists(each);
        }
      }
    }
    // A member that is cut off would save its outdated state. A read needs the quorum.
    new EtcdCommands(commands, node, limit).run("get", "health");
    Answer saved =
        new ControlPlaneCommands(root, commands, node, limit)
            .saveEtcd(outgoing(id), "groundwork-" + OUTGOING + id + ".db");
    Path file = at(outgoing(id));
    return saved instanceof Answer.Failure
        ? saved
        : new EtcdAnswer.Snapshot(Files.size(file), sha256(file));
  }

  Answer read(String id, long position) throws IOException {
    return new EtcdAnswer.Chunk(
        new LiveView(root, commands).readAt(outgoing(id), position, EtcdQuery.CHUNK));
  }

  Answer delete(String id) throws IOException {
    Files.deleteIfExists(at(outgoing(id)));
    return new Answer.Text("deleted");
  }

  private static String outgoing(String id) {
    return EtcdQuery.SNAPSHOTS + "/" + OUTGOING + id + ".db";
  }

  Answer write(EtcdQuery.WriteSnapshot chunk) throws IOException {
    if (chunk.position() == 0) {
      remove(WORK);
      requireRoom(chunk.size());
      privateDirectory(at(WORK));
    }
    try (FileChannel file =
        FileChannel.open(at(RECEIVED), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      Channels.newOutputStream(file.position(chunk.position())).write(chunk.bytes());
    }
    return new Answer.Text("written");
  }

  /** The snapshot, the new data with a log of 64 MB, and the present data must fit side by side. */
  private void requireRoom(long size) throws IOException {
    NodeView view = new LiveView(root, commands);
    String present =
        new ControlPlaneFiles(root).read().manifest("etcd").hostDataDirectory() + "/member";
    long kept =
        view.stat(present) == null
            ? 0
            : view.files(present).stream().mapToLong(NodeView.TreeFile::size).sum();
    long data = size + (128 << 20);
    for (var need : List.of(Map.entry(WORK, size + data + kept), Map.entry(present, data - kept))) {
      if (view.space(need.getKey()).free() < need.getValue()) {
        throw new IOException(
            "there is no room for %s; its file system needs %d MB free"
                .formatted(need.getKey(), (need.getValue() >> 20) + 1));
      }
    }
  }

  Answer prepare(EtcdQuery.PrepareData query) throws IOException {
    if (!sha256(at(RECEIVED)).equals(query.sha256())) {
      throw new IOException("the snapshot has arrived damaged");
    }
    pullIfMissing(query);
    remove(WORK + "/data");
    // etcd 3.6 restores only with etcdutl, which images before 3.5 lack.
    String tool =
        commands.run(limit, inImage(query, "etcdutl", List.of("version"))).ok()
            ? "etcdutl"
            : "etcdctl";
    List<String> arguments =
        new ArrayList<>(List.of("snapshot", "restore", RECEIVED, "--data-dir=" + WORK + "/data"));
    arguments.addAll(query.options());
    EtcdQueries.run(commands, limit, inImage(query, tool, arguments));
    if (!Files.isRegularFile(at(PREPARED + "/snap/db"))) {
      throw new IOException(tool + " has written no database");
    }
    return new Answer.Text(tool + " of " + query.image() + " has read the snapshot");
  }

  private void pullIfMissing(EtcdQuery.PrepareData query) throws IOException {
    boolean isPresent =
        query.usesDocker()
            ? commands.run(limit, List.of("docker", "image", "inspect", query.image())).ok()
            : EtcdQueries.run(
                    commands,
                    limit,
                    List.of("ctr", "--namespace=k8s.io", "images", "list", "--quiet"))
                .lines()
                .anyMatch(query.image()::equals);
    if (!isPresent) {
      Path config = Files.writeString(at(WORK + "/kubeadm.yaml"), query.kubeadmConfig());
      EtcdQueries.run(
          commands, limit, List.of("kubeadm", "config", "images", "pull", "--config=" + config));
    }
  }

  private static List<String> inImage(
      EtcdQuery.PrepareData query, String program, List<String> arguments) {
    List<String> argv =
        new ArrayList<>(
            query.usesDocker()
                ? List.of(
                    "docker",
                    "run",
                    "--rm",
                    "--network=none",
                    "--user=0",
                    "--security-opt=label=disable",
                    "--volume=" + WORK + ":" + WORK,
                    "--entrypoint=" + program,
                    query.image())
                : List.of(
                    "ctr",
                    "--namespace=k8s.io",
                    "run",
                    "--rm",
                    "--mount=type=bind,src=" + WORK + ",dst=" + WORK + ",options=rbind:rw",
                    query.image(),
                    "groundwork-restore-" + UUID.randomUUID(),
                    program));
    argv.addAll(arguments);
    return argv;
  }

  void remove(String path) throws IOException {
    EtcdQueries.run(
        commands, limit, List.of("rm", "-rf", "--one-file-system", "--", at(path).toString()));
  }

  static Path privateDirectory(Path path) throws IOException {
    return Files.createDirectories(
        path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private static String sha256(Path file) throws IOException {
    try (DigestInputStream in =
        new DigestInputStream(Files.newInputStream(file), Digests.start("sha256"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return HexFormat.of().formatHex(in.getMessageDigest().digest());
    }
  }

  private Path at(String path) {
    return root.resolve(path.substring(1));
  }
}
