package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Fields of one object of Kubernetes, by JSONPath. Only the last one may have several lines. */
record ObjectRow(List<String> paths, List<String> cells) {
  static final String NAMESPACE = ".metadata.namespace";
  static final String NAME = ".metadata.name";
  static final String UID = ".metadata.uid";
  static final String CREATED = ".metadata.creationTimestamp";
  static final String DELETED = ".metadata.deletionTimestamp";
  static final String OWNER = ".metadata.ownerReferences[0].uid";
  static final String STATUS = ".status";

  private static final String BEGIN = "@object";
  private static final Pattern ROW = Pattern.compile("(?:^|\n)" + BEGIN + "\t");
  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /** Lists objects. An empty namespace or selector stands for all. */
  static QueryResult<List<ObjectRow>> list(
      NodeQueries nodeQueries,
      String host,
      String kind,
      String namespace,
      String selector,
      List<String> paths) {
    var query =
        new KubernetesQuery.Objects(
            kind, namespace, selector, columns(paths), WorkloadReady.KUBECTL_MILLIS);
    return nodeQueries.ask(host, query).map(table -> parse(table.text(), paths));
  }

  static List<String> columns(List<String> paths) {
    return Stream.concat(Stream.of('"' + BEGIN + '"'), paths.stream()).toList();
  }

  static List<ObjectRow> parse(String table, List<String> paths) {
    return ROW.splitAsStream(table)
        .skip(1)
        .map(row -> new ObjectRow(paths, List.of(row.split("\t", paths.size()))))
        .toList();
  }

  /** Returns a field; empty if the object lacks it. Blanks separate several matches. */
  String text(String path) {
    int index = paths.indexOf(path);
    return index < cells.size() ? cells.get(index).strip() : "";
  }

  /** Returns a map, list or number; missing if the answer was too long and ends within it. */
  JsonNode json(String path) {
    try {
      return JSON.readTree(text(path));
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }

  /** Returns the latest time in these fields; the epoch if there is none. */
  Instant time(String... of) {
    return latest(String.join(" ", Stream.of(of).map(this::text).toList()));
  }

  static Instant latest(String times) {
    return Stream.of(times.split(" "))
        .filter(time -> time.matches("\\d{4}-.*Z"))
        .map(Instant::parse)
        .max(Instant::compareTo)
        .orElse(Instant.EPOCH);
  }
}
