package io.groundwork.agent.query.objects;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selected fields of one Kubernetes object, each named by its JSONPath without braces. kubectl
 * prints only these, so that a list stays small and has no data of Secrets that was not asked for.
 *
 * <p>A field may have several lines, but only the last one may contain tabs. The methods that read
 * a field require that it was selected.
 */
public record ObjectRow(List<String> paths, List<String> cells) {
  public static final String KIND = ".kind";
  public static final String NAMESPACE = ".metadata.namespace";
  public static final String NAME = ".metadata.name";
  public static final String UID = ".metadata.uid";
  public static final String CREATED = ".metadata.creationTimestamp";
  public static final String DELETED = ".metadata.deletionTimestamp";
  public static final String OWNER = ".metadata.ownerReferences[0].uid";
  public static final String LABELS = ".metadata.labels";
  public static final String DRAIN = ".metadata.annotations.groundwork-drain";
  public static final String NODE = ".spec.nodeName";
  public static final String TAINTS = ".spec.taints";
  public static final String CORDONED = ".spec.unschedulable";
  public static final String REPLICAS = ".spec.replicas";
  public static final String STATUS = ".status";
  public static final String PHASE = ".status.phase";
  public static final String POD_IP = ".status.podIP";
  public static final String READY_REPLICAS = ".status.readyReplicas";
  public static final String READY = ".status.conditions[?(@.type==\"Ready\")].status";
  public static final String READY_MESSAGE = ".status.conditions[?(@.type==\"Ready\")].message";

  /** Begins each object in kubectl's output. */
  public static final String BEGIN = "@object";

  private static final Pattern ROW = Pattern.compile("(?:^|\n)" + BEGIN + "(?:\t|$)");

  /** A taint of a node. Its value is empty if it has none. */
  public record Taint(String key, String value, String effect) {
    /** Returns the taint as kubectl takes it: KEY=VALUE:EFFECT or KEY:EFFECT. */
    public String text() {
      return key + (value.isEmpty() ? "" : "=" + value) + ":" + effect;
    }
  }

  /** Returns the option with which kubectl prints these fields of each object in a list. */
  public static String outputOfList(List<String> paths) {
    return "--output=jsonpath={range .items[*]}" + template(paths) + "{end}";
  }

  /** Returns the option for one object or several. Their List is printed as an object, too. */
  public static String outputOfAny(List<String> paths) {
    return "--output=jsonpath=%1$s{range .items[*]}%1$s{end}".formatted(template(paths));
  }

  private static String template(List<String> paths) {
    return "{\"" + BEGIN + "\"}{\"\\t\"}{" + String.join("}{\"\\t\"}{", paths) + "}{\"\\n\"}";
  }

  /** Reads what kubectl has printed for these fields. */
  public static List<ObjectRow> parse(String output, List<String> paths) {
    return Stream.of(ROW.split(output, -1))
        .skip(1)
        .map(row -> new ObjectRow(paths, List.of(row.split("\t", paths.size()))))
        .toList();
  }

  /** Returns a field; empty if the object lacks it. Blanks separate several matches. */
  public String text(String path) {
    int index = paths.indexOf(path);
    if (index < 0) {
      throw new IllegalArgumentException(path + " is not among " + paths);
    }
    return index < cells.size() ? cells.get(index).strip() : "";
  }

  public boolean has(String path) {
    return !text(path).isEmpty();
  }

  /** Returns the matches of a path that has several. */
  public List<String> words(String path) {
    return has(path) ? List.of(text(path).split(" ", -1)) : List.of();
  }

  /** Returns a count or a port; 0 if it is missing, as Kubernetes omits a count of 0. */
  public int number(String path) {
    return text(path).matches("[0-9]{1,9}") ? Integer.parseInt(text(path)) : 0;
  }

  /** Returns the latest time in these fields; the epoch if there is none. */
  public Instant time(String... of) {
    return latest(String.join(" ", Stream.of(of).map(this::text).toList()));
  }

  /** Returns the latest of the times that blanks separate; the epoch if there is none. */
  public static Instant latest(String times) {
    return Stream.of(times.split(" ", -1))
        .filter(time -> time.matches("\\d{4}-.*Z"))
        .map(Instant::parse)
        .max(Instant::compareTo)
        .orElse(Instant.EPOCH);
  }

  public String name() {
    return text(NAME);
  }

  public String namespace() {
    return text(NAMESPACE);
  }

  /** Returns the node of a pod; empty if it is not scheduled. */
  public String node() {
    return text(NODE);
  }

  public boolean isReady() {
    return text(READY).equals("True");
  }

  public boolean isCordoned() {
    return text(CORDONED).equals("true");
  }

  public Map<String, String> labels() {
    Map<String, String> labels = new TreeMap<>();
    JsonValues.map(json(LABELS))
        .forEach((key, value) -> labels.put(key.toString(), value.toString()));
    return labels;
  }

  public List<Taint> taints() {
    return JsonValues.list(json(TAINTS)).stream()
        .map(each -> new KubernetesObject(JsonValues.map(each)))
        .map(taint -> new Taint(taint.text("key"), taint.text("value"), taint.text("effect")))
        .toList();
  }

  /** Returns a map or a list; null if it is missing, or if the answer ends within it. */
  private @Nullable Object json(String path) {
    return KubernetesObject.parse("{\"field\":" + text(path) + "}").get("field");
  }
}
