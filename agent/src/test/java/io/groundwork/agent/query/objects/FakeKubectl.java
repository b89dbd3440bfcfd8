package io.groundwork.agent.query.objects;

import static io.groundwork.agent.query.objects.JsonValues.list;
import static io.groundwork.agent.query.objects.JsonValues.map;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.query.objects.KubernetesObject.ObjectId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/**
 * Simulates kubectl and an API server for manifests in JSON, with the habits of 1.34. All lists are
 * atomic.
 *
 * <ul>
 *   <li>After an error for one object, kubectl applies the others, and prints none.
 *   <li>A field is deleted only if no other manager has it, and never a key of stringData.
 *   <li>An object that is not applied by the server gives its defaults to its manager.
 *   <li>A dry run creates no namespace or kind for the next object, and checks no nodePort.
 *   <li>A list of managers without any field is ignored.
 * </ul>
 */
final class FakeKubectl implements CommandRunner {
  private static final Set<String> WITHOUT_NAMESPACE =
      Set.of("Namespace", "ClusterRole", "CustomResourceDefinition");
  private static final FieldPath DEFAULT = new FieldPath(List.of("f:spec", "f:probe", "f:period"));

  /** Returns why an object is refused, or null. */
  Function<KubernetesObject, String> admission = object -> null;

  private final Map<ObjectId, Stored> stored = new LinkedHashMap<>();

  /** The managers are named NAME/OPERATION. */
  private record Stored(
      KubernetesObject identity,
      Map<FieldPath, Object> values,
      Map<String, Set<FieldPath>> managers,
      int version) {}

  FakeKubectl() {
    for (String name : List.of("default", "kube-system", "kube-public")) {
      update(
          "kube-apiserver",
          "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'" + name + "'}}");
    }
  }

  static List<KubernetesObject> objects(String json) {
    return JsonValues.read(json.replace('\'', '"')).stream().map(KubernetesObject::new).toList();
  }

  /** Creates or patches objects as a tool or a controller does. */
  void update(String manager, String json) {
    objects(json).forEach(each -> store(write(manager + "/Update", each)));
  }

  void applyAs(String manager, String json) {
    objects(json).forEach(each -> store(write(manager + "/Apply", each)));
  }

  KubernetesObject get(String name) {
    return stored.values().stream()
        .filter(each -> each.identity().name().equals(name))
        .map(FakeKubectl::print)
        .findFirst()
        .orElse(null);
  }

  List<String> names() {
    return stored.keySet().stream().map(ObjectId::name).toList();
  }

  void delete(String name) {
    stored.remove(get(name).id());
  }

  @Override
  public CommandResult run(Duration limit, List<String> argv) throws IOException {
    List<KubernetesObject> printed = new ArrayList<>();
    List<String> errors = new ArrayList<>();
    for (KubernetesObject each : objects(file(argv, "--filename="))) {
      if (argv.contains("--local")) {
        printed.add(each);
        continue;
      }
      String error = error(argv.get(3), each);
      Stored result = error == null ? run(argv, each) : null;
      if (error != null) {
        errors.add(error);
      } else if (result != null) {
        printed.add(print(result));
      }
    }
    List<?> items = printed.stream().map(KubernetesObject::json).toList();
    return errors.isEmpty()
        ? new CommandResult(0, JsonValues.write(Map.of("kind", "List", "items", items)))
        : new CommandResult(1, String.join("\n", errors));
  }

  private Stored run(List<String> argv, KubernetesObject object) throws IOException {
    Stored live = stored.get(identity(object).id());
    return switch (argv.get(3)) {
      case "get" -> live;
      case "replace" ->
          new Stored(live.identity(), withDefault(fields(object)), Map.of(), live.version());
      case "patch" ->
          store(withManagers(live, objects(file(argv, "--patch-file=").replace("'", "")).get(0)));
      default ->
          argv.contains("--dry-run=server")
              ? write("groundwork/Apply", object)
              : store(write("groundwork/Apply", object));
    };
  }

  private static String file(List<String> argv, String option) throws IOException {
    String argument =
        argv.stream().filter(each -> each.startsWith(option)).findFirst().orElseThrow();
    return Files.readString(Path.of(argument.substring(option.length())));
  }

  private String error(String verb, KubernetesObject object) {
    if (object.text("kind").equals("Cart") && get("carts.example.com") == null) {
      return "unable to recognize no matches for kind \"Cart\" in version \"example.com/v1\"";
    }
    if (verb.equals("get") || verb.equals("patch")) {
      return null;
    }
    String namespace = identity(object).namespace();
    if (!namespace.isEmpty() && !stored.containsKey(new ObjectId("namespace", "", namespace))) {
      return "Error from server (NotFound): namespaces \"" + namespace + "\" not found";
    }
    KubernetesObject job = object.text("kind").equals("Job") ? get(object.name()) : null;
    if (job != null
        && !Objects.equals(job.get("spec", "template"), object.get("spec", "template"))) {
      return "The Job \"%s\" is invalid: spec.template: Invalid value: {%s}: field is immutable"
          .formatted(job.name(), "\"a\":1,".repeat(200));
    }
    return admission.apply(object);
  }

