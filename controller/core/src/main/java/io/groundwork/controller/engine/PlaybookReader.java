package io.groundwork.controller.engine;

import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problem.Severity;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.tree.InputLimit;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.Event.ID;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Reads a playbook, which is a plain list of plays, and validates it against the known components.
 */
public final class PlaybookReader {
  private static final List<String> KEYS = List.of("play", "component", "hosts");
  private static final int MOST_DEPTH = 1000;
  private final Path file;
  private final Collection<String> components;
  private final List<Problem> problems = new ArrayList<>();

  /** The end of the last event, where a syntax error is reported. */
  private @Nullable Mark end;

  private record Word(String text, Mark at) {}

  /** Thrown if a playbook is invalid. Contains all problems. */
  public static final class PlaybookException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient List<Problem> problems;

    private PlaybookException(List<Problem> problems) {
      super(problems.size() + " problems in the playbook");
      this.problems = List.copyOf(problems);
    }

    public List<Problem> problems() {
      return problems;
    }
  }

  private PlaybookReader(Path file, Collection<String> components) {
    this.file = file;
    this.components = components;
  }

  /**
   * Reads the playbook from a file.
   *
   * @param components names of the known components
   * @throws PlaybookException if the playbook is invalid; contains all problems
   */
  public static Playbook read(Path file, Collection<String> components) throws PlaybookException {
    return new PlaybookReader(file, components).read();
  }

  private Playbook read() throws PlaybookException {
    List<Play> plays = new ArrayList<>();
    try {
      String text = TextFile.read(file, InputLimit.BYTES.most()).text();
      Parser parser = new ParserImpl(new StreamReader(new StringReader(text)), new LoaderOptions());
      if (isPlays(parser)) {
        for (Event item = next(parser); !item.is(ID.SequenceEnd); item = next(parser)) {
          Play play = play(item, parser);
          if (play != null) {
            plays.add(play);
          }
        }
      }
    } catch (YAMLException | NumberFormatException e) {
      // SnakeYAML throws the latter on some invalid escapes.
      problem("invalid YAML: " + e.getMessage(), end, null);
    } catch (IOException e) {
      problem("cannot be read: " + ResourceErrors.describe(e), null, null);
    }
    if (!problems.isEmpty()) {
      throw new PlaybookException(problems);
    }
    return new Playbook(plays);
  }

  /**
   * Moves the parser to the list of plays, the only entry of a playbook. Returns false if there is
   * none.
   */
  private boolean isPlays(Parser parser) {
    Event event = next(parser);
    while (event.is(ID.StreamStart) || event.is(ID.DocumentStart)) {
      event = next(parser);
    }
    if (event.is(ID.MappingStart)) {
      event = next(parser);
      if (event instanceof ScalarEvent key && key.getValue().equals("plays")) {
        event = next(parser);
        if (event.is(ID.SequenceStart)) {
          return true;
        }
      }
    }
    problem("expected 'plays:' with a list of plays", event.getStartMark(), null);
    return false;
  }

  private @Nullable Play play(Event start, Parser parser) {
    Mark at = start.getStartMark();
    if (!start.is(ID.MappingStart)) {
      problem("expected a map with the keys play, component and hosts", at, null);
      skip(start, parser);
      return null;
    }
    Map<String, Word> words = new HashMap<>();
    for (Event key = next(parser); !key.is(ID.MappingEnd); key = next(parser)) {
      entry(key, parser, words);
    }
    Word component = words.get("component");
    if (component == null) {
      problem("component is missing", at, null);
      return null;
    }
    if (!components.contains(component.text())) {
      problem("unknown component '" + component.text() + "'", component.at(), known());
    }
    Word title = words.getOrDefault("play", component);
    Word hosts = words.get("hosts");
    if (hosts == null) {
      return new Play(title.text(), component.text(), Play.ALL);
    }
    if (!hosts.text().equals(Play.ALL) && !components.contains(hosts.text())) {
      problem("unknown role '" + hosts.text() + "'", hosts.at(), known());
    }
    return new Play(title.text(), component.text(), hosts.text());
  }

  private void entry(Event name, Parser parser, Map<String, Word> words) {
    if (!(name instanceof ScalarEvent scalar)) {
      throw new YAMLException("expected a key, not a map, a list or an alias");
    }
    String key = scalar.getValue();
    Mark at = name.getStartMark();
    Event value = next(parser);
    if (!KEYS.contains(key)) {
      problem("unknown key '" + key + "'", at, "expected one of " + String.join(", ", KEYS));
    } else if (value instanceof CollectionStartEvent) {
      problem(key + " must be a single value", value.getStartMark(), null);
    } else if (words.put(key, word(value)) != null) {
      problem(key + " is set twice", at, null);
    }
    skip(value, parser);
  }

  /** Returns a single value as it is written. An alias stands for its name, not for its value. */
  private static Word word(Event value) {
    String text =
        value instanceof ScalarEvent it ? it.getValue() : ((AliasEvent) value).getAnchor();
    return new Word(text, value.getStartMark());
  }

  /** Moves the parser to the end of the value that begins with this event. */
  private void skip(Event start, Parser parser) {
    for (int depth = start instanceof CollectionStartEvent ? 1 : 0; depth > 0; ) {
      Event event = next(parser);
      depth +=
          event instanceof CollectionStartEvent ? 1 : event instanceof CollectionEndEvent ? -1 : 0;
      if (depth > MOST_DEPTH) {
        throw new YAMLException("more than " + MOST_DEPTH + " levels of maps and lists");
      }
    }
  }

  private Event next(Parser parser) {
    Event event = parser.getEvent();
    end = event.getEndMark();
    return event;
  }

  private String known() {
    return "expected one of " + String.join(", ", components.stream().sorted().toList());
  }

  private void problem(String message, @Nullable Mark at, @Nullable String hint) {
    int line = at == null ? 0 : at.getLine() + 1;
    int column = at == null ? 0 : at.getColumn() + 1;
    problems.add(new Problem(file, line, column, Severity.ERROR, message, hint));
  }
}
