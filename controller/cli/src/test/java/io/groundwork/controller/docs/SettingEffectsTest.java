package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.component.kafka.logins.CompanyCluster;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.RestartedBy;
import io.groundwork.inventory.reference.SettingDescription;
import io.groundwork.inventory.reference.SettingReference;
import io.groundwork.inventory.reference.SettingSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Plans clusters before and after each edit of setting-edits.yaml, and compares the services that
 * would restart with those that the reference names. Refusals need an installed cluster, so the
 * tests of the components cover them.
 */
class SettingEffectsTest {
  private final SettingReference reference = new ComponentRegistry().settingReference();
  private final SettingSearch search = new SettingSearch(reference);
  private final Map<String, Set<String>> restarts = new HashMap<>();

  @TempDir private Path folder;

  /** Provides the jar that brokers need for OAuth and Kerberos. */
  @RegisterExtension final CompanyCluster loginJar = new CompanyCluster(() -> folder);

  @Test
  void aChangeRestartsExactlyTheServicesThatTheReferenceNames() throws IOException {
    String cases =
        Files.readString(Path.of("src/test/resources/setting-edits.yaml"))
            .replace("FOLDER", folder.toString())
            .replace("DIGEST", "e".repeat(64));
    for (String file : List.of("client.properties", "first.keytab", "second.keytab")) {
      Files.writeString(folder.resolve(file), "# " + file);
    }
    Files.writeString(
        folder.resolve("rules.yaml"), "{includeObjectNames: ['a:b=c'], rules: [{pattern: a}]}");
    Files.writeString(folder.resolve("monitor.pub"), AllComponents.VIEWER_KEY);
    for (JsonNode each : new YAMLMapper().readTree(cases).get("clusters")) {
      Files.writeString(folder.resolve("unchanged.yaml"), each.get("inventory").toString());
      observe(each.get("inventory").toString(), each.get("edits"));
    }

    SoftAssertions softly = new SoftAssertions();
    for (SettingDescription setting : reference.all()) {
      OnChange change = setting.onChange();
      List<String> named =
          switch (change.value()) {
            case NO_RESTART, RESTART -> setting.restarts();
            case POD_RESTART -> List.of(PlannedServices.PODS);
            case REFUSED, DEPENDS -> null;
          };
      if (named != null && setting.settings().isEmpty()) {
        softly
            .assertThat(restarts.get(setting.name()))
            .as("what %s restarts; null if setting-edits.yaml does not edit it", setting.name())
            .isEqualTo(new TreeSet<>(named));
      }
    }
    softly.assertAll();
  }

  @Test
  void aServiceIsRestartedOnlyBySettingsThatExist() {
    List<String> declared =
        new ComponentRegistry()
            .schemas().stream()
                .flatMap(
                    each -> Stream.ofNullable(each.settings().getAnnotation(RestartedBy.class)))
                .flatMap(each -> Stream.of(each.value()))
                .toList();

    assertThat(declared)
        .isNotEmpty()
        .isSubsetOf(reference.all().stream().map(SettingDescription::name).toList());
  }

  private void observe(String inventory, JsonNode edits) {
    PlanContextBuilder installed = cluster(inventory);
    if (!installed.inventory().with("security").isEmpty()) {
      // The checks create the certificate authority.
      installed.preflight("security");
    }
    PlannedServices before = new PlannedServices(installed);
    for (JsonNode edit : edits) {
      PlanContextBuilder edited = cluster(inventory);
      Set<String> settings = new TreeSet<>();
      for (Map.Entry<String, JsonNode> each : edit.properties()) {
        edited.set("/" + each.getKey(), each.getValue().toString());
        collect(each.getKey().replace('/', '.'), each.getValue(), settings);
      }
      Set<String> restarted = new PlannedServices(edited).restartedSince(before);
      settings.forEach(
          name -> restarts.computeIfAbsent(name, key -> new TreeSet<>()).addAll(restarted));
    }
  }

  /** The first host has a second network, for listeners. */
  private static PlanContextBuilder cluster(String inventory) {
    PlanContextBuilder cluster = PlanContextBuilder.of(inventory);
    cluster.facts("node1").addresses("10.77.0.11", "10.88.0.11");
    return cluster;
  }

  /** Adds the names of all settings that a value contains. */
  private void collect(String place, JsonNode value, Set<String> settings) {
    String name = search.resolve(place);
    if (name != null) {
      settings.add(name);
    }
    if (value.isArray()) {
      value.forEach(item -> collect(place, item, settings));
    }
    value
        .properties()
        .forEach(each -> collect(place + "." + each.getKey(), each.getValue(), settings));
  }
}
