package io.groundwork.agent.damage;

import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.data.QuorumLogs;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Fallback;
import io.groundwork.agent.query.DamagedFiles.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that stop a broker or controller, or take a log directory offline.
 *
 * <p>Kafka repairs the others at its start: indexes, producer snapshots, the marker of a clean stop
 * and empty checkpoints. It cuts the newest segment, and the metadata log, at the first invalid
 * batch, and fetches the rest again.
 */
final class KafkaFiles {
  static final String METADATA_LOG = "__cluster_metadata-0";
  static final String CLEAN_STOP = ".kafka_cleanshutdown";
  static final String RECOVERY_POINTS = "recovery-point-offset-checkpoint";
  static final Pattern PARTITION =
      Pattern.compile("([\\w.-]+)-[0-9]+(\\.[0-9a-f]{32}-(delete|future|stray))?");

  private static final String META = "meta.properties";
  private static final String BOOTSTRAP = "bootstrap.checkpoint";
  private static final String TOPIC_ID = "partition.metadata";
  private static final String EPOCHS = "leader-epoch-checkpoint";
  private static final String NO_SEGMENTS = "has lost its segments";
  private static final String VOTE = "quorum-state";
  private static final Pattern SNAPSHOT = Pattern.compile("[0-9]{20}-[0-9]{10}\\.checkpoint");
  private static final List<String> CHECKPOINTS =
      List.of(
          RECOVERY_POINTS,
          "log-start-offset-checkpoint",
          "replication-offset-checkpoint",
          "cleaner-offset-checkpoint");

  private final DataFiles files;
  private final List<String> directories;
  private final List<DamagedFile> found = new ArrayList<>();

  KafkaFiles(DataFiles files, List<String> directories) {
    this.files = files;
    this.directories = directories;
  }

  List<DamagedFile> ofBroker() throws IOException {
    for (String directory : directories) {
      Part identity = new Part(directory, META, Content.IDENTITY);
      add(identity.path(), identityProblem(directory), List.of(identity), null);
      for (String name : CHECKPOINTS) {
        Part part = new Part(directory, name, Content.DERIVED);
        addAlone(part, files.textProblem(part.path(), KafkaTexts::isOffsetCheckpoint));
      }
      for (String name : files.names(directory)) {
        Matcher partition = PARTITION.matcher(name);
        if (name.equals(METADATA_LOG)) {
          Part log = new Part(directory, name, Content.METADATA);
          Part vote = new Part(directory, name + "/" + VOTE, Content.METADATA);
          metadata(directory, List.of(log), List.of(vote));
        } else if (partition.matches() && !files.names(directory, name).isEmpty()) {
          replica(directory, name, partition.group(1));
        }
      }
    }
    emptiedLog()
        .ifPresent(log -> found.add(new DamagedFile(log.path(), NO_SEGMENTS, List.of(log), null)));
    return found;
  }

  /**
   * Returns the metadata log of a broker that also votes, if its folder has lost all segments.
   * Without the folder, the facts show the loss.
   */
  Optional<Part> emptiedLog() throws IOException {
    Optional<Part> emptied = Optional.empty();
    if (files.hasHadLog(new QuorumLogs("kafka.service"))) {
      for (String directory : directories) {
        if (hasSegment(directory)) {
          return Optional.empty();
        } else if (files.names(directory).contains(METADATA_LOG)) {
          emptied = Optional.of(new Part(directory, METADATA_LOG, Content.METADATA));
        }
      }
    }
    return emptied;
  }

  private boolean hasSegment(String directory) throws IOException {
    return files.names(directory, METADATA_LOG).stream().anyMatch(name -> name.endsWith(".log"));
  }

  /**
   * A controller that forgets its log or its vote must lose its directory id, too. The quorum then
   * does not count it before it has been made a voter again.
   */
  List<DamagedFile> ofController() throws IOException {
    List<Part> identities = new ArrayList<>();
    List<Part> logs = new ArrayList<>();
    for (String directory : directories) {
      identities.add(new Part(directory, META, Content.IDENTITY));
      logs.add(new Part(directory, METADATA_LOG, Content.METADATA));
    }
    for (String directory : directories) {
      // The damaged file goes last, so that a repeated search finds what is left to do.
      add(directory + "/" + META, identityProblem(directory), both(logs, identities), null);
      metadata(directory, both(identities, logs), both(identities, logs));
    }
    if (found.isEmpty() && hasLostLog()) {
      String log = logs.get(logs.size() - 1).path();
      found.add(new DamagedFile(log, NO_SEGMENTS, both(logs, identities), null));
    }
    return found;
  }