  private static KubernetesObject identity(KubernetesObject object) {
    String namespace = object.namespace().isEmpty() ? "default" : object.namespace();
    return object
        .withMetadata("namespace", WITHOUT_NAMESPACE.contains(object.text("kind")) ? "" : namespace)
        .identity();
  }

  private Stored write(String manager, KubernetesObject object) {
    Stored live =
        stored.getOrDefault(
            identity(object).id(), new Stored(identity(object), Map.of(), Map.of(), 0));
    boolean isApply = manager.endsWith("/Apply");
    Map<FieldPath, Object> given = isApply ? fields(object) : withDefault(fields(object));
    Map<FieldPath, Object> values = new LinkedHashMap<>(live.values());
    Map<String, Set<FieldPath>> managers = new LinkedHashMap<>();
    live.managers().forEach((name, fields) -> managers.put(name, new LinkedHashSet<>(fields)));
    Set<FieldPath> own = managers.computeIfAbsent(manager, key -> new LinkedHashSet<>());
    if (isApply) {
      List<FieldPath> before = List.copyOf(own);
      own.clear();
      before.stream()
          .filter(field ->
              !given.containsKey(field)
                  && managers.values().stream().noneMatch(each -> each.contains(field)))
          .forEach(values::remove);
      own.addAll(given.keySet());
    }
    given.forEach((field, value) -> {
      if (field.steps().get(0).equals("f:stringData")) {
        byte[] bytes = value.toString().getBytes(StandardCharsets.UTF_8);
        values.put(
            new FieldPath(List.of("f:data", field.last())),
            Base64.getEncoder().encodeToString(bytes));
      } else if (!value.equals(values.put(field, value))) {
        managers.values().forEach(each -> each.remove(field));
        own.add(field);
      }
    });
    managers.values().removeIf(Set::isEmpty);
    if (managers.values().stream().noneMatch(each -> each.contains(DEFAULT))) {
      values.remove(DEFAULT);
    }
    return new Stored(live.identity(), withDefault(values), managers, live.version());
  }

  private static Map<FieldPath, Object> withDefault(Map<FieldPath, Object> values) {
    if (values.keySet().stream().anyMatch(each -> each.steps().contains("f:probe"))) {
      values.putIfAbsent(DEFAULT, 10);
    }
    return values;
  }

  private static Stored withManagers(Stored live, KubernetesObject patch) {
    Map<String, Set<FieldPath>> managers = new LinkedHashMap<>();
    for (Object each : list(patch.get("metadata", "managedFields"))) {
      managers.put(
          map(each).get("manager") + "/" + map(each).get("operation"),
          FieldPath.read(map(each).get("fieldsV1")));
    }
    managers.values().removeIf(Set::isEmpty);
    return managers.isEmpty()
        ? live
        : new Stored(live.identity(), live.values(), managers, live.version());
  }

  private Stored store(Stored object) {
    Stored next =
        new Stored(object.identity(), object.values(), object.managers(), object.version() + 1);
    stored.put(next.identity().id(), next);
    return next;
  }

  private static Map<FieldPath, Object> fields(KubernetesObject object) {
    Map<FieldPath, Object> fields = new LinkedHashMap<>();
    KubernetesObject rest =
        object
            .with("apiVersion", null)
            .with("kind", null)
            .withMetadata("name", null)
            .withMetadata("namespace", null);
    collect(List.of(), rest.json(), fields);
    return fields;
  }

  private static void collect(List<String> steps, Object value, Map<FieldPath, Object> fields) {
    if (!(value instanceof Map<?, ?> map)) {
      fields.put(new FieldPath(steps), value);
      return;
    }
    map.forEach((key, each) -> {
      List<String> longer = new ArrayList<>(steps);
      longer.add("f:" + key);
      collect(longer, each, fields);
    });
  }

  private static KubernetesObject print(Stored object) {
    Map<?, ?> json = object.identity().json();
    for (Map.Entry<FieldPath, Object> each : object.values().entrySet()) {
      json = put(json, each.getKey().steps(), each.getValue());
    }
    List<Map<String, Object>> managers = new ArrayList<>();
    object
        .managers()
        .forEach((name, fields) -> {
          Map<String, Object> entry = new HashMap<>(Map.of("fieldsV1", FieldPath.write(fields)));
          entry.put("manager", name.substring(0, name.indexOf('/')));
          entry.put("operation", name.substring(name.indexOf('/') + 1));
          managers.add(entry);
        });
    return new KubernetesObject(json)
        .withMetadata("managedFields", managers)
        .withMetadata("resourceVersion", object.version() == 0 ? null : "v" + object.version());
  }

  private static Map<?, ?> put(Object parent, List<String> steps, Object value) {
    String key = steps.get(0).substring(2);
    List<String> rest = steps.subList(1, steps.size());
    return JsonValues.with(
        parent, key, rest.isEmpty() ? value : put(map(parent).get(key), rest, value));
  }
}
