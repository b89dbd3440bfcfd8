package io.groundwork.controller.component.security;

import static io.groundwork.controller.component.security.RenewedCluster.CONNECT;
import static io.groundwork.controller.component.security.RenewedCluster.SECURITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What was locked out stays out, whatever the next inventory says. */
class RetiredCredentialsTest {

  private static final String ANN = SECURITY + "/users/ann";
  private static final String APP = SECURITY + "/users/app";
  private static final String SHOP = CONNECT + "/connectors/shop";
  private static final String REST_AUTHORITY = "c1/etc/kafka-connect/rest-authority.pem";
  private static final String MIRROR = "connect-mirror-prod-groups connect-mirror-prod-messages";
  private static final String SERVICES = MIRROR + " connect-shop kafka-connect";

  private final Path folder;
  private final RenewedCluster cluster;

  RetiredCredentialsTest(@TempDir Path folder) {
    this.folder = folder;
    this.cluster = new RenewedCluster(folder);
  }

  private List<String> install(String path, String value) {
    cluster.hosts.set(path, value);
    return cluster.install();
  }

  private String changedSince(Map<String, String> before) {
    return String.join(
        " ",
        cluster.kafka.keySet().stream()
            .filter(name -> !cluster.kafka.get(name).equals(before.get(name)))
            .toList());
  }

  private boolean accepts(TlsParty client) {
    return client.reaches(cluster.members.reloaded("node1", "kafka"));
  }

  @ParameterizedTest
  @CsvSource({
    ANN + ", ann",
    SHOP + ", connect-shop",
    CONNECT + "/mirrors/prod, " + MIRROR,
    SECURITY + ", " + SERVICES
  })
  void aHigherRenewalChangesItsPasswordsAndALowerOneNone(String block, String renewed) {
    assertThat(cluster.install()).isEmpty();
    Map<String, String> first = Map.copyOf(cluster.kafka);

    assertThat(install(block + "/renewal", "3")).isEmpty();
    assertThat(changedSince(first)).isEqualTo(renewed);
    Map<String, String> second = Map.copyOf(cluster.kafka);
    Map<String, String> files = Map.copyOf(cluster.files);
    assertThat(cluster.install()).isEmpty();
    assertThat(cluster.recorded).isEmpty();

    assertThat(install(block + "/renewal", "1"))
        .isNotEmpty()
        .allMatch(warning -> warning.contains("is 1, but 3 was installed"));
    assertThat(cluster.kafka).isEqualTo(second);
    files.forEach((path, content) -> {
      if (path.startsWith("c")) {
        assertThat(cluster.files.get(path)).as(path).isEqualTo(content);
      }
    });
    assertThat(cluster.clientSettings("ann")).contains(second.get("ann"));
  }

  @Test
  void oneEditRenewsAllThatALostWorkerHeld() {
    cluster.install();
    Map<String, String> stolen = Map.copyOf(cluster.kafka);
    String authority = cluster.files.get(REST_AUTHORITY);
    cluster.hosts.unreachable("c2");

    install(SECURITY + "/renewal", "2");

    assertThat(changedSince(stolen)).isEqualTo(SERVICES);
    assertThat(cluster.files.get(REST_AUTHORITY)).isNotEqualTo(authority);
    String worker =
        cluster.files.entrySet().stream()
            .filter(each -> each.getKey().startsWith("c1/"))
            .map(Map.Entry::getValue)
            .toList()
            .toString();
    for (String account : SERVICES.split(" ", -1)) {
      assertThat(worker).contains(cluster.kafka.get(account)).doesNotContain(stolen.get(account));
    }
  }

