package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the settings of an API server, with a stand-in for the steps of the script. */
class KubernetesSettingsTest {
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";
  private static final String PLAIN = "    - kube-apiserver\n";
  private static final String KEYS = ProgramSettings.FOLDER + "/kube-apiserver/keys.yaml";
  private static final String KEY =
      "resources: [{resources: [secrets], providers: [aescbc: {keys: [{name: a, secret: b25l}]}, identity: {}]}]";
  private static final KubernetesSettings DEFAULTS = apiServer(Map.of(), Map.of(), true);
  private static final KubernetesSettings NO_PROFILING =
      apiServer(Map.of("--profiling", "false"), Map.of(), true);

  private final List<String> steps = new ArrayList<>();
  private final TempMachine machine;

  KubernetesSettingsTest(@TempDir Path root) throws IOException {
    machine = new TempMachine(root);
    machine.put(MANIFEST, PLAIN);
  }

  static KubernetesSettings apiServer(
      Map<String, String> values, Map<String, String> files, boolean isMember, String... accepted) {
    return new KubernetesSettings(
        "kube-apiserver",
        new ProgramSettings(values, files, "", ""),
        "cp1",
        isMember,
        List.of(accepted),
        1);
  }

  private static KubernetesSettings encrypted(String keys, String... accepted) {
    return apiServer(
        Map.of("--encryption-provider-config", KEYS, KEYS, "digest" + keys.hashCode()),
        Map.of(KEYS, keys),
        true,
        accepted);
  }

  private void apply(KubernetesSettings settings, String... failingSteps) throws IOException {
    CommandRunner script =
        (limit, argv) -> {
          if (!argv.get(0).equals("sh")) {
            return machine.run(limit, argv);
          }
          String step = argv.get(2);
          steps.add(step);
          if (step.equals("activate")) {
            machine.put(
                MANIFEST,
                settings.wanted().values().entrySet().stream()
                    .map(each -> "    - " + each + "\n")
                    .reduce(PLAIN, String::concat));
          }
          return new CommandResult(List.of(failingSteps).contains(step) ? 1 : 0, step + " failed");
        };
    Node node =
        new TempNode(
            machine.root,
            script,
            digest -> InputStream.nullInputStream(),
            query -> new Answer.Text(""));
    settings.apply(node, settings.observe(node));
  }

  @Test
  void removedAndEditedArgumentsAreDrift() throws IOException {
    apply(NO_PROFILING);
    assertThat(NO_PROFILING.observe(machine.view())).isEqualTo(Drift.NONE);
    assertThat(DEFAULTS.observe(machine.view()))
        .isEqualTo(Drift.of("--profiling", "false", "(default)"));

    machine.put(MANIFEST, PLAIN);
    assertThat(NO_PROFILING.observe(machine.view()))
        .isEqualTo(Drift.of("--profiling", "(edited)", "false"));
  }

  @Test
  void aServerThatNeverServedGetsAllItsFormerFilesBack() throws IOException {
    assertThatThrownBy(() -> apply(encrypted(KEY), "activate"))
        .hasMessage("activate failed; it has its former files back");

    assertThat(machine.at(MANIFEST)).hasContent(PLAIN);
    assertThat(machine.at(KEYS)).doesNotExist();
    assertThat(DEFAULTS.observe(machine.view())).isEqualTo(Drift.NONE);
  }

  @Test
  void aKeyThatWasInForceOutlastsTheWayBack() throws IOException {
    String kept = "/etc/kubernetes/pki/encryption-kept.yaml";
    machine.put("/etc/kubernetes/pki/ca.crt", "ours");
    assertThatThrownBy(() -> apply(encrypted(KEY), "activate", "never_served"))
        .hasMessageContaining("with the new keys");

    assertThat(machine.at(MANIFEST))
        .hasContent(PLAIN + "    - --encryption-provider-config=" + kept);
    assertThat(machine.at(kept)).hasContent(KEY);
    assertThat(machine.at(ProgramSettings.recordPath("kube-apiserver")))
        .content()
        .endsWith("keys=kept\n");
    assertThatThrownBy(() -> apply(NO_PROFILING)).hasMessageContaining("unreadable");
    apply(encrypted(KEY));
    assertThat(machine.at(MANIFEST)).content().contains(KEYS);
  }

