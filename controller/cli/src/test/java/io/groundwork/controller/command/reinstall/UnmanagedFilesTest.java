package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.ReadAccess;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.archive.ForeignFiles;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.RunScenario;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reinstall loses no file that a service reads. */
class UnmanagedFilesTest extends ReinstallScenario {
  private static final String JAAS = "/etc/jaas.conf";

  UnmanagedFilesTest() {
    broker.options.add("-Djava.security.auth.login.config=" + JAAS);
  }

  private void exists(String... paths) {
    for (String path : paths) {
      node("c")
          .facts
          .answer(new FactRequest.UserAccess("root", path), new ReadAccess(true, List.of()));
    }
  }

  private void comesFirst(Resource resource) {
    broker.phases.add(
        new Phase("playbook", "Own", Map.of("c", List.of(resource))).precedingServices());
  }

  private void assertRefusedFor(String path) {
    assertThat(reinstall()).isEqualTo(3);
    assertThat(output())
        .contains("its services read " + path + ",", "hosts.c.accept: [kept-files]");
    assertThat(calls).isEmpty();
    assertThat(applied).isEmpty();
  }

  @Test
  void aFileThatWasCopiedByHandIsRefusedUntilAPlaybookBringsIt() {
    exists(JAAS);
    assertRefusedFor(JAAS);

    comesFirst(RunScenario.file(JAAS));

    assertThat(reinstall()).isZero();
  }

  @Test
  void aFileThatAPlaybooksFileNamesIsRead() {
    exists(JAAS, "/etc/keytab");
    comesFirst(new File(JAAS, "keyTab=\"/etc/keytab\";", "root", "root", "0644", false));

    assertRefusedFor("/etc/keytab");
  }

  @Test
  void aCommandBringsItsFileOnlyBeforeTheServices() {
    exists(JAAS);
    Resource command = new ConditionalCommand(List.of("/bin/fetch"), JAAS, List.of(), List.of(), 9);
    broker.phases.add(new Phase("playbook", "Late", Map.of("c", List.of(command))));
    assertRefusedFor(JAAS);

    comesFirst(command);

    assertThat(survey()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/opt/kafka/current", "/opt/kafka/4"})
  void anArchiveBringsOnlyItsOwnFiles(String tree) {
    Resource archive = new Archive("/opt/kafka/4", "kafka.tgz", "sha256", "00", 1, 1);
    scenario.phase(broker, "Unpack", archive, new Link("/opt/kafka/current", "4"));
    String added = tree + "/config/jaas.conf";
    String unpacked = tree + "/config/log4j2.yaml";
    broker.options.addAll(List.of("-Djaas=" + added, "-Dlog4j=" + unpacked));
    exists(added, unpacked);
    node("c").differs(archive, ForeignFiles.DELETES, "/opt/kafka/4/config/jaas.conf", "");
    assertRefusedFor(added);
    assertThat(output()).contains("outside of unpacked archives").doesNotContain(unpacked);

    broker.options.remove("-Djaas=" + added);
    exists(JAAS);
    comesFirst(RunScenario.file(JAAS));
    node("c").drift.remove(archive.id());

    assertThat(survey()).isEqualTo(2);
  }

  @Test
  void packagesBringNoFileThatWasCopiedBesideTheirOwn() {
    String copied = "/usr/share/java/copied.jar";
    String packaged = "/usr/share/java/packaged.jar";
    broker.options.addAll(List.of("-javaagent:" + copied, "-javaagent:" + packaged));
    exists(copied, packaged);
    comesFirst(new Packages("playbook", List.of()));
    var others = node("c").answers;
    node("c").answers =
        query ->
            query instanceof NodeQuery.ExitCode search
                ? new Answer.Numeric(
                    search.command().contains("/usr/lib/real/packaged.jar") ? 0 : 1)
                : query instanceof NodeQuery.Output link && link.command().contains("readlink")
                    ? new Answer.Text(
                        link.command().get(2).replace("share/java", "lib/real") + "\n")
                    : others.apply(query);

    assertRefusedFor(copied);
    assertThat(output()).doesNotContain(packaged);
  }

  @Test
  void theSettingsOfRegistriesAreFoundInTheirDirectory() {
    broker.options.add("/etc/certs.d");
    node("c")
        .facts
        .directory("/etc/certs.d", "docker.io")
        .directory("/etc/certs.d/docker.io", "ca.crt");
    exists("/etc/certs.d/docker.io/ca.crt");

    assertRefusedFor("/etc/certs.d/docker.io/ca.crt");
  }

  @Test
  void outputsAbsentFilesAndFilesOnKeptDisksAreNoObstacle() {
    broker.options.addAll(List.of("-Xloggc:/srv/gc", "-javaagent:/data/agent.jar"));
    exists("/srv/gc", "/data/agent.jar");

    assertThat(survey()).isEqualTo(2);
  }
}
