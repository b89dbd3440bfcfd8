package io.groundwork.controller.component.kubernetes;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.HelmChart;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.ChartRevision;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the entries of manifests that are charts. The lab's suite {@code charts} has real helm.
 */
class UserChartTest {
  private static final String MANIFESTS = "/components/kubeadm/cluster/manifests";
  private static final String LB = MANIFESTS + "/lb";
  private static final String OURS = "lb\tnet\t2\t%s\t2027-01-01T00:00:00Z\t1.2.a.b";

  @TempDir Path folder;
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3")
          .set("/components/kubeadm/cluster", "{}")
          .set(
              MANIFESTS,
              "{a: {file: /dist/a.yaml}, lb: {chart: /dist/lb.tgz, namespace: net}, z: {file: /dist/z.yaml}}");

  private HelmChart release() {
    return cluster.resource(HelmChart.class, "kubeadm", "cp1");
  }

  @Test
  void chartsAndFilesKeepOneOrder() {
    assertThat(cluster.resources("kubeadm", "cp1"))
        .map(Resource::id)
        .containsSubsequence("objects manifest a", "Helm release net/lb", "objects manifest z");
    assertThat(cluster.gates("kubeadm"))
        .map(Gate::name)
        .endsWith("manifest a ready", "manifest lb ready", "manifest z ready");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lb: {namespace: net}                           | needs either file or chart
          lb: {chart: /dist/a.tgz, file: /dist/a.yaml}   | needs either file or chart
          lb: {file: /dist/a.yaml, values: {a: 1}}       | only for a chart
          My_Lb: {chart: /dist/a.tgz}                    | not a valid name for a release
          lb: {chart: /dist/a.tgz, namespace: Net}       | not a valid name for a namespace
          lb: {chart: 'oci://ghcr.io/a/b'}               | helm pull
          lb: {chart: metallb/metallb}                   | helm pull
          lb: {chart: FOLDER}                            | helm package
          lb: {chart: FOLDER/list.yaml}                  | not a packaged chart
          lb: {chart: /dist/a.tgz, values: absent.yaml}  | absent.yaml is missing
          lb: {chart: /dist/a.tgz, values: FOLDER/list.yaml} | not a map of values
          lb: {chart: /dist/a.tgz, values: [FOLDER/bad.yaml]} | not valid YAML in line 2
          lb: {chart: /dist/a.tgz, values: FOLDER/null.yaml} | Null key
          """)
  void badEntriesAreNamedWithoutTheirValues(String entry, String problem) throws IOException {
    Files.writeString(folder.resolve("list.yaml"), "- hunter22\n");
    Files.writeString(folder.resolve("null.yaml"), "~: hunter22\n");
    Files.writeString(folder.resolve("bad.yaml"), "a: 1\npassword: hunter22: x\n");
    cluster.set(MANIFESTS, "{" + entry.replace("FOLDER", folder.toString()) + "}");
    assertThat(String.join("\n", cluster.validate("kubeadm").messagesWithHint()))
        .contains(problem)
        .doesNotContain("hunter22");
  }

  @Test
  void aDateInAFileOfValuesCountsAsItsMilliseconds() throws IOException {
    cluster.set(LB + "/values", "{a: 1577836800000}");
    String digest = release().values().digest();
    Path file = Files.writeString(folder.resolve("v.yaml"), "a: 2020-01-01\n");
    cluster.set(LB + "/values", file.toString());
    assertThat(release().values().digest()).isEqualTo(digest);
  }

  @Test
  void onlyTheMeaningOfValuesCausesAnUpgrade() throws IOException {
    cluster.set(LB + "/values", "{a: 1, b: {c: x}}");
    String digest = release().values().digest();
    // Releases in clusters have this digest in their label; another one would upgrade them all.
    assertThat(digest).startsWith("a4445dac4db7638c");

    Path file = Files.writeString(folder.resolve("v.yaml"), "# mine\nb:\n  c: 'x'\na: 0\n");
    cluster.set(LB + "/values", "[" + file + ", {a: 1}]");
    assertThat(release().values().digest()).isEqualTo(digest);
    assertThat(release().values().texts()).containsExactly(Files.readString(file), "a: 1\n");
    assertThat(new KubeadmComponent().localFiles(cluster.inventory())).containsExactly(file);

    cluster.set(LB + "/values", "{a: '1', b: {c: x}}");
    assertThat(release().values().digest()).isNotEqualTo(digest);
  }

  @Test
  void secretsOfValuesAreMaskedAndOnlyThey() {
    cluster.set(
        LB + "/values",
        "{db: {password: hunter22, existingSecret: mine}, tls: {secretName: cert}, env: [{name: API_TOKEN, value: hunter33}, {name: MODE, value: fast}]}");
    assertThat(release().values().mask("hunter22 aHVudGVyMjI= hunter33 mine cert fast"))
        .isEqualTo("******** ******** ******** mine cert fast");
  }

  @Test
  void helmIsRequiredUntilItIsAmongTheArchives() {
    assertThat(cluster.preflight("kubeadm")).map(each -> each.id()).contains("helm-available");
    cluster.set(
        "/components/kubeadm/archives", "[{name: helm, archive: /dist/helm-v4.2.0.tar.gz}]");
    assertThat(cluster.preflight("kubeadm"))
        .map(each -> each.id())
        .doesNotContain("helm-available");
  }

  @Test
  void aRemovedEntryNamesTheCommandThatUninstallsIt() {
    cluster.facts("cp1").directory(KubernetesCluster.manifests(), "chart-lb.net", "chart-old.web");
    assertThat(cluster.preflight("kubeadm"))
        .filteredOn(each -> each.id().equals("removed-manifest"))
        .singleElement()
        .asString()
        .contains("uninstall old --namespace=web", "chart-old.web on cp1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubeadm", "kubernetes-storage"})
  void theReviewNamesTheValuesThatDiffer(String component) throws IOException {
    cluster.set(LB + "/values", "{same: 1, password: hunter33, list: [a, b]}");
    Findings found = review(component, OURS.formatted("deployed"));
    assertThat(found.losses()).isEmpty();
    assertThat(found.notes())
        .containsExactly(
            "Helm release net/lb: it has the chart metallb-0.14.0; values that differ: gone (removed), list[1] (new), password");
  }

  @Test
  void aReleaseOfHelmNeedsConsent() throws IOException {
    assertThat(review("kubeadm", "lb\tnet\t3\tdeployed\t2027-01-01T00:00:00Z").losses())
        .singleElement()
        .asString()
        .contains("Revision 3", "metallb-0.14.0", "gone (removed)");
    assertThat(review("kubeadm", "lb\tweb\t3\tdeployed\t2027-01-01T00:00:00Z").losses())
        .singleElement()
        .asString()
        .contains("A second release", "namespace web");
  }

  private Findings review(String component, String revisions) throws IOException {
    String stored =
        """
        {"chart": {"metadata": {"name": "metallb", "version": "0.14.0"}},
         "config": {"same": 1, "password": "hunter22", "list": ["a"], "gone": true}}
        """;
    return review(cluster, component, release(), revisions, stored);
  }

  /** Reviews a change of a release, whose last revision helm has stored as this JSON. */
  static Findings review(
      PlanContextBuilder cluster,
      String component,
      Resource release,
      String revisions,
      String stored)
      throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(stored.getBytes(UTF_8));
    }
    String record =
        Base64.getEncoder().encodeToString(Base64.getEncoder().encode(packed.toByteArray()));
    var listing = ChartRevision.query(revisions.split("\t", 2)[0]);
    NodeQueries queries = (host, query) -> listOf(query.equals(listing) ? revisions : record);
    var changes = new LiveCheck.Changes(Map.of(release, Drift.NONE), (a, b) -> true, queries);
    var checks = PlanContextBuilder.component(component).liveChecks(cluster.planContext());
    return Findings.of(findings -> checks.run(LiveCheck.CHANGES, changes, findings));
  }

  @Test
  void withoutWaitingOnlyHelmIsAwaited() {
    cluster.set(LB + "/wait", "false").set(LB + "/values", "{password: hunter22}");
    Answer running = new Answer.Failure("helm is running", false);
    assertThat(check("pending-upgrade", running, "")).isInstanceOf(Verdict.NotYet.class);
    assertThat(check("deployed", running, ""))
        .isEqualTo(new Verdict.Pass("revision 2 is deployed"));
    assertThat(check("failed", new Answer.Text("bad hunter22"), ""))
        .isEqualTo(
            new Verdict.Never("revision 2 is failed; bad ********; the next install tries again"));
  }

  @ParameterizedTest
  @CsvSource({"2027-01-01T00:00:00Z, true", "2026-12-31T23:59:59Z, false"})
  void aPodOfThisRevisionsHookSaysWhyItWaits(String created, boolean isNamed) {
    Map<String, String> pod =
        Map.of(
            KubernetesQuery.ObjectsOfRelease.HOOK, "pre-upgrade",
            ObjectRow.CREATED, created,
            ObjectRow.KIND, "Pod",
            ObjectRow.NAMESPACE, "net",
            ObjectRow.NAME, "migrate",
            ObjectRow.STATUS, "{\"phase\":\"Pending\",\"conditions\":[{\"message\":\"no node\"}]}");
    List<String> cells = ChartReady.PATHS.stream().map(path -> pod.getOrDefault(path, "")).toList();
    Verdict verdict =
        check("pending-upgrade", new Answer.Failure("running", false), String.join("\t", cells));
    assertThat(verdict.why().contains("Pod net/migrate is Pending: no node")).isEqualTo(isNamed);
  }

  private Verdict check(String status, Answer helm, String hooks) {
    Gate gate =
        cluster.gates("kubeadm").stream()
            .filter(ChartReady.class::isInstance)
            .findFirst()
            .orElseThrow();
    return gate.check((host, query) ->
        query instanceof KubernetesQuery.HelmEnded
            ? helm
            : listOf(query.equals(ChartRevision.query("lb")) ? OURS.formatted(status) : hooks));
  }
}
