package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NfsMountStates;
import io.groundwork.agent.query.NfsMountStates.Mount;
import io.groundwork.agent.query.NfsMountStates.State;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers the versions that clients use, and the mounts that they have. */
class NfsClientsTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.of(
          """
          cluster: lab
          components:
            baseline: {firewall: open}
            nfs: {exports: [{path: /srv/a, clients: {10.77.0.2: [rw, no_root_squash]}}]}
          hosts:
            server: {address: 10.77.0.1, roles: [nfs]}
            client: {address: 10.77.0.2}
            other: {address: 10.99.0.1}
          """);

  NfsClientsTest() {
    cluster.facts("server").fileSystems("nfsd", "nfs4");
    cluster.facts("client").fileSystems("nfs4");
  }

  private void versions(String list) {
    cluster.set("/components/nfs/versions", list);
  }

  private List<String> openings(String host) {
    return cluster.resources("baseline", host).stream()
        .filter(Firewall.class::isInstance)
        .flatMap(resource -> ((Firewall) resource).openings().stream())
        .distinct()
        .toList();
  }

  private List<File> dropIns(String host) {
    return cluster.resources("nfs", host).stream()
        .map(resource ->
            resource instanceof Unit unit
                ? new File(unit.startupFile(), unit.content(), "root", "root", "0644", false)
                : resource)
        .filter(resource -> resource instanceof File file && file.path().endsWith("versions.conf"))
        .map(File.class::cast)
        .toList();
  }

  private String commands(String host) {
    return dropIns(host).stream()
        .flatMap(file -> file.content().lines())
        .filter(line -> line.startsWith("ExecStart=/"))
        .collect(Collectors.joining("\n"));
  }

  @Test
  void withoutTheSettingNothingIsConfigured() {
    assertThat(openings("server")).containsExactly("2049/tcp 10.77.0.2");
    assertThat(openings("client")).isEmpty();
    assertThat(dropIns("server")).isEmpty();
    assertThat(dropIns("client")).isEmpty();
  }

  @Test
  void version3GetsFixedPortsThatTheFirewallOpens() {
    versions("[3, 4]");

    assertThat(commands("server")).contains("--port 20048", "--port 20050 --nlm-port 20051");
    assertThat(openings("server"))
        .allMatch(opening -> opening.endsWith(" 10.77.0.2"))
        .extracting(opening -> opening.substring(0, opening.indexOf(' ')))
        .containsExactlyInAnyOrder(
            "2049/tcp",
            "111/tcp",
            "111/udp",
            "20048/tcp",
            "20048/udp",
            "20050/tcp",
            "20050/udp",
            "20051/tcp",
            "20051/udp");
    assertThat(cluster.resource(Service.class, "nfs", "server").inputs())
        .containsAll(dropIns("server").stream().map(File::path).toList());
  }

  @Test
  void theServerCanReachTheLocksOfItsClients() {
    versions("[3]");

    assertThat(commands("client")).hasLineCount(1).endsWith("--port 20050 --nlm-port 20051");
    assertThat(openings("client"))
        .hasSize(6)
        .contains("20050/udp 10.77.0.1", "20051/tcp 10.77.0.1");
    assertThat(openings("other")).isEmpty();
    assertThat(dropIns("other")).isEmpty();
  }

  @Test
  void systemdOnAClientReadsTheDropInOfStatd() {
    versions("[3]");

    assertThat(cluster.resources("nfs", "client"))
        .filteredOn(Unit.class::isInstance)
        .extracting(unit -> unit.unit())
        .containsExactly("rpc-statd.service");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[3, 4] | --nfs-version 3",
        "[3] | --nfs-version 3 --no-nfs-version 4",
        "[4] | --no-nfs-version 3"
      })
  void theServerOffersOnlyTheListedVersions(String list, String options) {
    versions(list);
    assertThat(commands("server").lines())
        .contains("ExecStart=/usr/sbin/rpc.nfsd $RPCNFSDARGS " + options);
  }

  @Test
  void whenTheSettingIsRemovedTheServerRestartsWithoutOptions() {
    cluster.facts("server").file(NfsVersions.SERVER_DROP_IN, "--no-nfs-version 3");
    cluster.facts("client").file(NfsVersions.STATD_DROP_IN, "--port 20050");

    assertThat(commands("server") + commands("client")).isEmpty();
    assertThat(dropIns("server")).hasSize(3);
    assertThat(dropIns("client")).hasSize(1);
    assertThat(cluster.resource(Service.class, "nfs", "server").inputs())
        .contains(NfsVersions.SERVER_DROP_IN);
  }

  @Test
  void aClientTestsEachVersionAndEachPort() {
    versions("[4, 3]");
    List<Object> asked = new ArrayList<>();
    FakeQueries queries =
        (host, query) -> {
          if (query instanceof NodeQuery.NfsRoundTrip trip) {
            asked.add("version " + trip.version());
            return new HostAnswer.NfsAccess("nfs", "0", "not tested");
          }
          if (query instanceof NodeQuery.Output) {
            return new Answer.Text("drwxr-xr-x 2 0 0 4096 Jan  2 20:00 /srv/a");
          }
          int port = ((NodeQuery.Connect) query).port();
          asked.add(port);
          return port == 20051 ? new Answer.Failure("refused", false) : new Answer.Text("");
        };

    List<Gate> gates = cluster.gates("nfs");
    assertThat(FakeQueries.check(gates.get(0), queries).why())
        .contains("lockd keeps its former port");
    gates.subList(1, gates.size()).forEach(gate -> FakeQueries.check(gate, queries));

    assertThat(asked).containsExactly(2049, 20048, 111, 20050, 20051, "version 3", "version 4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[2, 3]", "[4, 4]", "[41]"})
  void otherVersionsAreRejected(String list) {
    versions(list);
    assertThat(cluster.validate("nfs").messagesWithHint())
        .singleElement()
        .asString()
        .contains("expected [3], [4] or [3, 4]");
  }

  private List<String> checkMounts(FakeQueries queries) {
    return checkMounts(LiveCheck.HOST_HEALTH, queries);
  }

  private List<String> checkMounts(LiveCheck.Moment<LiveCheck.OnHost> moment, FakeQueries queries) {
    var checks = new NfsComponent().liveChecks(cluster.planContext());
    return FindingText.problems(
        cluster.hosts().stream()
            .flatMap(host ->
                Findings.of(found ->
                    checks.run(moment, new LiveCheck.OnHost(cluster.host(host), queries), found))
                    .all()
                    .stream())
            .toList());
  }

  @Test
  void staleAndHangingMountsAreErrorsWhicheverServerTheyAreFrom() {
    cluster
        .facts("other")
        .mount("10.77.0.1:/srv/a", "/a", "nfs4", -1)
        .mount("filer:/b", "/b", "nfs", -1)
        .mount("filer:/c", "/c", "nfs4", -1)
        .mount("filer:/d", "/d", "nfs4", -1)
        .mount("10.77.0.1:/srv/a", "/run/groundwork-nfs-7-1/mount", "nfs4", -1);

    List<String> found =
        checkMounts((host, query) -> {
          assertThat(host).isEqualTo("other");
          assertThat(((NfsMountStates.Query) query).paths())
              .containsExactly("/a", "/b", "/c", "/d");
          return new NfsMountStates(
              List.of(
                  new Mount("/a", State.STALE, "Stale file handle"),
                  new Mount("/b", State.HANGING, "no answer in 10 s"),
                  new Mount("/c", State.UNKNOWN, "Permission denied"),
                  new Mount("/d", State.WORKING, "")));
        });

    assertThat(found)
        .containsExactly(
            "E other nfs-mounts: 10.77.0.1:/srv/a on /a is stale",
            "E other nfs-mounts: filer:/b on /b hangs: no answer in 10 s",
            "W other nfs-mounts: filer:/c on /c could not be checked");
  }

  @ParameterizedTest
  @CsvSource({
    "nconnect=4, hard, 1",
    "nconnect=4, nconnect=2, 1",
    "nconnect=4, nconnect=4, 0",
    "nconnect=1, hard, 0"
  })
  void connectionsThatTheKernelHasIgnoredAreNamed(String wanted, String inForce, int warnings) {
    cluster.set(
        "/hosts/client/baseline/mounts", "[{from: 'nas:/a', path: /a, options: [" + wanted + "]}]");
    FakeQueries kernel = (host, query) -> new Answer.Text("nas:/a /a nfs4 rw," + inForce + " 0 0");

    assertThat(checkMounts(LiveCheck.HOST_WARNINGS, kernel))
        .hasSize(warnings)
        .allMatch("W client nfs-mounts: nconnect=4 is not in force on /a"::equals);
  }

  @Test
  void aRebuiltServerWarnsOnlyOfItsOwnMountsThatFail() {
    cluster
        .facts("client")
        .mount("10.77.0.1:/srv/a", "/a", "nfs4", -1)
        .mount("server:/srv/b", "/b", "nfs4", -1)
        .mount("server:/srv/c", "/c", "nfs4", -1)
        .mount("10.77.0.10:/d", "/d", "nfs4", -1);
    FakeQueries queries =
        (host, query) -> {
          assertThat(((NfsMountStates.Query) query).paths()).containsExactly("/a", "/b", "/c");
          return new NfsMountStates(
              List.of(
                  new Mount("/a", State.STALE, ""),
                  new Mount("/b", State.HANGING, ""),
                  new Mount("/c", State.WORKING, "")));
        };

    assertThat(
            FindingText.problems(
                ClientMounts.afterRebuild(cluster.planContext(), cluster.host("server"), queries)))
        .containsExactly(
            "W client nfs-mounts: 10.77.0.1:/srv/a on /a is stale",
            "W client nfs-mounts: server:/srv/b on /b still hangs");
  }

  @ParameterizedTest
  @CsvSource({
    "/pub, 10.77.0.2, 4, 1",
    "/pub, 10.77.0.0/24, 4, 1",
    "/pub, 10.77.0.2, 3, 0",
    "/pub, 10.99.0.1, 4, 0",
    "/srv, 10.77.0.2, 4, 0"
  })
  void anExportOutsideItsClientsRootOfVersion4IsNamed(
      String root, String client, int version, int warnings) {
    versions("[" + version + "]");
    cluster.facts("server").file("/etc/exports", root + " " + client + "(fsid=0)");

    assertThat(FindingText.problems(cluster.preflight("nfs")))
        .filteredOn(each -> each.contains("export-root"))
        .hasSize(warnings)
        .allMatch(
            "W server export-root: /srv/a lies outside /pub, which is exported with fsid=0"
                ::equals);
  }

  @ParameterizedTest
  @CsvSource({
    "/srv/a/disk, rw, /other, 1",
    "/srv/a/disk, crossmnt, /other, 0",
    "/srv/a/disk, nocrossmnt, /other, 0",
    "/srv/a/disk, rw, /srv/a/disk, 0",
    "/srv/a, rw, /other, 0",
    "/srv/ab, rw, /other, 0"
  })
  void aDiskBelowAnExportIsNamedIfClientsCannotSeeIt(
      String disk, String option, String exportedByHand, int warnings) {
    cluster.set("/components/nfs/exports", "[{path: /srv/a, clients: {client: [" + option + "]}}]");
    cluster.facts("server").mount("/dev/vdb", disk, "ext4", 1L << 30);
    cluster.facts("server").file("/etc/exports", exportedByHand + " 10.77.0.2(ro)");

    assertThat(FindingText.problems(cluster.preflight("nfs")))
        .filteredOn(each -> each.contains("export-disks"))
        .hasSize(warnings)
        .allMatch(each -> each.endsWith("/srv/a does not include what is mounted on /srv/a/disk"));
  }

  @Test
  void aMissingAnswerIsNotAWorkingMount() {
    cluster.facts("client").mount("10.77.0.1:/srv/a", "/a", "nfs4", -1);
    assertThat(checkMounts((host, query) -> new Answer.Failure("no answer", false)))
        .containsExactly("E client nfs-mounts: the NFS mounts could not be checked");
  }

  @Test
  void clientsWithoutAnAddressAreNamedUntilTheyHaveOne() {
    cluster.facts("server").firewalldRunning();
    cluster.set(
        "/components/nfs/exports",
        "[{path: /srv/a, clients: {client: [rw], '*.example.com': [ro]}}]");
    assertThat(FindingText.problems(cluster.preflight("nfs")))
        .containsExactly(
            "W server firewall: firewalld may keep out these clients of NFS: *.example.com");

    cluster.set("/components/nfs/exports", "[{path: /srv/a, clients: {10.88.0.0/24: [ro]}}]");
    assertThat(FindingText.problems(cluster.preflight("nfs"))).isEmpty();
    assertThat(openings("server")).containsExactly("2049/tcp 10.88.0.0/24");
  }

  @Test
  void theFirewallAdmitsAHostThatMountsUnderAnotherName() {
    cluster.set("/components/nfs/exports", "[{path: /srv/a, clients: {other.example.com: [rw]}}]");
    cluster.set("/hosts/other/baseline/mounts", "[{from: 'server:/srv/a', path: /mnt/a}]");
    assertThat(openings("server")).containsExactly("2049/tcp 10.99.0.1");
  }
}
