package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.TextLines;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerId;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.QuorumLines;
import io.groundwork.inventory.Host;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines how the data directories of a cluster without ZooKeeper are formatted.
 *
 * <p>All nodes need the same cluster id, and the first controllers also each other's directory ids.
 * Both are chosen before anything is formatted, and recorded on each controller's host. So an
 * interrupted first installation continues with the same ids.
 *
 * <p>Controllers are formatted as the first ones only until that installation is complete, which
 * means that nothing is stored in the cluster yet. Later, controllers with empty directories would
 * elect a leader without the cluster's metadata if they were a majority. They are formatted as
 * observers, which cannot elect, and join later.
 *
 * @param clusterId the id of the cluster
 * @param firstControllers the first controllers in the format of Kafka's storage tool, {@code
 *     ID@HOST:PORT:DIRECTORY,...}; empty if they are unknown and no longer needed
 */
public record StorageFormat(String clusterId, String firstControllers) {
  /** Groundwork's own directory for controllers. A reset removes it. */
  public static final String RECORDS = RecordStore.FOLDER + "/kafka-controller";

  /** Remembers that the controller on the host has been a voter. */
  public static final String VOTER = RECORDS + "/voter";

  private static final String RECORD = RECORDS + "/first-controllers";
  private static final String CLUSTER = "cluster=";
  private static final String CONTROLLERS = "controllers=";

  /** Each read returns another random value; that is what makes new ids unique. */
  private static final String RANDOM = "/proc/sys/kernel/random/uuid";

  public static List<String> pathsToInspect(Host host) {
    List<String> paths = new ArrayList<>(List.of(RECORD, VOTER, RANDOM));
    MetadataDirectory.withDataDir(Controllers.settings(host))
        .forEach(data -> paths.add(data + MetaProperties.FILE));
    return paths;
  }

  /** Returns the format for the cluster of a plan context; its controllers must be known. */
  public static StorageFormat of(PlanContext planContext, Controllers controllers) {
    Set<String> ids = clusterIds(planContext);
    Optional<StorageFormat> recorded =
        controllers.all().stream()
            .map(controller -> record(planContext.facts(controller.host())))
            .filter(format -> !format.clusterId.isEmpty())
            .filter(format -> ids.isEmpty() || ids.contains(format.clusterId))
            .findFirst();
    boolean beginsMigration = beginsMigration(planContext);
    if (!ids.isEmpty() && !beginsMigration) {
      return recorded.orElseGet(() -> new StorageFormat(ids.iterator().next(), ""));
    }
    // While nothing is formatted, the ids and addresses in the inventory may still change.
    return recorded
        .filter(format ->
            format.addresses().equals(addresses(controllers))
                || !isFirstInstallation(planContext)
                || (beginsMigration && MigrationState.of(planContext).hasControllerData()))
        .orElseGet(() -> create(planContext, controllers, ids));
  }

  /** Returns the first controllers that the inventory does not have at the same address. */
  public Set<String> otherControllers(Controllers controllers) {
    Set<String> others = addresses();
    others.removeAll(addresses(controllers));
    return others;
  }

