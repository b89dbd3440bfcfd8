package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.security.ClusterKeys.Reason;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of one host is locked out while the other members keep running. */
class SingleKeyLockOutTest {
  private static final String BROKER = "kafka";
  private static final String CONTROLLER = "kafka-controller";
  private static final String KEY = "host.pem";
  private static final String PROPERTIES = "/components/kafka/properties";
  private static final String OWN_BUILDER = "{principal.builder.class: com.example.Names}";

  /** The services whose unit or properties a run has changed, as HOST SERVICE. */
  private final List<String> restarted = new ArrayList<>();

  private EncryptedCluster cluster;
  private RecordingRun run;
  private TlsParty stolen;

  @BeforeEach
  void install(@TempDir Path folder) {
    cluster = EncryptedCluster.kafka4(folder);
    stolen = cluster.running("node2", BROKER, KEY);
    run =
        new RecordingRun(
            cluster.hosts(),
            (_, query) -> {
              throw new AssertionError(query);
            });
    run.onApply = this::apply;
  }

  private void apply(PlanContext planned, List<Phase> phases) {
    if (phases.stream().allMatch(phase -> phase.component().equals(SecuritySettings.NAME))) {
      phases.forEach(phase -> phase.resourcesByHost().forEach(cluster::writeLists));
      return;
    }
    Map<String, String> before = units(cluster.hosts().planContext());
    units(planned)
        .forEach((service, unit) -> {
          if (!unit.equals(before.get(service))) {
            restarted.add(service);
          }
        });
    planned.facts().keySet().forEach(host -> cluster.start(planned, host));
  }

  private static Map<String, String> units(PlanContext planned) {
    Map<String, String> units = new TreeMap<>();
    for (String host : planned.facts().keySet()) {
      for (String service : List.of(BROKER, CONTROLLER)) {
        Map<String, String> files = EncryptedCluster.files(planned, service, host);
        files.keySet().removeIf(path -> !path.matches(".*\\.(service|properties)"));
        units.put(host + " " + service, files.toString());
      }
    }
    return units;
  }

  /** Does what a rebuild does with keys. */
  private void rebuild(String name) {
    Host host = cluster.hosts().host(name);
    PlanContext planned = HostKeyRetirement.withNewKey(cluster.hosts().planContext(), host);
    HostKeyRetirement keys = HostKeyRetirement.ofRebuilt(run, planned, host);
    cluster.write(ClusterKeys.of(planned).record());
    keys.lockOutEarly();
    cluster.start(planned, name);
    keys.lockOut();
  }

  private void assertRefusedEverywhere(TlsParty key) throws IOException {
    for (String host : cluster.hosts().hosts()) {
      for (String service : List.of(BROKER, CONTROLLER)) {
        assertThat(cluster.refuses(host, service, key)).as(host + " " + service).isTrue();
        assertThat(cluster.refuses(host, service, cluster.running("node2", service, KEY)))
            .isFalse();
      }
    }
    assertThat(cluster.keys().areRetiredKeysRefused()).isTrue();
  }

  @Test
  void aReinstalledHostJoinsWithANewKeyAndNoMemberRestarts() throws IOException {
    TlsParty other = cluster.running("node1", CONTROLLER, KEY);
    Map<String, String> before = units(cluster.hosts().planContext());
    cluster.reinstall("node2");

    rebuild("node2");

    assertRefusedEverywhere(stolen);
    TlsParty rebuilt = cluster.running("node2", CONTROLLER, KEY);
    assertThat(rebuilt.reaches(other) && other.reaches(rebuilt)).isTrue();
    assertThat(restarted).isEmpty();
    before.keySet().removeIf(service -> service.startsWith("node2"));
    assertThat(units(cluster.hosts().planContext())).containsAllEntriesOf(before);
    assertThat(run.events.toString()).contains("without a restart").doesNotContain("WARNING");
  }

  @Test
  void aSecondRebuildLocksTheSecondKeyOutToo() throws IOException {
    cluster.reinstall("node2");
    rebuild("node2");
    TlsParty second = cluster.running("node2", BROKER, KEY);
    cluster.reinstall("node2");

    rebuild("node2");

    assertRefusedEverywhere(stolen);
    assertRefusedEverywhere(second);
  }

  @Test
  void aMachineThatKeptItsSystemRestartsAloneBeforeItsKeyIsRefused() throws IOException {
    rebuild("node2");

    assertThat(restarted).containsExactly("node2 kafka", "node2 kafka-controller");
    assertRefusedEverywhere(stolen);
  }

  @Test
  void aKeyThatAMemberStillUsesIsNotRefused() throws IOException {
    cluster.write(cluster.keys().removalRecord("node2"));
    run.hasDrift = true;

    new KeyRetirement(run).lockOut(cluster.hosts().planContext());

    assertThat(cluster.refuses("node1", BROKER, stolen)).isFalse();
    assertThat(run.events).singleElement().asString().contains("WARNING", "still valid");
  }

  @Test
  void aClusterOfAnEarlierReleaseRestartsOneLastTime() throws IOException {
    cluster.withoutLists();
    assertThat(cluster.keys().due()).isNull();
    assertThat(units(cluster.hosts().planContext()).toString()).doesNotContain("refused");
    cluster.reinstall("node2");

    rebuild("node2");

    assertThat(restarted)
        .containsExactly(
            "node1 kafka", "node1 kafka-controller", "node3 kafka", "node3 kafka-controller");
    assertThat(run.events.toString()).contains("one rolling restart", "node1, node3");
    assertRefusedEverywhere(stolen);
    restarted.clear();
    cluster.reinstall("node3");
    rebuild("node3");
    assertThat(restarted).isEmpty();
  }

