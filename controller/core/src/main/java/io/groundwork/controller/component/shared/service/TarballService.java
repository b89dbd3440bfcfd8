package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Group;
import io.groundwork.agent.resource.KafkaLogLevels;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.resource.User;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.RollingRestartPolicy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A service on one host that is unpacked from a tarball and runs as a systemd unit under its own
 * user. {@link #phases} defines once, for all such services, what is installed and in which order.
 */
public final class TarballService {
  /** The title of the last phase, which follows the gates of the start and restarts nothing. */
  public static final String FINISH = "Finish";

  private final String name;
  private final String version;
  private final ArchiveFile archive;
  private final ServiceUnit unit;
  private String product;
  private @Nullable LogFile log;
  private @Nullable KafkaLogLevels levels;
  private List<String> dataDirectories = List.of();
  private List<String> otherData = List.of();
  private List<Resource> directories = List.of();
  private List<Resource> configuration = List.of();
  private List<Resource> storage = List.of();
  private List<Resource> completion = List.of();
  private List<FormerMember> former = List.of();
  private Facts facts = Facts.NONE;

  /**
   * @param name of the component and its unit, and of its directories below /opt, /etc, /var/log
   *     and /var/cache
   * @param version names the directory below /opt/NAME; several versions can be installed there
   */
  public TarballService(String name, Object version, ArchiveFile archive, ServiceUnit unit) {
    this.name = name;
    this.product = name;
    this.version = version.toString();
    this.archive = archive;
    this.unit = unit;
  }

  /** Lets it run from another service's directory below /opt. Comes before {@link #takingOver}. */
  public TarballService sharingProgram(String other) {
    product = other;
    return this;
  }

  /** Sets the directories of its data. They belong to its user; their content is never changed. */
  public TarballService data(List<String> paths) {
    dataDirectories = paths;
    return this;
  }

  /** Sets another service's data with the same user, whose uid survives a reinstallation, too. */
  public TarballService otherData(List<String> paths) {
    otherData = paths;
    return this;
  }

  /** Sets further directories that must exist before the service is configured. */
  public TarballService directories(List<Resource> resources) {
    directories = resources;
    return this;
  }

  /** Sets the files that the service reads. */
  public TarballService configuration(List<Resource> resources) {
    configuration = resources;
    return this;
  }

  /** Sets the log of a Java service, and the change that takes the place of a restart for it. */
  public TarballService logging(LogFile log, @Nullable KafkaLogLevels levels) {
    this.log = log;
    this.levels = levels;
    return this;
  }

  /** Sets what must exist before the service starts for the first time. */
  public TarballService storage(List<Resource> resources) {
    storage = resources;
    return this;
  }

  /** Sets further resources for people who log in, once the service runs. */
  public TarballService completion(List<Resource> resources) {
    completion = resources;
    return this;
  }

  /**
   * Lets the service take the place of another installation's process on its host. Until it has,
   * its directories and files wait for the member's turn to restart. It also replaces a hung
   * process of its own unit.
   */
  public TarballService takingOver(Facts facts) {
    product = ProgramDirectory.of(facts, product);
    former = facts.former();
    this.facts = facts;
    return this;
  }

  /** Returns the directory in which a version of a service is installed. */
  public static String home(String name, Object version) {
    return "/opt/" + name + "/" + version;
  }

  /**
   * Returns the phases of a component's services.
   *
   * @param services by host name
   * @param rollingRestartPolicy how members that already serve are restarted; null if the hosts do
   *     not depend on one another
   * @param gates that must pass once the services are started
   * @param afterStart further phases, between the start and the last phase
   */
  public static List<Phase> phases(
      String component,
      Map<String, TarballService> services,
      @Nullable RollingRestartPolicy rollingRestartPolicy,
      List<Gate> gates,
      List<Phase> afterStart) {
    Phase configure =
        new Phase(component, "Configure", resources(services, TarballService::configure));
    List<Phase> phases = new ArrayList<>();
    phases.add(new Phase(component, "Prepare", resources(services, TarballService::prepare)));
    phases.add(
        new Phase(component, "Unpack", resources(services, TarballService::unpack)).runningAhead());
    phases.add(rollingRestartPolicy == null ? configure : configure.waitingForRestart());
    phases.add(
        new Phase(component, "Start", resources(services, TarballService::start))
            .withPolicy(rollingRestartPolicy)
            .withGates(gates));
    phases.addAll(afterStart);
    phases.add(new Phase(component, FINISH, resources(services, TarballService::finish)));
    return List.copyOf(phases);
  }

  private static Map<String, List<Resource>> resources(
      Map<String, TarballService> services, Function<TarballService, List<Resource>> step) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    services.forEach((host, service) -> resources.put(host, step.apply(service)));
    return resources;
  }

  private List<Resource> prepare() {
    List<Resource> resources = new ArrayList<>();
    String user = unit.user();
    List<String> owned = new ArrayList<>(dataDirectories);
    // A repair goes on without the other service if that has a failed disk.
    otherData.stream().filter(path -> !facts.isUnreadable(path)).forEach(owned::add);
    resources.add(new Group(user));
    // The user does not adopt the uid of data that a take-over gives to it.
    boolean reowns = former.stream().anyMatch(FormerMember::isPending);
    resources.add(new User(user, user, "/var/lib/" + user, reowns ? List.of() : owned));
    if (!isPending()) {
      takeover().ifPresent(resources::add);
      resources.addAll(allDirectories());
    }
    return resources;
  }

  /** Lets a boot create the directories again where systems and operators clean up. */
  private List<Resource> cleanedDirectories() {
    String lines =
        Stream.ofNullable(log)
            .flatMap(each -> Stream.of(each.directory(), unit.tmp()))
            .filter(path -> path.matches("/(var/(log|cache|tmp)|tmp|run)/.+"))
            .map(path -> "d %1$s 0750 %2$s %2$s -\n".formatted(path, unit.user()))
            .collect(Collectors.joining());
    String text = "# " + File.MARK + "; its next run undoes what is changed here.\n" + lines;
    String path = "/etc/tmpfiles.d/groundwork-" + name + ".conf";
    return log == null ? List.of() : List.of(new File(path, text, "root", "root", "0644", false));
  }

  private List<Resource> allDirectories() {
    List<Resource> resources = new ArrayList<>();
    String user = unit.user();
    if (!configuration.isEmpty()) {
      resources.add(new Directory("/etc/" + name, "root", "root", "0755", false));
    }
    dataDirectories.forEach(d -> resources.add(new Directory(d, user, user, "0750", true)));
    if (log != null) {
      resources.add(new Directory(log.directory(), user, user, "0750", false));
      resources.add(new Directory(unit.tmp(), user, user, "0750", false));
    }
    resources.add(new Directory(unit.record(), "root", "root", "0700", false));
    resources.addAll(directories);
    return resources;
  }

  private boolean isPending() {
    return former.stream()
        .anyMatch(member -> member.unit().equals(unit.name()) && member.isPending());
  }

  private Optional<Takeover> takeover() {
    List<String> own = new ArrayList<>();
    List<String> files = new ArrayList<>();
    for (List<Resource> resources :
        List.of(allDirectories(), configuration, List.<Resource>of(unit.unit()))) {
      for (Resource resource : resources) {
        if (resource instanceof Directory directory
            && !dataDirectories.contains(directory.path())
            && !directory.path().equals(unit.record())) {
          own.add(directory.path());
        } else if (!resource.startupFile().isEmpty()) {
          files.add(resource.startupFile());
        }
      }
    }
    return former.stream()
        .filter(member -> member.unit().equals(unit.name()))
        .findFirst()
        .map(member ->
            new Takeover(
                member.target(), unit.user(), own, files, Objects.requireNonNull(log).path()));
  }

  private List<Resource> unpack() {
    return List.of(archive.at(home(product, version)));
  }

  /** Returns the service's files, with its unit as the last one. */
  public List<Resource> configure() {
    List<Resource> resources = new ArrayList<>();
    if (isPending()) {
      takeover().ifPresent(resources::add);
      resources.addAll(allDirectories());
    }
    resources.addAll(configuration);

    resources.add(unit.unit());
    return resources;
  }

  /** Returns the running service, after the storage that it needs to start. */
  public List<Resource> start() {
    List<Resource> resources = new ArrayList<>(storage);
    List<String> withoutRestart =
        levels == null ? List.of() : List.of(levels.configuration().path());
    resources.add(unit.service(withoutRestart).replacing(facts.hung(unit.name())));
    if (isPending()) {
      resources.add(new Takeover.Confirmed(unit.name()));
    }
    return resources;
  }

  private List<Resource> finish() {
    List<Resource> resources = new ArrayList<>();
    resources.add(new Link("/opt/" + product + "/current", version));
    resources.addAll(completion);
    resources.addAll(cleanedDirectories());
    Stream.ofNullable(levels).forEach(resources::add);
    return resources;
  }
}
