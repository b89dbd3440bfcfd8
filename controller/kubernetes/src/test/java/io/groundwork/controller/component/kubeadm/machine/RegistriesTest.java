package io.groundwork.controller.component.kubeadm.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.SourceQuery.RegistryLogin;
import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what containerd gets for registries and a proxy, on new nodes and on members. */
class RegistriesTest {
  private static final String REGISTRIES = "/components/kubeadm/registries";
  private static final String HUB =
      "{docker.io: {mirror: 'http://m.test:5000', user: u, password: 'hun\"ter2'}}";
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3").set("/components/kubeadm/cluster", "{}");
  private final FakeKubernetesCluster node = new FakeKubernetesCluster();

  private File file(String name) {
    return cluster.file("/etc/containerd/" + name, "kubeadm", "w1");
  }

  private void join(String config) {
    cluster.facts("w1").file(KubeNode.MEMBER, "").file(ContainerdConfig.PRESENT, config);
  }

  private List<String> ids() {
    return cluster.resources("kubeadm", "w1").stream().map(Resource::id).toList();
  }

  private List<String> problems() {
    Findings findings = new Findings();
    PlanContextBuilder.component("kubeadm")
        .preflightSources(cluster.planContext(), cluster.host("w1"), node, findings);
    return FindingText.problems(findings.all());
  }

  @Test
  void aLoginIsBoundToItsRegistryAndNotToTheMirror() throws IOException {
    cluster.set(REGISTRIES, HUB);

    assertThat(file("config.toml").mode()).isEqualTo("0600");
    assertThat(TomlText.parse(file("config.toml").content()).findValue("configs"))
        .isEqualTo(
            TomlText.parse(
                "'registry-1.docker.io'.auth = {username = 'u', password = 'hun\"ter2'}"));
    assertThat(
            TomlText.parse(file("certs.d/docker.io/hosts.toml").content())
                .get("host")
                .propertyNames())
        .containsExactly("http://m.test:5000/v2", "https://registry-1.docker.io/v2");
    assertThat(problems()).isEmpty();
    assertThat(node.queries(RegistryLogin.class))
        .extracting(q -> q.server().login() != null)
        .containsExactly(false, true);
  }

  @Test
  void aResetDeletesTheStartedCopyWithThePassword() {
    cluster.set(REGISTRIES, HUB);
    String copy = "/var/lib/groundwork/started/containerd.service" + ContainerdConfig.PATH;

    assertThat(ids()).noneMatch(id -> id.endsWith(copy));
    assertThat(PlanContextBuilder.component("kubeadm").installedPhases(cluster.planContext()))
        .flatMap(phase -> phase.resourcesByHost().getOrDefault("w1", List.of()))
        .anyMatch(each -> each instanceof BinaryFile file && file.path().equals(copy));
  }

  @Test
  void aMirrorWithAProjectKeepsItsPath() {
    cluster.set(REGISTRIES, "{docker.io: {mirror: 'https://harbor.test/v2/hub/'}}");

    assertThat(file("certs.d/docker.io/hosts.toml").content())
        .containsSubsequence("https://harbor.test/v2/hub\"", "override_path")
        .containsOnlyOnce("override_path");
  }

  @Test
  void loginsComeAndGoWithoutTouchingTheRestOfTheFile() {
    String before = file("config.toml").content();
    cluster.set(REGISTRIES, HUB);
    String after = file("config.toml").content();
    cluster.facts("w1").file(ContainerdConfig.PRESENT, after);
    assertThat(file("config.toml").content()).isEqualTo(after);
    join(before);
    assertThat(file("config.toml").content()).isEqualTo(after);

    join(after + "# mine\n");
    cluster.remove(REGISTRIES).facts("w1").file(RuntimeAccess.DROP_IN, "");

    assertThat(file("config.toml").content()).isEqualTo(before + "# mine\n");
    assertThat(file("config.toml").shown(after)).doesNotContain("ter2");
    assertThat(ids()).contains("service containerd.service");
  }

  @Test
  void aMembersContainerdIsLeftAloneWithoutALoginOrAProxy() {
    join(file("config.toml").content());
    assertThat(ids()).noneMatch(id -> id.contains("containerd"));
    cluster.set(REGISTRIES, "{docker.io: {mirror: 'http://m.test'}}");
    assertThat(ids())
        .filteredOn(id -> id.contains("containerd"))
        .isNotEmpty()
        .allMatch(id -> id.contains("certs.d"));
  }

