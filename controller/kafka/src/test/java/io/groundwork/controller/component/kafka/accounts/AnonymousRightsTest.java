package io.groundwork.controller.component.kafka.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.KeepsRunningSettings.RunSettings;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.ownership.AnonymousClients;
import io.groundwork.controller.component.kafka.recovery.PresentStage;
import io.groundwork.controller.component.security.AnonymousRights;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits clients without a login, in new and in running clusters. */
class AnonymousRightsTest {
  private static final String SECURITY = "/components/security";
  private static final String OPEN = "super.users=User:groundwork;User:ANONYMOUS\n";
  private static final String LIMITED = "super.users=User:groundwork\n";

  @TempDir private Path folder;
  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  @BeforeEach
  void createAuthority() {
    cluster.set(SECURITY, "{encryption: both, authority: " + folder.resolve("authority") + "}");
    var _ = cluster.preflight("security");
  }

  private void limit() {
    cluster.set(SECURITY + "/anonymous", "{topics: {alerts-*: [read]}, groups: ['*']}");
  }

  /** Lets the members of a host run with the lines that the inventory gives them now. */
  private void start(String... hosts) {
    PlanContext wanted = cluster.planContext();
    for (String host : hosts) {
      for (String service : List.of("kafka", "kafka-controller")) {
        String path = service.equals("kafka") ? Broker.PROPERTIES : Controllers.PROPERTIES;
        String text = content(PlanContextBuilder.component(service).phases(wanted), host, path);
        for (String line : List.of("listeners=", "super.users=")) {
          cluster
              .facts(host)
              .file(
                  ServiceStartRecord.copyPath(service + ".service", path) + "#" + line,
                  text.lines().filter(each -> each.startsWith(line)).findFirst().orElse(""));
        }
      }
    }
  }

  private void startAll() {
    start("node1", "node2", "node3");
  }

  /** Lets all members run as 1.6.0 has started them without security.anonymous. */
  private void startUnlimited() {
    startAll();
    for (String host : cluster.hosts()) {
      for (String copy :
          List.of(
              ServiceStartRecord.copyPath(Broker.UNIT, Broker.PROPERTIES),
              ServiceStartRecord.copyPath(Controllers.UNIT, Controllers.PROPERTIES))) {
        cluster.facts(host).file(copy + "#super.users=", OPEN.strip());
      }
    }
  }

  private static String content(List<Phase> phases, String host, String path) {
    return resources(phases, host, File.class)
        .filter(file -> file.path().equals(path))
        .findFirst()
        .orElseThrow()
        .content();
  }

  private static <R> Stream<R> resources(List<Phase> phases, String host, Class<R> type) {
    return phases.stream()
        .flatMap(phase -> phase.resourcesByHost().getOrDefault(host, List.of()).stream())
        .filter(type::isInstance)
        .map(type::cast);
  }

  private List<Stage> steps() {
    return ((ClusteredComponent) PlanContextBuilder.component("kafka-controller"))
        .stages(cluster.planContext());
  }

  private static void assertMembersHave(List<Phase> phases, String line) {
    assertThat(content(phases, "node2", Broker.PROPERTIES)).contains(line);
    assertThat(content(phases, "node2", Controllers.PROPERTIES)).contains(line);
  }

  private List<Phase> phases() {
    return Stream.of("kafka-controller", "kafka")
        .flatMap(each -> cluster.phases(each).stream())
        .toList();
  }

  private static List<String> acls(List<Phase> phases) {
    return resources(phases, "node1", KafkaAccounts.class)
        .flatMap(each -> each.rights().stream())
        .toList();
  }

  private List<String> review() {
    PlanContext context = cluster.planContext();
    return Findings.of(new AnonymousClients(context, Brokers.of(context).orElseThrow())::check)
        .all()
        .stream()
        .map(Finding::seen)
        .toList();
  }

