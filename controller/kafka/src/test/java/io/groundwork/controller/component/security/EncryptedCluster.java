package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.ClientFiles;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A running cluster with encrypted connections, whose services keep the files of their start. */
public final class EncryptedCluster {
  private static final String SECURITY = "/components/security";

  private final PlanContextBuilder cluster;
  private final Path folder;

  /** What each service was started with, by host, service and purpose of the key. */
  private final Map<String, TlsParty> running = new TreeMap<>();

  private EncryptedCluster(PlanContextBuilder cluster, Path folder) {
    this.cluster = cluster;
    this.folder = folder;
    cluster.set(SECURITY, "{encryption: required, authority: " + folder + "}");
    cluster.set(SECURITY + "/users", "{app: {login: certificate}, web: {login: certificate}}");
    var _ = cluster.preflight(SecuritySettings.NAME);
  }

  /** Returns three hosts with brokers and controllers, whose authority is in this folder. */
  public static EncryptedCluster kafka4(Path folder) {
    EncryptedCluster all = new EncryptedCluster(PlanContextBuilder.kafka4(), folder);
    new Kafka4Install(all.cluster).complete("node1", "node2", "node3");
    return all.restart();
  }

  /** Returns three hosts with brokers and ZooKeeper. */
  static EncryptedCluster kafka3(Path folder) {
    return new EncryptedCluster(PlanContextBuilder.threeNodes(), folder).restart();
  }

  /** Makes it a cluster that version 1.0.0 installed. */
  public EncryptedCluster ofFirstRelease() {
    for (Host host : EncryptedServices.hosts(cluster.inventory())) {
      EncryptedServices.of(host)
          .forEach(service -> cluster.facts(host.name()).file(StartedKeys.request(service), ""));
    }
    return restart();
  }

  public PlanContextBuilder hosts() {
    return cluster;
  }

  ClusterKeys keys() {
    return ClusterKeys.of(cluster.planContext());
  }

  /** Restarts all services with the present stage. */
  EncryptedCluster restart() {
    PlanContext present = cluster.planContext();
    cluster.hosts().forEach(host -> start(present, host));
    return this;
  }

  /** Carries out the rolling restarts that are due, and returns their number. */
  int retire() {
    int rounds = 0;
    for (; keys().due() != null && rounds < 10; rounds++) {
      PlanContext next = keys().nextStage();
      for (String host : cluster.hosts()) {
        start(next, host);
        assertRestartedMemberIsInTouch(host);
      }
    }
    return rounds;
  }

  private void assertRestartedMemberIsInTouch(String host) {
    for (String other : keys().members()) {
      for (String key : running.keySet()) {
        if (key.startsWith(host + " ")
            && !other.equals(host)
            && !key.endsWith("kafka zookeeper.pem")) {
          TlsParty own = running.get(key);
          TlsParty peer = Objects.requireNonNull(running.get(key.replace(host, other)));
          assertThat(own.reaches(peer) && peer.reaches(own)).as(key + " and " + other).isTrue();
        }
      }
    }
  }

  /** Starts the services of a host with the files that a context plans. */
  void start(PlanContext planned, String name) {
    Host host = cluster.host(name);
    for (String service : EncryptedServices.of(host)) {
      Map<String, String> files = files(planned, service, name);
      String record = ServiceStartRecord.copyPath(service + ".service", "");
      for (FactRequest<?> request :
          PlanContextBuilder.component(SecuritySettings.NAME)
              .requirements(cluster.inventory(), host)
              .requests()) {
        if (request instanceof FactRequest.OfPath<?> copy && copy.path().startsWith(record + "/")) {
          record(name, copy, files.get(copy.path().substring(record.length())));
        }
      }
      record(name, RefusedKeys.request(service), files.get(RefusedKeys.path(service)));
      for (String key : List.of("host.pem", "zookeeper.pem")) {
        if (files.containsKey("/etc/" + service + "/" + key)) {
          running.put(name + " " + service + " " + key, party(files, service, key));
        }
      }
    }
  }

  private void record(String host, FactRequest.OfPath<?> request, String content) {
    if (content != null && request instanceof FileLines lines) {
      cluster
          .facts(host)
          .file(
              lines,
              content
                  .lines()
                  .filter(line -> line.startsWith(lines.beginning()))
                  .collect(Collectors.joining("\n")));
    } else if (content != null) {
      cluster.facts(host).file(request.path(), content);
    }
  }

