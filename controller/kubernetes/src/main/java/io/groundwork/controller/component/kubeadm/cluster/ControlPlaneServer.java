package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.ServerSettings;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A server of the control plane, with its keys in the inventory and in kubeadm's configuration. */
public record ControlPlaneServer(String setting, String section, ServerSettings given) {
  public static final String AUDIT_LOG = "audit-log-path";

  /** What kubeadm mounts by itself. */
  private static final String MOUNTED = "/etc/kubernetes/(pki/.*|[\\w-]+\\.conf)";

  public static List<ControlPlaneServer> all(KubernetesClusterSettings of) {
    var etcd = new ServerSettings(of.etcd().arguments(), List.of(), List.of());
    return List.of(
        new ControlPlaneServer("api_server", "apiServer", of.apiServer()),
        new ControlPlaneServer("controller_manager", "controllerManager", of.controllerManager()),
        new ControlPlaneServer("scheduler", "scheduler", of.scheduler()),
        new ControlPlaneServer("etcd", "etcd", etcd));
  }

  public boolean isEtcd() {
    return setting.equals("etcd");
  }

  public boolean hasSettings() {
    return !given.arguments().isEmpty() || !given.files().isEmpty() || !given.names().isEmpty();
  }

  String program() {
    return isEtcd() ? setting : "kube-" + setting.replace("api_", "api").replace('_', '-');
  }

  /** Returns where one of the files is on the nodes. */
  public String path(String file) {
    return ProgramSettings.folder(program()) + "/" + file.replaceFirst(".*/", "");
  }

  public static Path localPath(Inventory inventory, String file) {
    return LocalPaths.resolve(file, inventory.file().toAbsolutePath().resolveSibling(""));
  }

  public static String read(Inventory inventory, String file) {
    try {
      return TextFile.read(localPath(inventory, file), 1 << 20).text();
    } catch (TextFile.UnknownEncoding e) {
      throw new UncheckedIOException(file + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " is missing, or no text below 1 MiB", e);
    }
  }

  /** Returns the arguments with the paths that their files have on the nodes. */
  public Map<String, String> arguments() {
    List<String> files = given.files().stream().map(this::path).toList();
    Map<String, String> arguments = new TreeMap<>(given.arguments());
    arguments.replaceAll(
        (name, text) -> files.contains(path(text)) && !text.matches(MOUNTED) ? path(text) : text);
    arguments.computeIfPresent(
        "enable-admission-plugins",
        (name, list) -> list.contains("NodeRestriction") ? list : "NodeRestriction," + list);
    return arguments;
  }

  /** Returns the files that the arguments name, and that neither files nor kubeadm brings. */
  public List<String> filesOfNode() {
    return arguments().entrySet().stream()
        .filter(each -> each.getKey().matches(ProgramSettings.FILE_ARGUMENT))
        .map(Map.Entry::getValue)
        .filter(path -> !path.startsWith(ProgramSettings.FOLDER))
        .filter(path -> !path.matches(ProgramSettings.MADE_BY_KUBEADM))
        .toList();
  }

  /** Returns the mounts for the inventory's files, the node's own files and the audit log. */
  List<String> volumes() {
    Map<String, String> volumes = new TreeMap<>();
    String folder = ProgramSettings.folder(program());
    if (!given.files().isEmpty()) {
      volumes.put(folder, volume("settings", folder, "Directory"));
    }
    for (Map.Entry<String, String> argument : arguments().entrySet()) {
      String path = argument.getValue();
      if (!path.startsWith("/") || path.startsWith(folder) || path.matches(MOUNTED)) {
        continue;
      }
      if (argument.getKey().equals(AUDIT_LOG)) {
        volumes.put(path, volume(AUDIT_LOG, path.replaceFirst("/[^/]*$", ""), "DirectoryOrCreate"));
      } else if (argument.getKey().matches(ProgramSettings.FILE_ARGUMENT)) {
        volumes.put(path, volume("host-" + argument.getKey(), path, "File"));
      }
    }
    return List.copyOf(volumes.values());
  }

  private static String volume(String name, String path, String type) {
    return "{name: %s, hostPath: %s, mountPath: %<s, pathType: %s, readOnly: %s}"
        .formatted(name, YamlText.quoted(path), type, !name.equals(AUDIT_LOG));
  }
}