  @Test
  void aKeyIsWithdrawnOnlyIfTheInventoryAcceptsIt() throws IOException {
    apply(encrypted(KEY));
    String other = KEY.replace("b25l", "dHdv");
    String refusal =
        assertThatThrownBy(() -> apply(encrypted(other)))
            .hasMessageNotContaining("b25l")
            .actual()
            .toString();
    String waiver = refusal.replaceFirst(".* add (\\S+) to accept", "$1");

    apply(encrypted(other, waiver));

    assertThat(machine.at(KEYS)).hasContent(other);
    assertThatThrownBy(() -> apply(encrypted(KEY, waiver))).hasMessageContaining("unreadable");
  }

  @Test
  void theFirstKeyMustLeavePlainSecretsReadable() {
    assertThatThrownBy(() -> apply(encrypted(KEY.replace(", identity: {}", ""))))
        .hasMessageContaining("(identity for secrets)");
  }

  @Test
  void anInterruptedChangeInFormat1IsTakenBack() throws IOException {
    machine.put(MANIFEST, PLAIN + "    - --profiling=false\n");
    putSample("/kube-apiserver.record");
    assertThat(NO_PROFILING.observe(machine.view())).isEqualTo(Drift.NONE);
    putSample("/kube-apiserver.former");

    apply(DEFAULTS);

    assertThat(steps).containsExactly("recover");
    assertThat(machine.at(MANIFEST)).hasContent(PLAIN);
  }

  @Test
  void severalApiServersReadAKeyBeforeOneWritesWithIt() throws IOException {
    String readsOnly =
        KEY.replace(", identity: {}", "").replace("[aescbc", "[identity: {}, aescbc");
    assertThatThrownBy(() -> apply(oneOfThree(KEY))).hasMessageContaining("cannot read yet");

    apply(oneOfThree(readsOnly));
    apply(oneOfThree(KEY));

    assertThat(machine.at(KEYS)).hasContent(KEY);
  }

  private static KubernetesSettings oneOfThree(String keys) {
    return new KubernetesSettings(
        "kube-apiserver", encrypted(keys).wanted(), "cp1", true, List.of(), 3);
  }

  @Test
  void aDeletedFileReturnsOnlyWithTheKeysThatItHad() throws IOException {
    apply(encrypted(KEY));
    Files.delete(machine.at(KEYS));
    assertThat(oneOfThree(KEY).observe(machine.view()).has(KEYS)).isTrue();
    assertThatThrownBy(() -> apply(DEFAULTS)).hasMessageContaining("put that file back");

    apply(oneOfThree(KEY));

    assertThat(oneOfThree(KEY).observe(machine.view())).isEqualTo(Drift.NONE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFileThatAnArgumentNamesMustBeOnTheNode(boolean isMember) throws IOException {
    String path = "/etc/kubernetes/pki/oidc.crt";
    KubernetesSettings settings = apiServer(Map.of("--oidc-ca-file", path), Map.of(), isMember);
    assertThatThrownBy(() -> apply(settings)).hasMessageContaining(path + " names no file");
    assertThat(steps).isEmpty();

    machine.put(path, "CA");
    apply(settings);

    assertThat(settings.observe(machine.view())).isEqualTo(Drift.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --oidc-issuer-url | https://a | - --oidc-issuer-url=https://a | true
          --oidc-issuer-url | https://a | - --oidc-issuer-url=https://b | false
          --oidc-groups-prefix | oidc: | - '--oidc-groups-prefix=oidc:' | true
          cpuManagerPolicy | "static" | cpuManagerPolicy: static | true
          cpuManagerPolicy | "static" | cpuManagerPolicy: none | false
          syncFrequency | "1m" | syncFrequency: 1m0s | true
          """)
  void textsWithOneSpellingAreCompared(String name, String value, String line, boolean isSame) {
    ProgramSettings wanted = new ProgramSettings(Map.of(name, value), Map.of(), "", "");
    assertThat(wanted.drift(wanted.values(), line, path -> "").isEmpty()).isEqualTo(isSame);
  }

  private void putSample(String name) throws IOException {
    try (InputStream sample = getClass().getResourceAsStream("/kubernetes-settings-1" + name)) {
      machine.put(
          ProgramSettings.FOLDER + name, new String(sample.readAllBytes(), StandardCharsets.UTF_8));
    }
  }
}
