package io.groundwork.agent.former;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.former.FormerStarter.Parent;
import io.groundwork.agent.former.FormerStarter.SupervisorProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds the manager of the broker 40, which the script 30 has started for the process 20. */
class ParentSearchTest {
  private static final String FILE = "/opt/kafka/config/server.properties";
  private static final String START = "/opt/kafka/bin/kafka-server-start.sh " + FILE;
  private static final String MAIN = "/etc/supervisor/supervisord.conf";
  private static final String PROGRAMS = "/etc/supervisor/conf.d/queue.conf";

  @TempDir Path root;
  private ProcessMachine machine;

  @BeforeEach
  void startBroker() throws IOException {
    machine = new ProcessMachine(root);
    machine.file(FILE, "");
    machine.file(MAIN, "[include]\nfiles = /etc/none/*.ini\n  %(here)s/conf.d/*.conf ; ours\n");
    machine.file(PROGRAMS, "[program:broker]\ncommand=/opt/kafka/run\nstopwaitsecs = 45\n");
    machine.script("/opt/kafka/run", "#!/bin/sh\n" + START + "\n");
    machine.process(20, "supervisor.service", "python3 /usr/bin/supervisord -n -c " + MAIN);
    machine.process(30, "supervisor.service", "sh /opt/kafka/run");
    machine.process(40, "supervisor.service", "java kafka.Kafka " + FILE);
    machine.parent(30, 20);
    machine.parent(40, 30);
    inGroup("broker");
    machine.supervisorAnswer = "30\n";
  }

  private void inGroup(String group) throws IOException {
    machine.file(
        "/proc/30/environ",
        "SUPERVISOR_PROCESS_NAME=broker\0SUPERVISOR_GROUP_NAME=" + group + "\0");
  }

  private List<FormerStarter> starters() throws IOException {
    return machine.find().processes().get(0).starters();
  }

  private static SupervisorProgram program(String group) {
    return new SupervisorProgram(
        group,
        "broker",
        PROGRAMS,
        "program:broker",
        group.equals("broker"),
        45,
        List.of("/sbin/runuser", "-u", "kafka", "--", "supervisorctl", "-c", MAIN));
  }

  private void assertObstacle(String text) throws IOException {
    assertThat(starters())
        .singleElement()
        .isInstanceOfSatisfying(
            Parent.class, parent -> assertThat(parent.obstacle()).contains(text));
  }

  @Test
  void supervisorIsControlledAsItsOwnUserWhateverItCallsTheProgram() throws IOException {
    assertThat(starters()).containsExactly(program("broker"));
  }

  @ParameterizedTest
  @CsvSource({
    "python3 /usr/bin/supervisord",
    "python3 /usr/bin/supervisord -nc ../../etc/supervisor/supervisord.conf",
    "python3 -m supervisor.supervisord --configuration=" + MAIN
  })
  void itsConfigurationIsFoundAsSupervisorFindsIt(String command) throws IOException {
    machine.process(20, "supervisor.service", command);
    assertThat(starters()).containsExactly(program("broker"));
  }

  @Test
  void aProgramMayBeInAGroup() throws IOException {
    machine.file("/etc/supervisor/conf.d/group.conf", "[group:queue]\nprograms=broker,report\n");
    inGroup("queue");
    assertThat(starters()).containsExactly(program("queue"));
  }

  @Test
  void theUnitOfSupervisorIsSparedAlsoIfItIsNamedAfterKafka() throws IOException {
    machine.process(40, "kafka-stack.service", "java kafka.Kafka " + FILE);
    machine.parent(40, 30);
    assertThat(starters()).containsExactly(program("broker"));
  }

  @Test
  void aSectionThatAnInterruptedTakeoverHasDisabledStillCounts() throws IOException {
    String mark = SupervisorProgram.mark("kafka.service");
    machine.file(PROGRAMS, mark + "[program:broker]\n" + mark + "stopwaitsecs=45\n");
    assertThat(starters()).containsExactly(program("broker"));
  }

  @Test
  void aProgramWithoutItsSectionIsStillRestartedAndCouldNotBeHandedBack() throws IOException {
    machine.file(PROGRAMS, "");
    assertObstacle("have no section [program:broker]");
  }

  @Test
  void aSupervisorThatDoesNotAnswerCannotBeControlled() throws IOException {
    machine.supervisorAnswer = "unix:///var/run/supervisor.sock no such file\n";
    assertObstacle("supervisor.sock no such file");
  }

  @Test
  void norCanAProgramThatRunsTwoServers() throws IOException {
    machine.process(41, "supervisor.service", "java kafka.Kafka " + FILE);
    machine.parent(41, 30);
    assertObstacle("also runs the server with process 41");
  }

  @Test
  void supervisorDoesNotManageWhatWasStartedFromTheLoginsThatItServes() throws IOException {
    machine.process(30, "supervisor.service", "sshd: ops@pts/0");
    machine.parent(30, 20);
    machine.file(PROGRAMS, "[program:sshd]\n");
    assertThat(starters()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "runsv broker, runit",
    "supervise broker, daemontools",
    "s6-supervise broker, s6",
    "python3 /usr/bin/circusd /etc/circus.ini, Circus",
    "PM2 v5.3.0: God Daemon, PM2"
  })
  void otherManagersAreKnownByTheirProcess(String command, String name) throws IOException {
    machine.process(20, "manager.service", command);
    assertThat(starters())
        .extracting(FormerStarter::description)
        .containsExactly(name + " (process 20)");
  }

  @Test
  void aScriptIsAManagerOnlyIfItStartsTheProcessInALoop() throws IOException {
    machine.process(20, "session-1.scope", "-bash");
    machine.script("/opt/kafka/run", "while true; do nc -z zk 2181 && break; done\n" + START);
    assertThat(starters()).isEmpty();

    machine.script("/opt/kafka/run", "while :; do\n  " + START + "\n  sleep 5\ndone\n");
    assertThat(starters())
        .extracting(FormerStarter::description)
        .containsExactly("a loop in a shell (process 30)");
  }

  @Test
  void aManagerInTheMembersOwnUnitEndsWithThatUnit() throws IOException {
    machine.process(20, "kafka.service", "runsv broker");
    machine.process(40, "kafka.service", "java kafka.Kafka " + FILE);
    machine.parent(40, 30);
    assertThat(starters())
        .extracting(FormerStarter::description)
        .containsExactly("the unit kafka.service");
  }
}
