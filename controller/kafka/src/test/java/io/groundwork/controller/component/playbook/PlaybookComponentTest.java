package io.groundwork.controller.component.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.ActiveTimer;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what becomes of the user's playbooks, and how their mistakes are reported. */
class PlaybookComponentTest {
  private static final String SERVICE =
      "      - unit: {name: tool.service, content: \"[Service]\\nExecStart=/opt/tool/1/tool"
          + " /etc/tool.conf\"}\n";

  @TempDir Path folder;
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  @BeforeEach
  void name() {
    cluster.set("/components/playbook/files", "['" + folder.resolve("own.yaml") + "']");
  }

  private void file(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  /** Writes a playbook with these resources for all hosts. The first one is in line 4. */
  private void resources(String resources) throws IOException {
    file("own.yaml", "plays:\n  - play: Own\n    resources:\n" + resources);
  }

  private List<String> problems() {
    return cluster.validate("playbook").messagesWithPlace();
  }

  private String content(String path) {
    return cluster.file(path, "playbook", "node1").content();
  }

  @Test
  void aPlaybookIsReadInTheSameFormsAsAnInventory() throws IOException {
    Files.writeString(
        folder.resolve("own.yaml"),
        """
        \uFEFFx-file: &file {content:\t"{{ host }}", mode: "0640"}\r
        plays:\r
          play: Own\r
          resources:\r
            - packages: cron\r
            - file: {<<: *file, path: /etc/tool.conf}\r
            - directory: {path: /srv/tool/}\r
            - command: {run: /bin/true, creates: /srv/tool, timeout: 5m}\r
        """,
        StandardCharsets.UTF_16LE);
    assertThat(problems()).isEmpty();
    assertThat(content("/etc/tool.conf")).isEqualTo("node1");
  }

  @Test
  void aScriptFromWindowsIsNamedAndCopiedAsItIs() throws IOException {
    file("tool.sh", "#!/bin/sh\r\ntrue\r\n");
    resources("      - file: {path: /usr/local/bin/tool, source: tool.sh}\n");
    assertThat(problems())
        .singleElement()
        .asString()
        .contains("tool.sh:1:1", "line ends of Windows");
    assertThat(content("/usr/local/bin/tool")).isEqualTo("#!/bin/sh\r\ntrue\r\n");
  }

  @Test
  void aPlaybookOfAnsibleIsNamed() throws IOException {
    file("own.yaml", "- hosts: all\n  tasks:\n    - apt: {name: cron}\n");
    assertThat(problems()).containsExactly("own.yaml:1:1: this is a playbook of Ansible");
  }

  @Test
  void theExampleIsValid() {
    String example = Path.of("../playbooks/example/own.yaml").toAbsolutePath().toString();
    cluster.set("/components/playbook/files", "['" + example + "']");
    assertThat(problems()).isEmpty();
    assertThat(cluster.preflight("playbook")).isEmpty();
    assertThat(content("/etc/partition-sizes.conf"))
        .isEqualTo("DIRECTORIES=\"/var/lib/kafka\"\nCLUSTER=lab\n");
    assertThat(cluster.phases("playbook"))
        .extracting(Phase::title)
        .containsExactly("Partition sizes", "Rotate logs");
  }

  @Test
  void hostsWithoutPlaybooksAreNotAffected() {
    cluster.remove("/components/playbook");
    assertThat(cluster.host("node1").has("playbook")).isFalse();
  }

  @Test
  void aPlayAppliesToTheHostsThatItNames() throws IOException {
    file(
        "own.yaml",
        """
        plays:
          - play: One
            hosts: node2, node3
            resources: [{packages: [cron]}]
          - play: Two
            resources: [{sysctl: {vm.max_map_count: 262144}}]
        """);
    assertThat(cluster.phases("playbook"))
        .extracting(phase -> phase.resourcesByHost().keySet().toString())
        .containsExactly("[node2, node3]", "[node1, node2, node3]");
  }

  @Test
  void variablesComeFromTheInventory() throws IOException {
    cluster.set("/components/playbook/variables", "{retention: 7d}");
    cluster.set("/hosts/node1/playbook/variables", "{retention: 9d}");
    file(
        "tool.conf", "{{ host }} {{address}} {{ kafka.port }} {{ retention }} {{ hosts.kafka:1 }}");
    resources("      - file: {path: /etc/tool.conf, template: tool.conf}\n");
    assertThat(problems()).isEmpty();
    assertThat(content("/etc/tool.conf"))
        .isEqualTo("node1 10.77.0.11 9092 9d node1:1,node2:1,node3:1");
  }

  @Test
  void aFileIsCopiedAsItIs() throws IOException {
    file("alerts.yml", "{{ $labels.instance }}\n");
    resources("      - file: {path: /etc/alerts.yml, source: alerts.yml}\n");
    assertThat(problems()).isEmpty();
    assertThat(content("/etc/alerts.yml")).isEqualTo("{{ $labels.instance }}\n");
  }

  @Test
  void aFileWithASecretIsReadableForItsOwnerOnly() throws IOException {
    cluster.set("/components/playbook/variables", "{db_password: geheim1}");
    resources("      - file: {path: /etc/tool.conf, content: 'p={{ db_password }}'}\n");
    File file = cluster.file("/etc/tool.conf", "playbook", "node1");
    assertThat(file.mode()).isEqualTo("0600");
    assertThat(file.secrets()).containsExactly("geheim1");
  }

  @Test
  void aServiceRestartsWhenAFileThatItNamesChanges() throws IOException {
    resources("      - file: {path: /etc/tool.conf, content: a}\n" + SERVICE);
    Service before = cluster.resource(Service.class, "playbook", "node1");
    assertThat(cluster.resource(Unit.class, "playbook", "node1").content())
        .contains("[Service]\nEnvironment=" + before.marker() + "\nExecStart=");
    resources("      - file: {path: /etc/tool.conf, content: b}\n" + SERVICE);
    assertThat(cluster.resource(Service.class, "playbook", "node1").marker())
        .isNotEqualTo(before.marker());
  }

  @Test
  void aCommandRunsOnlyIfItIsNeeded() throws IOException {
    resources("      - command: {run: [/opt/init, '{{ host }}'], creates: /var/lib/tool}\n");
    assertThat(cluster.resources("playbook", "node2"))
        .containsExactly(
            new ConditionalCommand(
                List.of("/opt/init", "node2"), "/var/lib/tool", List.of(), List.of(), 300));
  }

  @Test
  void archivesComeFromThePlaybooksFolder() throws IOException {
    file("tool-1.tgz", "");
    file("tool-1.tgz.sha256", "");
    resources("      - archive: {path: /opt/tool/1, source: tool-1.tgz}\n");
    assertThat(problems()).isEmpty();
    assertThat(
            PlanContextBuilder.component("playbook")
                .requirements(cluster.inventory(), cluster.host("node1"))
                .archives())
        .singleElement()
        .satisfies(a -> assertThat(a.location()).isEqualTo(folder + "/tool-1.tgz"));
  }

  @Test
  void mistakesAreReportedTogetherAtTheirPlaces() throws IOException {
    file("tool.conf", "a\nb={{ hots }}\n");
    file("tool-1.tgz", "");
    resources(
        """
              - file: {path: /etc/a, template: tool.conf}
              - file: {path: /etc/b, source: missing.conf}
              - file: {path: etc/c, content: c}
              - file: {path: /etc/a, content: twice}
              - archive: {path: /opt/tool, source: tool-1.tgz}
              - unit: {name: once.service, content: "[Service]\\nType=oneshot\\nExecStart=/x"}
          - play: Nowhere
            hosts: node9
            resources: [{packages: [cron]}]
        """
            .indent(0));
    assertThat(problems())
        .containsExactlyInAnyOrder(
            "tool.conf:2:3: unknown variable {{ hots }}",
            "own.yaml:5:9: " + folder + "/missing.conf does not exist",
            "own.yaml:6:9: 'etc/c' is not a valid path",
            "own.yaml:7:9: /etc/a is already defined at own.yaml:4",
            "own.yaml:8:9: no digest of tool-1.tgz",
            "own.yaml:9:9: once.service has Type=oneshot, so it ends at once and cannot keep running",
            "own.yaml:10:5: hosts: no host has the name, role or group 'node9'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          docker inspect -f {{.State.Running}} {{host}} | docker inspect -f {{.State.Running}} node1
          {{ $labels.instance }} {{ humanize $value }}  | {{ $labels.instance }} {{ humanize $value }}
          {{- range .Alerts }}{{ '{{' }} end }}         | {{- range .Alerts }}{{ end }}
          {{ "{{ host }}" }} is {{ host }}              | {{ host }} is node1
          {"a": {"b": {{ '{{' }}x}}}}                   | {"a": {"b": {{x}}}}
          """)
  void aTextCanHaveTheBracesOfAnotherProgram(String written, String sent) throws IOException {
    Files.writeString(folder.resolve("tool.conf"), written);
    resources("      - file: {path: /etc/a, template: tool.conf}\n");
    assertThat(problems()).isEmpty();
    assertThat(content("/etc/a")).isEqualTo(sent);
  }

  @Test
  void unknownKeysAreReported() throws IOException {
    resources("      - file: {path: /etc/a, contents: x}\n      - {}\n");
    assertThat(problems())
        .contains("own.yaml:4:30: file: unknown key 'contents'")
        .anyMatch(p -> p.startsWith("own.yaml:5:9: resources: expected one resource"));
  }

  @Test
  void aMissingPlaybookIsReportedInTheInventory() {
    assertThat(problems())
        .containsExactly(
            "components.playbook.files: the playbook " + folder + "/own.yaml does not exist");
  }

  @Test
  void aSecretOnACommandLineIsRefused() throws IOException {
    cluster.set("/components/playbook/variables", "{db_password: geheim1}");
    resources("      - command: {run: [/x, '{{ db_password }}'], creates: /y}\n");
    assertThat(problems()).singleElement().asString().contains("a command contains a secret");
  }

  @Test
  void whatAnotherComponentManagesIsRefusedBeforeAnyChange() throws IOException {
    Archive kafka = cluster.resource(Archive.class, "kafka", "node1");
    resources(
        "      - file: {path: /etc/kafka/server.properties, content: x}\n"
            + "      - file: {path: "
            + kafka.path()
            + "/libs/own.jar, content: x}\n"
            + "      - directory: {path: /etc/kafka}\n");
    assertThat(problems()).isEmpty();
    assertThat(cluster.preflight("playbook"))
        .filteredOn(finding -> finding.host().equals("node1"))
        .allMatch(finding -> finding.level() == Level.ERROR)
        .extracting(Finding::seen)
        .containsExactly(
            "own.yaml:4: file /etc/kafka/server.properties belongs to the component kafka",
            "own.yaml:5: file " + kafka.path() + "/libs/own.jar belongs to the component kafka");
  }

  @Test
  void aServiceStartsAfterTheFilesAboveIt() throws IOException {
    resources("      - file: {path: /etc/tool.conf, content: a}\n" + SERVICE);
    assertThat(cluster.resources("playbook", "node1"))
        .extracting(Resource::id)
        .containsExactly(
            "copy /etc/tool.conf.before-groundwork",
            "file /etc/tool.conf",
            "unit tool.service",
            "service tool.service");
  }

  @Test
  void aSettingOfAModuleSharesTheRepairTimerWithTheBaseline() throws IOException {
    resources("      - sysctl: {net.netfilter.nf_conntrack_max: 1048576}\n");
    cluster.set("/components/baseline", "{sysctl: {net.ipv4.ip_forward: 1}}");

    assertThat(cluster.resource(ActiveTimer.class, "playbook", "node1"))
        .isEqualTo(cluster.resource(ActiveTimer.class, "baseline", "node1"));
    assertThat(FindingText.problems(cluster.preflight("playbook"))).isEmpty();
  }

  @Test
  void aUnitThatHasASecretsWordByChanceIsNotRefused() throws IOException {
    file("user", "tool");
    cluster.set("/components/playbook/variables/login", "'${file:" + folder.resolve("user") + "}'");
    resources("      - unit: {name: tool.service, content: \"[Service]\\nExecStart=/bin/tool\"}\n");

    assertThat(problems()).isEmpty();
  }

  @Test
  void aSecretIsRefusedInAUnitAndReachesTheServiceThroughAFile() throws IOException {
    file("password", "marked-value");
    cluster.set(
        "/components/playbook/variables/password", "'${file:" + folder.resolve("password") + "}'");
    resources(
        "      - unit: {name: tool.service, content: \"[Service]\\nEnvironment=PASSWORD={{ password }}\\nExecStart=/bin/tool\"}\n");
    assertThat(problems())
        .isNotEmpty()
        .allMatch(each -> each.contains("every user of the machine could read"));

    resources(
        """
              - file: {path: /etc/tool.env, content: "PASSWORD={{ password }}"}
              - unit: {name: tool.service, content: "[Service]\\nEnvironmentFile=/etc/tool.env\\nExecStart=/bin/tool"}
        """);
    assertThat(problems()).isEmpty();
    assertThat(cluster.file("/etc/tool.env", "playbook", "node1").mode()).isEqualTo("0600");
  }
}
