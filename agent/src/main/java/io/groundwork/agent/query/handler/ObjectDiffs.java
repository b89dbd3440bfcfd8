package io.groundwork.agent.query.handler;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of {@code kubectl diff}: the differences of each object. */
final class ObjectDiffs {

  /** Makes kubectl show objects completely, so that the parts to ignore can be recognized. */
  static final String PROGRAM = "KUBECTL_EXTERNAL_DIFF=diff -u -N -U99999";

  private static final Pattern HEADER =
      Pattern.compile("diff -u -N \\S+ \\S+/(?<live>\\S+) \\S+/(?<name>\\S+)");

  /**
   * The kind is the first word with a capital letter; names may contain dots, namespaces may not.
   */
  private static final Pattern FILE =
      Pattern.compile("(?:[a-z0-9-]+\\.)*(?<kind>[A-Z]\\w*)\\.(?<space>[^.]*)\\.(?<name>.+)");

  /** The API server counts changes of an object here, and kubectl 1.20 shows it. */
  private static final Pattern COUNTER = Pattern.compile(". {2}(generation|resourceVersion): .*");

  private static final String MASK = "********";

  private final Map<String, String> objects = new TreeMap<>();
  private String name = "";
  private StringBuilder text = new StringBuilder();
  private boolean hasBegun;
  private boolean differs;
  private boolean isNew;
  private boolean isManager;
  private boolean isSecret;

  private ObjectDiffs() {}

  /**
   * Returns a unified diff of each object that differs, by its kind and name. An object that does
   * not exist yet has an empty one. The values of Secrets are masked.
   */
  static Map<String, String> read(String output) {
    ObjectDiffs diffs = new ObjectDiffs();
    output.lines().forEach(diffs::add);
    diffs.endObject();
    return diffs.objects;
  }

  private void add(String line) {
    Matcher header = HEADER.matcher(line);
    if (header.matches()) {
      endObject();
      name = displayName(header.group("name"));
    } else if (!hasBegun) {
      // The names of both files come before the content.
      hasBegun = line.startsWith("@@ ");
      isNew = line.startsWith("@@ -0,0 ");
    } else if (!isNew && !line.startsWith("\\")) {
      addContent(line);
    }
  }

  private void addContent(String line) {
    String content = line.isEmpty() ? "" : line.substring(1);
    if (isManager && (content.startsWith("  - ") || content.startsWith("    "))) {
      return;
    }
    // Who has set which field.
    isManager = content.equals("  managedFields:");
    if (isManager || COUNTER.matcher(line).matches()) {
      return;
    }
    if (!content.startsWith(" ")) {
      isSecret = name.startsWith("Secret ") && content.matches("(data|stringData):.*");
    }
    differs |= line.startsWith("+") || line.startsWith("-");
    // A plain 'kubectl apply' leaves a copy of the values in an annotation.
    String shown = name.startsWith("Secret ") ? line.replaceFirst("\\{\".*", MASK) : line;
    text.append(isSecret ? line.replaceFirst("^(. +[^:]+: ).*", "$1" + MASK) : shown).append('\n');
  }

  private void endObject() {
    if (!name.isEmpty() && (isNew || differs)) {
      objects.put(name, isNew ? "" : text.toString());
    }
    name = "";
    text = new StringBuilder();
    hasBegun = false;
    differs = false;
    isNew = false;
    isManager = false;
    isSecret = false;
  }

  /** Returns {@code StatefulSet kafka/broker} for {@code apps.v1.StatefulSet.kafka.broker}. */
  private static String displayName(String file) {
    Matcher parts = FILE.matcher(file);
    if (!parts.matches()) {
      return file;
    }
    String space = parts.group("space").isEmpty() ? "" : parts.group("space") + "/";
    return parts.group("kind") + " " + space + parts.group("name");
  }
}