  @Test
  void anUnlistedConnectorIsNamedAndRenewedOnceItIsListedAgain() {
    cluster.install();
    String stolen = cluster.kafka.get("connect-shop");
    cluster.spared.add("connect-shop");
    cluster.hosts.remove(SHOP);

    assertThat(install(SECURITY + "/renewal", "2"))
        .singleElement()
        .asString()
        .contains("does not change the passwords of connect-shop");

    install(SHOP, "{class: Shop}");
    assertThat(cluster.kafka.get("connect-shop")).isNotEqualTo(stolen);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWorkerThatLeavesOrIsRebuiltNamesTheStepThatLocksItOut(boolean leaves) {
    install(SECURITY + "/renewal", "2");
    RecordingRun run = new RecordingRun(cluster.hosts, cluster);
    PlanContext all = cluster.hosts.planContext();
    Host worker = cluster.hosts.host("c2");

    var _ =
        leaves
            ? HostKeyRetirement.ofRemoved(run, all, cluster.hosts.planContextWithout("c2"), worker)
            : HostKeyRetirement.ofRebuilt(run, all, worker);

    assertThat(run.events)
        .singleElement()
        .asString()
        .contains("stay valid", "security.renewal to 3");
  }

  @Test
  void theHighestNumberOutlastsItsHost() {
    cluster.install();
    install("/hosts/c2/security", "{renewal: 2}");
    Map<String, String> passwords = Map.copyOf(cluster.kafka);
    String authority = cluster.files.get(REST_AUTHORITY);

    cluster.hosts.remove("/hosts/c2");

    assertThat(cluster.install()).singleElement().asString().contains("renewal to 2");
    assertThat(cluster.kafka).isEqualTo(passwords);
    assertThat(cluster.files.get(REST_AUTHORITY)).isEqualTo(authority);
  }

  @Test
  void aRenewalBelowThatOfAnotherHostSaysWhatItLeavesValid() {
    install("/hosts/c2/security", "{renewal: 5}");

    assertThat(install(SECURITY + "/renewal", "2"))
        .singleElement()
        .asString()
        .contains("set it to 6");
  }

  @ParameterizedTest
  @CsvSource({
    SECURITY + ", kafka",
    SECURITY + ", kafka-connect",
    SECURITY + ", not c2",
    SHOP + ", kafka",
    SHOP + ", kafka-connect",
    CONNECT + "/mirrors/prod, kafka"
  })
  void aRenewalOfOnlyKafkaOrOnlyItsClientsIsRefused(String block, String scope) {
    cluster.install();
    Map<String, String> passwords = Map.copyOf(cluster.kafka);
    Predicate<Planned> part =
        each -> scope.equals("not c2") ? !each.host().equals("c2") : each.component().equals(scope);
    assertThat(cluster.install(part)).isEmpty();

    cluster.hosts.set(block + "/renewal", "2");

    assertThat(cluster.install(part)).extracting(Finding::id).containsExactly("renewal-scope");
    assertThat(cluster.kafka).isEqualTo(passwords);
  }

  @ParameterizedTest
  @ValueSource(strings = {SECURITY, CONNECT + "/mirrors/prod"})
  void aMirrorsInstalledPasswordIsKnownWhileARenewalWaitsForItsInstall(String block) {
    String account = "connect-mirror-prod-messages";
    cluster.installReleased();
    for (String renewal : List.of("2", "3")) {
      cluster.hosts.set(block + "/renewal", renewal);

      assertThat(Credentials.of(cluster.hosts.planContext()).installedPassword(account))
          .isEqualTo(cluster.kafka.get(account));
      assertThat(cluster.install()).isEmpty();
    }
  }

  @Test
  void aRunThatLeavesTheBrokersOutRetiresNothing() {
    cluster.install();
    Map<String, String> passwords = Map.copyOf(cluster.kafka);
    cluster.hosts.remove(ANN).set(APP + "/renewal", "2");
    assertThat(cluster.install(each -> each.component().equals("kafka-connect")))
        .extracting(Finding::level)
        .containsExactly(Level.WARNING);

    cluster.hosts.set(APP + "/renewal", "1");

    assertThat(install(ANN, "{}")).isEmpty();
    assertThat(cluster.kafka).isEqualTo(passwords);
  }

  @ParameterizedTest
  @ValueSource(strings = {"deleted", "{login: certificate}", "{password: meanwhile}"})
  void aUserThatReturnsGetsAnotherPassword(String meanwhile) {
    cluster.install();
    String retired = cluster.kafka.get("ann");
    var _ =
        meanwhile.equals("deleted") ? cluster.hosts.remove(ANN) : cluster.hosts.set(ANN, meanwhile);
    cluster.install();

    assertThat(install(ANN, "{}")).singleElement().asString().endsWith("groundwork client ann");

    assertThat(cluster.kafka.get("ann")).isNotEqualTo(retired);
    assertThat(cluster.clientSettings("ann")).contains(cluster.kafka.get("ann"));
    assertThat(cluster.install()).isEmpty();
    assertThat(cluster.recorded).isEmpty();
  }

  @Test
  void aCertificateStaysOutAfterALowerRenewalAndAfterADeletion() {
    cluster.install();
    TlsParty first = cluster.members.client("app");
    install(APP + "/renewal", "2");
    TlsParty second = cluster.members.client("app");

    install(APP + "/renewal", "1");
    assertThat(List.of(accepts(first), accepts(second))).containsExactly(false, true);

    cluster.hosts.remove(APP);
    cluster.install();
    install(APP, "{login: certificate}");
    assertThat(List.of(accepts(first), accepts(second), accepts(cluster.members.client("app"))))
        .containsExactly(false, false, true);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aConnectorThatIsListedAgainKeepsItsPasswordOnlyIfKafkaHasKeptIt(boolean isKept) {
    cluster.install();
    Map<String, String> passwords = Map.copyOf(cluster.kafka);
    cluster.spared.addAll(isKept ? Set.of("connect-shop") : Set.of());
    cluster.hosts.remove(SHOP);
    cluster.install();

    install(SHOP, "{class: Shop}");

    assertThat(changedSince(passwords)).isEqualTo(isKept ? "" : "connect-shop");
  }

  @Test
  void anUnlistedConnectorKeepsItsPasswordThroughAnInstallAfterAStop() {
    cluster.install();
    Map<String, String> passwords = Map.copyOf(cluster.kafka);
    cluster.spared.add("connect-shop");
    cluster.hosts.remove(SHOP);
    cluster.isStopped = true;
    cluster.install();
    cluster.isStopped = false;

    install(SHOP, "{class: Shop}");

    assertThat(changedSince(passwords)).isEmpty();
  }

  @Test
  void aGivenPasswordIsRefusedOnceItWasReplaced() {
    install(ANN + "/password", "hunter22");
    install(ANN + "/password", "swordfish");

    cluster.hosts.set(ANN + "/password", "hunter22");

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .contains("install --reinstate ann")
        .doesNotContain("hunter22");
    assertThat(cluster.kafka).containsEntry("ann", "swordfish");
    assertThat(install(ANN + "/password", "swordfish")).isEmpty();
  }

  @Test
  void aGivenPasswordPassesIfTheRunThatWouldReplaceItWasKilledBefore() {
    install(ANN + "/password", "hunter22");
    install(ANN + "/password", "swordfish");
    cluster.kafka.put("ann", "hunter22");

    assertThat(install(ANN + "/password", "hunter22")).isEmpty();
  }

  @Test
  void withoutTheAuthoritysFolderNoGuessCanBeTriedAgainstTheRecord() throws IOException {
    assertThat(UserPasswords.create().fingerprint("ann", "hunter22"))
        .isNotEqualTo(UserPasswords.create().fingerprint("ann", "hunter22"));
  }

  private void move(String from, String to) throws IOException {
    for (String ending : List.of(".key", ".crt")) {
      Files.move(folder.resolve(from + ending), folder.resolve(to + ending));
    }
  }

  @Test
  void aReplacedAuthorityComesBackNeitherAsTheFormerNorAsThePresentOne() throws IOException {
    cluster.install();
    move("authority", "former");
    cluster.hosts.preflight("security");
    cluster.install();
    move("former", "backup");
    cluster.install();

    move("backup", "former");
    assertThat(cluster.refusals()).singleElement().asString().contains("Remove former.key");

    move("authority", "newer");
    move("former", "authority");
    assertThat(cluster.refusals()).singleElement().asString().contains("replaced by a newer one");
  }

  @Test
  void aReplacedKeyOfThePasswordsIsRefused() throws IOException {
    cluster.install();
    Path key = folder.resolve("passwords.key");
    Files.move(key, folder.resolve("backup"));
    Files.writeString(key, UserPasswords.create().key());
    cluster.install();

    Files.move(folder.resolve("backup"), key, StandardCopyOption.REPLACE_EXISTING);

    assertThat(cluster.refusals()).singleElement().asString().startsWith("passwords.key in");
  }

  @Test
  void encryptionThatIsSwitchedOnAgainReturnsToNoRetiredKey() {
    TlsParty stolen = cluster.members.reloaded("node2", "kafka");
    assertThat(accepts(stolen)).isTrue();
    cluster.hosts.remove("/hosts/c1").remove("/hosts/c2").remove(CONNECT);
    cluster.hosts.set(SECURITY + "/renewal", "2");
    cluster.members.retire();
    cluster.install();

    cluster
        .hosts
        .hosts()
        .forEach(host -> cluster.hosts.facts(host).wipe("/var/lib/groundwork/started"));
    cluster.hosts.set(SECURITY + "/renewal", "1");

    assertThat(accepts(stolen)).isFalse();
  }

  @Test
  void aClusterOfVersion120KeepsAllPasswordsUntilTheNextRenewal() throws IOException {
    cluster.hosts.set(SECURITY + "/renewal", "3").set(SHOP + "/renewal", "2");
    cluster.installReleased();
    UserPasswords released = AuthorityFolder.of(cluster.hosts.inventory()).passwords();
    Map<String, String> passwords = Map.copyOf(cluster.kafka);
    Map<String, String> files = Map.copyOf(cluster.files);
    assertThat(passwords)
        .containsEntry("kafka-connect", released.password("kafka-connect", "3"))
        .containsEntry("connect-shop", released.password("connect-shop", "2"))
        .containsEntry(
            "connect-mirror-prod-groups", released.password("connect-mirror-prod-groups", "1"));

    assertThat(cluster.install()).isEmpty();
    assertThat(cluster.install()).isEmpty();
    assertThat(cluster.kafka).isEqualTo(passwords);
    assertThat(cluster.files).isEqualTo(files);

    install(SECURITY + "/renewal", "4");
    assertThat(changedSince(passwords)).isEqualTo(SERVICES);
  }

  @ParameterizedTest
  @ValueSource(strings = {SECURITY, APP})
  void whatVersion120HasRenewedIsReadFromTheHosts(String block) {
    cluster.hosts.set(block + "/renewal", "3");
    cluster.installReleased();
    Map<String, String> passwords = Map.copyOf(cluster.kafka);

    assertThat(install(block + "/renewal", "1")).singleElement().asString().contains("but 3 was");
    assertThat(cluster.kafka).isEqualTo(passwords);
    assertThat(install(block + "/renewal", "3")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {ANN, SHOP})
  void aPasswordThatVersion120HasRenewedIsFoundByALogin(String block) {
    cluster.hosts.set(block + "/renewal", "3");
    cluster.installReleased();

    cluster.hosts.set(block + "/renewal", "1");

    assertThat(cluster.refusals()).singleElement().asString().endsWith("Set its renewal to 3.");
    assertThat(install(block + "/renewal", "4")).isEmpty();
  }

  @Test
  void theFrozenRecordOfFormat1Opens() throws IOException {
    String text = Files.readString(Path.of("src/test/resources/credentials-1"));

    CredentialRecord record = CredentialRecord.parse("sample", text);

    assertThat(record)
        .isEqualTo(
            new CredentialRecord(
                4,
                3,
                2,
                Map.of(
                    "certificate app", new AccountRenewal(0, 2),
                    "password ann", new AccountRenewal(1, 1),
                    "password bob", new AccountRenewal(2, 0)),
                Set.of("authority 0123456789abcdef01234567", "signer 0123456789abcdef01234567"),
                Set.of("given 89abcdef0123456789abcdef")));
    assertThat(record.file().content()).isEqualTo(text.replace("format=1", "format=2"));
    assertThat(record.account("password ann").text()).isEqualTo("1 after deletion 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "format=3\ngeneration=1 renewal=1 base=1\nend",
        "format=1\ngeneration=1 renewal=1 base=1\naccount=0 1 password ann",
        "format=1\ngeneration=1 renewal=9999999999 base=1\nend"
      })
  void aRecordThatCannotBeReadIsNotTakenForNone(String text) {
    cluster.hosts.facts("node2").file(CredentialRecord.REQUEST, text);

    assertThatThrownBy(cluster::install)
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("node2: /var/lib/groundwork/credentials");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void removeAndRebuildRetireNoPasswordThatAnOlderFileLacks(boolean isStopped) {
    String all = "{ann: {}, bob: {password: the-first-secret}, app: {login: certificate}}";
    install(SECURITY + "/users", all);
    Map<String, String> before = Map.copyOf(cluster.kafka);

    cluster.leavesAccounts = true;
    cluster.isStopped = isStopped;
    install(SECURITY + "/users", "{app: {login: certificate}}");
    assertThat(cluster.kafka).isEqualTo(before);

    cluster.leavesAccounts = false;
    cluster.isStopped = false;
    assertThat(install(SECURITY + "/users", all)).isEmpty();
    assertThat(cluster.kafka).isEqualTo(before);
  }

  @Test
  void aRebuildWithoutAServingBrokerBringsNoDeletedUserBack() {
    install(SECURITY + "/users", "{ann: {}, bob: {}}");
    install(SECURITY + "/users", "{ann: {}}");
    cluster
        .hosts
        .planContext()
        .facts()
        .keySet()
        .forEach(host -> cluster.hosts.facts(host).withoutListeners());

    cluster.leavesAccounts = true;
    install(SECURITY + "/users", "{ann: {}, bob: {}}");

    assertThat(cluster.kafka).containsKey("ann").doesNotContainKey("bob");
  }

  @Test
  void removeStillRenewsWhatAWorkerHeldAndOnlyThat() {
    cluster.install();
    Map<String, String> before = Map.copyOf(cluster.kafka);

    cluster.leavesAccounts = true;
    cluster.hosts.set(ANN + "/renewal", "2");
    install(SECURITY + "/renewal", "2");

    assertThat(changedSince(before)).isEqualTo(SERVICES);
  }

  @Test
  void removeAndRebuildRefuseAFileThatLacksAUserWithACertificate() {
    cluster.install();
    assertThat(PendingUsers.refuseUnlisted(cluster.hosts.planContext())).isEmpty();

    cluster.hosts.set(SECURITY + "/users", "{ann: {}}");
    assertThat(PendingUsers.refuseUnlisted(cluster.hosts.planContext()))
        .singleElement()
        .satisfies(each -> assertThat(each.action()).contains("Restore security.users.app"));

    cluster.install();
    assertThat(PendingUsers.refuseUnlisted(cluster.hosts.planContext())).isEmpty();
  }

  @Test
  void aRebuildWithoutEncryptionSaysThatItRetiresTheKey() {
    cluster.hosts.set(SECURITY + "/encryption", "none");
    RecordingRun run = new RecordingRun(cluster.hosts, cluster);

    var _ =
        HostKeyRetirement.ofRebuilt(run, cluster.hosts.planContext(), cluster.hosts.host("node2"));

    assertThat(run.events).singleElement().asString().contains("any key that node2 had is retired");
  }
}
