package io.groundwork.controller.component.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.Playbook;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which entries of a playbook come before the services. */
class EarlyEntriesTest {
  @TempDir Path folder;
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4()
          .set(
              "/hosts/node1/kafka/jvm_options",
              "['-Djava.security.auth.login.config=/etc/kafka/own/jaas']");

  private void play(String keys, String resources) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("own.yaml"),
            "plays:\n- play: Own\n  " + keys + "\n  resources:\n" + resources.indent(2));
    cluster.set("/components/playbook/files", "['" + file + "']");
  }

  private static List<String> ids(Stream<Phase> phases, String host) {
    return phases
        .flatMap(phase -> phase.resourcesByHost().getOrDefault(host, List.of()).stream())
        .map(Resource::id)
        .filter(id -> !id.startsWith("copy "))
        .toList();
  }

  private List<String> early(String host) {
    return ids(cluster.phases("playbook").stream().filter(Phase::precedesServices), host);
  }

  private List<String> wholeRun() {
    List<String> names = List.of("nfs", "jdk", "kafka-controller", "kafka", "playbook");
    PhaseList all =
        PhaseList.of(
            new Playbook(names.stream().map(name -> new Playbook.Play(name, name, "all")).toList()),
            names.stream().collect(Collectors.toMap(name -> name, PlanContextBuilder::component)),
            cluster.planContext(),
            Set.of("node1"),
            Set.copyOf(names));
    return ids(all.phases().stream(), "node1");
  }

  @Test
  void aNamedFileTakesAlongItsOwnerItsDirectoriesAndTheFilesThatItNames() throws IOException {
    play(
        "",
        """
        - packages: [cron]
        - user: {name: keys}
        - user: {name: other}
        - file: {path: /etc/keytab, content: x}
        - directory: {path: /etc/kafka/own, owner: keys}
        - file: {path: /etc/kafka/own/jaas, content: 'keyTab="/etc/keytab";', group: kafka}
        - file: {path: /etc/kafka/own/jaas2, content: x}
        - command: {run: [/bin/tool, /etc/kafka/own/jaas], creates: /done}
        """);

    assertThat(early("node1"))
        .containsExactly(
            "group keys",
            "user keys",
            "directory of /etc/keytab",
            "file /etc/keytab",
            "directory /etc/kafka/own",
            "file /etc/kafka/own/jaas");
    assertThat(early("node2")).isEmpty();
    assertThat(wholeRun())
        .containsSubsequence(
            "link /opt/jdk/current",
            "user kafka",
            "directory /etc/kafka",
            "user keys",
            "file /etc/kafka/own/jaas",
            "service kafka-controller.service",
            "directory /var/lib/kafka",
            "service kafka.service",
            "user other")
        .containsOnlyOnce("directory /etc/kafka", "file /etc/kafka/own/jaas");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka/properties, '{ssl.truststore.location: /srv/own/a}'",
    "kafka-controller/jvm_options, '[\"-XX:HeapDumpPath=/srv/own/\"]'"
  })
  void aPropertyOrADirectoryNamesAFile(String setting, String value) throws IOException {
    cluster.set("/hosts/node2/" + setting, value);
    play("", "- file: {path: /srv/own/a, content: x}");

    assertThat(early("node2")).contains("file /srv/own/a");
  }

  @Test
  void anUnknownGroupTakesAlongThePackagesAboveIt() throws IOException {
    play(
        "",
        """
        - packages: [ssl-cert]
        - file: {path: /etc/kafka/own/jaas, content: x, group: ssl-cert}
        - packages: [cron]
        """);

    assertThat(early("node1").toString()).contains("ssl-cert").doesNotContain("cron");
  }

  @ParameterizedTest
  @CsvSource({
    "'run: [/bin/unpack], creates: /etc/kafka/own', root",
    "'run: [/bin/unpack], unless: [test, -d, /etc/kafka/own/]', root",
    "'run: [mount, -a], unless: [sh, -c, mountpoint -q /etc/kafka]', root",
    "'run: [useradd, ann], unless: [id, ann]', ann"
  })
  void aFileThatNeedsACommandWaitsUntilThePlayAsks(String command, String owner)
      throws IOException {
    String resources =
        "- command: {%s}\n- file: {path: /etc/kafka/own/jaas, content: x, owner: %s}"
            .formatted(command, owner);
    play("", resources);

    assertThat(early("node1")).isEmpty();
    assertThat(cluster.preflight("playbook"))
        .singleElement()
        .asString()
        .contains("/etc/kafka/own/jaas", "own.yaml:5", "before: services");

    play("before: services", resources);

    assertThat(cluster.preflight("playbook")).isEmpty();
    assertThat(cluster.phases("playbook")).singleElement().matches(Phase::precedesServices);
  }

  @Test
  void aConditionOnAnotherPathDelaysNoFile() throws IOException {
    play(
        "",
        """
        - command: {run: [/bin/unpack], unless: [/bin/test, -d, /etc/kafka/other]}
        - file: {path: /etc/kafka/own/jaas, content: x}
        """);

    assertThat(early("node1")).contains("file /etc/kafka/own/jaas");
  }

  @Test
  void anotherValueOfBeforeIsRefusedAtItsPlace() throws IOException {
    play("before: kafka", "- packages: [cron]");

    assertThat(cluster.validate("playbook").messagesWithPlace())
        .singleElement()
        .asString()
        .contains("own.yaml:3:11", "kafka");
  }

  @ParameterizedTest
  @CsvSource({"/mnt/team/a, NFS mounts, file /mnt/team/a", "/opt/a, file /opt/a, NFS mounts"})
  void anEarlyEntryWaitsOnlyForAMountThatItUses(String path, String first, String second)
      throws IOException {
    cluster.set("/components/baseline/mounts", "[{from: 'nas:/team', path: /mnt/team}]");
    play("before: services", "- file: {path: " + path + ", content: x}");
    assertThat(wholeRun())
        .containsSubsequence(first, second, "service kafka.service")
        .containsOnlyOnce("NFS mounts");
  }
}
