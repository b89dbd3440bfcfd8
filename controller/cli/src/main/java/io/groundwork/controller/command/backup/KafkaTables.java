package io.groundwork.controller.command.backup;

import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.BackupAnswer.Group;
import io.groundwork.agent.query.BackupAnswer.Quota;
import io.groundwork.agent.wire.NumberMap;
import io.groundwork.controller.command.backup.Backup.Topic;
import io.groundwork.controller.report.JsonTree;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Converts between Kafka's part of a backup and its files, which have one JSON object per line. */
final class KafkaTables {
  static final String FOLDER = "kafka/";

  private static final String CLUSTER = FOLDER + "cluster.json";
  private static final String TOPICS = FOLDER + "topics.jsonl";
  private static final String ACLS = FOLDER + "acls.jsonl";
  private static final String QUOTAS = FOLDER + "quotas.jsonl";
  private static final String GROUPS = FOLDER + "groups.jsonl";
  private static final String CLAIMED = "claimed_acls";
  private static final String EPOCHS = "leader_epochs";

  private KafkaTables() {}

  /** Returns the files by name. */
  static Map<String, byte[]> write(Backup.Kafka kafka) {
    Map<String, byte[]> files = new LinkedHashMap<>();
    files.put(
        CLUSTER,
        lines(
            List.of(kafka),
            each ->
                Map.of(
                    "id",
                    each.clusterId(),
                    "users",
                    each.users(),
                    "own_users",
                    each.ownUsers(),
                    CLAIMED,
                    each.claimed().stream().sorted().toList())));
    files.put(
        TOPICS,
        lines(
            kafka.topics(),
            each ->
                Map.of(
                    "name",
                    each.name(),
                    "id",
                    each.id(),
                    "partitions",
                    each.partitions(),
                    "replicas",
                    each.replicas(),
                    "settings",
                    each.settings())));
    files.put(
        ACLS,
        lines(
            kafka.acls(),
            each ->
                Map.of(
                    "permission",
                    each.permission(),
                    "principal",
                    each.principal(),
                    "host",
                    each.host(),
                    "operation",
                    each.operation(),
                    "resource",
                    each.resourceType(),
                    "pattern",
                    each.patternType(),
                    "name",
                    each.name(),
                    "managed",
                    kafka.granted().contains(each))));
    files.put(
        QUOTAS,
        lines(
            kafka.quotas(),
            each ->
                Map.of(
                    "entity",
                    each.entity(),
                    "defaults",
                    each.defaults(),
                    "kind",
                    each.kind(),
                    "value",
                    each.value())));
    files.put(
        GROUPS,
        lines(
            kafka.groups(),
            each ->
                Map.of(
                    "name",
                    each.name(),
                    "offsets",
                    each.offsets(),
                    "metadata",
                    each.metadata(),
                    EPOCHS,
                    each.leaderEpochs())));
    return files;
  }

  private static <T> byte[] lines(List<T> rows, Function<T, Map<String, Object>> fields) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (T row : rows) {
      text.writeBytes(
          (JsonTree.text(new TreeMap<>(fields.apply(row))) + "\n")
              .getBytes(StandardCharsets.UTF_8));
    }
    return text.toByteArray();
  }

  static Backup.Kafka read(Map<String, byte[]> files) throws IOException {
    JsonObject cluster =
        JsonObject.parse(new String(bytes(files, CLUSTER), StandardCharsets.UTF_8));
    Set<Acl> granted = new HashSet<>();
    List<Acl> acls =
        rows(
            files,
            ACLS,
            row -> {
              Acl acl =
                  new Acl(
                      row.text("permission"),
                      row.text("principal"),
                      row.text("host"),
                      row.text("operation"),
                      row.text("resource"),
                      row.text("pattern"),
                      row.text("name"));
              if (row.flag("managed")) {
                granted.add(acl);
              }
              return acl;
            });
    return new Backup.Kafka(
        cluster.text("id"),
        rows(files, TOPICS, KafkaTables::topic),
        acls,
        granted,
        cluster.has(CLAIMED) ? Set.copyOf(cluster.texts(CLAIMED)) : Set.of(),
        rows(files, QUOTAS, KafkaTables::quota),
        cluster.texts("users"),
        cluster.texts("own_users"),
        rows(files, GROUPS, KafkaTables::group));
  }

  private static Topic topic(JsonObject row) throws IOException {
    return new Topic(
        row.text("name"),
        row.text("id"),
        Math.toIntExact(row.number("partitions")),
        Math.toIntExact(row.number("replicas")),
        row.textsByName("settings"));
  }

  private static Quota quota(JsonObject row) throws IOException {
    return new Quota(
        row.textsByName("entity"), row.texts("defaults"), row.text("kind"), row.text("value"));
  }

  private static Group group(JsonObject row) throws IOException {
    JsonObject metadata = row.object("metadata");
    return new Group(
        row.text("name"),
        numbers(row.object("offsets")),
        metadata.values(
            topic -> topic,
            topic -> metadata.object(topic).values(Integer::valueOf, metadata.object(topic)::text)),
        row.has(EPOCHS) ? numbers(row.object(EPOCHS)) : Map.of());
  }

  /** Shares the names of topics, which thousands of groups repeat. */
  private static Map<String, Map<Integer, Long>> numbers(JsonObject byTopic) throws IOException {
    return byTopic.values(
        String::intern,
        topic ->
            NumberMap.copyOf(
                byTopic.object(topic).values(Integer::valueOf, byTopic.object(topic)::number)));
  }

  private static <T> List<T> rows(
      Map<String, byte[]> files, String name, JsonObject.Reader<JsonObject, T> reader)
      throws IOException {
    List<T> rows = new ArrayList<>();
    BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new ByteArrayInputStream(bytes(files, name)), StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      rows.add(reader.read(JsonObject.parse(line)));
    }
    return rows;
  }

  private static byte[] bytes(Map<String, byte[]> files, String name) throws IOException {
    byte[] bytes = files.get(name);
    if (bytes == null) {
      throw new IOException(name + " is missing");
    }
    return bytes;
  }
}
