package io.groundwork.agent.query.objects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.Manifest;
import io.groundwork.agent.query.ObjectNote;
import io.groundwork.agent.query.ObjectNote.Kind;
import io.groundwork.agent.resource.drift.Difference;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the cluster follows a manifest, and what a plan says before. */
class ManifestObjectsTest {
  private static final String SHOP =
      "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'shop'}}";

  @TempDir Path root;
  private final FakeKubectl cluster = new FakeKubectl();
  private boolean isUsers = true;
  private List<String> accept = List.of();

  private static String object(String type, String name, String body) {
    String[] parts = type.split(" ", -1);
    String metadata = name.replaceFirst("^(.*)/", "$1','name':'");
    return "{'apiVersion':'%s','kind':'%s','metadata':{'%s':'%s'},%s}"
        .formatted(parts[0], parts[1], name.contains("/") ? "namespace" : "name", metadata, body);
  }

  private static String settings(String data) {
    return object("v1 ConfigMap", "settings", "'data':{" + data + "}");
  }

  private static String database(String spec) {
    return object("apps/v1 StatefulSet", "db", "'spec':{" + spec + "}");
  }

  private static String job(String spec) {
    return object("batch/v1 Job", "once", "'spec':{" + spec + "}");
  }

  private Manifest manifest(String text) {
    return new Manifest("manifest web", text, "/web/" + text.hashCode() + ".yaml", isUsers, accept);
  }

  private List<Difference> plan(String text) throws IOException {
    return new ManifestReview(root, cluster, Duration.ZERO)
        .differences(new KubernetesQuery.Differences(manifest(text), 0))
        .all();
  }

  private List<ObjectNote> notes(String text) throws IOException {
    return new ManifestReview(root, cluster, Duration.ZERO)
        .notes(new KubernetesQuery.ReviewManifest(manifest(text), 0))
        .notes();
  }

  private void install(String text) throws IOException {
    if (!plan(text).isEmpty()) {
      new ManifestApplier(root, cluster, manifest(text), Duration.ZERO, Duration.ZERO).apply();
    }
    assertThat(plan(text)).isEmpty();
  }

