package io.groundwork.controller.explorer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One concrete action of the operator.
 *
 * @param kind the name under which pairs are counted
 * @param edits applied to the inventory first
 * @param run Groundwork's arguments; null if the operator only edits
 * @param then edits that follow if the command succeeds
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record Step(
    String kind,
    Map<String, JsonNode> edits,
    @Nullable Fault fault,
    @Nullable String run,
    Map<String, JsonNode> then) {
  Step {
    Objects.requireNonNull(kind, "a step needs a kind");
    edits = Objects.requireNonNullElse(edits, Map.of());
    then = Objects.requireNonNullElse(then, Map.of());
  }

  /** Checks whether the command line begins with one of these. */
  boolean runs(String... commands) {
    return Stream.of(commands).anyMatch(command -> (run + " ").startsWith(command + " "));
  }

  /** Returns --limit or --only with its value, as the end of a command line. */
  String scope() {
    return Pattern.compile(" --(limit|only) \\S+")
        .matcher(String.valueOf(run))
        .results()
        .map(each -> each.group())
        .collect(Collectors.joining());
  }

  /** Checks whether the command leaves work for an install, even if it succeeds. */
  boolean leavesDrift() {
    return runs("stop", "reset")
        || (runs("remove") && then.isEmpty())
        || (runs("reinstall") && !scope().isEmpty());
  }

  Step withoutFault() {
    return new Step(kind, edits, null, run, then);
  }

  @Override
  public String toString() {
    return Yaml.MAPPER.valueToTree(this).toString();
  }
}
