package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.kubernetes.PodPlacement;
import io.groundwork.inventory.value.PlainScalar;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values for Pulsar's chart: their template model.
 *
 * @param nodes number of nodes for Pulsar
 * @param tolerations for the taints of these nodes, each as a YAML map
 * @param domain of the cluster's DNS; null for the one that the chart assumes
 * @param revision identifies these values in the cluster; empty while it is computed
 */
public record PulsarValues(
    PulsarSettings settings,
    int nodes,
    List<String> tolerations,
    @Nullable String domain,
    String revision) {
  /** The name of the release, which begins the names of all its objects. */
  public static final String RELEASE = "pulsar";

  /** The storage class of the volumes. */
  public static final String STORAGE_CLASS = "pulsar-local";

  /** The label of the nodes for Pulsar. */
  public static final String LABEL = "node-role.kubernetes.io/pulsar";

  static final String TAINT = "dedicated=pulsar:NoSchedule";

  /** Who may administrate Pulsar, by the chart's name for them. */
  private static final Map<String, String> ADMINISTRATORS =
      Map.of("proxy", "proxy-admin", "broker", "broker-admin", "client", "admin");

  /** The parts of the chart that have pods of Pulsar. */
  static final List<String> PARTS =
      List.of("zookeeper", "bookkeeper", "autorecovery", "broker", "proxy", "toolset");

  /** The key of maps that the chart copies into ConfigMaps, which accept only texts. */
  static final String CONFIG_DATA = "configData";

  static final String EXTRA_OBJECTS = "extraDeploy";

  private static final int MOST_REPLICAS = 3;
  private static final int MOST_COPIES = 2;

  static PulsarValues of(PulsarSettings settings, PodPlacement placement) {
    List<String> tolerations = new ArrayList<>(placement.tolerations());
    String own = PodPlacement.toleration(TAINT);
    if (settings.dedicated() && !tolerations.contains(own)) {
      tolerations.add(own);
    }
    String domain =
        Optional.ofNullable(KubeNode.settings(placement.hosts().getFirst()).cluster())
            .filter(KubernetesClusterSettings::hasOwnDomain)
            .map(KubernetesClusterSettings::dnsDomain)
            .orElse(null);
    PulsarValues values =
        new PulsarValues(settings, placement.hosts().size(), List.copyOf(tolerations), domain, "");
    byte[] text = (settings.chart() + values.text()).getBytes(StandardCharsets.UTF_8);
    return new PulsarValues(
        settings,
        values.nodes,
        values.tolerations,
        domain,
        HexDigest.sha256(text).substring(0, 16));
  }

  /** Returns the administrators by the chart's name for them, sorted. */
  public List<Map.Entry<String, String>> administrators() {
    return ADMINISTRATORS.entrySet().stream().sorted(Map.Entry.comparingByKey()).toList();
  }

  /** Returns the number of pods of each kind: one for each node, three at most. */
  public int replicas() {
    return Math.min(MOST_REPLICAS, nodes);
  }

  /** Returns the number of copies of each message. */
  public int copies() {
    return Math.min(MOST_COPIES, nodes);
  }

  /** Returns the storage class and the selector of a volume as YAML keys. */
  public String volume(String purpose) {
    return "storageClassName: %s, selector: {matchLabels: {app.kubernetes.io/component: %s}}"
        .formatted(STORAGE_CLASS, purpose);
  }

  /** Returns where the pods may run as a YAML map. */
  public String nodeSelector() {
    return "{" + LABEL + ": \"true\"}";
  }

  /** Returns the tolerations as a YAML list. */
  public String tolerationList() {
    return "[" + String.join(", ", tolerations) + "]";
  }

  /** Returns the image without its tag. The chart joins the two with a colon again. */
  public String imageRepository() {
    return String.valueOf(settings.image()).replaceFirst(":[^:/]*$", "");
  }

  /** Returns the tag of the image; empty for the chart's version of Pulsar. */
  public String imageTag() {
    return String.valueOf(settings.image()).substring(imageRepository().length()).replace(":", "");
  }

  /** Returns the text of the values file. */
  String text() {
    return settings.values().isEmpty()
        ? defaults()
        : defaults().lines().findFirst().orElseThrow() + "\n" + YamlValues.text(merged());
  }

  private String defaults() {
    return Templates.render("kubernetes/pulsar-values.yaml", this);
  }

  /** Returns Groundwork's values, overridden by those of the inventory. */
  ObjectNode merged() {
    ObjectNode all = YamlValues.parse(defaults());
    if (settings.values().isEmpty()) {
      return all;
    }
    // Pods read their ConfigMaps only when they start. Without values of the inventory this stays
    // off, because switching it on restarts them.
    PARTS.forEach(part -> all.withObjectProperty(part).put("restartPodsOnConfigMapChange", true));
    ArrayNode marker = all.withArrayProperty(EXTRA_OBJECTS);
    all.remove(EXTRA_OBJECTS);
    ObjectNode given = given(settings);
    ZooKeeperGuard.keepIn(given, all.path("zookeeper"));
    YamlValues.merge(all, given);
    if (all.path(EXTRA_OBJECTS) instanceof ArrayNode others) {
      marker.addAll(others);
    }
    return all.set(EXTRA_OBJECTS, marker);
  }

  /** Returns the inventory's values. A key without a value leaves Groundwork's as it is. */
  static ObjectNode given(PulsarSettings settings) {
    return YamlValues.forHelm(
        (Map<?, ?>) withTexts(YamlValues.withoutEmpty(settings.values()), false));
  }

  private static Object withTexts(Object value, boolean isText) {
    return switch (value) {
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>(map);
        copy.replaceAll((key, item) -> withTexts(item, isText || key.equals(CONFIG_DATA)));
        yield copy;
      }
      case List<?> list -> list.stream().map(item -> withTexts(item, isText)).toList();
      default -> isText && !value.equals(PlainScalar.NULL) ? value.toString() : value;
    };
  }

  /** Checks whether the inventory's values switch TLS on. */
  boolean hasTls() {
    return given(settings).at("/tls/enabled").asBoolean(false);
  }

  /** Returns the number of pods of a part of the chart, such as {@code bookkeeper}. */
  int pods(String part) {
    return YamlValues.wholeNumber(merged().path(part).path("replicaCount"), 1);
  }
}
