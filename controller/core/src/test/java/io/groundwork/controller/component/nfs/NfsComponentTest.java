package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Exports;
import io.groundwork.agent.resource.NfsThreads;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.fixture.ConditionBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Check;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Covers an NFS server, a client in its network, and a host in another network. */
class NfsComponentTest {
  private static final String EXPORT =
      "{path: /srv/a, clients: {10.77.0.0/24: [rw, no_root_squash]}}";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.of(
          """
          cluster: lab
          hosts:
            server: {address: 10.77.0.1, roles: [nfs]}
            client: {address: 10.77.0.2}
            other: {address: 10.99.0.1}
          """);
  private final NfsComponent nfs = new NfsComponent();

  NfsComponentTest() {
    export(EXPORT);
    cluster.facts("server").fileSystems("nfsd", "nfs4");
    cluster.facts("client").fileSystems("nfsd", "nfs4");
    cluster.facts("other").packageManager("dnf").container("systemd-nspawn");
  }

  @Test
  void aServersClientsAreNamedBeforeItReboots() {
    ConditionBuilder condition =
        new ConditionBuilder("server", "10.77.0.1", Map.of())
            .client(2049, "10.77.0.2", 1)
            .client(2049, "10.77.0.99", 2)
            .client(22, "10.99.0.1", 1);
    Findings findings = new Findings();

    nfs.checkDependants(
        cluster.planContext(),
        Outage.of(Outage.Kind.REBOOT, cluster.hosts().stream().map(cluster::host).toList()),
        (host, query) -> {
          throw new AssertionError(query);
        },
        host -> condition.build(),
        findings);

    assertThat(findings.losses())
        .containsExactly("The NFS clients of server hang while it reboots: client, 10.77.0.99.");
    assertThat(FindingText.problems(findings.all()))
        .containsExactly(
            "W server nfs-clients: an NFS server for 10.77.0.0/24; connected now: client, 10.77.0.99");
  }

  /** Sets the only export, given as YAML. */
  private void export(String export) {
    cluster.set("/components/nfs/exports", "[" + export + "]");
  }

  private void exportTo(String clients) {
    export("{path: /srv/a, clients: {" + clients + "}}");
  }

  private List<String> resources(String host) {
    return cluster.resources("nfs", host).stream().map(Resource::id).toList();
  }

  private List<String> problems() {
    return cluster.validate("nfs").messagesWithHint();
  }

  private List<String> findings() {
    return FindingText.problems(cluster.preflight("nfs"));
  }

  private List<String> gates() {
    return cluster.gates("nfs").stream().map(Gate::name).toList();
  }

  @Test
  void serversExportAndClientsMount() {
    assertThat(resources("server"))
        .containsExactly(
            "packages nfs-kernel-server",
            "directory /srv/a",
            "service nfs-server.service",
            "exports " + Exports.PATH);
    assertThat(resources("client")).containsExactly("packages nfs-common");
    assertThat(resources("other")).isEmpty();
    assertThat(gates())
        .containsExactlyInAnyOrder(
            "server answers server",
            "server answers client",
            "server mounts server:/srv/a",
            "client mounts server:/srv/a");
    assertThat(problems()).isEmpty();
    assertThat(findings()).isEmpty();
  }

  @Test
  void aHostWithoutTheRoleLosesOnlyItsExports() {
    cluster.facts("other").file(Exports.PATH, "");
    assertThat(resources("other")).containsExactly("exports " + Exports.PATH);
  }

  @Test
  void aContainerCannotServeUnlessAccepted() {
    cluster.reinstall("server");
    cluster.facts("server").packageManager("dnf").container("systemd-nspawn");
    assertThat(findings())
        .containsExactly(
            "E server nfs-server: this machine cannot serve NFS: it is a container"
                + " (systemd-nspawn)",
            "E server nfs-mount: this machine cannot mount NFS: it is a container"
                + " (systemd-nspawn)");
    cluster.set("/hosts/server/accept", "[nfs-server, nfs-mount]");
    assertThat(findings()).allMatch(f -> f.startsWith("W "));
    assertThat(resources("server"))
        .containsExactly("packages nfs-utils", "directory /srv/a", "exports " + Exports.PATH);
    assertThat(gates()).isEmpty();
    assertThat(nfs.endpoints(cluster.planContext())).isEmpty();
  }

