package io.groundwork.inventory.tree;

import io.groundwork.inventory.tree.PastedText.Trace;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.tree.YamlNode.YamlScalar.Kind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.ScannerImpl;

/**
 * Reads a single document of YAML or JSON into nodes, with aliases and merge keys resolved. It uses
 * the events of SnakeYAML, because Jackson hides the anchors and quotes of single values.
 */
public final class YamlReader {
  static final String TEMPLATE_HINT =
      "for {{ name }}, an inventory has \"${name}\"; in a playbook, put the value in quotes";

  private static final String MERGE = "<<";

  static {
    // JSON and YAML 1.2 may escape a slash. SnakeYAML reads YAML 1.1, but lets its table be
    // extended.
    ScannerImpl.ESCAPE_REPLACEMENTS.put('/', "/");
  }

  private final Parser parser;
  private final ProblemList problems;
  private final YamlScalars scalars;
  private final Anchors anchors;
  private String topKey = "";

  private YamlReader(@Nullable Path file, String text, ProblemList problems) {
    this.parser = new ParserImpl(new StreamReader(text), options());
    this.problems = problems;
    this.scalars = new YamlScalars(file, text, problems);
    this.anchors = new Anchors(problems);
  }

  static LoaderOptions options() {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(Integer.MAX_VALUE);
    return options;
  }

  /** Reads a text. Returns null if it is empty, or if it is not valid YAML, which is reported. */
  public static @Nullable YamlNode read(String text, ProblemList problems) {
    YamlDocument document = document(null, text, problems);
    return document == null ? null : document.root();
  }

  /**
   * Reads the text of a file. Returns null if it is empty, or if it is not valid YAML, which is
   * reported.
   *
   * @param file the file to name in the positions of the nodes; null if it is the only one
   */
  public static @Nullable YamlDocument document(
      @Nullable Path file, String written, ProblemList problems) {
    ProblemList found = problems.ofSameFile();
    try {
      checkSize(written);
      String text = YamlBlanks.normalize(written, problems);
      YamlDocument document = text == null ? null : new YamlReader(file, text, found).stream();
      problems.addAll(found);
      return document;
    } catch (InputLimit.Exceeded e) {
      e.report(problems);
    } catch (YAMLException | IllegalArgumentException | IndexOutOfBoundsException e) {
      // SnakeYAML throws the last two on some invalid escapes.
      SyntaxProblem.report(e, written, problems);
    }
    return null;
  }

  /**
   * Refuses what would take seconds to parse: SnakeYAML's time grows with the square of a line's
   * length. Lines and commas stand for the values.
   */
  private static void checkSize(String text) {
    if (text.length() > InputLimit.LINE.most()) {
      long values = text.chars().filter(c -> c == '\n' || c == ',').count();
      InputLimit.NODES.check(values, SourceLocation.START);
      String[] lines = SourceLocation.lines(text);
      for (int i = 0; i < lines.length; i++) {
        InputLimit.LINE.check(lines[i].length(), new SourceLocation(i + 1, 1));
      }
    }
  }

  /** Reads the one document that is not empty. */
  private @Nullable YamlDocument stream() {
    YamlNode root = null;
    parser.getEvent();
    while (parser.getEvent().is(Event.ID.DocumentStart)) {
      YamlNode node = node(parser.getEvent(), 1, null);
      parser.getEvent();
      if (node instanceof YamlScalar scalar && scalar.kind() == Kind.EMPTY) {
        continue;
      }
      if (root != null) {
        problems.error(
            node.location(),
            "a second YAML document starts here, but the file must be a single document",
            "remove the line with ---, or move the second document to another file");
        break;
      }
      root = node;
    }
    anchors.reportUnused();
    return root == null ? null : new YamlDocument(root, anchors.topKeys(), anchors.nodes());
  }

