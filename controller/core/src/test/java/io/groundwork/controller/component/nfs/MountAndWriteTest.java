package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MountAndWriteTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.nfsServerAndClient();
  private static final String DENIED = "Permission denied";

  private final List<NodeQuery.NfsRoundTrip> trips = new ArrayList<>();
  private String listed = "drwxr-xr-x 2 0 0";
  private String writableBelow = "";

  private void exportTo(String clients) {
    cluster.set("/components/nfs/exports", "[{path: /srv/a, clients: {" + clients + "}}]");
  }

  /** Checks the client's gate, with the results of root's and of the owner's write. */
  private Verdict check(String root, String owner) {
    Gate gate =
        cluster.gates("nfs").stream()
            .filter(each -> each.name().startsWith("client mounts"))
            .findFirst()
            .orElseThrow();
    return FakeQueries.check(
        gate,
        (host, query) -> {
          if (query instanceof NodeQuery.Output output) {
            assertThat(host).isEqualTo("server");
            return new Answer.Text(
                switch (output.command().get(0)) {
                  case "ls" -> listed + " 4096 Jan  2 20:00 /srv/a\n";
                  case "find" -> writableBelow;
                  default -> "10.77.0.2       STREAM client\n";
                });
          }
          trips.add((NodeQuery.NfsRoundTrip) query);
          return new HostAnswer.NfsAccess("nfs4", root, owner);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rw, no_root_squash        | 0                  | 65534              | Pass
          rw                        | 0                  | 65534              | Never
          rw, all_squash, anonuid=7 | 7                  | 65534              | Never
          rw                        | 65534              | 65534              | Pass
          rw, no_root_squash        | 65534              | 65534              | Never
          rw                        | Permission denied  | 65534              | Pass
          rw, no_root_squash        | Permission denied  | 65534              | Never
          rw                        | Permission denied  | Permission denied  | Never
          rw                        | Input/output error | Input/output error | NotYet
          ro                        | not tested         | not tested         | Pass
          rw, sec=krb5, sec=sys, ro | not tested         | not tested         | Pass
          sec=sys, rw, sec=krb5, ro | Permission denied  | Permission denied  | Never
          """)
  void writesMustMatchTheOptionsAndARefusalIsNotRetried(
      String options, String root, String owner, String verdict) {
    exportTo("client: [" + options + "]");
    assertThat(check(root, owner).getClass().getSimpleName()).isEqualTo(verdict);
  }

  @Test
  void theDirectorysRealOwnerWrites() {
    listed = "drwxr-x---. 2 33 34";
    assertThat(check(DENIED, "33")).isInstanceOf(Verdict.Pass.class);
    assertThat(trips)
        .containsExactly(
            new NodeQuery.NfsRoundTrip("10.77.0.1", "/srv/a", null, 33, 34, true, 180_000));
  }

  @Test
  void aWritableDirectoryBelowIsEnoughUnlessTheFileSystemIsReadOnly() {
    writableBelow = "/srv/a/ann\n";
    assertThat(check(DENIED, DENIED)).isInstanceOf(Verdict.Pass.class);
    assertThat(check("Read-only file system", "Read-only file system"))
        .isInstanceOf(Verdict.Never.class);
  }

  @Test
  void anAclMayAdmitOtherUsers() {
    listed = "drwxrwx---+ 2 0 0";
    assertThat(check(DENIED, DENIED)).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void anAliasOfTheClientGoesBeforeItsNetwork() {
    exportTo("10.77.0.0/24: [rw], admin.example.com: [rw, no_root_squash]");
    assertThat(check("0", DENIED)).isInstanceOf(Verdict.Pass.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sec=krb5:krb5p", "xprtsec=mtls", "refer=/b@other"})
  void anExportThatTakesNoPlainMountIsNotMounted(String option) {
    exportTo("client: [rw, '" + option + "']");
    assertThat(check(DENIED, DENIED)).isInstanceOf(Verdict.Pass.class);
    assertThat(trips).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3, /data/a", "4, /a"})
  void theRealPathIsMountedAndVersion4StartsAtItsRoot(int version, String path) {
    cluster.set("/components/nfs/versions", "[" + version + "]");
    cluster.facts("server").link("/srv", "/data").file("/etc/exports", "/data *(fsid=0)");
    check("65534", "65534");
    assertThat(trips).extracting(NodeQuery.NfsRoundTrip::path).containsExactly(path);
  }

  @Test
  void aClientMountsOverASecondNetworkButNotOverDockersBridge() {
    cluster.facts("server").addresses("10.77.0.1", "172.17.0.1", "172.20.0.1");
    cluster.facts("client").addresses("10.77.0.2", "172.17.0.1", "172.20.0.2");
    exportTo("172.16.0.0/12: [rw]");
    check("65534", "65534");
    assertThat(trips).extracting(NodeQuery.NfsRoundTrip::server).containsExactly("172.20.0.1");
    assertThat(cluster.resources("nfs", "client"))
        .extracting(each -> each.id())
        .contains("packages nfs-common");
  }

  @Test
  void aHostThatAcceptsNfsMountIsNoClientInASecondNetwork() {
    cluster.facts("server").addresses("10.77.0.1", "172.20.0.1");
    cluster.facts("client").addresses("10.77.0.2", "172.20.0.2");
    cluster.set("/hosts/client/accept", "[nfs-mount]");
    exportTo("172.20.0.0/24: [rw]");

    assertThat(cluster.resources("nfs", "client")).isEmpty();
    assertThat(new NfsGates(cluster.planContext()).all())
        .isNotEmpty()
        .noneMatch(gate -> gate.name().contains("client"));
  }

  @ParameterizedTest
  @CsvSource({"10.99.0.0/24, /srv/a", "backup, /srv/a", "10.77.0.0/24, /a", "client, /a"})
  void aRootCountsOnlyForTheClientsThatItAdmits(String admitted, String path) {
    cluster
        .facts("server")
        .file("/etc/exports", "/srv " + admitted + "(fsid=0)\n/old 10.98.0.1(fsid=0)");
    check("65534", "65534");
    assertThat(trips).extracting(NodeQuery.NfsRoundTrip::path).containsExactly(path);
    assertThat(new NfsComponent().endpoints(cluster.planContext()))
        .containsExactly("NFS  10.77.0.1:" + path);
  }
}
