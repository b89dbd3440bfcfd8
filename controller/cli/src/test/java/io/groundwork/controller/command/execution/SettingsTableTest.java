package io.groundwork.controller.command.execution;

import static io.groundwork.controller.command.execution.SettingNames.covers;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.docs.Page;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Compares docs/reference/settings.md with the settings records. Every setting has a row. One with
 * a default is named in full, and the second column has the defaults in backticks, in the order of
 * the names. Empty lists and maps are left out, and a default that the program computes has no
 * backticks.
 */
class SettingsTableTest {
  private final Page page = Page.read("docs/reference/settings.md");
  private final List<String> names = page.firstColumn();
  private final Set<String> settings;
  private final Map<String, String> defaults;

  SettingsTableTest() throws IOException {
    SettingNames all = new SettingNames();
    settings = all.settings;
    defaults = all.defaults;
  }

  @Test
  void everySettingHasARow() {
    assertThat(settings).contains("kafka.log_dirs", "kafka.id", "address", "baseline.disks.mount");
    assertThat(settings.stream().filter(setting -> !hasRow(setting)))
        .as("settings without a row in %s", page)
        .isEmpty();
  }

  @Test
  void aNewSettingOfAClusterHasNone() {
    assertThat(List.of("kafka.new", "kafka-controller.new", "zookeeper.new", "security.new", "new"))
        .noneMatch(this::hasRow);
  }

  @Test
  void everyNameIsASettingAndHasOneRow() {
    assertThat(names)
        .doesNotHaveDuplicates()
        .filteredOn(name -> settings.stream().noneMatch(setting -> covers(name, setting)))
        .as("names in %s that are no settings, except the map of the hosts", page)
        .containsExactly("hosts");
  }

  @Test
  void everySettingWithADefaultIsNamedInFull() {
    assertThat(defaults).containsEntry("kafka.log_dirs", "[/var/lib/kafka]");
    assertThat(defaults.keySet().stream().filter(setting -> !names.contains(setting)))
        .as("settings to name in full in %s, with their defaults", page)
        .isEmpty();
  }

  @Test
  void theDefaultsAreThoseOfTheRecords() {
    assertThat(page.rows())
        .allSatisfy(
            row ->
                assertThat(Page.code(row.get(1)))
                    .as("the defaults of%s", row.get(0))
                    .isEqualTo(
                        Page.code(row.get(0)).stream()
                            .map(defaults::get)
                            .filter(Objects::nonNull)
                            .toList()));
  }

  private boolean hasRow(String setting) {
    return names.stream().anyMatch(name -> covers(name, setting));
  }
}
