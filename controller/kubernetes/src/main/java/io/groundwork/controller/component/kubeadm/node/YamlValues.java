package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.PlainScalar;
import java.io.IOException;
import java.io.StringWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.emitter.Emitter;
import org.yaml.snakeyaml.events.DocumentEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.ImplicitTuple;
import org.yaml.snakeyaml.events.MappingEndEvent;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceEndEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.events.StreamEndEvent;
import org.yaml.snakeyaml.events.StreamStartEvent;
import tools.jackson.core.io.NumberInput;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads, merges and writes settings of any shape, for Helm and Kubernetes. */
public final class YamlValues {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final ImplicitTuple NO_TAG = new ImplicitTuple(true, true);

  /**
   * Matches the keys that begin like a number or like null, would merge, or have a control
   * character.
   */
  private static final Pattern UNUSUAL_KEY =
      Pattern.compile("(?s)|<<|[-+.~0-9].*|.*[\\x00-\\x1F].*");

  private YamlValues() {}

  /** Returns the values with the types that helm gives the same lines in a file. */
  public static ObjectNode forHelm(Map<?, ?> values) {
    return (ObjectNode) node(values, HelmScalars::typed);
  }

  /**
   * Returns the fields of a program of Kubernetes. A number such as 0.50 stays a text, which a
   * quantity must be. A key without a value is left out.
   */
  public static ObjectNode of(Map<?, ?> values) {
    return (ObjectNode)
        node(
            withoutEmpty(values),
            plain ->
                plain.isUnambiguous()
                    ? HelmScalars.typed(new PlainScalar(plain.text().toLowerCase(Locale.ROOT)))
                    : NODES.stringNode(plain.text()));
  }

  /** Returns the same without the keys and items that have no value. */
  public static Object withoutEmpty(Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<Object, Object> rest = new LinkedHashMap<>(map);
      rest.values().removeIf(PlainScalar.EMPTY::equals);
      rest.replaceAll((key, item) -> withoutEmpty(item));
      return rest;
    }
    return value instanceof List<?> list
        ? list.stream()
            .filter(item -> !PlainScalar.EMPTY.equals(item))
            .map(YamlValues::withoutEmpty)
            .toList()
        : value;
  }

  private static JsonNode node(Object value, Function<PlainScalar, JsonNode> types) {
    return switch (value) {
      case Map<?, ?> map -> {
        ObjectNode object = NODES.objectNode();
        map.forEach((key, item) -> object.set(key.toString(), node(item, types)));
        yield object;
      }
      case List<?> list ->
          NODES.arrayNode().addAll(list.stream().map(item -> node(item, types)).toList());
      case PlainScalar plain -> types.apply(plain);
      default -> NODES.stringNode(value.toString());
    };
  }

  /** Merges maps key by key; all else replaces. Null stays, so that helm drops its default, too. */
  public static void merge(ObjectNode into, ObjectNode over) {
    for (Map.Entry<String, JsonNode> entry : over.properties()) {
      if (into.get(entry.getKey()) instanceof ObjectNode lower
          && entry.getValue() instanceof ObjectNode upper) {
        merge(lower, upper);
      } else {
        into.set(entry.getKey(), entry.getValue());
      }
    }
  }

  /**
   * Checks whether a key at any depth has the name of a secret, or a Secret is among the values.
   */
  public static boolean hasSecret(Object value) {
    if (value instanceof Map<?, ?> map) {
      return String.valueOf(map.get("kind")).equals("Secret")
          || map.entrySet().stream()
              .anyMatch(entry ->
                  SecretWords.isNameOfSecret(entry.getKey().toString())
                      || hasSecret(entry.getValue()));
    }
    return value instanceof List<?> list && list.stream().anyMatch(YamlValues::hasSecret);
  }

  /**
   * Returns a value as a whole number, also if it is written as 3.0, in quotes, or as a boolean.
   */
  public static int wholeNumber(JsonNode value, int otherwise) {
    if (value.isBoolean()) {
      return value.booleanValue() ? 1 : 0;
    }
    return value.isNumber()
        ? value.numberValue().intValue()
        : NumberInput.parseAsInt(value.asString(""), otherwise);
  }

  /** Reads a map that is a part of the program. */
  public static ObjectNode parse(String text) {
    return JsonMapper.shared()
        .valueToTree(new Yaml(new SafeConstructor(new LoaderOptions())).load(text));
  }

  /**
   * Writes the values in blocks, each text in double quotes. Other bytes would restart services.
   */
  public static String text(ObjectNode values) {
    DumperOptions options = new DumperOptions();
    options.setSplitLines(false);
    StringWriter text = new StringWriter();
    Emitter out = new Emitter(text, options);
    try {
      out.emit(new StreamStartEvent(null, null));
      out.emit(new DocumentStartEvent(null, null, false, null, Map.of()));
      write(values, out);
      out.emit(new DocumentEndEvent(null, null, false));
      out.emit(new StreamEndEvent(null, null));
    } catch (IOException e) {
      throw new IllegalStateException("a string could not be written to memory", e);
    }
    return text.toString();
  }

  private static void write(JsonNode value, Emitter out) throws IOException {
    if (value.isObject()) {
      out.emit(new MappingStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
      for (Map.Entry<String, JsonNode> entry : value.properties()) {
        String key = entry.getKey();
        out.emit(scalar(key, YamlText.isKeyword(key) || UNUSUAL_KEY.matcher(key).matches()));
        write(entry.getValue(), out);
      }
      out.emit(new MappingEndEvent(null, null));
    } else if (value.isArray()) {
      out.emit(new SequenceStartEvent(null, null, true, null, null, FlowStyle.BLOCK));
      for (JsonNode item : value) {
        write(item, out);
      }
      out.emit(new SequenceEndEvent(null, null));
    } else if (value instanceof HelmScalars.Spelled number) {
      // SnakeYAML would put digits with a leading zero in quotes.
      out.emit(
          scalar(
              number.spelling().matches("0[\\d_]+") ? number.asString() : number.spelling(),
              false));
    } else {
      out.emit(scalar(value.asString("null"), value.isString()));
    }
  }

  private static ScalarEvent scalar(String text, boolean isQuoted) {
    ScalarStyle style = isQuoted ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.PLAIN;
    return new ScalarEvent(null, null, NO_TAG, text, null, null, style);
  }
}