  @Test
  void theOperatorsDirectoriesAreNeitherReplacedNorDeleted() {
    cluster
        .set(REGISTRIES, HUB)
        .facts("w1")
        .directory(
            ImageSupply.REGISTRIES, "docker.io", "own.test", "old.test", "old.test.groundwork");
    assertThat(problems()).singleElement().asString().contains("your own settings for docker.io");

    cluster.remove(REGISTRIES + "/docker.io/mirror");

    assertThat(problems()).isEmpty();
    assertThat(ids())
        .filteredOn(id -> id.contains("certs.d/"))
        .hasSize(2)
        .allMatch(id -> id.matches("no .*/old.test.*"));
  }

  @Test
  void aConfigurationThatWouldIgnoreOrRepeatTheSettingsIsRefused() {
    String right = file("config.toml").content();
    cluster.set(REGISTRIES, HUB);
    for (String config :
        List.of("version = 2\n", file("config.toml").content().replaceAll("#.*", ""))) {
      join(config);
      assertThat(problems()).singleElement().asString().startsWith("E w1 registry");
    }
    join(right);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aMirrorWithAProjectBeforeV2GetsItsRightAddress() {
    cluster.set(REGISTRIES, "{docker.io: {mirror: 'https://m.test/hub'}}");
    node.answers.put(RegistryLogin.class, new Answer.Failure("404", false, SystemError.NO_FILE));
    Findings findings = new Findings();

    PlanContextBuilder.component("kubeadm")
        .preflightSources(cluster.planContext(), cluster.host("w1"), node, findings);

    assertThat(findings.all())
        .anyMatch(each -> each.action().endsWith("set mirror to https://m.test/v2/hub"));
  }

  @Test
  void aFailedPullIsNotExplainedByTheKubeletsLog() {
    cluster.set(REGISTRIES, "{r.test: {test_image: 'a:1'}}");

    assertThat(cluster.gates("kubeadm"))
        .filteredOn(gate -> gate.name().equals("test images pulled"))
        .singleElement()
        .matches(gate -> gate.suspects().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"true, E", "false, W"})
  void aRejectedLoginStopsTheRunAndASilentRegistryDoesNot(boolean isRejected, String level) {
    cluster.set(REGISTRIES, "{r.test: {user: u, password: hunter2}}");
    node.answers.put(RegistryLogin.class, new Answer.Failure("no", isRejected));

    assertThat(problems()).singleElement().asString().startsWith(level);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{'https://r.test': {}} | does not begin the name",
        "{'../x': {}} | does not begin the name",
        "{r.test: {mirror: m.test}} | mirror is not",
        "{r.test: {mirror: 'https://u:p@m.test'}} | mirror is not",
        "{r.test: {user: u}} | only one of",
        "{r.test: {authority: missing.crt}} | cannot read",
        "{r.test: {authority: /dev/null}} | is no CA",
        "{r.test: {test_image: r.test/a}} | test_image is not valid"
      })
  void mistakesAreNamed(String registries, String message) {
    assertThat(cluster.set(REGISTRIES, registries).validate("kubeadm").messages())
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  void aLoginWithoutTlsMustBeAccepted() {
    cluster.set(
        REGISTRIES, "{docker.io: {mirror: 'http://m.test'}, m.test: {user: u, password: hunter2}}");
    assertThat(cluster.validate("kubeadm").messages())
        .singleElement()
        .asString()
        .contains("without TLS");

    List.of("cp1", "w1")
        .forEach(host -> cluster.set("/hosts/" + host + "/accept", "[plain-login/m.test]"));

    assertThat(cluster.validate("kubeadm").messages()).isEmpty();
  }

  @Test
  void theProxyServesNothingInsideTheCluster() {
    cluster
        .set(
            "/components/baseline/internet",
            "{proxy: 'http://u:a$b c@p.test:3128', no_proxy: ['*.corp.test']}")
        .set("/components/kubeadm/cluster/endpoint", "api.test:6443");
    File variables = file("groundwork.env");

    assertThat(variables.content().split("[=,\n]"))
        .contains(
            "http://u:a%24b%20c@p.test:3128",
            "corp.test",
            "api.test",
            "cp1",
            cluster.host("cp1").address(),
            "10.96.0.0/16",
            "10.244.0.0/16");
    assertThat(variables.shown(variables.content())).doesNotContain("a%24b");
  }

  @Test
  void aMembersDiffHidesOnlyTheLogins() {
    join(file("config.toml").content() + "[own]\nauth = 'cm9ib3Q='\n");
    cluster.set(REGISTRIES, HUB);
    File config = file("config.toml");

    assertThat(config.shown(config.content()))
        .contains("SystemdCgroup = true")
        .doesNotContain("cm9ib3Q", "ter2");
  }
}
