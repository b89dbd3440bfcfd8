package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.query.SourceQuery.RegistryServer;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.Registries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The mirrors and CAs in certs.d, which containerd reads at each pull. */
record RegistryFiles(Registries registries, KubeNode node) {
  private static final String FOLDER = ImageSupply.REGISTRIES + "/";

  /** Ends the name of the file that stands beside each of Groundwork's directories. */
  private static final String OURS = ".groundwork";

  private static final String NOTICE =
      "# Written by Groundwork, which deletes the registry's directory with its entry.\n";

  List<Resource> all() {
    List<Resource> work = new ArrayList<>();
    Map<String, List<RegistryServer>> wanted = wanted();
    for (String entry : present()) {
      String name = entry.replaceFirst("\\.[^.]*$", "");
      if (entry.endsWith(OURS) && name.matches("\\w.*") && !wanted.containsKey(name)) {
        work.add(new Directory.Reverted(FOLDER + name, true));
        work.add(new File.Reverted(FOLDER + entry, NOTICE));
      }
    }
    wanted.forEach((name, servers) -> work.addAll(files(name, servers)));
    return work;
  }

  /** Returns the registries for which containerd's defaults do not suffice. */
  Map<String, List<RegistryServer>> wanted() {
    Map<String, List<RegistryServer>> all = registries.servers();
    registries
        .byName()
        .forEach((name, entry) -> {
          if (entry.mirror() == null && entry.authority() == null && !registries.isPlain(name)) {
            all.remove(name);
          }
        });
    return all;
  }

  /** Checks whether the operator has settings for a registry. containerd prefers HOST_PORT_. */
  boolean isForeign(String name) {
    return present().contains(name.replace(':', '_') + "_")
        || (present().contains(name) && !present().contains(name + OURS));
  }

  private List<String> present() {
    FileFact folder = node.facts().file(ImageSupply.REGISTRIES);
    return folder == null ? List.of() : folder.entries();
  }

  /** Lists the registry itself as a host, too: containerd 1.6 ignores a file without any. */
  private static List<Resource> files(String name, List<RegistryServer> servers) {
    List<Resource> files = new ArrayList<>(List.of(file(name + OURS, NOTICE)));
    files.add(new Directory(FOLDER + name, "root", "root", "0755", false));
    String fallback = "";
    StringBuilder hosts = new StringBuilder();
    for (RegistryServer server : servers) {
      String options = server.api().endsWith("/v2") ? "" : "override_path = true\n";
      if (!server.authorities().isEmpty() && server.api().startsWith("https:")) {
        String authority = "ca-" + servers.indexOf(server) + ".crt";
        files.add(file(name + "/" + authority, NOTICE + server.authorities()));
        options += "ca = \"" + authority + "\"\n";
      }
      fallback = "server = \"" + server.api() + "\"\n" + options;
      hosts.append(
          "\n[host.\"" + server.api() + "\"]\ncapabilities = [\"pull\", \"resolve\"]\n" + options);
    }
    files.add(file(name + "/hosts.toml", NOTICE + fallback + hosts));
    return files;
  }

  private static File file(String name, String text) {
    return new File(FOLDER + name, text, "root", "root", "0644", false);
  }
}
