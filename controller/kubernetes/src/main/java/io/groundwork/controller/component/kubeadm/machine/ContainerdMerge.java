package io.groundwork.controller.component.kubeadm.machine;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds what Kubernetes needs to containerd's settings, in the version that they have. */
final class ContainerdMerge {
  private static final String CRI = "io.containerd.grpc.v1.cri";
  private static final String SHORT_CRI = "cri";
  private static final String ANY_CRI = "cri|io\\.containerd\\.(grpc\\.v1\\.cri|cri\\.v1\\..*)";

  private final ObjectNode settings;
  private final List<String> replaced = new ArrayList<>();

  /** Changes both arguments. The needed settings have version 3 if the found ones have, else 2. */
  ContainerdMerge(ObjectNode found, ObjectNode needed) {
    settings = found;
    if (found.get("disabled_plugins") instanceof ArrayNode disabled) {
      disabled.removeIf(name -> name.asString("").matches(ANY_CRI));
    }
    ObjectNode plugins = needed.withObjectProperty("plugins");
    if (found.path("version").asInt(0) < 2) {
      if (hasShortNames()) {
        plugins.set(SHORT_CRI, plugins.remove(CRI));
      } else {
        found.put("version", 2);
      }
    }
    merge(found.withObjectProperty("plugins"), plugins);
    // containerd refuses this older form of SystemdCgroup beside runc.v2.
    for (JsonNode table : found.findParents("systemd_cgroup")) {
      ((ObjectNode) table).remove("systemd_cgroup");
    }
    for (JsonNode runtime : found.findParents("runtime_type")) {
      if (runtime.get("runtime_type").asString("").equals("io.containerd.runc.v2")) {
        runtime.withObjectProperty("options").put("SystemdCgroup", true);
      }
    }
  }

  ObjectNode settings() {
    return settings;
  }

  /** Returns the values that had to go, in words. */
  List<String> replaced() {
    return replaced;
  }

  /** Version 1 names its plugins without their type. */
  private boolean hasShortNames() {
    List<String> names = new ArrayList<>(settings.path("plugins").propertyNames());
    settings.path("disabled_plugins").forEach(name -> names.add(name.asString("")));
    settings.path("required_plugins").forEach(name -> names.add(name.asString("")));
    return names.stream().anyMatch(name -> !name.contains("."));
  }

  private void merge(ObjectNode table, JsonNode needed) {
    needed.forEachEntry((key, value) -> {
      JsonNode found = table.path(key);
      if (value.isObject() && found instanceof ObjectNode inner) {
        merge(inner, value);
      } else if (key.equals("bin_dir") && table.get("bin_dirs") instanceof ArrayNode all) {
        // containerd refuses both at once.
        table.remove(key);
        if (all.valueStream().noneMatch(value::equals)) {
          all.add(value);
        }
      } else if (!key.equals("config_path") || !hasOwnRegistries(table)) {
        if (!found.asString("").isEmpty() && !found.equals(value)) {
          replaced.add(key.equals("password") ? key : key + " " + found + " becomes " + value);
        }
        table.set(key, value);
      }
    });
  }

  /** containerd refuses config_path beside mirrors, and beside a registry's tls. */
  private static boolean hasOwnRegistries(JsonNode registry) {
    // This list is the default of containerd 2.2.0, which then reads neither directory.
    return !List.of("", "/etc/containerd/certs.d:/etc/docker/certs.d")
            .contains(registry.path("config_path").asString(""))
        || !registry.path("mirrors").isEmpty()
        || registry.path("configs").findValue("tls") != null;
  }
}
