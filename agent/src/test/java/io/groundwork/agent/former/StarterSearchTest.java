package io.groundwork.agent.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.SystemdRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@EnumSource(SystemdRelease.class)
class StarterSearchTest {
  private static final String FILE = "/opt/kafka/config/server.properties";
  private static final String START = "/opt/kafka/bin/kafka-server-start.sh -daemon " + FILE;

  @Parameter SystemdRelease systemd;
  @TempDir Path root;
  private ProcessMachine machine;

  @BeforeEach
  void installKafka() throws IOException {
    machine = new ProcessMachine(root, systemd);
    machine.file(FILE, "");
    machine.script("/root/watch.sh", "#!/bin/sh\npgrep -f kafka.Kafka || \\\n  " + START + "\n");
    machine.script("/root/alarm.sh", "#!/bin/sh\npgrep -f kafka.Kafka || mail ops\n");
    machine.script("/home/kafka/bin/up.sh", START);
    machine.script("/usr/local/bin/start-queue", START);
    machine.file("/var/log/start.log", START);
  }

  private List<FormerStarter> starters(String group) throws IOException {
    machine.process(40, group, "java kafka.Kafka " + FILE);
    return machine.find().processes().get(0).starters();
  }

  @Test
  void theUnitOfAProcessComesWithWhatDependsOnIt() throws IOException {
    machine.unit(
        "queue.service",
        """
        MainPID=39
        Type=simple
        Restart=always
        ExecStart={ path=/bin/sh ; argv[]=/bin/sh -c %s > /x.log ; ignore_errors=no ; status=0/0 }
        ExecStop={ path=/stop.sh ; argv[]=/stop.sh ; ignore_errors=no }
        FragmentPath=/etc/systemd/system/queue.service
        UnitFileState=enabled
        RequiredBy=app.service
        WantedBy=multi-user.target
        """
            .formatted(START));

    assertThat(starters("queue.service"))
        .containsExactly(
            new FormerStarter.SystemdUnit(
                "queue.service",
                true,
                "/etc/systemd/system/queue.service",
                List.of(),
                "enabled",
                "simple",
                "always",
                true,
                List.of("app.service"),
                List.of(),
                List.of()));
  }

  @Test
  void limitsAndRestrictionsOfTheUnitAreNamedUnlessADropInSwitchesThemOff() throws IOException {
    String file = "/etc/systemd/system/kafka.service";
    machine.file(
        file,
        "[Service]\nPrivateTmp=true\nPrivateUsers=yes\nProtectHome=yes\nLimitNOFILE=9\n#Nice=5\n");
    machine.file(file + ".d/a.conf", "[Service]\nPrivateUsers=no\nMemoryMax = 8G\n");
    machine.unit("kafka.service", "FragmentPath=%1$s\nDropInPaths=%1$s.d/a.conf\n".formatted(file));

    assertThat(starters("kafka.service"))
        .singleElement()
        .extracting("ownSettings")
        .isEqualTo(List.of("MemoryMax", "PrivateTmp"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cron.service", "rc-local.service", "ssh.service", "deploy.service"})
  void aUnitThatOnlyRanTheCommandIsNoStarter(String unit) throws IOException {
    machine.unit(unit, "MainPID=7\nExecStart={ path=/bin/x ; argv[]=/bin/x ; ignore_errors=no }\n");

    assertThat(starters(unit)).isEmpty();
  }

  @Test
  void aTransientUnitCountsOnlyForItsMainProcess() throws IOException {
    String shown =
        "UnitFileState=transient\nExecStart={ path=/x ; argv[]="
            + START
            + " ; ignore_errors=no }\n";
    machine.unit("run-u7.service", shown + "MainPID=0\n");
    assertThat(starters("run-u7.service")).isEmpty();

    machine.unit("run-u7.service", shown + "MainPID=40\n");
    assertThat(starters("run-u7.service"))
        .extracting(FormerStarter::description)
        .containsExactly("the unit run-u7.service");
    assertThat(starters("run-u7.service").get(0))
        .isInstanceOfSatisfying(
            FormerStarter.SystemdUnit.class, unit -> assertThat(unit.isTransient()).isTrue());
  }

  @Test
  void anIdleUnitAndAnInitScriptCouldStartItAgain() throws IOException {
    machine.file("/lib/systemd/system/old.service", "[Service]\nExecStart=" + START + "\n");
    machine.unit("old.service", "ExecStart={ path=/x ; argv[]=" + START + " ; ignore_errors=no }");
    machine.script("/etc/init.d/broker", START);
    machine.link("/etc/rc3.d/S20broker", "../init.d/broker");

    List<FormerStarter> starters = starters("session-1.scope");

    assertThat(starters)
        .extracting(FormerStarter::description)
        .containsExactly("the unit old.service", "the init script /etc/init.d/broker");
    assertThat(starters)
        .contains(
            new FormerStarter.InitScript("/etc/init.d/broker", List.of("/etc/rc3.d/S20broker")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@reboot " + START,
        "* * * * * /root/watch.sh >/dev/null 2>&1",
        "* * * * * cd /root && sh watch.sh",
        "* * * * * ./watch.sh",
        "* * * * * ~/watch.sh",
        "@reboot su - kafka -c '$HOME/bin/up.sh'",
        "@reboot cd ~kafka/bin && ./up.sh",
        "@reboot start-queue",
        "@reboot cd /opt/kafka; nohup bin/kafka-server-start.sh config/server.properties &",
        "0 4 * * * systemctl restart kafka"
      })
  void cronStartsItAgain(String line) throws IOException {
    machine.file("/var/spool/cron/crontabs/root", "MAILTO=ops\n" + line + "\n");

    assertThat(starters("kafka.service"))
        .contains(
            new FormerStarter.Line(
                FormerStarter.Line.Table.CRON, "/var/spool/cron/crontabs/root", 2, line));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# " + START,
        "/root/alarm.sh >> /var/log/start.log",
        "/opt/kafka/bin/kafka-server-start.sh /etc/controller/server.properties",
        "/opt/kafka/bin/zookeeper-server-start.sh config/zookeeper.properties",
        "systemctl restart kafka-exporter"
      })
  void otherLinesAreLeftAlone(String line) throws IOException {
    machine.file("/etc/rc.local", line + "\n");

    assertThat(starters("kafka.service"))
        .extracting(FormerStarter::description)
        .containsExactly("the unit kafka.service");
  }

  @Test
  void puppetCountsWhileItRunsAndKnowsTheService() throws IOException {
    String state = "/opt/puppetlabs/puppet/cache/state";
    machine.process(9, "puppet.service", "ruby /opt/puppetlabs/puppet/bin/puppet agent");
    machine.file(state + "/resources.txt", "service[ntp]\n");
    assertThat(starters("x.scope")).isEmpty();

    machine.file(state + "/resources.txt", "service[ntp]\nservice[kafka]\n");
    assertThat(starters("x.scope"))
        .containsExactly(new FormerStarter.Manager("Puppet", state + "/resources.txt"));

    machine.file(state + "/agent_disabled.lock", "{}");
    assertThat(starters("x.scope")).isEmpty();
  }
}