  @Test
  void conflictingFilesAndManualExportsAreReported() {
    cluster.facts("server").file("/srv/a", "").file("/etc/exports", "# x\n/srv/a *(ro)\n");
    assertThat(findings())
        .containsExactly(
            "E server export-path: /srv/a is not a directory (file)",
            "E server exports-by-hand: /etc/exports already exports /srv/a");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/ | / is a system directory and cannot be exported",
        "/etc | /etc belongs to the system and cannot be exported",
        "/usr/share/x | /usr/share/x belongs to the system and cannot be exported",
        "/proc | /proc belongs to the system and cannot be exported",
        "/boot | /boot belongs to the system and cannot be exported",
        "/var | /var is a system directory and cannot be exported",
        "srv/x | '''srv/x'' cannot be exported'",
        "/srv/a#b | '''/srv/a#b'' cannot be exported'",
        "/srv/../etc | '''/srv/../etc'' cannot be exported'",
      })
  void invalidExportPathsAreRefused(String path, String message) {
    export("{path: " + path + ", clients: {10.77.0.0/24: [rw]}}");
    assertThat(problems()).hasSize(1).allMatch(p -> p.startsWith(message));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "no_rot_squash | unknown export option 'no_rot_squash' [no_root_squash]",
        "rw ro | rw and ro contradict each other",
        "sync async | sync and async contradict each other",
        "root_squash no_root_squash | root_squash and no_root_squash contradict each other",
        "rw rw | duplicate option rw",
        "anonuid=bob | option anonuid=bob has an invalid value",
        "fsid | fsid needs a value",
      })
  void invalidOptionsAreRefused(String options, String message) {
    exportTo("10.77.0.0/24: [" + options.replace(" ", ", ") + "]");
    assertThat(problems())
        .hasSize(1)
        .allMatch(p -> p.startsWith("/srv/a for 10.77.0.0/24: " + message));
  }

  @Test
  void invalidClientsAreRefusedAndAnOpenExportIsAWarning() {
    exportTo("10.77.0.5/24: [rw]");
    assertThat(problems())
        .containsExactly("warning: 10.77.0.5/24 stands for the whole network 10.77.0.0/24");
    exportTo("");
    assertThat(problems()).hasSize(1).allMatch(p -> p.contains("has no clients"));
    exportTo("'*': [ro]");
    assertThat(problems())
        .containsExactly(
            "warning: /srv/a is exported to '*': every machine that reaches this host can mount"
                + " it");
    exportTo("'*.lab': [ro], '@hosts': [ro]");
    assertThat(problems()).isEmpty();
  }

  @Test
  void theMostSpecificClientDecides() {
    exportTo("'*': [ro], client: [rw, sync]");
    ExportSetting export =
        cluster.host("client").settings("nfs", NfsSettings.class).exports().get(0);
    assertThat(NfsHosts.options(export, cluster.host("client"))).containsExactly("rw", "sync");
    assertThat(NfsHosts.options(export, cluster.host("other"))).containsExactly("ro");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.77.0.0/255.255.255.0: [rw, nordirplus]",
        "'cl[h-j]ent': [rw, fsid=0x10]",
        "client: [sec=krb5p, rw, sec=sys, ro]",
        "client: [rw], old_name: [ro]"
      })
  void theFormsOfExportfsAreValidAndMatchTheirHosts(String clients) {
    exportTo(clients);
    assertThat(problems()).isEmpty();
    assertThat(gates())
        .contains("client mounts server:/srv/a")
        .noneMatch(gate -> gate.contains("other"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.77.0.0/255.0.255.0", "10.77.0.0/33", "h[9-0]", "h[", "a b", "a(rw)"})
  void malformedClientsAreRefused(String client) {
    exportTo("'" + client + "': [rw]");
    assertThat(problems()).singleElement().asString().startsWith("/srv/a: client '" + client);
  }

  @Test
  void aDirectoryGetsNoModeThatTheInventoryDoesNotSay() {
    assertThat(cluster.resource(Directory.class, "nfs", "server").mode()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "/home | client: [rw, no_root_squash] | root on client",
        "/usr/local | client: [rw, all_squash, anonuid=0] | root on client",
        "/srv | '*': [rw] | every machine",
        "/usr/local/bin | 0.0.0.0/0.0.0.0: [rw] | every machine"
      })
  void wideWriteAccessToASystemDirectoryMustBeAccepted(String path, String clients, String who) {
    export("{path: " + path + ", clients: {client: [rw], server: [ro, no_root_squash]}}");
    assertThat(problems()).isEmpty();
    assertThat(findings()).isEmpty();

    export("{path: " + path + ", clients: {" + clients + "}}");
    String finding = " server export" + path + ": " + path + " is writable for " + who;
    assertThat(findings()).contains("E" + finding);

    cluster.set("/hosts/server/accept", "[export" + path + "]");
    assertThat(findings()).contains("W" + finding);
    assertThat(nfs.requirements(cluster.inventory(), cluster.host("server")).waivers())
        .map(Check::id)
        .contains("export" + path);
  }

  @Test
  void aLinkIsExportedButNothingIsChangedThroughIt() {
    cluster.facts("server").link("/srv/a", "/data/a");
    assertThat(findings()).isEmpty();
    assertThat(resources("server")).noneMatch(id -> id.startsWith("directory"));
    assertThat(nfs.endpoints(cluster.planContext())).containsExactly("NFS  10.77.0.1:/data/a");

    export("{path: /srv/a, mode: '0777', clients: {client: [rw]}}");
    assertThat(findings()).containsExactly("E server export-path: /srv/a is a link to /data/a");
    cluster.facts("server").link("/srv/a", "/etc");
    assertThat(findings()).containsExactly("E server export-path: /srv/a leads to /etc");
  }

  @Test
  void aConflictInAFileThatExportfsReadsIsFoundBeforeAnyChange() {
    cluster
        .facts("server")
        .file("/etc/exports.d/team.exports", "  \"/srv/a/\" *(ro)")
        .file("/etc/exports.d/team.exports.old", "/srv/a *(ro)")
        .file(Exports.PATH, "/srv/a *(ro)");
    assertThat(findings())
        .containsExactly(
            "E server exports-by-hand: /etc/exports.d/team.exports already exports /srv/a");
  }

  @Test
  void threadsAreSetNowAndAtEveryStartUntilTheSettingIsRemoved() {
    cluster.set("/components/nfs/threads", "32");
    Unit dropIn = cluster.resource(Unit.class, "nfs", "server");
    assertThat(dropIn.content()).endsWith("ExecStartPost=/usr/sbin/rpc.nfsd 32\n");
    assertThat(cluster.resources("nfs", "server")).endsWith(new NfsThreads(32));
    assertThat(resources("client")).containsExactly("packages nfs-common");

    cluster.set("/components/nfs", "{exports: [" + EXPORT + "]}");
    cluster.facts("server").file(dropIn.startupFile(), dropIn.content());
    assertThat(resources("server")).contains("no file " + dropIn.startupFile());
  }

  @Test
  void zeroThreadsAreRefusedBecauseTheyWouldStopTheServer() {
    cluster.set("/components/nfs/threads", "0");
    assertThat(problems()).singleElement().asString().contains("expected 1 to 8192");
  }

  @Test
  void theFirewallAdmitsTheClients() {
    assertThat(nfs.requirements(cluster.inventory(), cluster.host("server")).ports().get(0))
        .hasToString(
            "RequiredPort[what=NFS, protocol=tcp, first=2049, last=2049, hosts=[client, server],"
                + " networks=[10.77.0.0/24], outsiders=NONE]");
    assertThat(nfs.requirements(cluster.inventory(), cluster.host("client")).ports()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"/home, 'Remove owner, group and mode'", "/srv/a, Export /data/a"})
  void theTargetOfALinkIsAdvisedOnlyIfTheSystemDoesNotUseIt(String path, String advice) {
    cluster.facts("server").link(path, "/data/a");
    export("{path: " + path + ", mode: '0755', clients: {client: [rw]}}");
    assertThat(FindingText.errors(cluster.preflight("nfs")))
        .singleElement()
        .asString()
        .contains(advice);
  }
}
