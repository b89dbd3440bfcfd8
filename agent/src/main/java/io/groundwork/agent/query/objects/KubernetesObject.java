package io.groundwork.agent.query.objects;

import static io.groundwork.agent.query.objects.JsonValues.map;

import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An object of a manifest or of the cluster, as kubectl prints it. */
public record KubernetesObject(Map<?, ?> json) {
  /** Identifies an object in all versions of its API. */
  record ObjectId(String type, String namespace, String name) {}

  /** Reads an object as the API server sends it; an empty one if the text is no complete JSON. */
  public static KubernetesObject parse(String json) {
    try {
      return new KubernetesObject(
          JsonValues.read(Kubectl.withoutLog(json)).stream().findFirst().orElse(Map.of()));
    } catch (UncheckedIOException e) {
      return new KubernetesObject(Map.of());
    }
  }

  /** Returns this object as JSON in one line. */
  public String toJson() {
    return JsonValues.write(json);
  }

  /** Returns an object that has only its identity. */
  static KubernetesObject named(String apiVersion, String kind, String namespace, String name) {
    Map<String, String> metadata = Map.of("namespace", namespace, "name", name);
    return new KubernetesObject(
        Map.of("apiVersion", apiVersion, "kind", kind, "metadata", metadata));
  }

  KubernetesObject identity() {
    return named(text("apiVersion"), text("kind"), namespace(), name());
  }

  @Nullable Object get(String... keys) {
    Object value = json;
    for (String key : keys) {
      value = map(value).get(key);
    }
    return value;
  }

  /** Returns a scalar; an empty text if it is missing. */
  public String text(String... keys) {
    Object value = get(keys);
    return value == null ? "" : value.toString();
  }

  String name() {
    return text("metadata", "name");
  }

  String namespace() {
    return text("metadata", "namespace");
  }

  /** Returns kind and group as kubectl takes them, such as {@code job.batch}. */
  String type() {
    String group = text("apiVersion").replaceFirst("/?[^/]*$", "");
    return text("kind").toLowerCase(Locale.ROOT) + (group.isEmpty() ? "" : "." + group);
  }

  ObjectId id() {
    return new ObjectId(type(), namespace(), name());
  }

  /**
   * Returns what the server has answered for this object of a manifest. Only the server knows
   * whether its kind has a namespace.
   */
  <T> @Nullable T in(Map<ObjectId, T> answers) {
    T inNamespace =
        answers.get(new ObjectId(type(), namespace().isEmpty() ? "default" : namespace(), name()));
    return inNamespace != null ? inNamespace : answers.get(new ObjectId(type(), "", name()));
  }

  /** Returns the arguments that name it for kubectl. */
  String arguments() {
    return type() + " " + name() + (namespace().isEmpty() ? "" : " --namespace=" + namespace());
  }

  KubernetesObject with(String key, @Nullable Object value) {
    return new KubernetesObject(JsonValues.with(json, key, value));
  }

  KubernetesObject withMetadata(String key, @Nullable Object value) {
    return with("metadata", JsonValues.with(get("metadata"), key, value));
  }

  boolean isSecret() {
    return type().equals("secret");
  }

  /** Moves a Secret's stringData to data. The server would never delete a key of stringData. */
  KubernetesObject withoutStringData() {
    Map<?, ?> plain = map(get("stringData"));
    if (!isSecret() || plain.isEmpty()) {
      return this;
    }
    Map<?, ?> data = map(get("data"));
    for (Map.Entry<?, ?> each : plain.entrySet()) {
      if (each.getValue() != null && !(each.getValue() instanceof String)) {
        return this; // The server rejects it.
      }
      byte[] bytes = text("stringData", (String) each.getKey()).getBytes(StandardCharsets.UTF_8);
      data =
          JsonValues.with(data, (String) each.getKey(), Base64.getEncoder().encodeToString(bytes));
    }
    return with("data", data).with("stringData", null);
  }

  /** Checks whether helm creates it for a deletion, a rollback or a test, and for no install. */
  boolean isForeignHook() {
    List<String> hooks = List.of(hook().toLowerCase(Locale.ROOT).strip().split("\\s*,\\s*", -1));
    return hooks.stream().anyMatch(each -> each.matches("(pre|post)-(delete|rollback)|test.*"))
        && hooks.stream().noneMatch(each -> each.matches("(pre|post)-install"));
  }

  String hook() {
    return text("metadata", "annotations", "helm.sh/hook");
  }

  /** Returns its name for people, such as {@code Job shop/migrate}. */
  @Override
  public String toString() {
    return text("kind") + " " + (namespace().isEmpty() ? "" : namespace() + "/") + name();
  }
}
