package io.groundwork.agent.query.objects;

import static io.groundwork.agent.query.objects.JsonValues.list;
import static io.groundwork.agent.query.objects.JsonValues.map;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A field as {@code managedFields} names it. Each step is {@code f:NAME} in a map, {@code k:KEYS}
 * for the item of a list that has these keys, or {@code v:VALUE} in a set.
 */
record FieldPath(List<String> steps) {
  private static final String ITSELF = ".";

  /** Returns the fields in a {@code fieldsV1}. */
  static Set<FieldPath> read(@Nullable Object fieldsV1) {
    Set<FieldPath> all = new LinkedHashSet<>();
    map(fieldsV1).forEach((step, below) -> new FieldPath(List.of()).collect(step, below, all));
    return all;
  }

  private void collect(Object step, @Nullable Object below, Set<FieldPath> all) {
    List<String> longer = new ArrayList<>(steps);
    longer.add(step.toString());
    FieldPath path = step.equals(ITSELF) ? this : new FieldPath(longer);
    if (map(below).isEmpty()) {
      all.add(path);
    }
    map(below).forEach((next, rest) -> path.collect(next, rest, all));
  }

  /** Returns the {@code fieldsV1} of these fields. */
  static Map<String, Object> write(Collection<FieldPath> paths) {
    Map<String, List<FieldPath>> byStep = new LinkedHashMap<>();
    for (FieldPath path : paths) {
      List<String> steps = path.steps;
      List<FieldPath> below =
          byStep.computeIfAbsent(steps.isEmpty() ? ITSELF : steps.get(0), key -> new ArrayList<>());
      if (!steps.isEmpty()) {
        below.add(new FieldPath(steps.subList(1, steps.size())));
      }
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    byStep.forEach((step, below) -> fields.put(step, write(below)));
    return fields;
  }

  /** Returns the field's value; null if the object lacks it. */
  @Nullable Object in(KubernetesObject object) {
    Object value = object.json();
    for (String step : steps) {
      value = child(value, step);
    }
    return value;
  }

  void removeFrom(KubernetesObject object) {
    Object parent = new FieldPath(steps.subList(0, steps.size() - 1)).in(object);
    if (parent instanceof Map<?, ?> map) {
      map.remove(last().substring(2));
    } else if (parent instanceof List<?> list) {
      list.remove(in(object));
    }
  }

  private static @Nullable Object child(@Nullable Object parent, String step) {
    if (step.startsWith("f:")) {
      return map(parent).get(step.substring(2));
    }
    Object key = JsonValues.read("{\"key\":" + step.substring(2) + "}").get(0).get("key");
    return list(parent).stream()
        .filter(item -> item != null && (step.startsWith("k:") ? has(item, key) : item.equals(key)))
        .findFirst()
        .orElse(null);
  }

  /** A manifest may leave out a key that has a default, such as the protocol of a port. */
  private static boolean has(Object item, @Nullable Object keys) {
    return map(keys).entrySet().stream()
        .filter(key -> map(item).containsKey(key.getKey()))
        .allMatch(key -> key.getValue().equals(map(item).get(key.getKey())));
  }

  String last() {
    return steps.get(steps.size() - 1);
  }

  boolean contains(FieldPath other) {
    return other.steps.size() > steps.size() && other.steps.subList(0, steps.size()).equals(steps);
  }

  /** Returns it as kubectl does, such as {@code .spec.containers[name=web].image}. */
  @Override
  public String toString() {
    return steps.stream()
        .map(step ->
            step.startsWith("f:")
                ? "." + step.substring(2)
                : "[" + step.substring(2).replace("\":", "=").replaceAll("[{}\"]", "") + "]")
        .collect(Collectors.joining());
  }
}