  @Test
  void aMemberThatWasAwayGetsTheListFromTheNextInstall() throws IOException {
    cluster.reinstall("node2");
    run.hosts = Set.of("node1", "node2");
    rebuild("node2");
    assertThat(cluster.refuses("node1", BROKER, stolen)).isTrue();
    assertThat(run.events.toString()).contains("WARNING", "refused keys to node3");
    Findings status = new Findings();
    cluster.keys().check(status);
    assertThat(status.all()).singleElement().asString().contains("node3", "still valid");

    run.hosts = Set.copyOf(cluster.hosts().hosts());
    KeyRetirement install = new KeyRetirement(run);
    PlanContext target = install.target(cluster.hosts().planContext());
    assertThat(install.expect(target, List.of(), 1)).hasSize(1);
    run.runAll(install, Timing.FOLLOW_UP);

    assertRefusedEverywhere(stolen);
    assertThat(restarted).isEmpty();
  }

  @Test
  void aRefusedKeyStaysRefusedIfTheRecordIsLost() throws IOException {
    cluster.reinstall("node2");
    rebuild("node2");
    cluster.write(File.ofRecord(RetiredKeys.PATH, "format=2\n"));
    cluster.reinstall("node2");

    cluster.restart();

    assertRefusedEverywhere(stolen);
  }

  @Test
  void aKeyIsNotRefusedWhileItsHostMayStillUseIt() throws IOException {
    cluster.write(cluster.keys().removalRecord("node2"));
    cluster.hosts().unreachable("node2");

    new KeyRetirement(run).lockOut(cluster.hosts().planContext());

    assertThat(cluster.refuses("node1", BROKER, stolen)).isFalse();
    assertThat(run.events).singleElement().asString().contains("WARNING", "node2");
  }

  @Test
  void aHostThatReturnsWithARefusedKeyGetsThePresentOne() throws IOException {
    String line = new StartedKeys(cluster.keys().stage(), 1, 1, true).line();
    cluster.reinstall("node2");
    rebuild("node2");
    cluster.hosts().facts("node2").file(StartedKeys.request(BROKER), line);

    assertThat(cluster.keys().due()).isNull();
    cluster.restart();
    assertRefusedEverywhere(stolen);
  }

  @Test
  void aRestartOfOneHostDoesNotWaitForAMemberThatIsAway() throws IOException {
    cluster.hosts().unreachable("node3");
    rebuild("node2");

    assertThat(cluster.refuses("node1", BROKER, stolen)).isTrue();
    assertThat(run.events.toString()).contains("WARNING", "refused keys to node3");
  }

  @Test
  void noListHasAKeyBeforeItsHostHasRestarted() {
    cluster.withoutLists().retireKeyOf("node2");

    assertThat(
            EncryptedCluster.files(cluster.keys().nextStage(), BROKER, "node1")
                .get(RefusedKeys.path(BROKER)))
        .startsWith("#")
        .doesNotContain("node2");
  }

  @Test
  void aServiceWhoseListIsGoneStartsWithTheCompleteOne() throws IOException {
    cluster.reinstall("node2");
    rebuild("node2");
    for (String host : cluster.hosts().hosts()) {
      cluster.hosts().facts(host).wipe(RefusedKeys.path(BROKER)).wipe(RefusedKeys.path(CONTROLLER));
    }

    cluster.restart();

    assertRefusedEverywhere(stolen);
  }

  @Test
  void aPropertyThatDisplacesTheListIsRefusedUntilAllKeysAreRenewed() {
    cluster.reinstall("node2");
    rebuild("node2");
    cluster.hosts().set(PROPERTIES, OWN_BUILDER);
    Findings before = new Findings();
    cluster.keys().requireLists(before);
    assertThat(before.all()).singleElement().asString().contains("ERROR", "security.renewal");

    cluster.hosts().set(PROPERTIES, "{}").set("/components/security/renewal", "2");
    assertThat(cluster.retire()).isEqualTo(2);
    cluster.hosts().set(PROPERTIES, OWN_BUILDER);

    Findings after = new Findings();
    cluster.keys().requireLists(after);
    assertThat(after.all()).isEmpty();
  }

  @Test
  void withAnotherPrincipalBuilderAllKeysAreReplaced() {
    cluster.hosts().set(PROPERTIES, OWN_BUILDER);
    cluster.restart().retireKeyOf("node2");

    assertThat(units(cluster.hosts().planContext()).toString()).doesNotContain("refused");
    assertThat(cluster.keys().due()).isEqualTo(Reason.HOST_LEFT);
    assertThat(cluster.retire()).isEqualTo(2);
    TlsParty member = cluster.running("node1", BROKER, KEY);
    assertThat(stolen.trusting(member.trusted()).reaches(member)).isFalse();
  }

  @Test
  void everyListenerThatAcceptsTheKeysOfHostsReadsTheList() {
    cluster
        .hosts()
        .set("/components/kafka/listeners", "{office: {port: 9097, login: certificate}}");
    for (String service : List.of(BROKER, CONTROLLER)) {
      List<String> lines =
          units(cluster.hosts().planContext()).get("node1 " + service).lines().toList();
      assertThat(lines.stream().filter(line -> line.endsWith(".ssl.client.auth=required")))
          .hasSize(service.equals(BROKER) ? 3 : 1)
          .allSatisfy(line ->
              assertThat(lines)
                  .contains(
                      line.replace(
                          "ssl.client.auth=required",
                          "principal.builder.class=io.groundwork.login.MemberPrincipalBuilder")));
    }
  }
}
