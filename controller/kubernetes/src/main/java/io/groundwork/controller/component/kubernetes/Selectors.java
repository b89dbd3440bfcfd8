package io.groundwork.controller.component.kubernetes;

import static io.groundwork.agent.query.objects.ObjectRow.LABELS;
import static io.groundwork.controller.component.kubernetes.ObjectRows.json;

import io.groundwork.agent.query.objects.ObjectRow;
import java.util.List;
import tools.jackson.core.io.NumberInput;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Evaluates Kubernetes' selectors. A part that a selector lacks restricts nothing. */
final class Selectors {

  private Selectors() {}

  /** Checks whether a node meets one of the terms of a required node affinity. */
  static boolean admits(JsonNode terms, ObjectRow node) {
    JsonNode fields = JsonNodeFactory.instance.objectNode().put("metadata.name", node.name());
    return terms.isEmpty()
        || terms
            .valueStream()
            .anyMatch(term ->
                !term.isEmpty()
                    && selects(term, json(node, LABELS))
                    && term.path("matchFields").valueStream().allMatch(e -> meets(e, fields)));
  }

  static boolean selects(JsonNode selector, JsonNode labels) {
    return hasAll(selector.path("matchLabels"), labels)
        && selector.path("matchExpressions").valueStream().allMatch(each -> meets(each, labels));
  }

  static boolean hasAll(JsonNode wanted, JsonNode labels) {
    return wanted.propertyStream().allMatch(e -> e.getValue().equals(labels.get(e.getKey())));
  }

  private static boolean meets(JsonNode expression, JsonNode labels) {
    JsonNode label = labels.path(expression.path("key").asString(""));
    List<JsonNode> values = expression.path("values").valueStream().toList();
    return switch (expression.path("operator").asString("")) {
      case "In" -> values.contains(label);
      case "NotIn" -> !values.contains(label);
      case "DoesNotExist" -> label.isMissingNode();
      case "Gt" -> number(label, Long.MIN_VALUE) > number(values.get(0), 0);
      case "Lt" -> number(label, Long.MAX_VALUE) < number(values.get(0), 0);
      default -> !label.isMissingNode();
    };
  }

  /** Returns the whole part of a number that is written as a text. */
  private static long number(JsonNode text, long otherwise) {
    return NumberInput.parseAsLong(text.asString(""), otherwise);
  }
}
