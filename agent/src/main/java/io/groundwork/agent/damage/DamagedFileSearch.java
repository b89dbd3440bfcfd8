package io.groundwork.agent.damage;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.DamagedFiles.Segments;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Answers the query for damaged files. The logs of Kafka and ZooKeeper often do not name them. */
public final class DamagedFileSearch {
  /** Ends the name of a directory whose files are being set aside one by one. */
  public static final String UNFINISHED = ".unfinished";

  /** Begins the name of whatever is set aside within its data directory. */
  public static final String SET_ASIDE = "damaged.";

  private DamagedFileSearch() {}

  public static Answer answer(DamagedFiles.Query query, NodeView node) {
    DataFiles files = new DataFiles(node, Duration.ofMillis(query.timeoutMillis() / 2));
    try {
      if (query.occasion() != DamagedFiles.Occasion.ALWAYS && !hasLostLog(query, files)) {
        return DamagedFiles.NONE;
      }
      List<DamagedFile> found = new ArrayList<>();
      for (String directory : query.directories()) {
        found.addAll(unfinished(directory, files));
      }
      found.addAll(
          switch (query.unit()) {
            case "kafka.service" -> new KafkaFiles(files, query.directories()).ofBroker();
            case "kafka-controller.service" ->
                new KafkaFiles(files, query.directories()).ofController();
            case "zookeeper.service" -> ofZooKeeper(query, files).find();
            default -> List.of();
          });
      return query.segments() == Segments.NONE || !query.unit().equals("kafka.service")
          ? new DamagedFiles(found, List.of())
          : new SegmentChecksums(files, query.segments(), query.partition())
              .addTo(found, query.directories());
    } catch (IOException e) {
      return new Answer.Failure("the data directories cannot be read: " + e.getMessage(), true);
    }
  }

  private static ZooKeeperFiles ofZooKeeper(DamagedFiles.Query query, DataFiles files) {
    return new ZooKeeperFiles(
        files,
        query.directories(),
        query.occasion() == DamagedFiles.Occasion.LOG_LOST_WHILE_RUNNING);
  }

  private static boolean hasLostLog(DamagedFiles.Query query, DataFiles files) throws IOException {
    return switch (query.unit()) {
      case "kafka.service" -> new KafkaFiles(files, query.directories()).emptiedLog().isPresent();
      case "zookeeper.service" -> !ofZooKeeper(query, files).gaps().isEmpty();
      default -> false;
    };
  }

  private static List<DamagedFile> unfinished(String directory, DataFiles files)
      throws IOException {
    return files.names(directory).stream()
        .filter(name -> name.startsWith(SET_ASIDE) && name.endsWith(UNFINISHED))
        .map(name -> new Part(directory, name, Content.DERIVED))
        .map(part -> new DamagedFile(part.path(), "is only partly set aside", List.of(part), null))
        .toList();
  }
}