  @Test
  void byDefaultTheyKeepTheirDataAndCannotChangeTheCluster() {
    assertThat(steps()).isEmpty();
    assertMembersHave(phases(), LIMITED);
    assertThat(acls(phases()))
        .containsExactly(
            "ANONYMOUS may ALL topic *",
            "ANONYMOUS may ALL group *",
            "ANONYMOUS may ALL transactional_id *",
            "ANONYMOUS may DESCRIBE cluster kafka-cluster",
            "ANONYMOUS may DESCRIBE_CONFIGS cluster kafka-cluster",
            "ANONYMOUS may IDEMPOTENT_WRITE cluster kafka-cluster",
            "ANONYMOUS may ALL topic __consumer_offsets, denied",
            "ANONYMOUS may ALL topic __remote_log_metadata, denied",
            "ANONYMOUS may ALL topic __share_group_state, denied",
            "ANONYMOUS may ALL topic __transaction_state, denied",
            "ANONYMOUS may ALL topic groundwork-connect-*, denied",
            "ANONYMOUS may ALL group groundwork-connect, denied");
  }

  @Test
  void superUsersOfAnEarlierReleaseGetTheirAclsBeforeTheLimit() {
    startUnlimited();

    assertThat(steps()).hasSize(1);
    assertMembersHave(steps().get(0).phases(), OPEN);
    assertThat(acls(steps().get(0).phases())).isEqualTo(acls(phases()));
    assertMembersHave(phases(), LIMITED);
    assertThat(review()).isEmpty();
  }

  private PlanContext runFor(Purpose purpose) {
    RunSettings settings =
        new KafkaComponent().runSettings(cluster.planContext(), purpose).orElseThrow();
    return cluster.planContext(settings.applyTo(cluster.inventory()));
  }

  @Test
  void aRepairLeavesTheLimitToInstall() {
    startUnlimited();
    PlanContext repair = runFor(Purpose.KEEP_CLUSTER);

    assertThat(KafkaListeners.of(repair).steps()).isEmpty();
    assertThat(new PresentStage(repair).differs()).isFalse();
    assertThat(content(new KafkaComponent().phases(repair), "node2", Broker.PROPERTIES))
        .contains(OPEN);
    assertThat(KafkaListeners.of(runFor(Purpose.FOLLOW_INVENTORY)).beginsToLimit()).isTrue();
  }

  @Test
  void aRepairKeepsALimitThatHasBegun() {
    startUnlimited();
    start("node3");

    assertThat(KafkaListeners.of(runFor(Purpose.KEEP_CLUSTER)).wantedRights())
        .isEqualTo(AnonymousRights.LISTED);
  }

  @Test
  void theirAclsLeaveWithThePlaintextPort() {
    startAll();
    cluster.set(SECURITY + "/encryption", "required");

    assertThat(steps()).isEmpty();
    assertThat(acls(phases())).isEmpty();
  }

  @Test
  void thePlaintextPortIsAmongTheEndpointsWhileItIsOpen() {
    Component kafka = PlanContextBuilder.component("kafka");
    assertThat(kafka.endpoints(cluster.planContext()))
        .contains(
            "Kafka  10.77.0.11:9092,10.77.0.12:9092,10.77.0.13:9092 (plaintext, without a login)");

    cluster.set(SECURITY + "/encryption", "required");
    assertThat(kafka.endpoints(cluster.planContext())).noneMatch(each -> each.contains("9092"));
  }

  @Test
  void aNewClusterLimitsThemFromItsStart() {
    limit();

    assertThat(steps()).isEmpty();
    assertMembersHave(phases(), LIMITED);
    assertThat(acls(phases()))
        .containsExactly("ANONYMOUS may READ topic alerts-*", "ANONYMOUS may READ group *");
  }

  @Test
  void theyAreLimitedOnlyAfterAllMembersUseTlsAndTheAclsExist() {
    cluster.set(SECURITY + "/encryption", "none");
    startAll();
    cluster.set(SECURITY + "/encryption", "both");

    assertThat(steps()).hasSize(2);
    List<Phase> last = steps().get(1).phases();
    assertMembersHave(last, OPEN);
    assertThat(acls(last)).contains("ANONYMOUS may ALL topic *");
    assertMembersHave(phases(), LIMITED);
  }

  @Test
  void anInterruptedRoundGivesNoRightsBack() {
    startUnlimited();
    start("node3");

    assertThat(steps()).isEmpty();
    assertMembersHave(phases(), LIMITED);
  }

