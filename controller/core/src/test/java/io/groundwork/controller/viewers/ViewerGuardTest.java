package io.groundwork.controller.viewers;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.history.RunNote;
import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.HostAnswer.UnitActivity;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.agent.viewer.ViewerGuard;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.fixture.HostileRequests;
import io.groundwork.controller.fixture.RecordFiller;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ViewerGuardTest {
  private static final String HOST = "10.0.0.1";
  private static final String SERVERS = "SSL://10.0.0.1:9095";
  private static final String UNIT = "kafka.service";
  private static final String DATA = "/data";
  private static final String SECRET = "hunter2";
  private static final MirrorSelection PROD = MirrorSelection.named("prod");
  private static final ClusterLogin MEMBER = ClusterLogin.ofMember(SERVERS);
  private static final RestEndpoint WORKER =
      new RestEndpoint(HOST, 9095, new RestEndpoint.Certificate("/rest.pem", "/rest.pem"));
  private static final TakeoverTarget TARGET =
      new TakeoverTarget(UNIT, TakeoverTarget.Role.BROKER, List.of(DATA));
  private static final MirrorRoute ROUTE =
      new MirrorRoute(PROD, new ClusterLogin("far:1", Map.of("sasl.jaas.config", SECRET)), MEMBER);

  /** The arguments that a viewer may choose. They select within an answer, or bound it. */
  private static final Set<String> FREE =
      Set.of(
          "named",
          "topics",
          "names",
          "group",
          "selection",
          "topicIds",
          "ages",
          "partition",
          "selector",
          "Objects.namespace");

  private final ViewerGuard guard =
      new ViewerGuard(
          new ViewerScope(
              List.of(new FactRequest.PathState("/volume")),
              List.of(TARGET),
              List.of(ROUTE),
              new ViewerNames()
                  .endpoint(HOST, 9095)
                  .listener(HOST, 9091)
                  .command(List.of("timedatectl", "status"))
                  .add(Part.UNIT, UNIT)
                  .add(Part.DATA, DATA)
                  .add(Part.LOG, "/server.log")
                  .add(Part.PHRASE, "gave up ")
                  .add(Part.EXCERPT, "orders-[0-9]+")
                  .add(Part.VALUE, "compact")
                  .add(Part.CHROOT, "/kafka")
                  .add(Part.CONFIG_TOPIC, "configs")
                  .add(Part.LIBRARIES, "/libs")
                  .add(Part.PEM, "/rest.pem")
                  .add(Part.MANIFESTS, "/manifests")
                  .add(Part.NAMESPACE, "pulsar")
                  .byPart()));

  private final List<Request> executed = new ArrayList<>();

  private Reply reply(Request request, Reply ofHost) {
    try {
      return guard.answer(
          request,
          admitted -> {
            executed.add(admitted);
            return ofHost;
          });
    } catch (IOException e) {
      return new Reply.Failed(e.getMessage(), SystemError.OTHER);
    }
  }

  private Answer shown(NodeQuery<?> query, Answer ofHost) {
    return ((Reply.Answered) reply(new Request.Query(query), new Reply.Answered(ofHost))).answer();
  }

  private boolean isAdmitted(NodeQuery<?> query) {
    return shown(query, new Answer.Text("")) instanceof Answer.Text;
  }

  private void seePod(String namespace) {
    var pods = new KubernetesQuery.Objects("pods", namespace, "", List.of(ObjectRow.POD_IP), 1);
    var _ = shown(pods, new Answer.Text(ObjectRow.BEGIN + "\t10.244.0.7\n"));
  }

  /** The closed list, but for the queries that the host completes or that name nothing. */
  static List<NodeQuery<?>> listed() {
    List<String> columns = List.of(ObjectRow.NAME);
    return List.of(
        new NodeQuery.UnitWork(UNIT, 1),
        new ProcessHealth.Query(UNIT, 1),
        new ProcessWork.Query(UNIT, List.of(1), 1),
        new ServiceQuery.UnitThreads(UNIT, 1),
        new FormerMembers.Query(List.of(TARGET), 1),
        new NodeQuery.Output(List.of("timedatectl", "status"), 1),
        new NodeQuery.Connect(HOST, 9095, 1),
        new PortResults.Query(
            List.of(new PortResults.Target(HOST, 9095, PortResults.Protocol.TLS)), 1),
        new NodeQuery.AdmittedSources(HOST, List.of(9095), 1),
        new NodeQuery.DiskUsage(List.of(DATA), 1),
        new NodeQuery.Names(List.of("/volume"), 1),
        new ServiceQuery.FileAge(DATA + "/orders-0/partition.metadata", 1),
        new ServiceQuery.Log("/server.log", List.of("gave up "), 1, 1),
        new DamagedFiles.Query(UNIT, List.of(DATA), DamagedFiles.Segments.NONE, 1),
        new NodeQuery.UnservedReplicas(List.of(DATA), List.of(), 1),
        new KafkaQuery.StoredTopics(DATA, 1),
        new MigrationQuery.Log(DATA, 1),
        new KafkaQuery.Partitions(
            MetadataSource.ofZooKeeper(SERVERS, "/kafka"),
            new BrokerSet(List.of(), false),
            List.of(),
            true,
            1,
            1),
        new KafkaQuery.Assignments(
            MetadataSource.ofZooKeeper(SERVERS, "/kafka"), new BrokerSet(List.of(), false), 1),
        new KafkaQuery.Registry(SERVERS, 1),
        new KafkaQuery.Quorum(SERVERS, 1),
        new KafkaQuery.StaticQuorum(SERVERS, 1),
        new KafkaQuery.Reassignments(SERVERS, 1),
        new KafkaQuery.Groups(SERVERS, 1, 1),
        new KafkaQuery.Members(SERVERS, "billing", 1),
        new KafkaQuery.ClusterSettings(SERVERS, 1),
        new KafkaQuery.Settings(SERVERS, false, List.of(1), 1),
        new KafkaQuery.OfflineDirectories(SERVERS, List.of(1), 1),
        new KafkaQuery.Layout(Map.of("1", SERVERS), List.of(), 1),
        new KafkaQuery.Accounts(SERVERS, "", Map.of(), 1),
        new TopicQuery.Describe(SERVERS, List.of(), true, 1),
        new TopicQuery.Measure(SERVERS, List.of(), Map.of(), true, 1),
        new TopicQuery.Usage(SERVERS, List.of(), 1),
        new TopicQuery.Leaders(SERVERS, 1),
        new TopicQuery.ReadRemote(SERVERS, 1, 1),
        new NodeQuery.Srvr(HOST, 9095, true, 1),
        new NodeQuery.ZkTree(SERVERS, List.of("/kafka/controller"), 1, 1),
        new MigrationQuery.Znodes(SERVERS, "/kafka", 1),
        new ConnectQuery.Connectors(WORKER, 1),
        new ConnectQuery.Plugins(WORKER, 1),
        new NodeQuery.Metric("10.244.0.7", 8000, "bookie_SERVER_STATUS", 1),
        new NodeQuery.HttpStatus("10.244.0.7", 8080, "/admin/v2/clusters", 1),
        new KubernetesQuery.Objects("nodes", "", "", columns, 1),
        new KubernetesQuery.ObjectsOfFiles("/manifests/shop", columns, 1),
        new KubernetesQuery.ObjectsOfRelease("lb", "metallb", false, columns, 1),
        new KubernetesQuery.HelmEnded("lb", 1),
        new KubernetesQuery.Read(
            "/api/v1/namespaces/kube-system/pods/p/log?tailLines=1&container=kube-proxy", 1),
        new MirrorQuery.ReadBlocks(SERVERS, 1),
        new MirrorQuery.ReadTarget(MEMBER, PROD, 1),
        new MirrorQuery.ReadConfigs(MEMBER, MirrorSelection.named("other"), 1),
        new MirrorQuery.ReadConnectors(MEMBER, PROD, "configs", "/libs", 1));
  }

  static List<String> hostileTexts() {
    return List.of(
        "/etc/shadow",
        DATA + "/../etc",
        DATA + "/../partition.metadata",
        "/manifests/..",
        "--server=10.0.0.9",
        SERVERS + ",10.0.0.9:9095",
        SERVERS + "/kafka/config/users",
        "10.0.0.1:22",
        ".metadata.name}{.data",
        ".metadata.annotations",
        UNIT + "\n",
        "/api/v1/namespaces/kube-system/pods/../secrets/log");
  }

  @ParameterizedTest
  @MethodSource("hostileTexts")
  void noKindOfRequestIsExecutedWithArgumentsThatTheRecordLacks(String text) {
    for (Request request : HostileRequests.all(text, 22)) {
      assertThat(reply(request, new Reply.Done()))
          .as("%s", request)
          .matches(HostileRequests::isRefusal);
    }
    assertThat(executed).isEmpty();
  }

  /**
   * A new argument of a listed query fails here, until the guard checks it or it is called free.
   */
  @ParameterizedTest
  @MethodSource("listed")
  void aListedQueryIsRefusedIfAnyOneTextIsReplaced(NodeQuery<?> query) throws Exception {
    seePod("pulsar");
    assertThat(isAdmitted(query)).isTrue();
    for (String text : hostileTexts()) {
      for (Object changed : withOneTextReplaced(query, text)) {
        assertThat(isAdmitted((NodeQuery<?>) changed)).as("%s", changed).isFalse();
      }
    }
  }

  private static List<Object> withOneTextReplaced(Object record, String text) throws Exception {
    List<Object> all = new ArrayList<>();
    RecordComponent[] parts = record.getClass().getRecordComponents();
    Map<String, Object> values = new HashMap<>();
    for (RecordComponent part : parts) {
      values.put(part.getName(), part.getAccessor().invoke(record));
    }
    for (RecordComponent part : parts) {
      String name = part.getName();
      if (FREE.contains(name) || FREE.contains(record.getClass().getSimpleName() + "." + name)) {
        continue;
      }
      List<Object> others = new ArrayList<>();
      if (values.get(name) instanceof Record inner) {
        others.addAll(withOneTextReplaced(inner, text));
      } else if (values.get(name) instanceof List<?> list
          && !list.isEmpty()
          && list.getFirst() instanceof Record inner) {
        withOneTextReplaced(inner, text).forEach(each -> others.add(List.of(inner, each)));
      } else if (part.getGenericType().getTypeName().contains("String")) {
        others.add(
            part.getType() == String.class
                ? text
                : part.getType() == List.class ? List.of(text) : Map.of(text, text));
      }
      for (Object other : others) {
        Map<String, Object> changed = new HashMap<>(values);
        changed.put(name, other);
        all.add(new RecordFiller("", 1, changed).fill(record.getClass()));
      }
    }
    return all;
  }

  @Test
  void aKindThatIsNotListedIsRefusedEvenWithTheNamesOfTheRecord() {
    Set<Class<?>> known = new HashSet<>(HostileRequests.HARMLESS);
    listed().forEach(each -> known.add(each.getClass()));
    Map<String, ?> names =
        Map.of("unit", UNIT, "host", HOST, "directory", DATA, "libraries", "/libs");
    for (Class<?> kind : HostileRequests.kinds(NodeQuery.class)) {
      var query = (NodeQuery<?>) new RecordFiller(SERVERS, 9095, names).fill(kind);
      assertThat(!isAdmitted(query) || known.contains(kind)).as("%s", kind).isTrue();
    }
    assertThat(known).allMatch(NodeQuery.ReadOnly.class::isAssignableFrom);
  }

  @Test
  void anotherPortOfAKnownHostIsRefused() {
    assertThat(isAdmitted(new NodeQuery.Connect(HOST, 22, 1))).isFalse();
  }

  @Test
  void aPodIsReachedOnlyInAWorkloadsNamespaceAndWithoutTheHostsLogin() {
    seePod("default");
    assertThat(isAdmitted(new KafkaQuery.Registry("10.244.0.7:9092", 1))).isFalse();

    seePod("pulsar");
    assertThat(isAdmitted(new KafkaQuery.Registry("10.244.0.7:9092", 1))).isTrue();
    assertThat(isAdmitted(new KafkaQuery.Registry("login:BROKER://10.244.0.7:9092", 1))).isFalse();
    assertThat(isAdmitted(new KafkaQuery.Registry(SERVERS + ",10.244.0.7:9092", 1))).isFalse();
  }

  @Test
  void kubectlShowsNeitherItsErrorsNorTheStatusOfAnythingButAWorkload() {
    List<String> columns = List.of(ObjectRow.KIND, ".metadata.labels.groundwork", ObjectRow.STATUS);
    var query = new KubernetesQuery.ObjectsOfRelease("lb", "metallb", false, columns, 1);

    assertThat(
            shown(query, new Answer.Text("@object\tPod\t1.2.a.b\t{hunter2}\n@object\tJob\t\t{}\n")))
        .isEqualTo(new Answer.Text("@object\tPod\t\t\n@object\tJob\t\t{}\n"));
    assertThat(shown(query, new Answer.Failure(SECRET, true)).toString()).doesNotContain(SECRET);
    assertThat(shown(new KubernetesQuery.HelmEnded("lb", 1), new Answer.Text(SECRET)))
        .isEqualTo(new Answer.Text(ViewerScope.HIDDEN));
  }

  @Test
  void aQueryCannotStartWorkWithoutBounds() {
    var target = new PortResults.Target(HOST, 9095, PortResults.Protocol.TLS);

    assertThat(isAdmitted(new PortResults.Query(Collections.nCopies(1000, target), 1))).isFalse();
    assertThat(isAdmitted(new NodeQuery.Connect(HOST, 9095, Integer.MAX_VALUE))).isFalse();
    assertThat(
            isAdmitted(
                new KubernetesQuery.Read(
                    "/api/v1/namespaces/kube-system/pods/p/log?follow=true", 1)))
        .isFalse();
  }

  @Test
  void aMembersPasswordIsSentOnlyToARecordedListener() {
    assertThat(isAdmitted(new KafkaQuery.Registry("login:BROKER://10.0.0.1:9091", 1))).isTrue();
    assertThat(isAdmitted(new KafkaQuery.Registry("login:BROKER://10.0.0.1:9095", 1))).isFalse();
  }

  @Test
  void aMirrorIsAskedAtTheRecordedAddressWithTheRecordedLogin() {
    ClusterLogin own = new ClusterLogin("10.0.0.9:1", Map.of("sasl.login.class", "Own"));
    var site = new MirrorQuery.Site(WORKER, "/libs");
    var _ = isAdmitted(new MirrorQuery.ReadSource(own, PROD, 1));
    var _ = isAdmitted(new MirrorQuery.ReadBacklog(new MirrorRoute(PROD, own, own), site, 1));

    assertThat(executed)
        .containsExactly(
            new Request.Query(new MirrorQuery.ReadSource(ROUTE.source(), PROD, 1)),
            new Request.Query(new MirrorQuery.ReadBacklog(ROUTE, site, 1)));
    assertThat(
            isAdmitted(new MirrorQuery.ReadBacklog(ROUTE, new MirrorQuery.Site(WORKER, "/tmp"), 1)))
        .isFalse();
  }

  @Test
  void ofALogEntryOnlyTheRecordedWordsAreLeft() {
    var log =
        new LogEntries(
            List.of(new LogEntries.Entry(5, SECRET + " gave up orders-3 " + SECRET, SECRET)));

    assertThat(shown(new ServiceQuery.Log("/server.log", List.of("gave up "), 1, 1), log))
        .isEqualTo(
            new LogEntries(
                List.of(
                    new LogEntries.Entry(
                        5, "gave up  orders-3 " + ViewerScope.HIDDEN, ViewerScope.HIDDEN))));
  }

  @ParameterizedTest
  @CsvSource({"compact, compact", "3600000, 3600000", "hunter2,"})
  void aValueIsShownOnlyIfItIsANumberOrTheInventorys(String value, String wanted) {
    var setting = new Answer.Setting("key", value, Answer.Setting.Source.NODE);
    var answer =
        (Answer.Settings)
            shown(
                new KafkaQuery.Settings(SERVERS, false, List.of(1), 1),
                new Answer.Settings(Map.of(1, List.of(setting)), Map.of()));

    assertThat(answer.byNode().get(1).getFirst().value()).isEqualTo(wanted);
  }

  @Test
  void noAnswerQuotesAJournalOrTheSettingsOfAService() {
    var failed = new ConnectorState.Instance(ConnectorState.State.FAILED, "w:1", SECRET);
    String stored = "{\"config\":{\"password\":\"hunter2\",\"min.insync.replicas\":\"2\"}}";
    List<Answer> answers =
        List.of(
            new UnitActivity(true, "failed", "failed", 0, 5L, null, SECRET),
            new ProcessHealth(
                null, null, new ProcessHealth.Crash(1, 1, SECRET), true, List.of(), false, null),
            new ClusterAnswer.Settings(Map.of("plugin.token", SECRET)),
            new ClusterAnswer.Znodes(Map.of("/kafka/config/brokers/1", stored)),
            new ConnectAnswer.Connectors(
                Map.of(
                    "shop",
                    new ConnectorState("sink", Map.of("url", SECRET), failed, List.of(failed)))),
            new FormerMembers(
                List.of(
                    new FormerMember(
                        TARGET,
                        FormerMember.Stage.TAKEN_OVER,
                        "3.9.2",
                        Map.of("p", SECRET),
                        List.of(),
                        null))));

    String all =
        answers.stream().map(each -> shown(new NodeQuery.Clock(1), each)).toList().toString();

    assertThat(all)
        .doesNotContain(SECRET)
        .contains("{\"config\":{\"min.insync.replicas\":\"2\"}}", "FAILED");
  }

  @Test
  void theHistoryHasNoArguments() {
    var note =
        new RunNote(
            "20270110-051722-exec-77",
            "ann@desk",
            "groundwork -i " + SECRET + " exec",
            "prod",
            "2.0.0",
            1,
            2,
            "whole",
            1,
            List.of("command " + SECRET));

    var history =
        (Reply.History)
            reply(new Request.ReadHistory(), new Reply.History(List.of(note), List.of(SECRET)));

    assertThat(history.runs().getFirst().command()).isEqualTo("groundwork exec");
    assertThat(history.toString()).doesNotContain(SECRET);
  }

  @Test
  void factsKeepOnlyTheTextsThatSayWhatAMemberIs() throws IOException {
    String started = "/var/lib/groundwork/started/kafka.service";
    Map<FactRequest<?>, String> files =
        Map.of(
            new FactRequest.PrivateFile(started + "/etc/kafka/server.properties"),
            SECRET,
            new FactRequest.WholeFile("/etc/fstab"),
            SECRET,
            new FactRequest.PathState("/etc/kubernetes/kubelet.conf"),
            SECRET,
            FactRequest.FileLines.all("/var/lib/groundwork/found"),
            SECRET,
            new FactRequest.FileLines("/etc/kubernetes/manifests/etcd.yaml", "    - --"),
            "    - --" + SECRET,
            new FactRequest.PathState(DATA + "/meta.properties"),
            "node.id=7",
            new FactRequest.WholeFile(started + "/etc/systemd/system/kafka.service"),
            "ExecStart=/opt/kafka/4.4.0/bin/start -Dtoken=" + SECRET + " -Dgroundwork.renewal=2\n");
    var file = new Facts.FileFact(PathStatus.Kind.FILE, 0, 0, "root", List.of(), true);
    Facts facts = Facts.NONE;
    for (var each : files.entrySet()) {
      facts = facts.with(each.getKey(), new Fact.FileText(file, each.getValue()));
    }
    List<FactRequest<?>> requests = List.copyOf(files.keySet());
    Reply ofHost = new Reply.CollectedFacts(facts);

    Reply shown =
        new ViewerGuard(new ViewerScope(requests, List.of(), List.of(), Map.of()))
            .answer(new Request.CollectFacts(requests), _ -> ofHost);

    assertThat(shown.toString())
        .doesNotContain(SECRET)
        .contains("node.id=7", "/opt/kafka/4.4.0/", "-Dgroundwork.renewal=2");
  }
}
