package io.groundwork.controller.component.kafkaconnect.plugins;

import static io.groundwork.controller.component.kafkaconnect.TwoWorkers.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.download.DownloadListener;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.archive.InventoryArchives;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.KafkaConnectComponent;
import io.groundwork.controller.component.kafkaconnect.TwoWorkers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.report.Event.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The listings have the form that Kafka 3.9 and 4.3 print. */
class PluginsLoadTest {
  private static final String SHOP = "com.example.ShopSourceConnector";
  private static final String DIRECTORY = "/opt/kafka-connect-plugins/shop-abababababab/shop";
  private static final String ERROR =
      "[2026-01-01 00:00:00,000] ERROR %s (org.apache.kafka.connect.runtime.isolation.PluginScanner)\n";

  private final TwoWorkers cluster = new TwoWorkers().start();

  PluginsLoadTest() {
    cluster.hosts.set(SETTINGS + "/plugins/shop/archive", "/dist/shop.zip");
  }

  private static String row(String className, boolean isLoadable, boolean hasManifest) {
    return String.join(
            "\t",
            className,
            "N/A",
            "N/A",
            "undefined",
            "source",
            "" + isLoadable,
            "" + hasManifest,
            DIRECTORY)
        + "\n";
  }

  private List<Gate> gates() {
    return cluster.hosts.gates(Worker.NAME).stream().filter(PluginsLoad.class::isInstance).toList();
  }

  private Verdict scan(String listing) {
    cluster.scan =
        new HostAnswer.Plugins(
            listing, List.of("org.apache.kafka.connect.json.JsonConverter"), null);
    return gates().get(0).check(cluster);
  }

  private void runs(State state, Map<String, String> settings, String... loaded) {
    Instance connector = new Instance(state, TwoWorkers.C1, null);
    cluster.connectors.put(
        "unlisted", new ConnectorState("source", settings, connector, List.of()));
    cluster.loaded.put("c1", List.of(loaded));
  }

  @Test
  void onlyASetThatIsNewToAWorkerIsScannedAndBeforeAnyGetsNewFiles() {
    assertThat(gates()).hasSize(1);
    assertThat(cluster.hosts.phases(Worker.NAME))
        .extracting(Phase::title)
        .containsSubsequence("Unpack", "Plug-ins", "Configure", "Start");

    cluster.start().hosts.set(SETTINGS + "/heap", "2g");
    assertThat(gates()).isEmpty();
    cluster
        .hosts
        .set(SETTINGS + "/version", "4.3.1")
        .set(SETTINGS + "/archive", "/dist/kafka_2.13-4.3.1.tgz")
        .set(SETTINGS + "/sha256", "c".repeat(64));
    assertThat(gates()).hasSize(1);
  }

  @Test
  void classesAreFoundByTheirAliases() {
    runs(State.RUNNING, Map.of("connector.class", "ShopSource", "value.converter", "Json"), SHOP);

    assertThat(scan(row(SHOP, true, true)))
        .isEqualTo(new Verdict.Pass("shop with Kafka 4.4.0 on Java 17"));
  }

  @Test
  void aConnectorThatIsNotListedMustNotLoseItsTransformation() {
    runs(
        State.PAUSED,
        Map.of(
            "connector.class",
            SHOP,
            "transforms",
            "a",
            "transforms.a.type",
            "x.Mask$Value",
            "transforms.a.target.type",
            "string"),
        SHOP,
        "x.Mask$Value");

    assertThat(scan(row(SHOP, true, true)).why())
        .startsWith("connector unlisted would lose the class x.Mask$Value (transforms.a.type)")
        .doesNotContain("string");
    assertThat(review()).hasSize(1);
  }

  @Test
  void afterAStopAnUnlistedConnectorStillKeepsItsPlugin() {
    cluster.hosts.set(SETTINGS + "/plugins/old/archive", "/dist/old.zip");
    cluster.start().hosts.remove(SETTINGS + "/plugins/old");
    runs(State.RUNNING, Map.of("connector.class", "x.Old"));
    List.of("c1", "c2").forEach(host -> cluster.hosts.facts(host).withoutListeners());

    assertThat(scan(row(SHOP, true, true)).why())
        .startsWith("connector unlisted would lose the class x.Old");
  }

