package io.groundwork.agent.resource;

import io.groundwork.agent.data.DataRecord;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Two files on each file system of a service's directories, whose deletion lets the service start
 * on a full disk. The second one allows another attempt. A disk with little room gets them later.
 */
public record DiskReserve(List<String> directories, String user) implements Resource {
  public static final int FILES = 2;

  /** Holds the reserve of the system disk, so that copies of the data lack it. */
  private static final String OWN = RecordStore.FOLDER;

  private static final int SHARE_OF_DISK = 64;
  private static final long LARGEST = 512L << 20;
  private static final long LARGEST_ON_SYSTEM_DISK = 128L << 20;
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private record Missing(String path, long bytes, String owner) {}

  @Override
  public String id() {
    return "reserve for " + String.join(", ", directories);
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return next(node)
        .map(file -> Drift.of(file.path(), "", file.bytes() + " bytes"))
        .orElse(Drift.NONE);
  }

  private Optional<Missing> next(NodeView node) throws IOException {
    DataRecord record = DataRecord.read(node);
    Set<String> mounts = new HashSet<>();
    for (String directory : directories) {
      DirectoryState now = node.directoryState(directory);
      if (now.content() != DirectoryState.Content.FILLED
          || record.entry(directory).flatMap(entry -> entry.difference(now)).isPresent()
          || !mounts.add(now.fileSystem().mountPoint())) {
        continue;
      }
      String place = place(directory, node);
      NodeView.FileSystemSpace space = node.space(place);
      long bytes =
          Math.min(
              space.size() / SHARE_OF_DISK, place.equals(OWN) ? LARGEST_ON_SYSTEM_DISK : LARGEST);
      for (int number = 1;
          number <= FILES && space.free() > 4 * bytes && node.isWritable(place);
          number++) {
        PathStatus file = node.stat(path(place, number));
        if (file == null || file.size() < bytes / 2) {
          return Optional.of(
              new Missing(path(place, number), bytes, place.equals(OWN) ? "root" : user));
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    for (int i = 0; i < FILES * directories.size(); i++) {
      Missing file = next(node).orElse(null);
      if (file != null
          && !run(node, file, "fallocate", "-l", Long.toString(file.bytes()), file.path()).ok()) {
        // Not every file system allocates without writing.
        CommandResult result =
            run(
                node,
                file,
                "dd",
                "if=/dev/zero",
                "of=" + file.path(),
                "bs=4096",
                "count=" + file.bytes() / 4096);
        result.orThrow(file.path() + " cannot be written");
      }
    }
  }

  /** Root does not write in the directories of a service's user. */
  private static CommandResult run(Node node, Missing file, String... command) throws IOException {
    List<String> argv = new ArrayList<>(List.of(command));
    if (!file.owner().equals("root")) {
      argv.addAll(0, List.of("/sbin/runuser", "-u", file.owner(), "--"));
    }
    return node.run(LIMIT, argv);
  }

  private static String place(String directory, NodeView node) throws IOException {
    return node.directoryState(directory).fileSystem().isSame(node.directoryState(OWN).fileSystem())
        ? OWN
        : directory;
  }

  private static String path(String place, int number) {
    return place + "/" + DirectoryState.RESERVE + number;
  }

  /** The same directories with only the first files of their reserve. */
  public record Released(List<String> directories, int kept) implements Resource {
    /** Releases all, also what the system disk has from directories that have moved since. */
    public static Released all(List<String> directories) {
      return new Released(Stream.concat(directories.stream(), Stream.of(OWN)).toList(), 0);
    }

    @Override
    public String id() {
      return "released reserve for " + String.join(", ", directories);
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      Drift.Collector drift = new Drift.Collector();
      surplus(node).forEach(path -> drift.compare(path, "present", "deleted"));
      return drift.drift();
    }

    private Set<String> surplus(NodeView node) throws IOException {
      Set<String> paths = new TreeSet<>();
      for (String directory : directories) {
        for (int number = kept + 1; number <= FILES; number++) {
          String path = path(place(directory, node), number);
          if (node.stat(path) != null) {
            paths.add(path);
          }
        }
      }
      return paths;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      for (String path : surplus(node)) {
        node.delete(path);
      }
    }
  }
}