  /** Returns the content of the files that a context plans for a service, by path. */
  static Map<String, String> files(PlanContext planned, String service, String host) {
    Map<String, String> files = new TreeMap<>();
    for (Phase phase : PlanContextBuilder.component(service).phases(planned)) {
      for (Resource resource : phase.resourcesByHost().getOrDefault(host, List.of())) {
        if (resource instanceof File file) {
          files.put(file.path(), file.content());
        } else if (resource instanceof Unit unit) {
          files.put(unit.startupFile(), unit.content());
        }
      }
    }
    return files;
  }

  private static TlsParty party(Map<String, String> files, String service, String key) {
    String setting = "ssl.truststore.location=";
    String trusted =
        key.equals("zookeeper.pem")
            ? "/etc/" + service + "/zookeeper-authority.pem"
            : files.values().stream()
                .flatMap(String::lines)
                .filter(line -> line.startsWith(setting))
                .findFirst()
                .orElseThrow()
                .substring(setting.length());
    return new TlsParty(
        Objects.requireNonNull(files.get("/etc/" + service + "/" + key)),
        Objects.requireNonNull(files.get(trusted)));
  }

  /** Returns a service as it was started. */
  TlsParty running(String host, String service, String key) {
    return Objects.requireNonNull(running.get(host + " " + service + " " + key));
  }

  /** Returns a Kafka process once it has read the present files again, without a restart. */
  TlsParty reloaded(String host, String service) {
    return party(files(cluster.planContext(), service, host), service, "host.pem");
  }

  /** Returns a user with the files that it would get now. */
  TlsParty client(String user) {
    Map<String, String> files = ClientFiles.of(cluster.inventory(), user, folder);
    return new TlsParty(
        Objects.requireNonNull(files.get("client.pem")),
        Objects.requireNonNull(files.get("authority.pem")));
  }

  /** Makes it a cluster that version 1.6.0 installed: no member reads a list of refused keys. */
  EncryptedCluster withoutLists() {
    String line = new StartedKeys(keys().stage(), 1, 1, false).line();
    for (Host host : EncryptedServices.hosts(cluster.inventory())) {
      EncryptedServices.of(host)
          .forEach(service ->
              cluster
                  .facts(host.name())
                  .file(StartedKeys.request(service), line)
                  .wipe(RefusedKeys.path(service)));
    }
    return restart();
  }

  /** Records that a host's key is retired, as its rebuild does. */
  void retireKeyOf(String host) {
    write(ClusterKeys.of(keys().withNextKey(host)).record());
  }

  /** Records it as version 1.6.0 did, which names no host. */
  void retireGeneration() {
    String text = "format=1\ngeneration=" + keys().stage().used().number();
    write(File.ofRecord(RetiredKeys.PATH, text));
  }

  /** Makes a host a new machine, on which no service has run. */
  void reinstall(String host) {
    for (String service : EncryptedServices.of(cluster.host(host))) {
      cluster
          .facts(host)
          .file(EncryptedServices.request(service), "")
          .file(StartedKeys.request(service), "")
          .wipe(RefusedKeys.path(service));
    }
  }

  /** Puts the lists of refused keys among these resources on a host. */
  void writeLists(String host, List<Resource> resources) {
    for (String service : EncryptedServices.of(cluster.host(host))) {
      for (Resource resource : resources) {
        if (resource instanceof File file && file.path().equals(RefusedKeys.path(service))) {
          record(host, RefusedKeys.request(service), file.content());
        }
      }
    }
  }

  /** Checks whether a service refuses a key by its list. */
  boolean refuses(String host, String service, TlsParty party) throws IOException {
    Facts facts = cluster.planContext().facts(cluster.host(host));
    String subject =
        CertificateAuthority.name(party.key().substring(party.key().indexOf("-----BEGIN CERT")));
    return StartedKeys.of(cluster.host(host), facts, service).readsList()
        && facts.text(RefusedKeys.request(service)).orElse("").lines().anyMatch(subject::equals);
  }

  /** Gives all hosts a record of retired keys. */
  public void write(Resource record) {
    for (String host : cluster.hosts()) {
      cluster.facts(host).wipe(RetiredKeys.PATH).file(RetiredKeys.PATH, ((File) record).content());
    }
  }
}
