package io.groundwork.controller.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.explorer.CredentialHistory.Credential;
import io.groundwork.controller.explorer.Ledger.Content;
import io.groundwork.controller.explorer.Ledger.Message;
import io.groundwork.controller.explorer.Ledger.Reader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests what the checks expect of messages, permissions, credentials and a fresh install. */
class ExpectedValuesTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final Message FIRST = new Message(ORDERS, "1");
  private static final Message SECOND = new Message(ORDERS, "2");
  private static final Reader READER = new Reader("readers", ORDERS);
  private static final String RENEWAL = "security/users/shop/renewal";
  private static final InventoryVersion TLS = World.named("kafka-4-tls").inventory();

  private final CredentialHistory history = new CredentialHistory();

  @Test
  void whatWasAcknowledgedMustStayUntilItIsGivenUp() {
    Ledger ledger = new Ledger();
    ledger.acknowledge(FIRST);
    ledger.commit(READER, 1);
    Content truncated = new Content(Map.of(SECOND, 0L), Map.of(READER, 0L));

    assertThat(ledger.lostIn(new Content(Map.of(FIRST, 0L, SECOND, 1L), Map.of(READER, 2L))))
        .isEmpty();
    ledger.giveUp("archive"::equals);
    assertThat(ledger.lostIn(truncated)).hasSize(2);
    ledger.giveUp("orders"::equals);
    assertThat(ledger.lostIn(truncated)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {7, 8, 9})
  void aReaderMayRepeatMessagesInTheStandbyButSkipNone(long next) {
    Content source = new Content(Map.of(FIRST, 0L, SECOND, 1L), Map.of(READER, 1L));
    Content standby = new Content(Map.of(FIRST, 7L, SECOND, 8L), Map.of(READER, next));
    assertThat(Ledger.skippingReaders(source, standby, List.of("orders")))
        .hasSize(next == 9 ? 1 : 0);
  }

  @Test
  void aUserHasItsOperationsAndThoseThatKafkaImplies() {
    JsonNode user =
        Yaml.parse(
            "{topics: {arch*: [write, alter_configs], order: [read]}, groups: [shop-*]}",
            JsonNode.class);
    assertThat(Permissions.of(user, List.of("orders", "archive")))
        .containsExactlyInAnyOrder(
            "write archive",
            "describe archive",
            "alter_configs archive",
            "describe_configs archive",
            "groups shop-1");
  }

  @Test
  void aRenewedPasswordStaysRetiredWhenTheInventoryGoesBack() {
    assertThat(history.update(TLS, shop("first"))).isEmpty();
    assertThat(history.update(renewal(10), shop("second"))).isEqualTo(shop("first"));
    assertThat(history.update(TLS, shop("second"))).isEqualTo(shop("first"));
    assertThat(history.update(renewal(10), shop("second"))).isEqualTo(shop("first"));
  }

  @Test
  void aPasswordThatItsRenewalLeavesUnchangedIsRetiredAllTheSame() {
    assertThat(history.update(TLS, shop("first"))).isEmpty();
    assertThat(history.update(renewal(10), shop("first"))).isEqualTo(shop("first"));
  }

  @Test
  void aDeletedUserDoesNotGetItsPasswordBack() {
    assertThat(history.update(TLS, shop("first"))).isEmpty();
    assertThat(history.update(TLS, List.of())).isEqualTo(shop("first"));
    assertThat(history.update(TLS, shop("first"))).isEqualTo(shop("first"));
  }

  @Test
  void unlistedTopicsAndRolesMayStayButNoAclAndNoOtherValue() {
    ClusterState fresh =
        new ClusterState(Set.of("kafka topic orders retention.ms = 7", "node1 process kafka = a"));
    ClusterState grown =
        new ClusterState(
            Set.of(
                "kafka topic orders retention.ms = 8",
                "node1 process kafka = b",
                "kafka topic extra retention.ms = 7",
                "node1 file /etc/zookeeper/zoo.cfg = 644",
                "node1 file /etc/profile.d/zz-groundwork-zookeeper.sh = 644",
                "node1 file /etc/profile.d/zz-groundwork-zookeeper-variables.sh = 644",
                "node1 unit zookeeper = disabled",
                "node4 file /etc/hosts = 644",
                "kafka acl User:shop = delete"));
    assertThat(grown.differencesFromFresh(fresh, TLS))
        .containsExactly(
            "- kafka topic orders retention.ms = 7",
            "+ kafka acl User:shop = delete",
            "+ kafka topic orders retention.ms = 8");
  }

  @Test
  void theGenerationOfKeysMayDifferButNoOlderOneMayBeAccepted() {
    String line =
        "node1 line /etc/systemd/system/kafka.service = Environment=GROUNDWORK_KEYS=%s GROUNDWORK_RENEWAL=1";
    ClusterState fresh = new ClusterState(Set.of(line.formatted("1.1")));
    assertThat(new ClusterState(Set.of(line.formatted("2.1"))).differencesFromFresh(fresh, TLS))
        .isEmpty();
    assertThat(new ClusterState(Set.of(line.formatted("2.1,1.1"))).differencesFromFresh(fresh, TLS))
        .hasSize(1);
  }

  private static InventoryVersion renewal(int number) {
    return TLS.with(Map.of(RENEWAL, Yaml.MAPPER.valueToTree(number)));
  }

  private static List<Credential> shop(String password) {
    return List.of(
        new Credential("user shop", "password", RENEWAL, Connections.password(password)));
  }
}
