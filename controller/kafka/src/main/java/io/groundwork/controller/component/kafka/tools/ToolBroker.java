package io.groundwork.controller.component.kafka.tools;

import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ToolQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.kafka.accounts.ClientFiles;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.security.Credentials;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A broker as the place where a client tool runs. The tool gets the release, the Java and the
 * listeners that the broker was started with, whatever the inventory wants by now.
 */
public record ToolBroker(PlanContext planContext, Host host) {
  private static final int ANSWER_MILLIS = 3000;

  /** A login, and the listener that takes it. */
  private record Access(String listener, ToolQuery.Login login) {}

  private RunningProcess process() {
    return RunningProcess.ofBroker(planContext.facts(host));
  }

  private KeptListeners listeners() {
    return new KeptListeners(process().properties().values());
  }

  /** Returns why no tool can run here; empty if the broker serves. */
  public Optional<String> obstacle(NodeQueries nodeQueries) {
    if (process().launch() == null || process().isForeign()) {
      return Optional.of("Groundwork has not started it");
    } else if (!process().isServing()) {
      return Optional.of("it is stopped, or still starting");
    }
    var query = new PortResults.Query(listeners().targets(host).subList(0, 1), ANSWER_MILLIS);
    var result = nodeQueries.ask(host.name(), query).map(ports -> ports.all().get(0));
    return result.matches(port -> port.outcome() == PortResults.Outcome.ANSWERED)
        ? Optional.empty()
        : Optional.of(result.mapOrElse(PortResults.Result::detail, "it does not answer"));
  }

  /**
   * Returns the query that starts a tool.
   *
   * @param user whose login it gets; null for an administrator's
   * @throws InvalidInputException if the tool cannot log in as the user
   */
  public ToolQuery.Start start(KafkaTool tool, List<String> arguments, @Nullable String user) {
    Access access =
        user == null ? administrator().map(this::asUser).orElseGet(this::asMember) : asUser(user);
    String server =
        listeners().advertised(access.listener()).orElseThrow().on(host.address()).toString();
    ServiceStartRecord unit =
        new InstalledMachine(planContext.facts(host)).lastStart(Broker.UNIT).orElseThrow();
    List<String> argv = new ArrayList<>();
    argv.add(unit.directory(Broker.NAME) + "/bin/" + tool.script());
    argv.addAll(
        tool.arguments(Objects.requireNonNull(unit.version(Broker.NAME)), server, arguments));
    // The broker's own directory lies where programs may run, but belongs to the broker.
    Path tmp = Path.of(Objects.requireNonNull(unit.property("java.io.tmpdir")));
    return new ToolQuery.Start(
        argv, unit.javaHome(), String.valueOf(tmp.getParent()), access.login());
  }

  /** Checks whether the broker runs with Groundwork's accounts and ACLs. */
  private boolean hasAccounts() {
    return KeptListeners.of(host).isEmpty()
        && listeners().betweenBrokers().equals(KafkaListeners.CERTIFICATE);
  }

  private Map<String, UserSettings> users() {
    return host.has(SecuritySettings.NAME) ? KafkaListeners.settings(host).users() : Map.of();
  }

  /** Prefers a user to the members' login, which quotas and the ACLs of a fail-over do not stop. */
  private Optional<String> administrator() {
    return users().entrySet().stream()
        .filter(user -> hasAccounts() && user.getValue().administrator())
        .filter(user -> Credentials.of(planContext).isUsable(user.getKey(), user.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .findFirst();
  }

  private Access asUser(String user) {
    UserSettings settings = users().get(user);
    if (!hasAccounts()) {
      throw new InvalidInputException(
          "--as " + user,
          "the broker on " + host.name() + " runs without Groundwork's accounts",
          "Leave --as out. Accounts need components.security: docs/guides/security.md.");
    } else if (settings != null && settings.login().isOutside()) {
      throw new InvalidInputException(
          "--as " + user,
          "it has login: " + settings.login().word() + ", which only the company can issue",
          "Run the tool on your own machine, with the files of 'groundwork client " + user + "'.");
    }
    Map<String, String> files =
        new HashMap<>(ClientFiles.of(planContext.inventory(), user, Path.of("")));
    Map<String, String> properties = new HashMap<>();
    PropertiesFormat.parse(Objects.requireNonNull(files.get(ClientFiles.PROPERTIES)))
        .forEach((name, value) -> properties.put(name.toString(), value.toString()));
    properties.remove("bootstrap.servers");
    files.keySet().retainAll(properties.values());
    boolean hasPassword = Objects.requireNonNull(settings).login() == UserSettings.Login.PASSWORD;
    return new Access(
        hasPassword ? KafkaListeners.SCRAM : KafkaListeners.CERTIFICATE,
        new ToolQuery.Login(properties, files, null));
  }

  /** Returns the login that the broker itself uses. It does not leave the host. */
  private Access asMember() {
    if (hasAccounts()) {
      HostIdentity identity = new HostIdentity(Broker.NAME);
      Map<String, String> properties = identity.kafkaProperties(identity.authorityPath());
      properties.put("security.protocol", "SSL");
      return new Access(
          KafkaListeners.CERTIFICATE, new ToolQuery.Login(properties, Map.of(), null));
    }
    String listener =
        KeptListeners.of(host)
            .map(KeptListeners::reached)
            .filter(name -> listeners().advertised(name).isPresent())
            .orElse(listeners().betweenBrokers());
    boolean isOpen = listeners().scheme(listener).isEmpty();
    return new Access(listener, new ToolQuery.Login(Map.of(), Map.of(), isOpen ? null : listener));
  }
}
