package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The kinds of chart values that the inventory may not set, because Groundwork relies on them. */
enum ReservedValue {
  AUTHENTICATION(
      "would change the authentication",
      "remove it: Groundwork creates the keys and tokens, and every client needs a token",
      "auth",
      "auth.*|token.*|anonymousUserRole|superUserRoles|proxyRoles|brokerClientAuthentication.*"
          + "|forwardAuthorizationCredentials|PULSAR_(BROKER|PROXY|CLIENT)_CONF",
      "/pulsar/(keys|tokens)(/.*)?"),
  VOLUMES(
      "would take the data off its volumes",
      "remove it; the settings for the volumes are directory, zookeeper_size, journal_size and"
          + " ledgers_size",
      "persistence volumes zookeeper.volumes bookkeeper.volumes bookkeeper.indexDirectories"
          + " pulsar_manager.volumes",
      "data(Log)?Dir|(journal|ledger|index)Director(y|ies)|PULSAR_(BOOKKEEPER|ZK)_CONF|BOOKIE_CONF",
      "/pulsar(/data(/.*)?)?"),
  METADATA(
      "would part the messages from their metadata",
      "remove it: the metadata are in the chart's own ZooKeeper, and name each bookie by its pod",
      "metadataPrefix standalone.enabled components.oxia components.zookeeper"
          + " zookeeper.externalZookeeperServerList pulsar_metadata.userProvidedZookeepers"
          + " pulsar_metadata.configurationStore pulsar_metadata.configurationStoreMetadataPrefix",
      "(bookkeeperM|m)etadataServiceUri|(configurationM|m)etadataStoreUrl|zkServers"
          + "|zookeeperServers|configurationStoreServers|zkLedgersRootPath|useHostNameAsBookieID"
          + "|bookieId"),
  NAMES(
      "would rename the pods, which then lose their volumes",
      "remove it",
      "nameOverride fullnameOverride zookeeper.component bookkeeper.component broker.component"
          + " proxy.component toolset.component pulsar_metadata.component"),
  REQUIRED_PARTS(
      "decides on a part that Groundwork needs",
      "remove it: Groundwork initializes Pulsar, and checks it from the toolset through the proxy",
      "initialize useReleaseStatus components.bookkeeper components.broker components.proxy"
          + " components.toolset toolset.useProxy"),
  NAMESPACE("has a setting of its own", "set pulsar.namespace", "namespace namespaceCreate"),
  DOMAIN("has a setting of its own", "set kubeadm.cluster.dns_domain", "clusterDomain"),
  IMAGE(
      "has a setting of its own",
      "set pulsar.image",
      "defaultPulsarImageRepository defaultPulsarImageTag"),
  MANAGER("has a setting of its own", "set pulsar.manager", "components.pulsar_manager");

  private static final String NOTHING = "(?!)";

  private final String effect;
  private final String hint;
  private final String paths;
  private final String properties;
  private final String mounts;

  /**
   * @param paths of values, with dots between the keys and spaces between the paths
   * @param properties matches the names of Pulsar's properties, and of variables of its scripts
   * @param mounts matches the directories in a pod that another volume must not hide
   */
  ReservedValue(String effect, String hint, String paths, String properties, String mounts) {
    this.effect = effect;
    this.hint = hint;
    this.paths = paths;
    this.properties = properties;
    this.mounts = mounts;
  }

  ReservedValue(String effect, String hint, String paths, String properties) {
    this(effect, hint, paths, properties, NOTHING);
  }

  ReservedValue(String effect, String hint, String paths) {
    this(effect, hint, paths, NOTHING);
  }

  /** Returns why the value at a path such as {@code bookkeeper.volumes} is reserved, if it is. */
  static Optional<ReservedValue> ofPath(String path) {
    return find(each -> each.paths().contains(path));
  }

  /** Checks whether there are reserved values in the map at a path. */
  static boolean isBelow(String path) {
    return find(each -> each.paths().stream().anyMatch(own -> own.startsWith(path + ".")))
        .isPresent();
  }

  /** Returns why a variable of a pod is reserved. The image makes properties of the variables. */
  static Optional<ReservedValue> ofVariable(String name) {
    return find(each -> name.matches("(PULSAR_PREFIX_|PF_)?(" + each.properties + ")"));
  }

  /** Returns why no further volume may be mounted at a directory. */
  static Optional<ReservedValue> ofMount(String directory) {
    String plain = directory.replaceAll("/+", "/").replaceFirst("/$", "");
    return find(each -> plain.matches(each.mounts));
  }

  private static Optional<ReservedValue> find(Predicate<ReservedValue> test) {
    return Stream.of(values()).filter(test).findFirst();
  }

  private List<String> paths() {
    return List.of(paths.split(" ", -1));
  }

  /** Returns the refusal of a value. */
  Violation refusal(String what) {
    return new Violation(what + " " + effect, hint);
  }
}
