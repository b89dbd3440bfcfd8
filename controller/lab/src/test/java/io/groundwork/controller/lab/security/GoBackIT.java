package io.groundwork.controller.lab.security;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a user, an ACL and a listener away, and comes back with the older inventory. */
@Tag(Suite.SECURITY)
@OnLab(own = true)
class GoBackIT {
  private static final String SECURITY = "/components/security";
  private static final String LISTENERS = "/components/kafka/listeners";
  private static final String USERS = "{ann: {topics: {rows: [read]}}, bob: {}}";
  private static final String OFFICE = "{office: {port: 9097}}";

  private final Lab lab;
  @TempDir private Path folder;

  GoBackIT(Lab lab) {
    this.lab = lab;
  }

  private HostsYaml inventory(String users, String listeners) {
    return ConnectWorkers.withOneBroker(lab.kafka4Inventory())
        .set(SECURITY, "{encryption: required, users: " + users + "}")
        .set(SECURITY + "/authority", folder.resolve("authority").toString())
        .set("/components/kafka/unprotected", "[rows, __consumer_offsets]")
        .set("/components/kafka/topics", "{rows: {partitions: 1}}")
        .set(LISTENERS, listeners);
  }

  @Test
  void onlyInstallWithTheOptionOpensWhatWasClosed() throws Exception {
    lab.up("1");
    HostsYaml older = inventory(USERS, OFFICE);
    run(older, "install").expectExit(0);
    run(older, "client", "ann", "-o", folder.resolve("ann").toString()).expectExit(0);
    run(inventory("{ann: {}}", "{}"), "install").expectExit(0);

    CommandOutput refused = run(older, "install", "--yes").expectExit(3);
    assertThat(refused.count("changed")).isZero();
    assertThat(refused.out())
        .contains(
            "the user bob can log in",
            "ann may READ topic rows",
            "everybody may use a listener with login: password (node1)",
            "install --go-back");
    HostsYaml lower = inventory("{ann: {}}", "{}").set(SECURITY + "/encryption", "both");
    assertThat(run(lower, "install", "--yes").expectExit(3).out())
        .contains("lowers the encryption from required to both");

    lab.asRoot("node1", "systemctl stop kafka");
    run(older, "start").expectExit(0);
    assertThat(topicsOfAnn()).isEmpty();
    assertThat(listens(9097)).isFalse();

    String plan = folder.resolve("back.plan").toString();
    assertThat(run(older, "plan", "--out", plan).expectExit(2).out()).contains("--go-back");
    run(older, "install", plan).expectExit(3);
    run(older, "install", plan, "--go-back").expectExit(0);
    assertThat(topicsOfAnn()).containsExactly("rows");
    assertThat(listens(9097)).isTrue();

    older.set(SECURITY + "/encryption", "both");
    run(older, "install", "--go-back").expectExit(0);
    assertThat(listens(9092)).isTrue();
    assertThat(run(older, "install").expectExit(0).changedResources()).isEmpty();
  }

  private Set<String> topicsOfAnn() throws Exception {
    try (Admin ann = Admin.create(ClientSettings.read(folder.resolve("ann")))) {
      return ann.listTopics().names().get();
    }
  }

  private boolean listens(int port) {
    return !lab.asRoot("node1", "ss -Hltn 'sport = :" + port + "'").isEmpty();
  }
}
