package io.groundwork.agent.query;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The damaged files of a member. What the member repairs by itself at its start is not listed.
 *
 * @param unverified partitions for whose checksums the time was too short
 */
public record DamagedFiles(List<DamagedFile> files, List<String> unverified) implements Answer {
  public static final DamagedFiles NONE = new DamagedFiles(List.of(), List.of());

  /**
   * Reads the data directories of a unit, for at most half of the timeout.
   *
   * @param partition the only one whose segments are read; null for all
   */
  public record Query(
      String unit,
      List<String> directories,
      Segments segments,
      @Nullable String partition,
      int timeoutMillis,
      Occasion occasion)
      implements NodeQuery<DamagedFiles>, NodeQuery.ReadOnly<DamagedFiles> {
    public Query(String unit, List<String> directories, Segments segments, int timeoutMillis) {
      this(unit, directories, segments, null, timeoutMillis, Occasion.ALWAYS);
    }
  }

  /** When the files are read. */
  public enum Occasion {
    ALWAYS,
    /** Only if their names show that a voter has lost a log. That costs a healthy one no time. */
    LOG_LOST,
    /**
     * Only if the names, or the open files of its process, show that a running voter has lost a
     * log.
     */
    LOG_LOST_WHILE_RUNNING
  }

  /** Which of a broker's segments are compared with their checksums. */
  public enum Segments {
    /** No damaged segment stops a broker. */
    NONE,
    /** Those of a stopped broker, except for what it recovers at its start after a crash. */
    FLUSHED,
    ALL
  }

  /**
   * A damaged file, and its repair.
   *
   * @param problem continues a sentence that begins with the path
   * @param parts what must be set aside, in this order, so that the member copies or writes it anew
   * @param fallback null if the member needs another copy of the data
   */
  public record DamagedFile(
      String path, String problem, List<Part> parts, @Nullable Fallback fallback) {}

  /**
   * A file or directory in a data directory.
   *
   * @param name its path below that directory
   */
  public record Part(String directory, String name, Content content) {
    public String path() {
      return directory + "/" + name;
    }
  }

  /** What a member forgets with a part. */
  public enum Content {
    /** Nothing that it cannot write again by itself. */
    DERIVED,
    /** Its id, and that of the directory. */
    IDENTITY,
    /** The messages of the partition with the part's name. */
    REPLICA,
    /** Its copy of the cluster's metadata, or its vote. */
    METADATA
  }

  /** How a member starts with its own data, if no other member can give it a copy. */
  public sealed interface Fallback {
    /** It does without these files. */
    record Without(List<String> paths) implements Fallback {}

    /**
     * The damaged partition.metadata is written again, with the topic's id.
     *
     * @param metadataDirectory has the broker's metadata log, in which the id is
     */
    record TopicId(String topic, String metadataDirectory) implements Fallback {}
  }
}