  private boolean hasLostLog() throws IOException {
    boolean hasRun = false;
    for (String directory : directories) {
      if (hasSegment(directory)) {
        return false;
      }
      hasRun = hasRun || files.hasRunWith(directory, directory + "/" + META);
    }
    return hasRun;
  }

  private Optional<String> identityProblem(String directory) throws IOException {
    return files.textProblem(directory + "/" + META, KafkaTexts::isMetaProperties);
  }

  private static List<Part> both(List<Part> first, List<Part> second) {
    List<Part> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  /**
   * Returns the parts of a replica. Without the marker of a clean stop, the controllers no longer
   * take the broker for an eligible leader.
   */
  static List<Part> replicaParts(String directory, String name) {
    return List.of(
        new Part(directory, CLEAN_STOP, Content.DERIVED),
        new Part(directory, name, Content.REPLICA));
  }

  /**
   * The whole replica goes: in KRaft mode, Kafka discards one without its topic id, and one without
   * its epochs cannot tell a follower where their logs differ.
   */
  private void replica(String directory, String name, String topic) throws IOException {
    List<Part> parts = replicaParts(directory, name);
    String id = directory + "/" + name + "/" + TOPIC_ID;
    Optional<String> problem = files.textProblem(id, KafkaTexts::isPartitionMetadata);
    if (problem.isPresent()) {
      add(id, problem, parts, withTopicId(id, topic));
    }
    String epochs = directory + "/" + name + "/" + EPOCHS;
    add(epochs, files.textProblem(epochs, KafkaTexts::isEpochCheckpoint), parts, without(epochs));
  }

  /** With ZooKeeper, the broker writes the file again by itself. */
  private Fallback withTopicId(String path, String topic) throws IOException {
    for (String directory : directories) {
      if (!files.names(directory, METADATA_LOG).isEmpty()) {
        return new Fallback.TopicId(topic, directory);
      }
    }
    return without(path);
  }

  private void metadata(String directory, List<Part> withLog, List<Part> withVote)
      throws IOException {
    List<String> names = files.names(directory, METADATA_LOG);
    if (names.isEmpty()) {
      return;
    }
    Part bootstrap = new Part(directory, BOOTSTRAP, Content.DERIVED);
    addAlone(bootstrap, files.problemInTime(bootstrap.path(), RecordBatches.SNAPSHOT));
    Part id = new Part(directory, METADATA_LOG + "/" + TOPIC_ID, Content.DERIVED);
    addAlone(id, files.textProblem(id.path(), KafkaTexts::isPartitionMetadata));
    String log = directory + "/" + METADATA_LOG;
    String vote = log + "/" + VOTE;
    add(vote, files.textProblem(vote, KafkaTexts::isQuorumState), withVote, without(vote));
    String epochs = log + "/" + EPOCHS;
    add(epochs, files.textProblem(epochs, KafkaTexts::isEpochCheckpoint), withLog, without(epochs));
    snapshot(log, names, withLog);
  }

  /** Only the newest is read. It is needless while the log begins at an older one, or at 0. */
  private void snapshot(String log, List<String> names, List<Part> parts) throws IOException {
    List<String> snapshots = names.stream().filter(SNAPSHOT.asMatchPredicate()).toList();
    if (snapshots.isEmpty()) {
      return;
    }
    String newest = snapshots.get(snapshots.size() - 1);
    List<LogSegment> segments = LogSegment.among(log, names);
    long replayedFrom = snapshots.size() < 2 ? 0 : offset(snapshots.get(snapshots.size() - 2));
    boolean isNeedless =
        offset(newest) > 0 && !segments.isEmpty() && segments.get(0).baseOffset() <= replayedFrom;
    String path = log + "/" + newest;
    add(
        path,
        files.problemInTime(path, RecordBatches.SNAPSHOT),
        parts,
        isNeedless ? without(path) : null);
  }

  private static long offset(String snapshot) {
    return Long.parseLong(snapshot.substring(2, 20));
  }

  private static Fallback without(String path) {
    return new Fallback.Without(List.of(path));
  }

  private void addAlone(Part file, Optional<String> problem) {
    add(file.path(), problem, List.of(file), without(file.path()));
  }

  private void add(
      String path, Optional<String> problem, List<Part> parts, @Nullable Fallback fallback) {
    problem.ifPresent(text -> found.add(new DamagedFile(path, text, parts, fallback)));
  }
}