  private void expectOneNote(String text, Kind kind, String... parts) throws IOException {
    assertThat(notes(text)).extracting(ObjectNote::kind).containsExactly(kind);
    assertThat(notes(text).get(0).sentence()).contains(parts);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubectl-client-side-apply", "kubectl-create"})
  void anObjectOfKubectlFollowsTheFileAndKeepsWhatTheFileLacked(String tool) throws IOException {
    cluster.update(tool, settings("'a':'1','b':'2','extra':'3'"));
    expectOneNote(
        settings("'a':'1','b':'2'"),
        Kind.KEPT_FIELDS,
        "default/settings has fields that the file lacks: .data.extra:");

    install(settings("'a':'1','b':'2'"));
    install(settings("'a':'1'"));
    install(settings("'a':'4'"));

    assertThat(cluster.get("settings").get("data")).isEqualTo(Map.of("a", "4", "extra", "3"));
    assertThat(notes(settings("'a':'4'"))).isEmpty();
  }

  @Test
  void aNewerFileWinsAtTheTakeOver() throws IOException {
    cluster.applyAs("kubectl", settings("'a':'1'"));
    install(settings("'a':'2'"));
    assertThat(cluster.get("settings").text("data", "a")).isEqualTo("2");
  }

  @Test
  void aKeyThatAnEarlierReleaseSharesWithKubectlIsShownAndDeleted() throws IOException {
    cluster.update("kubectl-create", settings("'a':'1','b':'2'"));
    cluster.applyAs("groundwork", settings("'a':'1','b':'2'"));

    assertThat(plan(settings("'a':'1'")))
        .singleElement()
        .extracting(Difference::seen)
        .isEqualTo("kind: ConfigMap\ndata:\n  b: 2\n");
    install(settings("'a':'1'"));

    assertThat(cluster.get("settings").get("data")).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void defaultsAreNotNamedAndEndWithTheirParent() throws IOException {
    String probed = database("'replicas':1,'probe':{'port':80}");
    cluster.update("kubectl-create", probed);
    assertThat(notes(probed)).isEmpty();

    install(probed);
    install(database("'replicas':1"));

    assertThat(cluster.get("db").get("spec")).isEqualTo(Map.of("replicas", 1));
  }

  @Test
  void anObjectWithoutFieldsIsTakenOverOnce() throws IOException {
    cluster.update(
        "kubectl-client-side-apply",
        SHOP.replace("'name'", "'annotations':{'" + ObjectLines.LAST_APPLIED + "':'x'},'name'"));
    assertThat(plan(SHOP)).hasSize(1);
    install(SHOP);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubectl-edit", "kubectl-client-side-apply", "k9s", "helm"})
  void aPersonsChangeStopsTheRunUntilTheAdvisedCommandUndoesIt(String tool) throws IOException {
    install(settings("'a':'1'"));
    cluster.update(tool, settings("'a':'2'"));

    assertThat(plan(settings("'a':'1'")))
        .extracting(Difference::what)
        .containsExactly("ConfigMap default/settings", "changed outside Groundwork");
    assertThatIOException()
        .isThrownBy(() -> install(settings("'a':'1'")))
        .withMessageContaining("ConfigMap default/settings .data.a by " + tool)
        .satisfies(e ->
            cluster.applyAs(
                "groundwork",
                Files.readString(Path.of(e.getMessage().replaceFirst(".* -f ", "")))));
    assertThat(plan(settings("'a':'1'"))).isEmpty();
  }

  @Test
  void aPersonsChangeThatTheFileAdoptsIsNoConflictLater() throws IOException {
    install(database("'replicas':2"));
    cluster.update("kubectl", database("'replicas':1"));
    install(database("'replicas':1"));
    install(database("'replicas':3"));
    assertThat(cluster.get("db").text("spec", "replicas")).isEqualTo("3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {"'rules':[];'rules':['get']", "'caBundle':'Cg==';'caBundle':'real'"})
  void aControllerFillsAPlaceholderWithoutAWarning(String placeholder, String filled)
      throws IOException {
    String role = object("rbac.authorization.k8s.io/v1 ClusterRole", "view", "'a':1,%s");
    install(role.formatted(placeholder));
    cluster.update("injector", role.formatted(filled));

    assertThat(plan(role.formatted(placeholder))).isEmpty();
    assertThat(notes(role.formatted(placeholder))).isEmpty();
    install(role.formatted(placeholder).replace("'a':1", "'a':2"));
    assertThat(JsonValues.write(cluster.get("view").json())).contains(filled.replace('\'', '"'));
  }

  @Test
  void anAutoscalerKeepsTheReplicasOfAUserButNotOfGroundwork() throws IOException {
    install(database("'replicas':2"));
    cluster.update("kube-controller-manager", database("'replicas':1"));

    assertThat(plan(database("'replicas':2"))).isEmpty();
    expectOneNote(
        database("'replicas':2"),
        Kind.CONTROLLED_FIELD,
        ".spec.replicas",
        "kube-controller-manager");
    isUsers = false;
    assertThatIOException()
        .isThrownBy(() -> install(database("'replicas':2")))
        .withMessageStartingWith("changed outside Groundwork");
  }

  @Test
  void aFieldIsFoundInAnItemThatLeavesOutADefaultKey() {
    KubernetesObject service =
        FakeKubectl.objects("{'ports':[{'port':53},{'port':80,'nodePort':1}]}").get(0);
    FieldPath field =
        new FieldPath(List.of("f:ports", "k:{\"port\":80,\"protocol\":\"TCP\"}", "f:nodePort"));
    assertThat(field).hasToString(".ports[port=80,protocol=TCP].nodePort");
    field.removeFrom(service);
    assertThat(JsonValues.write(service.json()))
        .isEqualTo("{\"ports\":[{\"port\":53},{\"port\":80}]}");
  }

  @Test
  void aKeyOfStringDataIsDeletedAndNoValueIsShown() throws IOException {
    String two = object("v1 Secret", "key", "'stringData':{'a':'hunter2','b':'hunter3'}");
    String one = object("v1 Secret", "key", "'stringData':{'a':'hunter4'}");
    assertThat(plan(two).toString()).contains("b: ********").doesNotContain("hunter", "aHVudGVy");
    cluster.applyAs("groundwork", two);
    assertThat(plan(two)).isEmpty();

    assertThat(plan(one).toString())
        .contains("a: ******** (another)")
        .doesNotContain("hunter", "aHVudGVy");
    install(one);

    assertThat(cluster.get("key").get("data")).isEqualTo(Map.of("a", "aHVudGVyNA=="));
  }

  @Test
  void theCopyOfASecretInKubectlsAnnotationIsNotShown() throws IOException {
    String exported =
        object("v1 Secret", "key", "'data':{}")
            .replace(
                "'name'", "'annotations':{'" + ObjectLines.LAST_APPLIED + "':'hunter2'},'name'");
    assertThat(plan(exported).toString()).contains("Secret default/key").doesNotContain("hunter2");
  }

  @Test
  void aRejectionQuotesNoValueOfASecret() throws IOException {
    cluster.admission = object -> ".stringData.pin: expected string, got {Value:123456}";
    assertThat(plan(object("v1 Secret", "key", "'stringData':{'pin':123456}")).toString())
        .contains("expected string")
        .doesNotContain("123456");
  }

  @Test
  void theTwelfthObjectIsRejectedByNameAlsoInANewNamespace() throws IOException {
    String text =
        IntStream.range(0, 11)
                .mapToObj(i -> object("v1 ConfigMap", "shop/c" + i, "'data':{}"))
                .collect(Collectors.joining())
            + object("v1 Service", "shop/web", "'spec':{}")
            + SHOP;
    cluster.admission = object -> object.name().equals("web") ? "spec.ports: Required value" : null;

    expectOneNote(text, Kind.REJECTED, "Service shop/web", "spec.ports: Required value");
    assertThat(plan(text)).filteredOn(each -> each.seen().isEmpty()).hasSize(12);
    assertThatIOException()
        .isThrownBy(() -> install(text))
        .withMessageContainingAll("Service shop/web", "Required value");
    assertThat(cluster.names()).doesNotContain("c0");

    cluster.admission = object -> null;
    install(text);
  }

  @Test
  void aNodePortIsCheckedAgainstTheRangeOfTheApiServer() throws IOException {
    String service = object("v1 Service", "web", "'spec':{'ports':[{'nodePort':8080}]}");
    expectOneNote(service, Kind.REJECTED, "nodePort 8080", "30000-32767");

    Path manifests = Files.createDirectories(root.resolve("etc/kubernetes/manifests"));
    Files.writeString(
        manifests.resolve("kube-apiserver.yaml"), "- --service-node-port-range=8000-9000\n");
    install(service);
  }

  @Test
  void anImmutableJobStopsEverythingUntilItIsDeleted() throws IOException {
    install(settings("'a':'1'") + job("'template':'v1'"));
    String update = settings("'a':'2'") + job("'template':'v2'");

    assertThatIOException()
        .isThrownBy(() -> install(update))
        .withMessageStartingWith("nothing was applied: Job default/once")
        .withMessageContainingAll(
            "spec.template: field is immutable", "delete job.batch once --namespace=default");
    assertThat(cluster.get("settings").text("data", "a")).isEqualTo("1");

    cluster.delete("once");
    install(update);
  }

  @Test
  void aDeletedJobIsCreatedAgainUnlessItMayHaveExpired() throws IOException {
    install(job("'template':'v1'"));
    cluster.delete("once");
    assertThat(plan(job("'template':'v1'"))).hasSize(1);

    install(job("'ttlSecondsAfterFinished':0"));
    cluster.delete("once");
    assertThat(plan(job("'ttlSecondsAfterFinished':0"))).isEmpty();
  }

  @Test
  void aTakeOverAloneDoesNotRunAnExpiredJobAgain() throws IOException {
    String text = settings("'a':'1'") + job("'ttlSecondsAfterFinished':0");
    install(text);
    cluster.delete("once");
    cluster.delete("settings");
    assertThat(plan(text)).hasSize(2);

    cluster.update("kubectl-create", settings("'a':'1'"));
    assertThat(plan(text)).extracting(Difference::wanted).containsExactly("taken over, unchanged");
    install(text);
    assertThat(cluster.names()).doesNotContain("once");
  }

  @Test
  void anObjectMayPrecedeTheDefinitionOfItsKind() throws IOException {
    String cart = object("example.com/v1 Cart", "first", "'spec':{}");
    String definition =
        object(
            "apiextensions.k8s.io/v1 CustomResourceDefinition",
            "carts.example.com",
            "'spec':{'group':'example.com','names':{'kind':'Cart'}}");
    expectOneNote(cart, Kind.REJECTED_FOR_NOW, "no matches for kind");
    assertThatIOException()
        .isThrownBy(() -> install(cart))
        .withMessageContaining("no matches for kind");

    assertThat(notes(cart + definition)).isEmpty();
    install(cart + definition);
  }

  @Test
  void aWebhookThatStartsIsAwaited() throws IOException {
    AtomicInteger calls = new AtomicInteger();
    cluster.admission =
        object ->
            object.name().equals("settings") && calls.incrementAndGet() < 4
                ? "failed calling webhook"
                : null;
    install(settings("'a':'1'"));
    assertThat(cluster.names()).contains("settings");
  }

  @Test
  void aDeadWebhookOfAnotherManifestIsNamedAfterFiveTries() {
    AtomicInteger calls = new AtomicInteger();
    cluster.admission =
        object ->
            object.name().equals("settings") && calls.incrementAndGet() > 0
                ? "failed calling webhook"
                : null;

    assertThatIOException()
        .isThrownBy(() -> install(settings("'a':'1'")))
        .withMessageContaining("failed calling webhook");
    assertThat(calls).as("with that of the plan").hasValue(1 + 5);
  }

  @Test
  void aUsersStatefulSetShrinksAndNeedsConsentOnlyToDeleteClaims() throws IOException {
    String spec =
        "'volumeClaimTemplates':['data'],'persistentVolumeClaimRetentionPolicy':{'whenScaled':'%s'},'replicas':%d";
    install(database(spec.formatted("Retain", 3)));
    install(database(spec.formatted("Retain", 2)));
    String deleting = database(spec.formatted("Delete", 1));

    accept = List.of("default/db=2");
    expectOneNote(deleting, Kind.LOSES_DATA, "accept: [default/db=1]");
    assertThatIOException()
        .isThrownBy(() -> install(deleting))
        .withMessageContaining("accept: [default/db=1]");
    accept = List.of("default/db=1");
    install(deleting);
  }

  /** By default there is a broker for each host, so a host that is deleted would end one. */
  @Test
  void groundworksOwnStatefulSetDoesNotShrink() throws IOException {
    isUsers = false;
    install(database("'replicas':3"));
    assertThatIOException()
        .isThrownBy(() -> install(database("'replicas':2")))
        .withMessageStartingWith("StatefulSet default/db has 3 pods, but the inventory asks for 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "pre-delete;false",
        "post-upgrade, post-rollback;false",
        "test-success;false",
        "pre-upgrade;true",
        "pre-install,pre-delete;true"
      })
  void hooksForDeletionsRollbacksAndTestsAreNotApplied(String hook, boolean isApplied)
      throws IOException {
    String text = job("").replace("'name'", "'annotations':{'helm.sh/hook':'" + hook + "'},'name'");
    install(text);
    assertThat(cluster.names().contains("once")).isEqualTo(isApplied);
    assertThat(notes(text)).hasSize(isApplied ? 0 : 1);
  }

  @Test
  void anObjectThatHasLeftIsNamedUntilItIsDeleted() throws IOException {
    install(settings("'a':'1'") + job(""));
    install(settings("'a':'2'"));
    expectOneNote(settings("'a':'2'"), Kind.LEFT, "delete job.batch once --namespace=default");

    cluster.delete("once");
    assertThat(notes(settings("'a':'2'"))).isEmpty();
  }

  @Test
  void anObjectThatOnlyGetsItsNamespaceHasNotLeft() throws IOException {
    install(settings("'a':'1'"));
    assertThat(notes(object("v1 ConfigMap", "default/settings", "'data':{'a':'1'}"))).isEmpty();
  }

  @Test
  void theFileOfAnEarlierReleaseShowsWhatHasLeft() throws IOException {
    cluster.applyAs("groundwork", job(""));
    Files.writeString(Files.createDirectory(root.resolve("web")).resolve("0123.yaml"), job(""));
    expectOneNote(settings(""), Kind.LEFT, "Job default/once");
  }

  @Test
  void theListOfFormat1IsReadAndALaterOneIsNamed() throws IOException {
    String list;
    try (InputStream in = getClass().getResourceAsStream("/manifest-objects-1/configmap.json")) {
      list = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    cluster.applyAs("groundwork", list + job(""));
    expectOneNote(settings(""), Kind.LEFT, "Job default/once");

    cluster.applyAs("groundwork", list.replace("\"1\"", "\"2\""));
    assertThatIOException()
        .isThrownBy(() -> plan(settings("")))
        .withMessageContaining("later release");
  }
}
