package io.groundwork.controller.viewers;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.ViewerLogin;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.logins.CompanyCluster;
import io.groundwork.controller.docs.AllComponents;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ProblemRecorder;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ViewersComponentTest {
  private static final String KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";
  private static final String KEYS = "/components/viewers/keys/";

  @TempDir Path folder;
  @RegisterExtension final CompanyCluster company = new CompanyCluster(() -> folder);
  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  private PlanContextBuilder withKey(PlanContextBuilder hosts, byte[] file) throws IOException {
    return hosts.set(KEYS + "monitor", Files.write(folder.resolve("monitor.pub"), file).toString());
  }

  private PlanContextBuilder withKey(PlanContextBuilder hosts) throws IOException {
    return withKey(hosts, KEY.getBytes(StandardCharsets.UTF_8));
  }

  private static ViewerLogin login(PlanContextBuilder hosts) {
    return hosts.resource(ViewerLogin.class, "viewers", hosts.hosts().getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void aKeyAsWindowsSavesItIsTheSameKey(String charset) throws IOException {
    String text =
        (charset.equals("UTF-8") ? "\uFEFF" : "") + "\r\n" + KEY + " j\u00fcrgen@desk \r\n\r\n";

    assertThat(login(withKey(cluster, text.getBytes(Charset.forName(charset)))).keys())
        .isEqualTo(Map.of("monitor", KEY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-----BEGIN OPENSSH PRIVATE KEY-----;b3Bl | is a private key",
        "command=\"sh\" KEY | is not one line with one public key",
        "KEY;KEY | is not one line with one public key",
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMq | has a damaged key"
      })
  void aFileThatIsNotOnePublicKeyIsRefused(String text, String why) throws IOException {
    withKey(
        cluster,
        text.replaceAll("(?<!PRIVATE )KEY", KEY)
            .replace(';', '\n')
            .getBytes(StandardCharsets.UTF_8));

    assertThat(cluster.validate("viewers").messagesWithHint().toString())
        .contains(why, "ssh-keygen");
  }

  @Test
  void aNameThatSudoWouldReadAsACommandIsRefused() throws IOException {
    withKey(cluster).set(KEYS + "a,ALL", folder.resolve("monitor.pub").toString());

    assertThat(cluster.validate("viewers").messagesWithHint().toString())
        .contains("is no name of a viewer");
  }

  @Test
  void oneKeyCannotHaveTwoNames() throws IOException {
    withKey(cluster).set(KEYS + "ann", folder.resolve("monitor.pub").toString());

    assertThat(cluster.validate("viewers").messages().toString())
        .contains("ann and monitor have the same key");
  }

  @Test
  void theLoginGoesWithItsBlock() {
    assertThat(cluster.phases("viewers")).isEmpty();

    cluster.facts("node2").directory(ViewerFiles.FOLDER);

    assertThat(cluster.resources("viewers", "node2")).containsExactly(new ViewerLogin.Reverted());
  }

  @Test
  void theRecordDoesNotChangeWhenTheServicesHaveStarted() throws IOException {
    ViewerLogin first = login(withKey(cluster));

    new Kafka4Install(cluster).complete("node1", "node2", "node3");

    assertThat(login(cluster).scope()).isEqualTo(first.scope());
  }

  @Test
  void aValueWithASecretIsNotAmongThoseThatAViewerGets() throws IOException {
    Path token = Files.writeString(folder.resolve("token"), "hunter2-hunter2");
    withKey(cluster)
        .set(
            "/components/kafka/properties",
            "{compression.type: lz4, plugin.url: 'https://${file:" + token + "}@store'}");

    assertThat(login(cluster).scope().all(ViewerScope.Part.VALUE)).containsExactly("lz4");
  }

  @Test
  void everyComponentHasARecord() throws IOException {
    for (PlanContextBuilder each :
        AllComponents.clusters(Files.createDirectory(folder.resolve("ca")))) {
      assertThat(login(withKey(each)).scope().facts()).isNotEmpty();
    }
  }

  @Test
  void aViewerPlansACompanysClusterWithoutItsKeysCertificatesAndKeytabs() throws IOException {
    PlanContextBuilder running = withKey(company.running());
    running.set(
        "/components/metrics",
        "{jmx_agent: {file: /agent.jar}, rules: "
            + Files.writeString(
                folder.resolve("rules.yaml"),
                "{includeObjectNames: ['a:b=c'], rules: [{pattern: a}]}")
            + "}");
    Inventory inventory = running.inventory().withKeys(KeyAccess.NONE);
    List<String> operators = gates(running.planContext());
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file :
          files
              .filter(Files::isRegularFile)
              .filter(each -> !each.toString().endsWith(".jar"))
              .toList()) {
        Files.delete(file);
      }
    }

    ProblemRecorder problems = new ProblemRecorder();
    Components.of(inventory).forEach(each -> each.validate(inventory, problems));

    assertThat(problems.messages()).isEmpty();
    assertThat(gates(running.planContext(inventory))).isEqualTo(operators);
  }

  private static List<String> gates(PlanContext hosts) {
    return Components.of(hosts.inventory()).stream()
        .flatMap(each -> each.phases(hosts).stream())
        .flatMap(phase -> phase.gates().stream())
        .map(Gate::name)
        .toList();
  }
}