  /** Returns the first controllers as ID@HOST:PORT. */
  private Set<String> addresses() {
    return Stream.of(firstControllers.split(",", -1))
        .filter(each -> each.contains(":"))
        .map(each -> each.substring(0, each.lastIndexOf(':')))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Set<String> addresses(Controllers controllers) {
    return controllers.all().stream()
        .map(controller -> controller.id() + "@" + controller.address())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Checks whether the controllers have never been complete: none has been a voter, and no broker
   * has data that they would lack. Brokers are formatted, or begin to migrate, only after that.
   */
  public static boolean isFirstInstallation(PlanContext planContext) {
    return beginsMigration(planContext)
        || (!hasVoter(planContext)
            && planContext.inventory().with(Broker.NAME).stream()
                .allMatch(host -> BrokerId.of(host, facts(planContext, host)).onDisk().isEmpty()));
  }

  /** Checks whether the first controllers are for a cluster that has its metadata in ZooKeeper. */
  private static boolean beginsMigration(PlanContext planContext) {
    return MigrationState.wanted(planContext.inventory()).usesZooKeeper()
        && MigrationState.of(planContext).hasOnlyZooKeeperBrokers()
        && !hasVoter(planContext);
  }

  /** Checks whether a controller has been a voter. The first ones are all formatted by then. */
  public static boolean hasVoter(PlanContext planContext) {
    return planContext.inventory().with(Controllers.NAME).stream()
        .anyMatch(host -> facts(planContext, host).exists(VOTER));
  }

  /** Returns the cluster ids on all disks; more than one is an error that preflight reports. */
  public static Set<String> clusterIds(PlanContext planContext) {
    Set<String> ids = new TreeSet<>();
    for (Host host : planContext.inventory().with(Controllers.NAME)) {
      add(ids, MetaProperties.of(facts(planContext, host), Controllers.settings(host).dataDir()));
    }
    for (Host host : planContext.inventory().with(Broker.NAME)) {
      for (String directory : Broker.settings(host).logDirs()) {
        add(ids, MetaProperties.of(facts(planContext, host), directory));
      }
    }
    return ids;
  }

  private static Facts facts(PlanContext planContext, Host host) {
    return planContext.facts().getOrDefault(host.name(), Facts.NONE);
  }

  private static void add(Set<String> ids, @Nullable MetaProperties properties) {
    if (properties != null && !properties.clusterId().isEmpty()) {
      ids.add(properties.clusterId());
    }
  }

  private static StorageFormat create(
      PlanContext planContext, Controllers controllers, Set<String> ids) {
    String seed =
        controllers.all().stream()
            .map(controller -> content(planContext.facts(controller.host()), RANDOM))
            .collect(Collectors.joining(" "));
    List<String> first = new ArrayList<>();
    for (Controller controller : controllers.all()) {
      String directory = randomId(seed + " directory " + controller.id());
      first.add(controller.id() + "@" + controller.address() + ":" + directory);
    }
    return new StorageFormat(
        ids.isEmpty() ? randomId(seed + " cluster") : ids.iterator().next(),
        String.join(",", first));
  }

  /**
   * Returns an id in Kafka's format: 16 bytes as URL-safe Base64. Like Kafka itself, avoids ids
   * that begin with a dash, because command lines would take them for options.
   */
  private static String randomId(String seed) {
    String text = seed;
    while (true) {
      text = HexDigest.sha256(text.getBytes(StandardCharsets.UTF_8));
      byte[] bytes = Arrays.copyOf(HexFormat.of().parseHex(text), 16);
      String id = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
      if (!id.startsWith("-")) {
        return id;
      }
    }
  }

  /** Reads the record of a host; both parts are empty if there is none. */
  private static StorageFormat record(Facts facts) {
    String text = content(facts, RECORD);
    return new StorageFormat(line(text, CLUSTER), line(text, CONTROLLERS));
  }

  /** A controller in a broker's process is not asked: Groundwork never formats a first one. */
  private static String content(Facts facts, String path) {
    return facts.answer(new PathState(path)).optionalText().orElse("").strip();
  }

  private static String line(String text, String key) {
    return TextLines.value(text, key).orElse("");
  }

  /** Returns what a controller's host needs before its directory is formatted. */
  public List<Resource> records() {
    String text = CLUSTER + clusterId + "\n" + CONTROLLERS + firstControllers + "\n";
    return List.of(
        new Directory(RECORDS, "root", "root", "0700", false), File.ofRecord(RECORD, text));
  }

  /** Checks whether the controller has a formatted directory. */
  public static boolean isFormatted(PlanContext planContext, Controller controller) {
    return MetaProperties.of(planContext.facts(controller.host()), controller.settings().dataDir())
        != null;
  }

  /** Checks whether a controller with an empty directory may take part in the first election. */
  public boolean isFirst(PlanContext planContext, Controller controller) {
    return hasFirst(controller) && isFirstInstallation(planContext);
  }

  /** Checks whether the cluster began with this controller, by its id. */
  public boolean hasFirst(Controller controller) {
    return Stream.of(firstControllers.split(",", -1))
        .anyMatch(each -> each.startsWith(controller.id() + "@"));
  }

  /** Returns the resource for the formatted directory of a controller. */
  public KafkaStorage storage(PlanContext planContext, Controller controller, String config) {
    KafkaSettings kafka = Controllers.kafka(planContext.inventory(), controller.host());
    List<String> options =
        new ArrayList<>(
            isFirst(planContext, controller)
                ? List.of("--initial-controllers", firstControllers)
                : laterVoter(planContext));
    Optional.ofNullable(kafka.features())
        .ifPresent(release -> options.addAll(List.of("--release-version", release.toString())));
    return storage(
        planContext,
        controller.host(),
        MetadataDirectory.planned(controller.settings(), planContext.facts(controller.host())),
        config,
        options);
  }

  /** Returns the resource for the formatted directories of a broker. */
  public KafkaStorage storage(PlanContext planContext, Broker broker, String config) {
    KafkaSettings kafka = broker.settings();
    List<String> options = kafka.combined() ? laterVoter(planContext) : List.of();
    return storage(
        planContext,
        broker.host(),
        MetadataDirectory.formatted(kafka, planContext.facts(broker.host())),
        config,
        options);
  }

  /** Returns the options for a controller of an existing cluster. Static voters take none. */
  private static List<String> laterVoter(PlanContext planContext) {
    return QuorumLines.staticVoters(planContext).isEmpty()
        ? List.of("--no-initial-controllers")
        : List.of();
  }

  private KafkaStorage storage(
      PlanContext planContext,
      Host host,
      List<String> directories,
      String config,
      List<String> options) {
    return new KafkaStorage(
        directories,
        Broker.NAME,
        HostJdk.of(planContext, host).home() + "/bin/java",
        Plugins.classPath(planContext, host),
        config,
        clusterId,
        options);
  }
}
