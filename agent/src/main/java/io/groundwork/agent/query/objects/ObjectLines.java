package io.groundwork.agent.query.objects;

import static io.groundwork.agent.query.objects.JsonValues.map;

import io.groundwork.agent.secret.SecretWords;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows objects as YAML for people, without the values of Secrets. */
final class ObjectLines {
  /** A plain {@code kubectl apply} keeps a copy of the object here, also of a Secret. */
  static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private static final List<String> BOOKKEEPING =
      List.of("managedFields", "generation", "resourceVersion");

  private ObjectLines() {}

  static boolean differ(KubernetesObject one, KubernetesObject other) {
    return !content(one).equals(content(other));
  }

  static String of(KubernetesObject object) {
    return yaml(masked(object, content(object), SecretWords.MASK));
  }

  /** Returns only the parts that the other object does not share, because objects can be huge. */
  static String of(KubernetesObject object, KubernetesObject other, String mask) {
    Map<?, ?> own = map(unshared(content(object), content(other)));
    return "kind: "
        + object.text("kind")
        + "\n"
        + (own.isEmpty() ? "" : yaml(masked(object, own, mask)));
  }

  private static Map<?, ?> content(KubernetesObject object) {
    Map<?, ?> annotations =
        JsonValues.with(object.get("metadata", "annotations"), LAST_APPLIED, null);
    KubernetesObject content =
        object
            .with("status", null)
            .withMetadata("annotations", annotations.isEmpty() ? null : annotations);
    for (String key : BOOKKEEPING) {
      content = content.withMetadata(key, null);
    }
    return content.json();
  }

  private static Map<?, ?> masked(KubernetesObject object, Map<?, ?> parts, String mask) {
    Map<?, ?> shown = parts;
    for (String key : List.of("data", "stringData")) {
      if (object.isSecret() && parts.get(key) != null) {
        Map<Object, String> keys = new LinkedHashMap<>();
        map(parts.get(key)).keySet().forEach(each -> keys.put(each, mask));
        shown = JsonValues.with(shown, key, keys);
      }
    }
    return shown;
  }

  private static @Nullable Object unshared(@Nullable Object value, @Nullable Object other) {
    if (value instanceof Map<?, ?> own && other instanceof Map<?, ?> others) {
      Map<Object, @Nullable Object> parts = new LinkedHashMap<>();
      own.forEach((key, each) -> {
        if (!Objects.equals(each, others.get(key))) {
          parts.put(key, unshared(each, others.get(key)));
        }
      });
      return parts;
    }
    if (value instanceof List<?> own
        && other instanceof List<?> others
        && own.size() == others.size()) {
      List<@Nullable Object> items = new ArrayList<>();
      for (int i = 0; i < own.size(); i++) {
        Object item = own.get(i);
        if (!(item instanceof Map<?, ?> fields)) {
          items.add(item);
        } else if (!item.equals(others.get(i))) {
          items.add(JsonValues.with(unshared(item, others.get(i)), "name", fields.get("name")));
        }
      }
      return items;
    }
    return value;
  }

  private static String yaml(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(each -> each.getKey() + ":" + below(each.getValue()))
          .collect(Collectors.joining());
    }
    return JsonValues.list(value).stream()
        .map(each -> "- " + below(each).stripLeading())
        .collect(Collectors.joining());
  }

  private static String below(@Nullable Object value) {
    if (value instanceof String text) {
      return text.contains("\n")
          ? " |\n" + text.indent(2)
          : " " + (text.isEmpty() ? "\"\"" : text) + "\n";
    }
    return value instanceof Map<?, ?> || !JsonValues.list(value).isEmpty()
        ? "\n" + yaml(value).indent(2)
        : " " + value + "\n";
  }
}
