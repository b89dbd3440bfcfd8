package io.groundwork.agent.resource.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.resource.FakeFormerBroker;
import io.groundwork.agent.resource.HandBack;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.resource.TakeoverFixture;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes a simulated broker over on a real file system, and hands it back. */
class TakeoverTest extends TakeoverFixture {
  @ParameterizedTest
  @EnumSource(Layout.class)
  void aTakeoverThatIsKilledAnywhereIsCompletedByTheNextRun(Layout layout) throws IOException {
    install(layout);
    apply(turn());
    Map<String, String> complete = files();
    boolean isComplete = false;
    for (int changes = 1; !isComplete; changes++) {
      install(layout);
      isComplete = applyUntilKilled(turn(), changes);
      apply(turn());
      assertThat(files()).as("after %d changes", changes).isEqualTo(complete);
      assertTakenOver();
    }
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  void aTakeoverThatIsKilledAnywhereCanBeHandedBack(Layout layout) throws IOException {
    boolean isComplete = false;
    for (int changes = 1; !isComplete; changes++) {
      install(layout);
      Map<String, String> original = files();
      isComplete = applyUntilKilled(turn(), changes);
      apply(List.of(HAND_BACK));
      assertHandedBack(original);
    }
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  void aHandBackThatIsKilledAnywhereCanBeCompletedOrTakenOverAgain(Layout layout)
      throws IOException {
    boolean isComplete = false;
    for (int changes = 1; !isComplete; changes++) {
      install(layout);
      Map<String, String> original = files();
      apply(turn());
      isComplete = applyUntilKilled(List.of(HAND_BACK), changes);
      if (changes % 2 == 0) {
        apply(turn());
        assertTakenOver();
      }
      apply(List.of(HAND_BACK));
      assertHandedBack(original);
    }
  }

  @Test
  void thePlanNamesTheStartersTheMoveAndTheNewOwner() throws IOException {
    install(Layout.SCRIPTS);
    assertThat(plan())
        .containsExactly(
            "process: the former process of user root -> stopped",
            "starter: rc.local (/etc/rc.local:3) -> disabled",
            "starter: cron (/etc/cron.d/kafka:2) -> disabled",
            "place: the data in /tmp/kafka-logs -> moved to /var/lib/kafka",
            "owner: /tmp/kafka-logs of uid 0 (root) -> given to user kafka",
            "restart: run by another installation -> run by Groundwork");
  }

  @Test
  void thePlanNamesWhatIsRenamed() throws IOException {
    install(Layout.SAME_NAMES);
    assertThat(plan())
        .filteredOn(line -> line.startsWith("name: "))
        .containsExactly(
            "name: /etc/kafka -> renamed to /etc/kafka.before-takeover",
            "name: " + UNITS + UNIT + " -> renamed to " + UNITS + UNIT + ".before-takeover",
            "name: " + UNITS + UNIT + ".d -> renamed to " + UNITS + UNIT + ".d.before-takeover");
  }

  @Test
  void onlyTheLinesThatStartTheProcessAreDisabled() throws IOException {
    install(Layout.SCRIPTS);
    apply(turn());
    String mark = "# Groundwork runs kafka.service instead: ";
    assertThat(machine.at("/etc/rc.local"))
        .hasContent(
            "#!/bin/sh\nif true; then\n: "
                + mark
                + "  /opt/former/start \\\n: "
                + mark
                + "    -daemon\nfi\nother\n");
    assertThat(Files.readString(machine.at("/etc/cron.d/kafka")))
        .isEqualTo("# für Kafka\n" + mark + "* * * * * root /opt/former/start\n");
    assertThat(Files.readSymbolicLink(machine.at(FakeFormerBroker.DATA))).hasToString(wanted);
  }

  @Test
  void aLineThatComesBackIsDisabledAgain() throws IOException {
    install(Layout.SCRIPTS);
    apply(turn());
    machine.put("/etc/cron.d/kafka", "* * * * * root /opt/former/start\n");
    assertThat(plan()).containsExactly("starter: a line of /etc/cron.d/kafka -> disabled");
    apply(turn());
    assertThat(machine.at("/etc/cron.d/kafka")).content().startsWith("# Groundwork");
  }

  @Test
  void aScriptIsNotBrokenByDisablingItsLine() throws IOException {
    install(Layout.SCRIPTS);
    String script = "#!/bin/sh\ntrue\nif true; then /opt/former/start\nfi\n";
    machine.put("/etc/rc.local", script);
    assertThatThrownBy(() -> apply(turn())).hasMessageContaining("would not be a valid script");
    assertThat(machine.at("/etc/rc.local")).hasContent(script);
    assertThat(former.pid).isEqualTo(4000);
  }

  @Test
  void aUnitOfAnotherNameNeitherStartsNorStopsOthers() throws IOException {
    install(Layout.OTHER_UNIT);
    apply(turn());
    assertThat(machine.at(UNITS + former.unit + ".d/zz-groundwork-kafka.conf"))
        .content()
        .contains(
            "ConditionPathExists=!/var/lib/groundwork/taken-over/kafka.service\n",
            "Restart=no\nExecStop=\n");
    assertThat(machine.at(UNITS + "multi-user.target.wants")).isEmptyDirectory();
    assertThat(machine.commands)
        .filteredOn(command -> command.startsWith("systemctl stop"))
        .containsExactly(
            "systemctl stop --job-mode=ignore-dependencies -- confluent-kafka.service");
  }

  @Test
  void aProcessThatComesBackEndsTheTakeoverBeforeItsDataAreTouched() throws IOException {
    install(Layout.SCRIPTS);
    former.isSupervised = true;
    former.starters.add(new FormerStarter.Manager("Puppet", "its catalog"));
    Map<String, String> original = files();
    assertThatThrownBy(() -> apply(turn()))
        .hasMessageContainingAll("runs again, as process 4001", "Puppet (its catalog)");
    apply(List.of(HAND_BACK));
    assertHandedBack(original);
  }

  @Test
  void gatesThatAReturnedProcessHasAnsweredConfirmNothing() throws IOException {
    install(Layout.SAME_NAMES);
    apply(turn().subList(0, 7));
    former.start();
    assertThatThrownBy(() -> apply(List.of(new Takeover.Confirmed(UNIT))))
        .hasMessageContaining("runs again");
  }

  @Test
  void aProcessWithoutAUnitIsStartedWithItsCommandLine() throws IOException {
    install(Layout.SCRIPTS);
    apply(turn());
    apply(List.of(HAND_BACK));
    assertThat(machine.at("/run/groundwork-former-kafka.service.sh"))
        .hasContent(
            "cd '/opt/former'\nexec 'env' '-i' 'JMX_PORT=9999' '/usr/lib/jvm/bin/java' '-Dname=it'\\''s' 'kafka.Kafka' 'server.properties'\n");
    assertThat(machine.at("/run/systemd/system/groundwork-former-kafka.service"))
        .content()
        .contains("User=0\n", "LimitNOFILE=65536\n");
  }

  @Test
  void soIsOneWhoseUnitHasVanishedWithIt() throws IOException {
    install(Layout.OTHER_UNIT);
    former.unitFileState = "transient";
    apply(turn());
    apply(List.of(HAND_BACK));
    assertThat(machine.at("/run/systemd/system/groundwork-former-kafka.service")).exists();
  }

  @Test
  void theHandBackSaysIfNothingWillStartTheProcessAtBoot() throws IOException {
    install(Layout.SCRIPTS);
    apply(turn());
    assertThat(HAND_BACK.observe(machine.view()).has(HandBack.BOOT)).isFalse();

    install(Layout.SCRIPTS);
    former.starters.clear();
    apply(turn());
    assertThat(HAND_BACK.observe(machine.view()).has(HandBack.BOOT)).isTrue();
  }

  @Test
  void thePlanNamesTheSettingsOfTheFormerUnitThatOursLacks() throws IOException {
    install(Layout.SAME_NAMES);
    former.unitSettings = List.of("PrivateTmp");
    assertThat(plan())
        .anyMatch(line -> line.contains("PrivateTmp of the unit kafka.service -> left out"));
  }

  @Test
  void dataAreNotMovedOverOtherData() throws IOException {
    install(Layout.SCRIPTS);
    machine.put(wanted + "/other", "");
    assertThat(plan())
        .singleElement()
        .asString()
        .contains("cannot move to /var/lib/kafka: that is not an empty directory");
  }

  @Test
  void aClosedDirectoryAboveTheDataIsOpenedUntilTheHandBack() throws IOException {
    install(Layout.OTHER_UNIT);
    machine.node().chmod("/opt/former", 0750);
    assertThat(plan()).anyMatch(line -> line.contains("/opt/former, closed to user kafka"));

    apply(turn());
    assertThat(machine.node().stat("/opt/former")).extracting("mode").isEqualTo(0751);

    apply(List.of(HAND_BACK));
    assertThat(machine.node().stat("/opt/former")).extracting("mode").isEqualTo(0750);
  }

  @Test
  void aProcessThatLogsAmongAnotherMembersDataCanDoSoAfterItsHandBack() throws IOException {
    install(Layout.OTHER_UNIT);
    String logs = "/opt/former/logs";
    machine.put(logs + "/gc.log.0", "");
    machine.put(logs + "/myid", "1");
    machine.node().chown(logs, 1005, 1005);
    machine.node().chown(logs + "/gc.log.0", 1005, 1005);
    apply(turn());
    FormerData data =
        FormerData.of(machine.node(), List.of(new DataPlace("dataDir", logs, logs)), 1005);
    data.take(machine.node(), "kafka");
    TakeoverRecord own = Objects.requireNonNull(TakeoverRecord.read(machine.node(), UNIT));
    new TakeoverRecord(
            "zookeeper.service",
            own.progress(),
            "3.5.9",
            Map.of(),
            own.start(),
            FormerStarters.NONE,
            data,
            FormerNames.NONE,
            ClosedEntries.NONE)
        .save(machine.node());
    machine.node().chmod(logs, 0750);

    apply(List.of(HAND_BACK));

    assertThat(machine.node().stat(logs))
        .extracting("uid", "gid", "mode")
        .containsExactly(990, 1005, 0770);
    assertThat(machine.node().stat(logs + "/gc.log.0")).extracting("uid").isEqualTo(1005);
    assertThat(machine.node().stat(logs + "/myid")).extracting("uid").isEqualTo(990);
  }

  @Test
  void thePidFileOfTheStoppedProcessDoesNotPreventItsNextStart() throws IOException {
    install(Layout.OTHER_UNIT);
    machine.put(wanted + "/zookeeper_server.pid", "4000");
    apply(turn());
    apply(List.of(HAND_BACK));
    assertThat(machine.at(wanted + "/zookeeper_server.pid")).doesNotExist();
  }

  @Test
  void aMemberThatHasEndedIsNotOverwritten() throws IOException {
    install(Layout.SAME_NAMES);
    former.unit = null;
    former.end();
    assertThat(plan())
        .singleElement()
        .asString()
        .contains("has ended; start it the way it was started before");
  }

  @Test
  void anInitScriptWithoutAHeaderDoesNotKeepTheUnitFromBeingEnabled() throws IOException {
    install(Layout.SCRIPTS);
    machine.put("/etc/init.d/kafka", "#!/bin/sh\n/opt/former/start\n");
    apply(turn());
    assertThat(machine.systemd.unit(UNIT).enabled).isTrue();
    apply(List.of(new Service.ServiceDisabled(UNIT)));
    assertThat(machine.systemd.unit(UNIT).enabled).isFalse();
  }

  @Test
  void aProcessThatAnUnknownManagerRestartsGetsNoCopyBesideIt() throws IOException {
    install(Layout.SCRIPTS);
    apply(turn().subList(0, 7));
    former.isSupervised = true;
    former.start();
    apply(List.of(HAND_BACK));
    assertThat(former.pid).isEqualTo(4002);
    assertThat(machine.commands).noneMatch(command -> command.contains("groundwork-former-"));
  }

  @Test
  void aParentThatHasAppearedSinceThePlanEndsTheTakeoverBeforeAnyChange() throws IOException {
    install(Layout.SCRIPTS);
    former.starters.add(new FormerStarter.Parent("runit", 20, "it is not Supervisor"));
    Map<String, String> before = machine.state();
    assertThatThrownBy(() -> apply(turn())).hasMessageContaining("runit (process 20) would start");
    assertThat(machine.state()).isEqualTo(before);
  }

  @Test
  void aRecordOfTheFirstFormatGivesBackAllThatItsTakeoverHadTaken() throws IOException {
    install(Layout.SAME_NAMES);
    machine.put(wanted + "/notes/todo", "");
    machine.run(Duration.ofSeconds(9), List.of("chown", "-R", "1005:1005", "--", wanted));
    machine.put(wanted + "/backup.tgz", "added by root after the take-over");
    Map<String, String> original = files();
    apply(turn());
    machine.run(Duration.ofSeconds(9), List.of("chown", "-R", "990:990", "--", wanted + "/notes"));
    machine.put(TakeoverRecord.path(UNIT), sample(1));

    assertThat(applyUntilKilled(List.of(HAND_BACK), 3)).isFalse();
    apply(List.of(HAND_BACK));

    assertHandedBack(original);
  }

  @ParameterizedTest
  @CsvSource({"OTHER_UNIT,other-unit", "SCRIPTS,scripts"})
  void aRecordOfTheSecondReleaseRestoresUnitsAndScripts(Layout layout, String sample)
      throws IOException {
    install(layout);
    Map<String, String> original = files();
    apply(turn());
    if (layout == Layout.OTHER_UNIT) {
      // Version 1.1.0 left this file as it was.
      machine.node().chown("/etc/kafka/jaas.conf", 0, 0);
      machine.node().chmod("/etc/kafka/jaas.conf", 0644);
    }
    machine.put(
        TakeoverRecord.path(UNIT),
        Files.readString(Path.of("src/test/resources/release-1.1.0/taken-over", sample)));

    apply(List.of(HAND_BACK));

    assertHandedBack(original);
  }

  @Test
  void theSecondFormatOfTheRecordIsWrittenAndRead() throws IOException {
    install(Layout.SUPERVISOR);
    Map<String, String> original = files();
    apply(turn());
    assertThat(machine.at(TakeoverRecord.path(UNIT))).hasContent(sample(2));
    machine.put(TakeoverRecord.path(UNIT), sample(2).replace("format=2", "format=3"));
    assertThatThrownBy(() -> apply(List.of(HAND_BACK))).hasMessageContaining("has format 3");
    machine.put(TakeoverRecord.path(UNIT), sample(2));
    apply(List.of(HAND_BACK));
    assertHandedBack(original);
  }

  private static String sample(int format) throws IOException {
    return Files.readString(Path.of("src/test/resources/taken-over-" + format, UNIT));
  }
}
