package io.groundwork.controller.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.CommandNames;
import io.groundwork.controller.command.execution.SettingNames;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Fails the build for a setting or a command that is neither in steps.yaml nor in left-out.yaml.
 */
class CompletenessTest {
  record LeftOut(Map<String, List<String>> settings, Map<String, List<String>> commands) {}

  private static final String ADVICE =
      "to add to the explorer's steps.yaml, or with a reason to its left-out.yaml";

  private final LeftOut leftOut = Yaml.resource("left-out.yaml", LeftOut.class);
  private final List<String> excused =
      leftOut.settings().values().stream().flatMap(List::stream).toList();
  private final Set<String> settings = new SettingNames().settings;
  private final Set<String> generated = new TreeSet<>();

  CompletenessTest() throws IOException {
    StepKind.ALL.stream()
        .flatMap(kind -> kind.edits().stream())
        .forEach(edits -> collect("", InventoryVersion.EMPTY.with(edits).tree()));
  }

  /** A key that continues no setting's name is the name of a host, a user, a topic or the like. */
  private void collect(String name, JsonNode value) {
    generated.add(name);
    if (value.isArray()) {
      value.forEach(each -> collect(name, each));
    }
    for (Map.Entry<String, JsonNode> each : value.properties()) {
      String longer = name.isEmpty() ? each.getKey() : name + "." + each.getKey();
      collect(
          settings.stream().anyMatch(setting -> SettingNames.covers(longer + ".*", setting))
              ? longer
              : name,
          each.getValue());
    }
  }

  private boolean isKnown(String setting) {
    return generated.contains(setting)
        || excused.stream().anyMatch(name -> SettingNames.covers(name, setting));
  }

  @Test
  void everySettingIsGeneratedOrHasAReason() {
    assertThat(settings.stream().filter(setting -> !isKnown(setting)))
        .as("settings " + ADVICE)
        .isEmpty();
    assertThat(
            List.of(
                "new",
                "kafka.new",
                "kafka.topics.new",
                "security.users.new",
                "kafka-connect.mirrors.new"))
        .noneMatch(this::isKnown);
  }

  @Test
  void noReasonIsOutdated() {
    assertThat(excused)
        .allMatch(name ->
            settings.stream()
                .anyMatch(
                    setting -> SettingNames.covers(name, setting) && !generated.contains(setting)));
  }

  @Test
  void everyCommandIsGeneratedOrHasAReason() {
    Stream<String> run =
        StepKind.ALL.stream()
            .flatMap(kind -> kind.commands().stream())
            .map(line -> line.split(" ", 2)[0]);
    assertThat(Stream.concat(run, leftOut.commands().values().stream().flatMap(List::stream)))
        .as("commands " + ADVICE)
        .containsAll(CommandNames.NAMES);
  }
}