  /**
   * @param listKey the key of the list that the node is an item of, where its errors may be
   *     reported
   */
  private YamlNode node(Event event, int depth, @Nullable SourceLocation listKey) {
    SourceLocation location = scalars.location(event);
    InputLimit.DEPTH.check(depth, location);
    if (event instanceof AliasEvent alias) {
      return anchors.alias(alias.getAnchor(), location, depth);
    }
    long before = anchors.nodes();
    YamlNode node;
    if (event instanceof ScalarEvent scalar) {
      node = scalars.value(scalar, listKey);
    } else {
      CollectionStartEvent start = (CollectionStartEvent) event;
      node =
          start instanceof MappingStartEvent
              ? map(location, start.isFlow(), depth)
              : list(location, depth, listKey);
      node = scalars.acceptsTag(start.getTag(), location) ? node : new UnreadableNode(location);
    }
    anchors.count(node);
    String anchor = ((NodeEvent) event).getAnchor();
    if (anchor != null) {
      anchors.define(anchor, node, before, topKey);
    }
    return node;
  }

  private YamlNode list(SourceLocation location, int depth, @Nullable SourceLocation key) {
    List<YamlNode> items = new ArrayList<>();
    for (Event item = parser.getEvent(); !item.is(Event.ID.SequenceEnd); item = parser.getEvent()) {
      items.add(node(item, depth + 1, key));
    }
    return new YamlList(location, items);
  }

  private YamlNode map(SourceLocation location, boolean isFlow, int depth) {
    Map<String, YamlMap.Entry> entries = new LinkedHashMap<>();
    List<YamlNode> merged = new ArrayList<>();
    CommaInValue comma = new CommaInValue(problems);
    boolean isReadable = true;
    for (Event key = parser.getEvent(); !key.is(Event.ID.MappingEnd); key = parser.getEvent()) {
      SourceLocation keyAt = scalars.location(key);
      String name = key(key, depth);
      topKey = depth == 1 && name != null ? name : topKey;
      Event start = parser.getEvent();
      YamlNode value = node(start, depth + 1, start.is(Event.ID.SequenceStart) ? keyAt : null);
      YamlMap.Entry entry = new YamlMap.Entry(keyAt, value);
      if (name == null) {
        isReadable = false;
      } else if (name.equals(MERGE) && key instanceof ScalarEvent plain && plain.isPlain()) {
        merged.addAll(value instanceof YamlList list ? list.items() : List.of(value));
      } else if (!isFlow || comma.isEntry(name, entry, scalars.hasColon(key, start))) {
        Trace trace = key instanceof ScalarEvent scalar ? scalars.trace(scalar) : null;
        if (trace != null) {
          problems.suspect(List.of(keyAt, value.location()), trace.message(), trace.hint());
        }
        put(name, entry, entries);
      }
    }
    for (YamlNode source : merged) {
      isReadable &= merge(source, entries);
    }
    return isReadable ? new YamlMap(location, entries) : new UnreadableNode(location);
  }

  /** Returns the text of a key; null if it has none, which is reported. */
  private @Nullable String key(Event key, int depth) {
    if (key instanceof ScalarEvent scalar && scalar.getAnchor() == null) {
      return scalar.getValue();
    }
    YamlNode node = node(key, depth + 1, null);
    if (node instanceof YamlScalar scalar) {
      return scalar.text();
    }
    if (!(node instanceof UnreadableNode)) {
      problems.error(node.location(), "expected a key, not a map or a list", TEMPLATE_HINT);
    }
    return null;
  }

  private void put(String key, YamlMap.Entry entry, Map<String, YamlMap.Entry> entries) {
    YamlMap.Entry first = entries.putIfAbsent(key, entry);
    if (first != null) {
      problems.error(
          entry.keyLocation(),
          "duplicate key " + key + ", first used at " + first.keyLocation(),
          "merge the two, or remove one");
    }
  }

  /** Adds the keys that the map lacks. Returns false if the source is no map, which is reported. */
  private boolean merge(YamlNode source, Map<String, YamlMap.Entry> entries) {
    if (source instanceof YamlMap map) {
      map.entries().forEach(entries::putIfAbsent);
    } else if (!(source instanceof UnreadableNode)) {
      problems.error(
          source.location(), "only maps can be merged with <<", "write <<: *name, or <<: [*a, *b]");
    }
    return source instanceof YamlMap;
  }
}
