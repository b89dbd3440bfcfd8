package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import io.groundwork.controller.fixture.AdviceJson;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The exit code and the events of one command.
 *
 * @param faulted whether a fault has struck
 */
record RunResult(String arguments, int exit, List<JsonNode> events, boolean faulted) {
  static final int KILLED = 137;

  /** Advice that needs no edit, and gives nothing up but the data of a clone. */
  private static final Pattern ADVICE =
      Pattern.compile(
          "groundwork ((?:rebuild|recover|restart|start|reboot|rebalance)(?: -i \\S+| --(?:host|only|limit|connector) [a-z][\\w-]*(?:,[\\w-]+)*| --lose node\\d:[\\w:/,-]+)*)");

  /** Power and disks have returned before a recovery, so what is still missing is lost. */
  private static final Set<Premise> KNOWN =
      Set.of(Premise.ALWAYS, Premise.DATA_LOST, Premise.REINSTALLED, Premise.COPY_UNNEEDED);

  private Stream<JsonNode> eventsOf(String kind) {
    return events.stream().filter(event -> event.path("event").asString("").equals(kind));
  }

  /** Returns this result, unless its exit code is one that no input may cause. */
  RunResult requireRegularExit() {
    if (!Set.of(0, 2, 3, 4, 5).contains(exit) && !(faulted && exit == KILLED)) {
      throw new Violation(Check.EXIT, toString());
    }
    return this;
  }

  /** Checks whether the command has failed, and claims that it has not begun to change anything. */
  boolean isRefusal() {
    return (exit == 3 || exit == 5)
        && !mentions("fail-over begun")
        && eventsOf("resource")
            .noneMatch(event -> event.path("outcome").asString("").matches("changed|stuck"))
        && eventsOf("note")
            .noneMatch(event -> event.path("text").asString("").startsWith("stage "));
  }

  boolean hasInvalidInventory() {
    return errors().anyMatch(event -> event.has("severity"));
  }

  boolean mentions(String words) {
    return events.stream().anyMatch(event -> event.toString().contains(words));
  }

  /** Checks whether this plan says that a component starts or restarts on a host. */
  boolean announcesStart(String host, String component) {
    // A numbered stage and a lock-out announce their restarts in a sentence, without the hosts.
    String sentence =
        "\\d+\\. .*restart.*|.*restarts may follow.*: (.*, )?" + component + "(, .*)?";
    return eventsOf("note").anyMatch(note -> note.path("text").asString("").matches(sentence))
        || eventsOf("changes")
            .flatMap(event -> event.path("components").valueStream())
            .filter(change -> change.path("component").asString("").equals(component))
            .anyMatch(change ->
                Yaml.texts(change.path("restarts")).contains(host)
                    || Yaml.texts(change.path("starts")).contains(host));
  }

  /** Returns the commands of the remedies that apply, from the errors with typed advice. */
  List<String> remedies() {
    return commandsIf(KNOWN).flatMap(command -> commandsIn("groundwork " + command)).toList();
  }

  /** Returns the commands that take the place of an advised restart, without the next install. */
  List<String> insteadOfRestart() {
    return commandsIf(Set.of(Premise.RESTART_REFUSED))
        .filter(command -> !command.equals("install"))
        .distinct()
        .toList();
  }

  private Stream<String> commandsIf(Set<Premise> premises) {
    return errors()
        .flatMap(event ->
            AdviceJson.read(event).remedies().stream()
                .filter(each -> premises.contains(each.premise()))
                .limit(1))
        .flatMap(remedy -> remedy.steps().stream())
        .flatMap(step ->
            step instanceof AdviceStep.RunCommand run
                ? Stream.of(String.join(" ", run.arguments()))
                : Stream.empty());
  }

  private static Stream<String> commandsIn(String text) {
    return ADVICE.matcher(text).results().map(match -> match.group(1).replaceAll(" -i \\S+", ""));
  }

  /** Returns the commands that the errors recommend, as remedies or only in their text. */
  List<String> advice() {
    return Stream.concat(
            remedies().stream(),
            errors()
                .filter(event -> !event.has("advice"))
                .flatMap(event -> commandsIn(event.toString())))
        .map(command ->
            exit == 4
                ? command.replaceAll("--host (\\S+)", "$0 --host-key <host-key:$1>")
                : command)
        .distinct()
        .toList();
  }

  private Stream<JsonNode> errors() {
    return events.stream()
        .filter(event ->
            switch (event.path("event").asString("")) {
              case "failed" -> true;
              case "problem" -> event.path("severity").asString("").equals("error");
              case "finding" -> event.path("level").asString("").equals("error");
              case "gate" -> !event.path("verdict").asString("").equals("pass");
              case "resource" -> event.path("outcome").asString("").matches("stuck|would-change");
              default -> false;
            });
  }

  @Override
  public String toString() {
    return arguments
        + ": exit "
        + exit
        + errors()
            .limit(4)
            .map(event -> "\n  %.900s".formatted(event))
            .collect(Collectors.joining());
  }
}
