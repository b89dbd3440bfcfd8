package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.YamlText;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Writes an inventory of maps, lists and texts in a random one of its equivalent forms. */
final class InventoryWriter {
  private final Random random;
  private final List<String> anchors = new ArrayList<>();
  private final Map<String, Object> variables = new TreeMap<>();

  InventoryWriter(Random random) {
    this.random = random;
  }

  /** Returns the inventory as it is, in JSON. */
  static String plain(Map<String, Object> inventory) {
    return new JsonMapper().valueToTree(inventory).toString();
  }

  /** Returns the inventory with other spellings, in YAML or JSON. */
  String text(Map<String, Object> inventory) {
    Map<String, Object> top = new TreeMap<>();
    new TreeMap<>(inventory).forEach((key, value) -> top.put(key, respell(key, value)));
    top.put("variables", variables);
    if (random.nextInt(5) == 0) {
      String json = new JsonMapper().valueToTree(top).toPrettyString();
      return json.replaceAll("(?m)^ +", pick("\t", "  "));
    }
    String body = block(top, "");
    String templates = anchors.stream().map(a -> "\n  - " + a).collect(Collectors.joining());
    return pick("", "---\n", "%YAML 1.2\n---\n", "# ours\n\n")
        + ("x-shared:" + templates + "\n" + body)
        + pick("", "---\n", "...\n", "\t\n");
  }

  /** Returns the text in one of the encodings, with one of the line ends. */
  byte[] bytes(String text) {
    Charset encoding = Charset.forName(pick("UTF-8", "UTF-16LE", "UTF-16BE"));
    String mark = encoding.name().equals("UTF-8") ? pick("", "\uFEFF") : "\uFEFF";
    return (mark + text.replace("\n", pick("\n", "\r\n"))).getBytes(encoding);
  }

  private Object respell(String key, Object value) {
    if (value instanceof Map<?, ?> map) {
      Map<String, Object> result = new TreeMap<>();
      new TreeMap<>(map).forEach((k, v) -> result.put(range((String) k), respell((String) k, v)));
      return result;
    }
    if (value instanceof List<?> list) {
      List<Object> items = list.stream().map(item -> respell(key, item)).toList();
      return items.size() == 1 && random.nextBoolean() ? items.get(0) : items;
    }
    String text = (String) value;
    if (text.equals("x,y") && !key.equals("rack") && random.nextBoolean()) {
      return List.of("x", "y");
    }
    String spelt = spelling(key, text);
    return random.nextInt(8) == 0 ? variable(variable(spelt)) : spelt;
  }

  private String spelling(String key, String text) {
    return switch (key) {
      case "agent" -> text.equals("true") ? pick("True", "yes", "ON") : pick("FALSE", "No", "off");
      case "connect_timeout" -> pick(text + "s", Integer.parseInt(text) / 60 + pick("m", " min"));
      case "heap" -> text.toUpperCase(Locale.ROOT) + pick("", "B", "i", "iB");
      case "version" -> pick("", "v") + text;
      case "log_dirs" -> text + pick("", "/");
      case "sha512" -> pick("sha512:" + text, text + "  j.tgz", text.replaceAll(".{8}", "$0 "));
      case "address" -> range(text);
      default -> text;
    };
  }

  private String range(String text) {
    return text.replaceAll("\\[(\\d+)-(\\d+)]", pick("$0", "[$1:$2]", "{$1..$2}"));
  }

  private String variable(String text) {
    String name = "v" + variables.size();
    variables.put(name, text);
    return "${" + name + "}";
  }

  private String block(Map<?, ?> map, String indent) {
    List<Object> keys = new ArrayList<>(map.keySet());
    Collections.shuffle(keys, random);
    StringBuilder text = new StringBuilder();
    for (Object key : keys) {
      Object value = map.get(key);
      String gap = pick(" ", "\t", "  ");
      text.append(indent).append(scalar((String) key)).append(':');
      if (value instanceof Map<?, ?> inner && !inner.isEmpty() && random.nextBoolean()) {
        text.append('\n').append(block(inner, indent + pick("  ", "    ")));
      } else if (value instanceof List<?> list && random.nextBoolean()) {
        list.forEach(item -> text.append('\n').append(indent + "-" + gap).append(flow(item)));
        text.append('\n');
      } else if (!indent.isEmpty() && key.equals("rack") && value.equals("two\nlines")) {
        text.append(" |-\n").append("two\nlines".indent(indent.length() + 2));
      } else {
        text.append(gap).append(flow(value)).append(pick("", gap, gap + "# why")).append('\n');
      }
    }
    return text.toString();
  }

  private String flow(Object value) {
    List<String> parts = new ArrayList<>();
    String comma = pick(", ", ",\t");
    String text;
    if (value instanceof Map<?, ?> map) {
      map.forEach((key, inner) -> {
        String entry = scalar((String) key) + ": " + flow(inner);
        parts.add(random.nextInt(6) == 0 ? "<<: " + alias("{" + entry + "}") : entry);
      });
      text = "{" + String.join(comma, parts) + "}";
    } else if (value instanceof List<?> list) {
      list.forEach(item -> parts.add(flow(item)));
      text = "[" + String.join(comma, parts) + "]";
    } else {
      text = scalar((String) value);
    }
    return random.nextInt(8) == 0 ? alias(text) : text;
  }

  private String alias(String value) {
    String name = "a" + anchors.size();
    anchors.add("&" + name + " " + value);
    return "*" + name + " ";
  }

  private String scalar(String text) {
    String single =
        text.contains("\n") ? YamlText.quoted(text) : "'" + text.replace("'", "''") + "'";
    return pick(YamlText.quoted(text), YamlText.quotedIfNeeded(text), single);
  }

  private String pick(String... forms) {
    return forms[random.nextInt(forms.length)];
  }
}
