package io.groundwork.agent.damage;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the text files of a data directory that Kafka can read. */
public final class KafkaTexts {
  private static final Pattern NODE_ID = Pattern.compile("(?m)^\\s*node\\.id\\s*=\\s*[0-9]+\\s*$");
  private static final Pattern BROKER_ID =
      Pattern.compile("(?m)^\\s*broker\\.id\\s*=\\s*[0-9]+\\s*$");
  private static final Pattern CLUSTER_ID = Pattern.compile("(?m)^\\s*cluster\\.id\\s*=\\s*\\S");
  private static final Pattern VERSION = Pattern.compile("(?m)^\\s*version\\s*=\\s*[0-9]");
  private static final Pattern ENDS_WITHIN_UUID =
      Pattern.compile("(?m)^(cluster|directory)\\.id=[\\w-]{0,21}\\z");
  private static final Pattern PARTITION_METADATA =
      Pattern.compile("version:\\s+[0-9]+\\Rtopic_id:\\s+[\\w-]{22}(\\R.*)?", Pattern.DOTALL);
  private static final Pattern OFFSET = Pattern.compile("\\S+\\s+[0-9]+\\s+-?[0-9]+\\s*");
  private static final Pattern EPOCH = Pattern.compile("-?[0-9]+\\s+-?[0-9]+\\s*");

  private KafkaTexts() {}

  public static boolean isMetaProperties(String text) {
    boolean hasIds =
        NODE_ID.matcher(text).find()
            ? CLUSTER_ID.matcher(text).find() && VERSION.matcher(text).find()
            : BROKER_ID.matcher(text).find();
    return hasIds && !ENDS_WITHIN_UUID.matcher(text).find();
  }

  static boolean isPartitionMetadata(String text) {
    return PARTITION_METADATA.matcher(text).matches();
  }

  static boolean isOffsetCheckpoint(String text) {
    return isCheckpoint(text, OFFSET);
  }

  static boolean isEpochCheckpoint(String text) {
    return isCheckpoint(text, EPOCH);
  }

  /** Its lines are the version, the number of entries, and these. It may end before the number. */
  private static boolean isCheckpoint(String text, Pattern entry) {
    List<String> lines = text.lines().toList();
    return (lines.isEmpty() || lines.get(0).equals("0"))
        && (lines.size() < 2 || lines.get(1).equals(Integer.toString(lines.size() - 2)))
        && lines.stream().skip(2).allMatch(entry.asMatchPredicate());
  }

  /** It is one line of JSON, whose last field is the version. */
  static boolean isQuorumState(String text) {
    return text.startsWith("{") && text.contains("\"data_version\"") && text.strip().endsWith("}");
  }
}
