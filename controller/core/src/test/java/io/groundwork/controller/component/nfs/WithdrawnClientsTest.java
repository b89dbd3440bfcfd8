package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.Exports;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WithdrawnClientsTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.nfsServerAndClient();

  WithdrawnClientsTest() {
    cluster
        .facts("server")
        .addresses("10.77.0.1", "10.88.0.1")
        .file(Exports.PATH, "/srv/a 10.77.0.2(rw)");
    cluster.facts("client").addresses("10.77.0.2", "10.88.0.2");
  }

  private void mount(String path) {
    cluster.facts("client").mount("files:/srv/a/sub", path, "nfs", -1, "rw", "addr=10.77.0.1");
  }

  private List<String> edit(String clients) {
    cluster.set("/components/nfs/exports", "[{path: /srv/a, clients: {" + clients + "}}]");
    Findings findings = new Findings();
    new NfsComponent()
        .liveChecks(cluster.planContext())
        .run(
            LiveCheck.EDITS, (host, query) -> new Answer.Text("10.77.0.2 STREAM client"), findings);
    return FindingText.problems(findings.all());
  }

  @Test
  void aMountIsCutOffEvenIfItsHostIsAlsoInTheNewNetwork() {
    mount("/mnt");
    assertThat(edit("10.88.0.0/24: [rw]"))
        .containsExactly(
            "W server export-withdrawn: /srv/a will no longer be exported to 10.77.0.2",
            "W server export-withdrawn: /srv/a would no longer be exported to 10.77.0.2, but it is mounted by client at /mnt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.77.0.2", "10.77.0.0/16", "client", "alias.example.com", "'*'"})
  void anotherEntryForTheSameHostCutsNothingOff(String client) {
    mount("/mnt");
    assertThat(edit(client + ": [rw]")).isEmpty();
  }

  @Test
  void theMountsOfARemovedExportAreNamed() {
    mount("/mnt");
    cluster.set("/components/nfs/exports", "[{path: /srv/b, clients: {client: [rw]}}]");
    assertThat(cluster.preflight("nfs"))
        .anyMatch(finding -> finding.why().endsWith("lose access: client at /mnt"));
  }

  @Test
  void theLossOfWriteAccessIsNamed() {
    mount("/mnt");
    assertThat(edit("10.77.0.2: [ro]"))
        .singleElement()
        .asString()
        .contains("no longer be writable for 10.77.0.2");
  }

  @ParameterizedTest
  @CsvSource({
    "'rw', 'rw, sec=krb5p', 1",
    "'rw,sec=sys', 'rw, \"sec=krb5p:sys\"', 0",
    "'rw,fsid=7', 'rw, fsid=8', 1",
    "'rw,fsid=7', 'rw', 1",
    "'rw,fsid=16', 'rw, fsid=0x10', 0",
    "'rw,fsid=0', 'rw, fsid=root', 0",
    "'rw,fsid=7', 'rw, sync, fsid=7', 0"
  })
  void anotherFlavorOrFsidIsNamed(String before, String after, int warnings) {
    cluster.facts("server").file(Exports.PATH, "/srv/a 10.77.0.2(" + before + ")");
    mount("/mnt");

    assertThat(edit("10.77.0.2: [" + after + "]"))
        .hasSize(warnings)
        .allMatch(each -> each.endsWith("fsid to 10.77.0.2, but it is mounted by client at /mnt"));
  }

  @Test
  void aPodIsNotCutOffUntilItsAddressIsKept() {
    mount("/var/lib/kubelet/pods/1/volumes/kubernetes.io~nfs/pv");
    assertThat(edit("10.88.0.0/24: [rw]"))
        .anyMatch(each -> each.matches("E .*mounted by a pod on client"));
    assertThat(edit("'@workers': [rw]")).isNotEmpty().allMatch(each -> each.startsWith("W "));
    assertThat(edit("10.88.0.0/24: [rw], 10.77.0.2: [rw]")).isEmpty();
  }
}