  @Test
  void aClosedPortOpensWithTheLimit() {
    cluster.set(SECURITY + "/encryption", "required");
    startAll();
    cluster.set(SECURITY + "/encryption", "both");
    limit();

    assertThat(steps()).isEmpty();
    assertMembersHave(phases(), LIMITED);
  }

  @Test
  void theyAreSuperUsersAgainBeforeAMemberGivesTlsUp() {
    limit();
    startAll();
    cluster.remove(SECURITY + "/anonymous").set(SECURITY + "/encryption", "none");

    assertThat(steps()).hasSize(2);
    assertMembersHave(steps().get(0).phases(), OPEN);
  }

  @Test
  void deletingTheSettingChangesOnlyAcls() {
    limit();
    startAll();
    cluster.remove(SECURITY + "/anonymous");

    assertThat(steps()).isEmpty();
    assertMembersHave(phases(), LIMITED);
    assertThat(acls(phases())).contains("ANONYMOUS may ALL topic *");
  }

  @Test
  void aRecoveryKeepsTheLimit() {
    limit();
    startAll();
    cluster.remove(SECURITY + "/anonymous");

    PlanContext recovery = cluster.planContext(cluster.inventory().keepingStages());
    assertThat(KafkaListeners.of(recovery).wantedRights()).isEqualTo(AnonymousRights.LISTED);
  }

  @Test
  void aPropertyThatOpensTopicsWithoutAnAclGetsAWarning() {
    limit();
    cluster.set("/components/kafka/properties", "{allow.everyone.if.no.acl.found: true}");

    assertThat(review()).containsExactly("security.anonymous limits only what has an ACL");
  }

  @Test
  void usersThatRelyOnThatPropertyNeedTheirAclsBeforeTheDefaultLimit() {
    startUnlimited();
    cluster.set("/components/kafka/properties", "{allow.everyone.if.no.acl.found: true}");
    assertThat(review()).singleElement().asString().startsWith("users would lose");

    cluster.remove("/components/kafka/properties");
    assertThat(review()).isEmpty();
  }

  @Test
  void aListenerWithoutALoginNeedsNoWarning() {
    cluster.set("/components/kafka/listeners", "{office: {port: 9097, login: none}}");

    assertThat(cluster.validate("kafka", "security").messages()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"security.protocol: PLAINTEXT, false", "security.protocol: SASL_SSL, true"})
  void tieredStorageKeepsItsTopicWhileItsOwnClientHasNoLogin(String line, boolean isDenied) {
    cluster.set(
        "/components/kafka/properties",
        "{remote.log.storage.system.enable: true, rlmm.config.remote.log.metadata.common.client.%s}"
            .formatted(line));

    assertThat(acls(phases()).contains("ANONYMOUS may ALL topic __remote_log_metadata, denied"))
        .isEqualTo(isDenied);
  }

  @Test
  void aUserGetsAclsOnTheCluster() {
    cluster.set(SECURITY + "/users", "{monitor: {cluster: [describe, describe_configs]}}");

    assertThat(acls(phases()))
        .filteredOn(each -> each.startsWith("monitor"))
        .containsExactly(
            "monitor may DESCRIBE cluster kafka-cluster",
            "monitor may DESCRIBE_CONFIGS cluster kafka-cluster");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /components/security/encryption | none                                           | brokers check no ACL
          /components/security/encryption | required                                       | has no effect
          /components/security/anonymous  | {topics: {a*b: [read]}}                        | not a valid topic
          /components/security/anonymous  | {groups: [a*b]}                                | a star can only be at the end
          /hosts/node2/security/anonymous | {groups: [other]}                              | different rights
          /components/security/users      | {ANONYMOUS: {}}                                | under security.anonymous
          /components/security/users      | {a: {administrator: true, cluster: [describe]}} | is an administrator
          """)
  void whatCannotTakeEffectIsNamed(String place, String value, String message) {
    limit();
    cluster.set(place, value);

    assertThat(cluster.validate("security").messagesWithHint())
        .singleElement()
        .asString()
        .contains(message);
  }
}
