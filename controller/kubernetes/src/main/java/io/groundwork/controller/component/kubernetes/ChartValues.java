package io.groundwork.controller.component.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneServer;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Masker;
import io.groundwork.inventory.tree.ProblemList;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values of a chart, from the inventory and from files.
 *
 * @param texts what helm gets: the files as they are
 * @param leaves the merged values by their paths, such as {@code ports[0].name}
 */
public record ChartValues(List<String> texts, SortedMap<String, JsonNode> leaves) {
  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /** Matches the keys that only say where a secret is, such as existingSecret. */
  private static final String REFERENCE = "(?i)existing.*|.*(name|ref|path|file)";

  /**
   * @throws IllegalArgumentException with a message for the user, if a file cannot be used
   */
  public static ChartValues of(Inventory inventory, UserManifest entry) {
    List<String> texts = new ArrayList<>();
    ObjectNode merged = JSON.createObjectNode();
    for (Object part : entry.valueParts()) {
      if (part instanceof Map<?, ?> map) {
        ObjectNode inline = YamlValues.forHelm(map);
        texts.add(YamlValues.text(inline));
        YamlValues.merge(merged, inline);
      } else {
        texts.add(read(inventory, part.toString()));
        merge(merged, texts.getLast(), part);
      }
    }
    return new ChartValues(texts, leaves(merged));
  }

  /** Returns the values that Groundwork has merged for a chart of its own. */
  public static ChartValues of(ObjectNode values) {
    return new ChartValues(List.of(YamlValues.text(values)), leaves(values));
  }

  private static String read(Inventory inventory, String file) {
    try {
      return ControlPlaneServer.read(inventory, file);
    } catch (UncheckedIOException | InvalidPathException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Its messages quote nothing of the text, which may contain secrets. */
  private static void merge(ObjectNode into, String text, Object file) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(10_000);
    try {
      for (Object document : new Yaml(new SafeConstructor(options)).loadAll(text)) {
        if (document instanceof Map) {
          YamlValues.merge(into, JSON.valueToTree(document));
        } else if (document != null) {
          throw new IllegalArgumentException(file + " is not a map of values");
        }
      }
    } catch (YAMLException e) {
      String line =
          e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
              ? " in line " + (marked.getProblemMark().getLine() + 1)
              : "";
      throw new IllegalArgumentException(file + " is not valid YAML" + line, e);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    }
  }

  static SortedMap<String, JsonNode> leaves(JsonNode values) {
    SortedMap<String, JsonNode> leaves = new TreeMap<>();
    values.properties().forEach(each -> collect(each.getKey(), each.getValue(), leaves));
    return leaves;
  }

  private static void collect(String path, JsonNode node, Map<String, JsonNode> into) {
    if (node.isEmpty()) {
      into.put(path, node);
    }
    node.properties().forEach(each -> collect(path + "." + each.getKey(), each.getValue(), into));
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      collect(path + "[" + i + "]", node.get(i), into);
    }
  }

  /** Returns a digest that comments and the order of keys do not change. */
  String digest(boolean skipsCrds) {
    return HexDigest.sha256((skipsCrds + " " + comparable()).getBytes(UTF_8));
  }

  /**
   * Returns the values, with the fractions of the inventory in the form that those of files have.
   */
  private SortedMap<String, JsonNode> comparable() {
    SortedMap<String, JsonNode> all = new TreeMap<>(leaves);
    all.replaceAll((path, value) ->
        value.isBigDecimal() ? DoubleNode.valueOf(value.numberValue().doubleValue()) : value);
    return all;
  }

  /**
   * Returns the paths that differ from a release's values, without the values: any may be secret.
   */
  List<String> differences(JsonNode installed) {
    Map<String, JsonNode> seen = leaves(installed);
    SortedMap<String, String> found = new TreeMap<>();
    seen.keySet().forEach(path -> found.put(path, path + " (removed)"));
    leaves.forEach((path, value) -> {
      JsonNode former = seen.get(path);
      if (former == null || !isSame(former, value)) {
        found.put(path, former == null ? path + " (new)" : path);
      } else {
        found.remove(path);
      }
    });
    return List.copyOf(found.values());
  }

  /** helm stores 1.0 as 1. */
  static boolean isSame(JsonNode one, JsonNode other) {
    return (one.isNumber() && other.isNumber())
        ? one.numberValue().doubleValue() == other.numberValue().doubleValue()
        : one.equals(other);
  }

  /** Returns what errors must not quote, also in base64, as a chart puts it into a Secret. */
  public List<String> secrets(Inventory inventory) {
    return leaves.entrySet().stream()
        .filter(leaf -> leaf.getValue().isString() || leaf.getValue().isNumber())
        .flatMap(leaf ->
            isSecret(leaf.getKey())
                ? Stream.of(leaf.getValue().asString(""))
                : InventorySecrets.in(leaf.getValue().asString(""), inventory).stream())
        .filter(secret -> secret.length() >= Masker.SHORTEST)
        .flatMap(each -> Stream.of(each, Base64.getEncoder().encodeToString(each.getBytes(UTF_8))))
        .flatMap(each -> InventorySecrets.encodings(each).stream())
        .toList();
  }

  /** Returns the other values, which are the same whether or not the secrets were read. */
  public String withoutSecrets(Inventory inventory) {
    var rest = comparable();
    rest.keySet().removeIf(this::isSecret);
    rest.values().removeIf(value -> ProblemList.hasPlaceholder(value.asString("")));
    rest.values().removeIf(value -> !InventorySecrets.in(value.asString(""), inventory).isEmpty());
    return rest.toString();
  }

  boolean isSecret(String path) {
    // As in a list of environment variables, {name: DB_PASSWORD, value: …}.
    JsonNode label =
        path.endsWith("].value") ? leaves.get(path.replaceFirst("value$", "name")) : null;
    String key = label == null ? path.replaceFirst(".*\\.", "") : label.asString("");
    return path.matches(".*\\bstringData\\..*")
        || (SecretWords.isNameToMask(key) && !key.matches(REFERENCE));
  }
}
