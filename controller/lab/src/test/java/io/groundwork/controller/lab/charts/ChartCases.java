package io.groundwork.controller.lab.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.query.handler.QueryHandler;
import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.HelmProcess;
import io.groundwork.agent.resource.system.Polling;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/**
 * The life of releases, as a program for {@code vagrant/kubernetes/with-api-server}. No pod runs
 * there, so a Job succeeds by having no completions.
 */
final class ChartCases {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final QueryHandler AGENT =
      new QueryHandler(Path.of("/nonexistent"), new HostDownloader(Path.of("/nonexistent")));
  private static final NodeQueries QUERIES = (host, query) -> AGENT.answer(query);
  private static final LiveNode NODE =
      new LiveNode(any -> InputStream.nullInputStream(), AGENT::answer);

  private static final String OBJECTS =
      """
      {{- with .Values.refuse }}{{ fail (print "cannot use " . " " (b64enc $.Values.db.password)) }}{{ end }}
      {{- if not (.Capabilities.APIVersions.Has "apps/v1/Deployment") }}{{ fail "no cluster" }}{{ end }}
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settings}
      data: {values: {{ toJson (omit .Values "off") | quote }}}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: {{ .Release.Namespace }}, namespace: kube-public}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: {{ .Values.replicas | default 0 }}
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: web}]
            {{- with .Values.account }}
            serviceAccountName: {{ . }}
            {{- end }}
            {{- with .Values.disk }}
            nodeSelector: {disk: {{ . }}}
            {{- end }}
      ---
      apiVersion: {{ .Release.Namespace }}.example.com/v1
      kind: KIND
      metadata: {name: one}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: installed, annotations: {helm.sh/hook: post-install, helm.sh/hook-weight: "1"}}
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: hook
        annotations: {helm.sh/hook: "post-install,post-upgrade", helm.sh/hook-delete-policy: hook-succeeded}
      spec:
        completions: {{ .Values.hook | ternary 1 0 }}
        activeDeadlineSeconds: {{ .Values.deadline | default 600 }}
        template:
          spec: {restartPolicy: Never, serviceAccountName: forgotten, containers: [{name: hook, image: hook}]}
      """;
  private static final String CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: %1$ss.%3$s.example.com}
      spec:
        group: %3$s.example.com
        scope: Namespaced
        names: {plural: %1$ss, kind: %2$s}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, description: %4$s}}}]
      """;

  private final String name;
  private final String entry;
  private final Path folder = Files.createTempDirectory(Path.of("/run"), "chart");
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3").set("/components/kubeadm/cluster", "{}");

  private ChartCases(String name) throws IOException {
    this.name = name;
    this.entry = "/components/kubeadm/cluster/manifests/" + name;
    cluster.set(entry, "{chart: /dist/shop.tgz, namespace: " + name + "}");
    pack(1, "Cart");
  }

  /** Takes the path of helm 3, and then the names of the cases to run; all by default. */
  public static void main(String[] arguments) {
    Map<String, Executable> cases =
        Map.of(
            "edits", () -> new ChartCases("edits").editsOfValuesAndChartAreApplied(),
            "first", () -> new ChartCases("first").aFailedFirstInstallGetsItsInstallHooks(),
            "failed", () -> new ChartCases("failed").aFailedUpgradeIsMended(),
            "killed", () -> new ChartCases("killed").aKilledHelmIsMended(),
            "hand", () -> new ChartCases("hand").aReleaseOfHelmIsTakenOver(arguments[0]),
            "people", () -> new ChartCases("people").changesOfPeopleAreUndone(),
            "secret", () -> new ChartCases("secret").secretsStayOutOfErrorsAndFiles());
    Stream<String> names =
        arguments.length > 1 ? Stream.of(arguments).skip(1) : cases.keySet().stream();
    assertAll(names.map(cases::get));
  }

  private void editsOfValuesAndChartAreApplied() throws IOException {
    values("{a: 1, b: {c: x}}").install();
    assertThat(drift()).isEmpty();

    Path file = Files.writeString(folder.resolve("v.yaml"), "a: 1.0\nb: &b {c: z}\nd: *b\n");
    values("[" + file + ", {e: 'on'}]");
    assertThat(drift()).containsExactly("values");
    assertThat(review().notes())
        .singleElement()
        .asString()
        .endsWith("differ: b.c, d.c (new), e (new)");
    install();
    assertThat(installedValues()).contains("\"d\":{\"c\":\"z\"}", "\"e\":\"on\"");

    cluster.remove(entry + "/values");
    pack(2, "Shelf");
    assertThat(drift()).containsExactly("chart", "values");
    install();
    assertThat(installedValues()).isEqualTo("{\"hook\":false}");
    assertThat(kubectl("get crd carts.edits.example.com -o yaml")).contains("description: v2");
    assertThat(kubectl("get crd -o name")).contains("shelfs.edits").doesNotContain("offs.edits");

    cluster.set(entry + "/skip_crds", "true");
    pack(3, "Shelf");
    install();
    assertThat(kubectl("get crd carts.edits.example.com -o yaml")).contains("description: v2");

    cluster.set(entry + "/namespace", "elsewhere");
    assertThat(review().all())
        .singleElement()
        .asString()
        .contains("uninstall edits --namespace=edits");
    shell("helm uninstall edits --namespace=edits");
    assertThat(review().all()).isEmpty();
  }

  private void aFailedFirstInstallGetsItsInstallHooks() throws IOException {
    values("{hook: true, deadline: 1}").apply();
    assertThat(awaitFailure()).contains("revision 1 is failed", "DeadlineExceeded");
    values("{}").install();
    assertThat(kubectl("get configmaps -o name")).contains("configmap/installed");
  }

  private void aFailedUpgradeIsMended() throws IOException {
    install();
    values("{hook: true, deadline: 1, disk: none}").apply();
    assertThat(awaitFailure()).contains("revision 2 is failed");
    values("{}");
    assertThat(drift()).containsExactly("release", "values");
    install();
    // helm 3 compares only with the last revision that has succeeded.
    assertThat(kubectl("get deployment web -o yaml").contains("disk: none"))
        .isEqualTo(shell("helm version --short").startsWith("v3"));

    values("{replicas: 1, account: absent}").apply();
    await(verdict -> verdict.why().matches("Deployment failed/web.*\"absent\" not found.*"));
  }

  private void aKilledHelmIsMended() throws IOException {
    install();
    values("{hook: true}").apply();
    await(verdict ->
        verdict.why().matches(".*waits for a hook: Job killed/hook.*\"forgotten\" not found.*"));
    String pid = "$(cat /run/groundwork-chart-killed/pid)";
    String running = shell("echo " + pid);
    apply();
    assertThat(shell("echo " + pid)).as("the same change lets helm go on").isEqualTo(running);

    shell("kill -KILL " + pid);
    assertThat(awaitFailure()).contains("revision 2 is pending-upgrade");
    values("{refuse: this, db: {password: any}}");
    assertThatThrownBy(this::apply).hasMessageContaining("cannot use this");
    values("{}");
    assertThat(drift()).as("half of revision 2 is in the cluster").isNotEmpty();
    install();

    values("{hook: true}").apply();
    values("{a: 1}").install();
    assertThat(installedValues()).contains("\"a\":1");
  }

  private void aReleaseOfHelmIsTakenOver(String helm3) throws IOException {
    String release = " hand " + release().chart().path() + " --namespace=hand";
    shell(helm3 + " install --create-namespace --set=byHand=1,disk=old" + release);
    assertThat(drift()).containsExactly("owner");
    assertThat(review().losses())
        .singleElement()
        .asString()
        .contains("shop-1.0.0", "byHand (removed)");
    install();
    assertThat(kubectl("get deployment web -o yaml")).doesNotContain("disk: old");
    assertThat(review().losses()).isEmpty();

    shell("helm upgrade --set=byHand=2" + release);
    assertThat(review().losses()).singleElement().asString().contains("Revision 3");
    install();
    shell("helm rollback hand 2 --namespace=hand");
    assertThat(drift()).containsExactly("owner");
    shell("helm uninstall --keep-history hand --namespace=hand");
    assertThat(review().losses()).isEmpty();
    install();
  }

  private void changesOfPeopleAreUndone() throws IOException {
    install();
    kubectl("scale deployment web --replicas=3");
    kubectl("delete configmap settings");
    assertThat(drift()).containsExactly("configmaps settings");
    install();
    assertThat(kubectl("get deployment web -o jsonpath={.spec.replicas}")).isEqualTo("0");
    kubectl("delete crd carts.people.example.com");
    assertThat(drift()).hasSize(1);
    install();
  }

  private void secretsStayOutOfErrorsAndFiles() throws IOException {
    Path file =
        Files.writeString(folder.resolve("v.yaml"), "refuse: hunter22\ndb: {password: hunter22}\n");
    values(file.toString());
    assertThatThrownBy(this::apply).hasMessageContaining("cannot use ******** ********");

    values("{hook: true, db: {password: hunter33}}").apply();
    assertThat(shell("cat /proc/[0-9]*/cmdline; grep -rh '' /run/groundwork-chart-secret"))
        .contains("--labels")
        .doesNotContain("hunter");
    new HelmProcess(name).stop(NODE);
  }

  /** Stores a version of the chart, which has an object of one of its CRDs. */
  private void pack(int version, String kind) throws IOException {
    Map<String, String> files =
        Map.of(
            "Chart.yaml",
            "{apiVersion: v2, name: shop, version: %d.0.0, dependencies: [{name: 'off', version: 1.0.0, condition: off.enabled}]}"
                .formatted(version),
            "values.yaml",
            "{hook: false, 'off': {enabled: false}}",
            "templates/all.yaml",
            OBJECTS.replace("KIND", kind),
            "crds/" + kind + ".yaml",
            crd(kind, version),
            "crds/all.yaml",
            crd("Cart", version) + "---\n" + crd("Bag", version),
            "charts/off/Chart.yaml",
            "{apiVersion: v2, name: 'off', version: 1.0.0}",
            "charts/off/crds/off.yaml",
            crd("Off", version));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve("shop").resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    cluster.set(entry + "/sha256", ("a" + version).repeat(32));
    String path = release().chart().path();
    shell("mkdir -p $(dirname %1$s); tar -C %2$s -czf %1$s shop".formatted(path, folder));
  }

  private String crd(String kind, int version) {
    return CRD.formatted(kind.toLowerCase(Locale.ROOT), "'" + kind + "'", name, "v" + version);
  }

  private ChartCases values(String yaml) {
    cluster.set(entry + "/values", yaml);
    return this;
  }

  private HelmChart release() {
    return cluster.resource(HelmChart.class, "kubeadm", "cp1");
  }

  private List<String> drift() throws IOException {
    return release().observe(NODE).differences().stream().map(Difference::what).toList();
  }

  private Findings review() {
    var changes = new LiveCheck.Changes(Map.of(release(), Drift.NONE), (a, b) -> true, QUERIES);
    var checks = PlanContextBuilder.component("kubeadm").liveChecks(cluster.planContext());
    return Findings.of(findings -> checks.run(LiveCheck.CHANGES, changes, findings));
  }

  private void apply() throws IOException {
    release().apply(NODE, release().observe(NODE));
    assertThat(release().observeApplied(NODE)).isEqualTo(Drift.NONE);
  }

  private void install() throws IOException {
    apply();
    assertThat(await(verdict -> !(verdict instanceof Verdict.NotYet)))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(drift()).isEmpty();
  }

  private String awaitFailure() throws IOException {
    return await(verdict -> verdict.why().endsWith("the next install tries again")).why();
  }

  private Verdict await(Predicate<Verdict> wanted) throws IOException {
    List<Gate> gates = cluster.gates("kubeadm");
    Gate gate = gates.get(gates.size() - 1);
    Polling.until(PATIENCE, () -> wanted.test(gate.check(QUERIES)));
    Verdict verdict = gate.check(QUERIES);
    System.out.println(name + ": " + verdict);
    assertThat(verdict).matches(wanted);
    return verdict;
  }

  private String installedValues() throws IOException {
    return kubectl("get configmap settings -o jsonpath={.data.values}");
  }

  private String kubectl(String arguments) throws IOException {
    return shell("kubectl --namespace=" + name + " " + arguments);
  }

  private static String shell(String script) throws IOException {
    String environment = "export HOME=/run/operator KUBECONFIG=/etc/kubernetes/admin.conf; ";
    return NODE.run(PATIENCE, List.of("sh", "-c", environment + script)).orThrow(script).strip();
  }
}
