package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.Node.Staging;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * Container images from an archive, as {@code docker save} writes it, for nodes without a registry.
 * The archive is deleted after the import; the names of its images are recorded, so that a missing
 * one is noticed.
 *
 * @param name name of the archive, for messages
 * @param algorithm sha256 or sha512
 * @param digest lower-case hex
 * @param size number of bytes to send
 */
public record ContainerImages(String name, String algorithm, String digest, long size)
    implements Resource, Resource.FromArchive {
  private static final String RECORDS = "images";
  private static final String FILE = "images.tar";
  private static final int LIST_MILLIS = 30_000;
  private static final Duration LIMIT = Duration.ofMinutes(15);

  @Override
  public String id() {
    return "images of " + name;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Directory.Reverted(RecordStore.path(RECORDS), true));
  }

  private String record() {
    return RecordStore.path(RECORDS + "/" + digest);
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    String names = RecordStore.read(node, record()).orElse(null);
    if (names == null) {
      return Drift.of("imported", "", name);
    }
    TreeSet<String> missing = new TreeSet<>(names.lines().toList());
    QueryResult<Answer.Text> present = node.ask(new KubernetesQuery.Images(LIST_MILLIS));
    if (!present.isAnswered()) {
      return Drift.of(
          new Difference(
              "images",
              "unknown, the container runtime does not answer",
              "present",
              Difference.Kind.UNANSWERED));
    }
    present.answer().text().lines().forEach(missing::remove);
    return new Drift.Collector().compare("missing", String.join(", ", missing), "").drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    String directory = RecordStore.FOLDER + "/import-" + digest.substring(0, 12);
    ParentDirectories.make(node, record());
    Archive bytes = new Archive(directory, name, algorithm, digest, size, 0);
    // The runtime stores the images a second time before the archive is deleted.
    bytes.requireSpace(node, 3 * size);
    try (Staging staging = node.stage(directory);
        InputStream in = node.fetch(digest)) {
      DigestStream proving = new DigestStream(bytes, in);
      staging.file(FILE, false, 0, proving);
      proving.verify();
      staging.publish();
    }
    try {
      load(node, directory + "/" + FILE);
    } finally {
      TreeRemoval.removeTree(node, directory);
    }
  }

  private void load(Node node, String file) throws IOException {
    List<String> names = ArchiveInfo.images(node.open(file));
    if (names.isEmpty()) {
      throw new IOException(
          name + " is not an archive of named images; create it with docker save NAME:TAG");
    }
    CommandResult result =
        node.run(LIMIT, List.of("ctr", "--namespace=k8s.io", "images", "import", file));
    result.orThrow(name + " cannot be imported");
    RecordStore.write(node, record(), String.join("\n", names) + "\n");
  }
}
