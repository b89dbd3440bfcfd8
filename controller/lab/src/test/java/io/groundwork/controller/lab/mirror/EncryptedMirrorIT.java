package io.groundwork.controller.lab.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.EncryptedRest;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorOrders;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.SiteContents;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A fail-over between clusters with different authorities, with the block of writes, and the way
 * back.
 */
@Tag(Suite.MIRROR)
@OnLab
class EncryptedMirrorIT {
  private static final String USERS = "/components/security/users";
  private static final String SHOP = "{topics: {orders: [read, write]}, groups: [orders-*]}";
  private static final String READER =
      "topics: {orders: [read, describe_configs]}, groups: [orders-*]";

  private static final String MESSAGES = "mirror-prod-messages";
  private static final String POSITIONS = "groundwork-connect-offsets";

  private final Lab lab;
  private final MirrorSites sites;

  EncryptedMirrorIT(Lab lab, @TempDir Path folder) {
    this.lab = lab;
    sites = new MirrorSites(lab, folder);
  }

  @Test
  void theSourceIsBlockedUntilItsInventorySaysOtherwise() throws Exception {
    lab.markDirty();
    for (HostsYaml site : List.of(sites.prod, sites.standby)) {
      site.set(
          "/components/security",
          "{encryption: required, other_users: remove, users: {admin: {administrator: true}}}");
    }
    sites
        .prod
        .set(USERS + "/shop", SHOP)
        .set(USERS + "/mirror", "{login: certificate, " + READER + "}");
    sites.standby.set("/components/kafka/topics/orders", "{partitions: 2, retention: 1d}");
    sites.installBoth();
    NumberedTopics source = sites.client(sites.prod, "admin");
    NumberedTopics target = sites.client(sites.standby, "admin");
    MirrorOrders.write(source);

    installMirror();
    hideTheTopic(source);
    giveUp(source);
    CommandOutput failover = sites.run(sites.standby, "failover", "prod", "--yes").expectExit(0);
    MirrorOrders.assertReadOnce(source, target, failover);
    String block = keepTheBlock(source);
    removeWithoutItsConnector(new SiteContents(target));
    goBack(source, block);
  }

  private void installMirror() {
    sites.standby.set(
        MirrorSites.MIRRORS + "/prod",
        "{from: {inventory: prod.yaml, user: mirror}, topics: [orders], groups: [orders-*]}");

    assertThat(sites.run(sites.standby, "install").expectExit(0).out())
        .doesNotContain("PRIVATE KEY");

    assertThat(sites.run(sites.standby, "verify").expectExit(0).out())
        .contains(
            "0 messages and 0 s behind", "missing here: user shop", "orders (1d instead of 7d)");
    assertThat(sites.run(sites.standby, "failover", "prod", "--dry-run").expectExit(2).out())
        .contains("if the source were lost, it continues at its last checkpoint");
  }

  /** Kafka omits a topic without ACLs from its list, just as it omits a deleted one. */
  private void hideTheTopic(NumberedTopics source) throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(source.with(Map.of()))) {
      List<AclBinding> own =
          admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
              .filter(each -> each.pattern().name().equals(MirrorOrders.TOPIC))
              .filter(each -> each.entry().principal().matches("User:.*mirror.*"))
              .filter(each -> each.entry().permissionType() == AclPermissionType.ALLOW)
              .toList();
      assertThat(admin.deleteAcls(own.stream().map(AclBinding::toFilter).toList()).all().get())
          .isNotEmpty();
    }
    assertThat(sites.inStandby(3, "verify")).contains("may no longer see");
    assertThat(sites.inStandby(3, "failover", "prod", "--yes")).contains("may no longer see");

    sites.run(sites.prod, "install").expectExit(0);
    sites.run(sites.standby, "restart", "--connector", MESSAGES).expectExit(0);
  }

  /** A consumer keeps the fail-over waiting, and Ctrl-C ends it before the mirror stops. */
  private void giveUp(NumberedTopics source) throws ExecutionException, InterruptedException {
    try (var _ = source.join("orders-far", MirrorOrders.TOPIC)) {
      RunningCommand waiting = sites.start(sites.standby, "failover", "prod", "--yes");
      waiting.awaitOutput(Pattern.compile("stop the consumers of the groups orders-far"));
      assertDenied(source);
      waiting.interrupt();
      assertThat(waiting.await(MirrorSites.LONGEST).expectExit(130).out())
          .contains("the deny-write ACL is removed");
    }
    source.writeInTransactions(MirrorOrders.TOPIC, 100);
  }

  private static void assertDenied(NumberedTopics source) {
    assertThatThrownBy(() -> source.write(MirrorOrders.TOPIC, 1, Duration.ZERO))
        .hasRootCauseInstanceOf(TopicAuthorizationException.class);
  }

  private String keepTheBlock(NumberedTopics source) {
    assertThat(sites.run(sites.prod, "install").expectExit(0).changedResources()).isEmpty();
    assertDenied(source);
    Matcher block =
        Pattern.compile("the deny-write ACL (\\S+) denies writing to orders")
            .matcher(sites.run(sites.prod, "status").expectExit(0).out());
    assertThat(block.find()).isTrue();
    return block.group(1);
  }

  /** Connect keeps the positions of a deleted connector, at which a later mirror would go on. */
  private void removeWithoutItsConnector(SiteContents target) throws Exception {
    String key = lab.asRoot("node2", "cat /etc/kafka-connect/rest.pem");
    String address = MirrorSites.address(sites.standby);
    assertThat(EncryptedRest.ask(lab, address, key, "DELETE /connectors/" + MESSAGES))
        .contains(" 204 ");
    assertThat(target.keys(POSITIONS)).anyMatch(each -> each.contains(MESSAGES));

    sites.standby.remove(MirrorSites.MIRRORS).set(USERS + "/mirror", "{" + READER + "}");
    sites.run(sites.standby, "remove", "--mirror", "prod", "--yes").expectExit(0);

    assertThat(target.keys(POSITIONS)).noneMatch(each -> each.contains(MESSAGES));
  }

  private void goBack(NumberedTopics source, String block) {
    sites.run(sites.standby, "install").expectExit(0);
    MirrorSites.addWorker(sites.prod);
    sites.prod.set(
        MirrorSites.MIRRORS + "/back",
        "{from: {inventory: standby.yaml, user: mirror}, topics: [orders], groups: [orders-*]}");

    assertThat(sites.run(sites.prod, "install").expectExit(3).out())
        .contains("messages of its own in orders", "add " + block + " to security.unblock");

    sites.run(sites.prod, "remove", "--topic", MirrorOrders.TOPIC, "--yes").expectExit(0);
    sites.prod.set("/components/security/unblock", "[" + block + "]");
    sites.run(sites.prod, "install").expectExit(0);
    MirrorOrders.assertReadOnce(
        source, source, sites.run(sites.prod, "failover", "back", "--yes").expectExit(0));
  }
}
