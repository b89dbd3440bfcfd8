package io.groundwork.controller.component.kafkaconnect.cluster;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.resource.MirrorAdminJar;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One worker of Kafka Connect, with the facts of its host.
 *
 * @param renewal another number gives it another password and key
 */
public record Worker(Host host, WorkerRelease release, Login login, int renewal, Facts facts) {
  /** The name of the component, of its user, and of its unit without the extension. */
  public static final String NAME = "kafka-connect";

  public static final String UNIT = NAME + ".service";
  public static final String PROPERTIES = "/etc/kafka-connect/worker.properties";

  /** The only directory whose files a connector's settings can refer to. */
  public static final String SECRETS = "/etc/kafka-connect/secrets";

  /** Where connectors may write files. */
  public static final String DATA = "/var/lib/kafka-connect";

  /** The PEM files with which the workers, and root on their hosts, use the REST port. */
  public static final RestEndpoint.Certificate REST_CERTIFICATE =
      new RestEndpoint.Certificate(
          "/etc/kafka-connect/rest.pem", "/etc/kafka-connect/rest-authority.pem");

  /** Has the certificates with which a worker recognizes the brokers. */
  public static final String KAFKA_AUTHORITY = "/etc/kafka-connect/kafka-authority.pem";

  public static final String LISTENERS = "listeners";
  public static final String PLUGIN_PATH = "plugin.path";
  public static final String DISCOVERY = "plugin.discovery";
  public static final String EXACTLY_ONCE = "exactly.once.source.support";

  /** The time limit of a question. A worker gives up on its own health check after 10 s. */
  public static final int REST_MILLIS = 12_000;

  private static final String RENEWAL = Credentials.STARTED_RENEWAL;

  private static final Pattern LISTENER =
      Pattern.compile("(?<scheme>https?)://\\[?(?<host>[^\\[\\]]+)]?:(?<port>[0-9]{1,5})");

  /** How workers reach Kafka. With a password, their REST port is encrypted, too. */
  public enum Login {
    PLAIN,
    SCRAM;

    public static Login of(Inventory inventory) {
      return SecuritySettings.wanted(inventory).isEncrypted() ? SCRAM : PLAIN;
    }
  }

  /** Describes the worker on a host that takes part in the run. */
  public static Worker of(PlanContext planContext, Host host) {
    Inventory inventory = planContext.inventory();
    return new Worker(
        host,
        WorkerRelease.of(inventory, host),
        Login.of(inventory),
        Credentials.of(planContext).renewal(),
        planContext.facts(host));
  }

  public static ConnectSettings settings(Host host) {
    return host.settings(NAME, ConnectSettings.class);
  }

  public ConnectSettings settings() {
    return settings(host);
  }

  /** Returns the requests that say what a worker was last started with. */
  public static List<FactRequest<?>> requests() {
    List<String> words =
        Stream.of(LISTENERS, PLUGIN_PATH, EXACTLY_ONCE).map(name -> name + "=").toList();
    return StartedProperties.requests(UNIT, PROPERTIES, words);
  }

  public String name() {
    return host.name();
  }

  /** Returns the directory of its release. */
  public String home() {
    return TarballService.home(ProgramDirectory.of(facts, release.product()), release.version());
  }

  public StartedProperties started() {
    return new InstalledMachine(facts).startedWith(UNIT, PROPERTIES);
  }

  /** Returns the version that it was last started with; null if it never was. */
  public @Nullable Version startedVersion() {
    InstalledMachine machine = new InstalledMachine(facts);
    Version own = machine.startedVersion(UNIT, NAME);
    return own == null ? machine.startedVersion(UNIT, Broker.NAME) : own;
  }

  /** Checks whether it was last started without {@link MirrorAdminJar} on its class path. */
  boolean lacksMirrorAdmin() {
    InstalledMachine machine = new InstalledMachine(facts);
    return machine.hasStarted(UNIT)
        && machine
            .lastStart(UNIT)
            .filter(start -> start.unitFile().contains(MirrorAdminJar.DIRECTORY))
            .isEmpty();
  }

  /** Checks whether it listened when the facts were read. */
  public boolean isRunning() {
    return facts.isListening(UNIT);
  }

  /** Returns its REST port as the inventory has it. */
  public RestEndpoint endpoint() {
    return new RestEndpoint(
        host.address(), settings().port(), login == Login.SCRAM ? REST_CERTIFICATE : null);
  }

  /** Returns its REST port as it was last started; the inventory's if it never was. */
  public RestEndpoint runningEndpoint() {
    Matcher listener = LISTENER.matcher(started().values().getOrDefault(LISTENERS, ""));
    return listener.matches()
        ? new RestEndpoint(
            listener.group("host"),
            Integer.parseInt(listener.group("port")),
            listener.group("scheme").equals("https") ? REST_CERTIFICATE : null)
        : endpoint();
  }

  /** Returns the REST ports at which it answers during a run, the inventory's first. */
  public List<RestEndpoint> endpoints() {
    return Stream.of(endpoint(), runningEndpoint()).distinct().toList();
  }

  /** Checks whether it runs with another login or password than the inventory's. */
  public boolean changesLogin() {
    String started = new InstalledMachine(facts).startedProperty(UNIT, RENEWAL);
    return isRunning()
        && (!Objects.equals(endpoint().certificate(), runningEndpoint().certificate())
            || (started != null && !started.equals(String.valueOf(renewal))));
  }

  /** Returns the JVM options that record its login in the unit. Kafka ignores them. */
  public List<String> loginOptions() {
    return login == Login.SCRAM ? List.of("-D" + RENEWAL + "=" + renewal) : List.of();
  }

  /** Returns the address of its REST port, with http or https. */
  public String url() {
    return (login == Login.SCRAM ? "https://" : "http://") + endpoint().address();
  }

  /** Asks it wherever it answers now. If it does not, returns the first failure. */
  public <A extends Answer> QueryResult<A> ask(
      NodeQueries nodeQueries, Function<RestEndpoint, NodeQuery.ReadOnly<A>> query) {
    return ask(at -> nodeQueries.ask(name(), query.apply(at)));
  }

  /** Does the same with any way of asking. */
  public <A> QueryResult<A> ask(Function<RestEndpoint, QueryResult<A>> question) {
    QueryResult<A> answer = question.apply(endpoint());
    if (!answer.isAnswered() && endpoints().size() > 1) {
      QueryResult<A> former = question.apply(runningEndpoint());
      return former.isAnswered() ? former : answer;
    }
    return answer;
  }

  /** Returns the service to diagnose when a gate stays closed. */
  public Gate.Suspect suspect() {
    return new Gate.Suspect(name(), UNIT, settings().port(), DATA);
  }
}
