package io.groundwork.agent.damage;

import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.DamagedFiles.Segments;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares a broker's segments with their checksums. The broker runs with a damaged one, but
 * followers, consumers and the cleaner cannot get past it.
 */
record SegmentChecksums(DataFiles files, Segments wanted, @Nullable String partition) {

  /** Adds the first damaged segment of each partition. */
  DamagedFiles addTo(List<DamagedFile> known, List<String> directories) throws IOException {
    List<DamagedFile> found = new ArrayList<>(known);
    List<String> unverified = new ArrayList<>();
    for (String directory : directories) {
      List<String> names = files.names(directory);
      boolean isRecovered = wanted == Segments.ALL || names.contains(KafkaFiles.CLEAN_STOP);
      Map<String, Long> flushed = isRecovered ? Map.of() : recoveryPoints(directory);
      for (String name : names.stream().filter(this::isRead).toList()) {
        try {
          firstDamaged(directory, name, isRecovered, flushed.getOrDefault(name, 0L))
              .ifPresent(found::add);
        } catch (InterruptedIOException e) {
          unverified.add(name);
        }
      }
    }
    return new DamagedFiles(found, unverified);
  }

  private boolean isRead(String name) {
    return partition == null
        ? name.matches("[\\w.-]+-[0-9]+") && !name.equals(KafkaFiles.METADATA_LOG)
        : name.equals(partition);
  }

  private Map<String, Long> recoveryPoints(String directory) throws IOException {
    Map<String, Long> points = new HashMap<>();
    files
        .text(directory + "/" + KafkaFiles.RECOVERY_POINTS)
        .orElse("")
        .lines()
        .filter(line -> line.matches("\\S+ [0-9]+ [0-9]{1,18}"))
        .map(line -> line.split(" ", -1))
        .forEach(words -> points.put(words[0] + "-" + words[1], Long.parseLong(words[2])));
    return points;
  }

  /**
   * @param flushed after a crash, Kafka itself recovers the segments that go beyond this offset
   */
  private Optional<DamagedFile> firstDamaged(
      String directory, String name, boolean isRecovered, long flushed) throws IOException {
    List<LogSegment> segments =
        LogSegment.among(directory + "/" + name, files.names(directory, name));
    for (int i = 0; i < segments.size(); i++) {
      boolean isClosed = i + 1 < segments.size();
      if (!isRecovered && !(isClosed && segments.get(i + 1).baseOffset() <= flushed)) {
        break;
      }
      LogSegment segment = segments.get(i);
      Optional<String> problem = problem(segment, isClosed);
      // The broker may have been writing, truncating or replacing the segment.
      if (problem.isPresent() && problem.equals(problem(segment, isClosed))) {
        return Optional.of(
            new DamagedFile(
                segment.file("log"),
                problem.get(),
                KafkaFiles.replicaParts(directory, name),
                null));
      }
    }
    return Optional.empty();
  }

  /** The cleaner may leave a closed segment without messages, but then also without a time. */
  private Optional<String> problem(LogSegment segment, boolean isClosed) throws IOException {
    boolean hadMessages = isClosed && files.size(segment.file("timeindex")) > 0;
    return files.problem(
        segment.file("log"),
        (in, size) -> {
          in.mark(12);
          if (hadMessages && in.readLong() == 0 && in.readInt() == 0) {
            return Optional.of("has no valid batch at byte 0");
          }
          in.reset();
          return RecordBatches.SEGMENT.problem(in, size);
        });
  }
}