  @Test
  void aStoppedConnectorAndAClassThatIsMissingAlreadyAreNoLoss() {
    runs(State.STOPPED, Map.of("connector.class", "x.Old"), "x.Old");
    assertThat(scan(row(SHOP, true, true))).isInstanceOf(Verdict.Pass.class);
    runs(State.FAILED, Map.of("connector.class", "x.Old"));
    assertThat(scan(row(SHOP, true, true))).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void anUnknownClassIsNamedWithTheNearestOne() {
    cluster.hosts.set(SETTINGS + "/connectors/shop/class", "com.example.ShoppSourceConnector");

    assertThat(scan(row(SHOP, true, true)).why())
        .contains(
            "connector shop: connector.class names the unknown class",
            "Did you mean " + SHOP + "?");
  }

  @Test
  void aClassThatIsListedAsLoadableButCannotTellItsVersionIsBroken() {
    String listing =
        ERROR.formatted("Failed to get plugin version for class " + SHOP)
            + "java.lang.NoClassDefFoundError: org/apache/kafka/common/utils/AppInfoParser\n"
            + "Caused by: java.lang.ClassNotFoundException: org.apache.kafka.common.utils.AppInfoParser\n"
            + row(SHOP, true, true);

    assertThat(scan(listing).why())
        .startsWith(
            "plug-in shop does not load with Kafka 4.4.0 on Java 17: java.lang.ClassNotFoundException")
        .contains("Set kafka-connect.plugins.shop.archive");
  }

  @Test
  void aPluginForANewerJavaIsNamedWithThatJava() {
    String listing =
        ERROR.formatted("Failed to discover SourceConnector in " + DIRECTORY)
            + "java.lang.UnsupportedClassVersionError: com/example/Base has been compiled by a more recent version of the"
            + " Java Runtime (class file version 65.0), this version of the Java Runtime only recognizes class file versions up to 61.0\n"
            + row(SHOP, false, true);

    assertThat(scan(listing).why()).startsWith("plug-in shop needs Java 21: the host has Java 17");
  }

  @Test
  void anArchiveThatSaysWhichJavaItNeedsIsRefusedBeforeItIsSent() {
    Map<String, ArchiveFile> archives = cluster.hosts.archives();
    archives.put(
        "/dist/shop.zip",
        new ArchiveFile(
            "shop.zip", "sha256", "ab", 1, 1, "", Map.of(ArchiveInfo.NEEDED_JAVA, "21")));
    Findings findings = new Findings();
    PlanContext hosts = cluster.hosts.planContext();

    new KafkaConnectComponent()
        .preflight(new PlanContext(hosts.inventory(), hosts.facts(), archives), findings);

    assertThat(FindingText.problems(FindingText.errors(findings.all())))
        .contains("E c1 connect-plugins: plug-in shop needs Java 21");
  }

  @Test
  void aDamagedArchiveIsBadInputThatNamesItsSetting(@TempDir Path folder) throws IOException {
    byte[] cut = {'P', 'K', 3, 4, 20, 0};
    Path file = Files.write(folder.resolve("shop.zip"), cut);
    cluster.hosts.set(
        SETTINGS + "/plugins/shop",
        "{archive: " + file + ", sha256: '" + HexDigest.sha256(cut) + "'}");
    List<ArchiveSpec> specs =
        PluginSet.archives(cluster.hosts.inventory(), cluster.hosts.host("c1"));

    assertThatThrownBy(() ->
            new InventoryArchives(folder, folder, DownloadListener.SILENT, null).resolve(specs))
        .isInstanceOfSatisfying(
            InventoryArchives.UnusableArchivesException.class,
            e ->
                assertThat(e.all().toString())
                    .contains(
                        "not a complete tar.gz, zip or jar",
                        "components.kafka-connect.plugins.shop.archive"));
  }

  @Test
  void aLibraryAloneIsRefused() {
    assertThat(scan("Total plugins:      \t0\n").why())
        .startsWith("plug-in shop has no class that Connect can use");
  }

  @Test
  void aClassWithoutAManifestIsMissingIfWorkersOnlyReadManifests() {
    cluster.hosts.set(SETTINGS + "/connectors/shop/class", SHOP);
    assertThat(scan(row(SHOP, true, false))).isInstanceOf(Verdict.Pass.class);

    cluster.hosts.set(SETTINGS + "/properties", "{plugin.discovery: service_load}");
    assertThat(scan(row(SHOP, true, false)).why()).contains("it has no manifest");
  }

  @Test
  void discoveryByManifestsIsANewSetForWorkersThatRunWithoutIt() {
    cluster.start().hosts.set(SETTINGS + "/properties", "{plugin.discovery: service_load}");

    assertThat(gates()).hasSize(1);
  }

  @Test
  void workersThatStartedAlikeButLoadedOtherClassesAreAnError() {
    cluster.loaded.put("c1", List.of(SHOP));
    Findings findings = new Findings();

    new LoadedPlugins(cluster.workers()).compare(cluster, findings);

    assertThat(FindingText.errors(findings.all()))
        .extracting(Finding::seen)
        .containsExactly("c1 and c2 have different plug-ins: only c1 has " + SHOP + " 1.0");
  }

  private List<Finding> review() {
    Findings findings = new Findings();
    new PluginChecks(cluster.hosts.planContext(), cluster.workers(), Map.of())
        .review(cluster, findings);
    return FindingText.errors(findings.all());
  }
}
