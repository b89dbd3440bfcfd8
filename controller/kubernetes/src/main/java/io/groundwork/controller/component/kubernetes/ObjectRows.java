package io.groundwork.controller.component.kubernetes;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.controller.component.NodeQueries;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Lists Kubernetes objects, and reads their nested fields as trees. */
final class ObjectRows {
  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  private ObjectRows() {}

  /** Lists objects. An empty namespace or selector stands for all. */
  static QueryResult<List<ObjectRow>> list(
      NodeQueries nodeQueries,
      String host,
      String kind,
      String namespace,
      String selector,
      List<String> paths) {
    var query =
        new KubernetesQuery.Objects(kind, namespace, selector, paths, WorkloadReady.KUBECTL_MILLIS);
    return nodeQueries.ask(host, query).map(query::rows);
  }

  /** Returns a map or list; missing if the answer was too long and ends within it. */
  static JsonNode json(ObjectRow row, String path) {
    try {
      return JSON.readTree(row.text(path));
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }
}
