package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.shared.service.StartedProperties;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The record on a host that names its cluster, with what tells that cluster from another one. It is
 * no resource: a host without it has no drift, and no service reads it.
 *
 * @param address the host's address in the inventory
 * @param marks the ids, ports and directories of its {@link InstalledHost}
 */
public record ClusterRecord(String name, String address, Map<String, List<String>> marks) {
  public static final String PATH = RecordKind.CLUSTER.path();
  public static final FileLines REQUEST = FileLines.all(PATH);
  static final RecordReader<ClusterRecord> READER =
      new RecordReader<>(REQUEST, ClusterRecord::parse);

  /** Returns the record in a host's facts; null if it has none that can be read. */
  public static @Nullable ClusterRecord of(Facts facts) {
    return READER.read(facts).value();
  }

  private static ClusterRecord parse(String text) throws IOException {
    Map<String, String> lines =
        StartedProperties.parse(String.join("\n", RecordKind.CLUSTER.lines(text)));
    Map<String, List<String>> marks = new TreeMap<>();
    lines.forEach((key, value) -> {
      if (key.contains(".")) {
        marks.put(key, StoredMarks.values(key, value));
      }
    });
    String name = lines.get("name");
    if (name == null) {
      throw RecordKind.damaged();
    }
    return new ClusterRecord(
        name, lines.getOrDefault("address", ""), Collections.unmodifiableMap(marks));
  }

  /** Returns the file with this record. */
  public File file() {
    Map<String, String> lines = new TreeMap<>(Map.of("name", name, "address", address));
    marks.forEach((key, values) -> lines.put(key, String.join("\t", values)));
    String about = "the cluster that this machine belongs to.";
    return File.ofRecord(PATH, RecordKind.CLUSTER.text(about, PropertiesFormat.lines(lines)));
  }
}
