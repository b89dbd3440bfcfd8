package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.download.BasicLogin;
import io.groundwork.agent.query.SourceQuery.RegistryServer;
import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.Registries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.StringNode;

/**
 * The logins at the end of config.toml, the only place where all releases bind one to its server. A
 * header in hosts.toml reaches no token service before containerd 2.1, and the kubelet's logins go
 * to mirrors, too.
 */
record RegistryLogins(KubeNode node) {
  private static final String BEGIN = "\n# Begin of the logins of kubeadm.registries\n";
  private static final String END = "# End of the logins\n";
  private static final String TABLE =
      "[plugins.\"%s\".registry.configs.\"%s\".auth]\nusername = %s\npassword = %s\n";

  static String removedFrom(String config) {
    return config.replaceFirst("(?s)" + BEGIN + ".*?" + END, "");
  }

  boolean isEmpty() {
    return node.settings().registries().values().stream().allMatch(each -> each.user() == null);
  }

  File addedTo(File config) {
    Optional<String> plugin = isEmpty() ? Optional.empty() : plugin(config.content());
    if (plugin.isEmpty()) {
      return config;
    }
    StringBuilder text = new StringBuilder(config.content() + BEGIN);
    List<String> secrets = new ArrayList<>(config.secrets());
    for (var entry : new TreeMap<>(node.settings().registries()).entrySet()) {
      BasicLogin login = Registries.login(entry.getValue());
      if (login != null) {
        String server = RegistryServer.defaultApi(entry.getKey()).split("/", -1)[2];
        String password = new StringNode(login.password()).toString();
        text.append(TABLE.formatted(plugin.get(), server, new StringNode(login.user()), password));
        secrets.add(password);
      }
    }
    return new File(config.path(), text + END, "root", "root", "0600", secrets);
  }

  /** Returns a member's file, of which only the logins change; empty if it has and gets none. */
  Optional<File> ofMember() {
    String found = node.facts().text(ContainerdConfig.PRESENT).orElse("");
    List<String> secrets = found.lines().filter(line -> line.matches("(?i).*auth.*=.*")).toList();
    var rest = new File(ContainerdConfig.PATH, removedFrom(found), "root", "root", "0600", secrets);
    return Optional.of(addedTo(rest)).filter(file -> (found + file.content()).contains(BEGIN));
  }

  void check(HostCheck check) {
    Optional<String> config =
        node.isMember()
            ? ofMember().map(File::content).or(() -> node.facts().text(ContainerdConfig.PRESENT))
            : Optional.of(addedTo(new ContainerdConfig(node).wanted()).content());
    if (!node.settings().registries().isEmpty()
        && config.flatMap(RegistryLogins::plugin).isEmpty()) {
      check.error(
          ContainerdConfig.PATH + " does not read certs.d, or has one of the logins itself",
          "kubeadm.registries would have no effect",
          "Move its registries into the inventory, set registry.config_path to /etc/containerd/certs.d, and restart containerd.");
    }
  }

  /** Returns the plug-in that reads certs.d; empty if there is none, or the file is not valid. */
  private static Optional<String> plugin(String config) {
    try {
      return TomlText.parse(config)
          .path("plugins")
          .propertyStream()
          .filter(p ->
              p.getValue()
                  .at("/registry/config_path")
                  .asString("")
                  .contains(ImageSupply.REGISTRIES))
          .map(Map.Entry::getKey)
          .findFirst();
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }
}
