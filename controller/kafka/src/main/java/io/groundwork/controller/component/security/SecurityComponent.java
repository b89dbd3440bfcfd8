package io.groundwork.controller.component.security;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RecordKeeper;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.controller.component.shared.setting.PortConflict;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.local.SecretsInGit;
import io.groundwork.controller.report.DebugLog;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.StatusSample;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the connections of Kafka and ZooKeeper, and requires accounts. This component defines
 * the settings and the authority; the services use them.
 */
@AutoService(Component.class)
public final class SecurityComponent implements UsesLocalFiles, RecordKeeper {
  private static final String NAME = SecuritySettings.NAME;
  private static final String BROKER = EncryptedServices.BROKER;
  private static final String CONTROLLER = "kafka-controller";
  private static final String ZOOKEEPER = "zookeeper";

  private static final Function<PlanContext, PortUse> USE_OF_PORTS = SecurityComponent::useOfPorts;

  /** A port that a service on a host uses. */
  private record EncryptedPort(String service, String setting, int port, boolean forClients) {}

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        NAME, SecuritySettings.class, false, true, List.of(), SecurityComponent::isDefault);
  }

  /** A ZooKeeper without Kafka serves other programs, to which Groundwork gives no certificates. */
  private static boolean isDefault(Inventory inventory) {
    return !inventory.with(BROKER).isEmpty()
        && MemberComponent.ALL.stream()
            .noneMatch(member ->
                inventory.with(member.schema().name()).stream().anyMatch(member::keepsListeners));
  }

  /** Returns none if this machine lacks the key: a log must be readable without the CA's folder. */
  @Override
  public List<Secret> computedSecrets(Inventory inventory) {
    try {
      Credentials credentials = Credentials.ofUsers(inventory);
      return ServiceAccounts.with(Credentials.users(inventory), inventory).entrySet().stream()
          .map(account -> new Secret(credentials.password(account.getKey(), account.getValue())))
          .toList();
    } catch (InvalidInputException | IllegalStateException e) {
      DebugLog.write(
          "-", NAME, "computed passwords are masked only by their names: " + e.getMessage());
      return List.of();
    }
  }

  /** Returns why this machine cannot compute the users' passwords. No host has their key. */
  public static Optional<String> passwordsKeyProblem(Inventory inventory) {
    if (inventory.with(NAME).isEmpty()) {
      return Optional.empty();
    }
    AuthorityFolder folder = AuthorityFolder.of(inventory);
    try {
      var _ = folder.passwords().password("", "");
      return Optional.empty();
    } catch (InvalidInputException | IOException e) {
      return Optional.of("passwords.key in " + folder.path() + " is missing or damaged");
    }
  }

  private static List<EncryptedPort> ports(Host host) {
    SecuritySettings settings = host.settings(NAME, SecuritySettings.class);
    List<EncryptedPort> ports = new ArrayList<>();
    if (host.has(BROKER)) {
      ports.add(new EncryptedPort(BROKER, "scram_port", settings.scramPort(), true));
      ports.add(new EncryptedPort(BROKER, "certificate_port", settings.certificatePort(), true));
    }
    if (host.has(CONTROLLER)) {
      ports.add(new EncryptedPort(CONTROLLER, "controller_port", settings.controllerPort(), false));
    }
    if (host.has(ZOOKEEPER)) {
      ports.add(new EncryptedPort(ZOOKEEPER, "zookeeper_port", settings.zookeeperPort(), false));
    }
    return ports;
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    SettingProblems settings = new SettingProblems(inventory, problems, NAME);
    settings.check(host -> UserValidation.check(host), "users");
    settings.check(host -> UserValidation.anonymous(inventory, host), "anonymous");
    settings.check(host -> UserValidation.mechanisms(inventory, host), "mechanisms");
    GivenCertificates.of(inventory)
        .filter(_ -> inventory.keys() != KeyAccess.NONE)
        .ifPresent(given ->
            settings.check(host -> host.has(BROKER) ? given.check(host) : null, "certificates"));
    if (!reservesPorts(inventory)) {
      return;
    }
    for (String key :
        List.of("scram_port", "certificate_port", "controller_port", "zookeeper_port")) {
      settings.check(host -> conflict(inventory, host, key), key);
    }
  }

  @Override
  public boolean reservesPorts(Inventory inventory) {
    return SecuritySettings.wanted(inventory).isEncrypted();
  }

  private static @Nullable Violation conflict(Inventory inventory, Host host, String setting) {
    List<EncryptedPort> ports = ports(host);
    for (EncryptedPort port : ports) {
      if (port.setting().equals(setting)) {
        return ports.stream()
            .filter(other -> !other.equals(port) && other.port() == port.port())
            .findFirst()
            .map(other -> new Violation("the same port as " + other.setting(), "another port"))
            .orElseGet(() ->
                PortConflict.check(
                    inventory, host, NAME, port.port(), owner -> portHint(inventory, owner)));
      }
    }
    return null;
  }

  private static String portHint(Inventory inventory, String owner) {
    if (SecuritySettings.wanted(inventory).isPlain()) {
      return "set another port; Kafka's plain ports are free only with encryption: required";
    }
    return owner.equals(ZOOKEEPER)
        ? "set another port, or move zookeeper.client_port if it has this one: it is closed, but stays reserved"
        : "another port";
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    List<RequiredPort> required = new ArrayList<>();
    for (EncryptedPort port : ports(host)) {
      RequiredPort open =
          RequiredPort.tcp("security." + port.setting(), port.port())
              .from(inventory.with(BROKER))
              .from(inventory.with(CONTROLLER))
              .from(inventory.with(ZOOKEEPER));
      if (port.setting().equals("scram_port")) {
        open = open.from(ServiceAccounts.hosts(inventory));
      }
      required.add(port.forClients() ? open.fromClients() : open);
    }
    HostRequirements requirements =
        new HostRequirements()
            .ports(required, planContext -> planContext.once(USE_OF_PORTS))
            .request(CredentialRecord.REQUEST)
            .fixes(List.of(SecurityChecklist.CERTIFICATE, SecurityChecklist.RETIRED_KEYS));
    if (host.has(BROKER)) {
      requirements.request(AcceptedUsers.REQUEST, CompanyUsers.REQUEST, PlainPasswords.FINGERPRINT);
    }
    for (String service : EncryptedServices.of(host)) {
      HostIdentity identity = new HostIdentity(service);
      requirements
          .inspect(List.of(identity.startedWith()))
          .request(EncryptedServices.request(service), StartedKeys.request(service))
          .request(RetiredKeys.REQUEST, RefusedKeys.request(service))
          .request(CertificateExpiry.requests(identity));
    }
    if (showsGivenCertificate(host)) {
      requirements.request(GivenCertificates.INSTALLED_AUTHORITY);
    }
    return requirements;
  }

  private static PortUse useOfPorts(PlanContext planContext) {
    return PortUse.of(
        SecuritySettings.wanted(planContext.inventory()).isEncrypted(),
        planContext.hostsWith(NAME).stream()
            .anyMatch(host -> !EncryptedServices.started(planContext, host).isEmpty()));
  }

  private static boolean showsGivenCertificate(Host host) {
    return host.has(EncryptedServices.BROKER) && GivenCertificates.areGiven(host);
  }

  /** Checks the ports, and creates the authority if the cluster has none yet. */
  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    List<Host> hosts = planContext.hostsWith(NAME);
    if (hosts.stream().allMatch(host -> EncryptedServices.of(host).isEmpty())) {
      return;
    }
    AuthorityCheck authority = AuthorityCheck.of(planContext, findings);
    authority.provide(
        hosts.stream()
            .filter(host -> !EncryptedServices.started(planContext, host).isEmpty())
            .toList());
    authority.remindOfFormer(hosts.get(0));
    authority.folder().gitWarnings().forEach(findings::add);
    SecretsInGit.warnings(requestedKeys(planContext.inventory())).forEach(findings::add);
    checkExpiry(planContext, findings);
    authority.warnIfTrustedAsAWhole();
    if (SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      new CredentialChecks(planContext, findings).checkInventory();
      ClusterKeys.of(planContext).requireLists(findings);
    }
    for (Host host : hosts) {
      if (showsGivenCertificate(host)) {
        GivenCertificates.of(planContext.inventory())
            .ifPresent(given -> given.checkRoot(host, planContext.facts(host), findings));
      }
      for (EncryptedPort port : ports(host)) {
        PortCheck.checkSandboxed(
            findings,
            host.name(),
            planContext.facts(host),
            List.of(new PlannedPort(port.port(), NAME + "." + port.setting(), "")),
            port.service() + ".service");
      }
    }
  }

  /** Returns the brokers' keys that {@code requests} writes. */
  private static List<Path> requestedKeys(Inventory inventory) {
    Path base = inventory.file().toAbsolutePath().resolveSibling("");
    return inventory.with(NAME).stream()
        .flatMap(host ->
            Stream.ofNullable(host.settings(NAME, SecuritySettings.class).certificates())
                .map(folder -> LocalPaths.resolve(folder, base).resolve(host.name() + ".key")))
        .toList();
  }

  @Override
  public void preflightConditions(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    for (Host host : planContext.hostsWith(NAME)) {
      EncryptedServices.started(planContext, host)
          .forEach(service ->
              AuthorityCheck.of(planContext, findings)
                  .checkRunning(host, new HostIdentity(service)));
    }
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    Path base = inventory.file().toAbsolutePath().resolveSibling("");
    List<Path> files = new ArrayList<>();
    for (Host host : inventory.with(NAME)) {
      SecuritySettings settings = host.settings(NAME, SecuritySettings.class);
      if (SecuritySettings.wanted(inventory).isEncrypted()
          || AuthorityFolder.of(inventory).exists()) {
        files.add(AuthorityFolder.of(inventory).path());
      }
      Stream.of(
              Optional.ofNullable(settings.certificates()),
              Optional.ofNullable(settings.oauth()).map(OAuthSettings::authority),
              Optional.ofNullable(settings.kerberos())
                  .filter(kerberos -> host.has(EncryptedServices.BROKER))
                  .map(kerberos -> kerberos.keytab().replace("{host}", host.name())))
          .flatMap(Optional::stream)
          .forEach(name -> files.add(LocalPaths.resolve(name, base)));
    }
    return files;
  }

  @Override
  public void checkExpiry(PlanContext planContext, Findings findings) {
    ClusterKeys.of(planContext).check(findings);
    RetiredLogins logins = new RetiredLogins(planContext);
    if (logins.mayBeConnected()) {
      findings.add(
          logins.finding(Level.WARNING, "the brokers have not restarted since", "Run install."));
    }
    for (Host host : planContext.hostsWith(NAME)) {
      EncryptedServices.started(planContext, host).stream()
          .limit(1)
          .forEach(service ->
              CertificateExpiry.check(planContext, host, new HostIdentity(service), findings));
    }
  }

  @Override
  public List<StatusSample> certificateEnds(PlanContext planContext) {
    return planContext.hostsWith(NAME).stream()
        .flatMap(host -> CertificateExpiry.ends(planContext, host).stream())
        .toList();
  }

  @Override
  public String recordPath() {
    return CredentialRecord.PATH;
  }

  @Override
  public void checkPlan(
      PlanContext planContext, List<Planned> plan, NodeQueries nodeQueries, Findings findings) {
    Reinstatement.validate(planContext.inventory());
    if (SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      CredentialChange change = new CredentialChange(planContext, plan, nodeQueries);
      new CredentialChecks(planContext, findings).checkPlan(change);
      new Reinstatement(planContext, findings).check(change);
      CompanyUsers.check(planContext, plan, change).ifPresent(findings::add);
      new PlainPasswords(planContext).check(plan, change).ifPresent(findings::add);
      PendingUsers.warnOfStillValid(planContext, change).ifPresent(findings::add);
    }
  }

  @Override
  public List<String> consequences(
      PlanContext planContext, List<Planned> plan, NodeQueries nodeQueries) {
    return SecuritySettings.wanted(planContext.inventory()).isEncrypted()
        ? new RetiredByPlan(planContext, new CredentialChange(planContext, plan, nodeQueries))
            .sentences()
        : List.of();
  }

  /**
   * Also keeps the authority's folder out of git, and notes there what {@code client} must know of
   * the record.
   */
  @Override
  public Map<String, Resource> records(
      PlanContext planContext, List<Planned> plan, NodeQueries nodeQueries) {
    Inventory inventory = planContext.inventory();
    if (planContext.hostsWith(NAME).isEmpty()) {
      return Map.of();
    }
    CredentialChange change = new CredentialChange(planContext, plan, nodeQueries);
    AuthorityFolder.of(inventory).ignoreInGit();
    if (change.setsAllPasswords()) {
      AuthorityFolder.of(inventory).noteRenewals(inventory.cluster(), change.beyondInventory());
    }
    return change.records(change.next());
  }

  @Override
  public LiveStages liveStages(RunControl run) {
    return new KeyRetirement(run);
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return List.of();
  }
}
