package io.groundwork.controller.lab;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Holds the output and the exit code of a command. */
public record CommandOutput(List<String> command, int exit, String out, String err, long millis) {

  /** Fails the test with the complete output unless the command ended with this exit code. */
  public CommandOutput expectExit(int wanted) {
    if (exit != wanted) {
      throw new AssertionError("exit " + exit + " instead of " + wanted + "\n" + this);
    }
    return this;
  }

  /** Returns standard output without leading and trailing whitespace. */
  public String text() {
    return out.strip();
  }

  /** Parses standard output as events, one JSON object per line. */
  public List<JsonNode> events() {
    ObjectMapper json = new ObjectMapper();
    return out.lines()
        .map(line -> {
          try {
            return json.readTree(line);
          } catch (JacksonException e) {
            throw new IllegalStateException("not JSON: " + line, e);
          }
        })
        .toList();
  }

  /** Returns the events of one kind. */
  public List<JsonNode> events(String kind) {
    return events().stream().filter(e -> e.path("event").asString("").equals(kind)).toList();
  }

  /** Returns the summary, which must be the last line. */
  public JsonNode summary() {
    List<JsonNode> events = events();
    JsonNode last = events.get(events.size() - 1);
    if (!last.path("event").asString("").equals("summary")) {
      throw new AssertionError("no summary at the end\n" + this);
    }
    return last;
  }

  /** Returns a count from the run's summary. */
  public int count(String field) {
    return summary().path(field).asInt(-1);
  }

  /** Returns a list of hosts from the run's summary. */
  public List<String> hosts(String field) {
    return summary().path(field).valueStream().map(each -> each.asString("")).toList();
  }

  /** Returns the host and name of every resource that the run changed. */
  public Set<String> changedResources() {
    Set<String> changed = new TreeSet<>();
    for (JsonNode event : events("resource")) {
      if (event.path("outcome").asString("").equals("changed")) {
        changed.add(event.path("host").asString("") + " " + event.path("resource").asString(""));
      }
    }
    return changed;
  }

  @Override
  public String toString() {
    return String.join(" ", command)
        + "\nexit "
        + exit
        + " after "
        + millis
        + " ms\n--- stdout\n"
        + out
        + "\n--- stderr\n"
        + err;
  }
}
