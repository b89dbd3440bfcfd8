package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.agent.download.BasicLogin;
import io.groundwork.agent.query.SourceQuery.RegistryServer;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The servers behind a host's {@code registries}. */
public record Registries(Inventory inventory, Host host) {
  public Map<String, RegistrySettings> byName() {
    return new TreeMap<>(KubeNode.settings(host).registries());
  }

  /** Checks whether any mirror is this registry without TLS. */
  public boolean isPlain(String name) {
    return byName().values().stream()
        .anyMatch(each -> (each.mirror() + "/").startsWith("http://" + name + "/"));
  }

  /** Returns the servers of each registry: a mirror, then the registry. */
  public Map<String, List<RegistryServer>> servers() {
    Map<String, List<RegistryServer>> servers = new TreeMap<>();
    byName().forEach((name, settings) -> servers.put(name, servers(name, settings)));
    return servers;
  }

  private List<RegistryServer> servers(String name, RegistrySettings settings) {
    String api = isPlain(name) ? "http://" + name + "/v2" : RegistryServer.defaultApi(name);
    RegistryServer own = new RegistryServer(api, authority(settings), login(settings));
    if (settings.mirror() == null) {
      return List.of(own);
    }
    String url = settings.mirror().replaceFirst("/$", "");
    RegistrySettings ofMirror = byName().get(url.split("/", -1)[2]);
    RegistryServer mirror =
        new RegistryServer(
            url.matches(".*[^/]/v2(/.*)?") ? url : url + "/v2",
            authority(ofMirror == null || ofMirror.authority() == null ? settings : ofMirror),
            login(ofMirror));
    return Stream.of(mirror, own).distinct().toList();
  }

  public static @Nullable BasicLogin login(@Nullable RegistrySettings settings) {
    return settings == null || settings.user() == null || settings.password() == null
        ? null
        : new BasicLogin(settings.user(), settings.password().reveal());
  }

  /** Returns the text of the CA's file; empty if none is set. */
  public String authority(RegistrySettings settings) {
    Path file = settings.authorityFile(inventory).orElse(null);
    try {
      return file == null ? "" : TextFile.read(file).text();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file + ": " + ResourceErrors.describe(e), e);
    }
  }
}
