package io.groundwork.controller.component.kafkaconnect.plugins;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.archive.ArchiveInfo;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerRelease;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The plug-ins of a worker, with the Java and the Kafka that load them.
 *
 * <p>Each plug-in has a directory named after its digest. So another archive changes the worker's
 * file and restarts it, and a worker that still waits for its turn keeps its jars.
 *
 * @param byName sorted
 * @param digests of the JDK, of Kafka, and of the plug-ins
 * @param needsManifests whether the worker finds only classes that a manifest declares
 */
public record PluginSet(
    Map<String, ArchiveFile> byName, List<String> digests, boolean needsManifests) {
  private static final String HOME = "/opt/kafka-connect-plugins";
  private static final String PROPERTY = "groundwork.plugins";
  private static final int SHORT = 12;

  public static PluginSet of(PlanContext planContext, Worker worker) {
    Map<String, ArchiveFile> byName = new TreeMap<>();
    worker
        .settings()
        .plugins()
        .forEach((name, plugin) -> byName.put(name, planContext.archive(plugin.archive())));
    List<String> digests = new ArrayList<>();
    digests.add(HostJdk.of(planContext, worker.host()).identity());
    digests.add(planContext.archive(worker.release().archive().location()).digest());
    byName.values().forEach(file -> digests.add(file.digest()));
    String discovery = worker.settings().properties().get(Worker.DISCOVERY);
    return new PluginSet(byName, digests, "service_load".equalsIgnoreCase(discovery));
  }

  /** Returns the archives that the host of a worker must receive. */
  public static List<ArchiveSpec> archives(Inventory inventory, Host host) {
    DownloadPlace inherited = WorkerRelease.download(inventory, host);
    return new TreeMap<>(Worker.settings(host).plugins())
        .entrySet().stream()
            .map(each ->
                new ArchiveSpec(
                        setting(each.getKey()),
                        null,
                        each.getValue().archive(),
                        each.getValue().sha512(),
                        each.getValue().sha256(),
                        host.name(),
                        ArchiveInfo.Content.PLUGIN,
                        DownloadPlace.HERE)
                    .downloadedOn(each.getValue().download(), inherited))
            .toList();
  }

  /** Returns the key of a plug-in below components. */
  public static String setting(String name) {
    return Worker.NAME + ".plugins." + name;
  }

  /** Returns the names of the plug-ins that a worker was last started with. */
  public static Set<String> startedNames(Worker worker) {
    return worker.started().list(Worker.PLUGIN_PATH).stream()
        .map(path -> path.replaceFirst("^" + HOME + "/(.*)-[0-9a-f]*$", "$1"))
        .collect(Collectors.toSet());
  }

  /** Returns the fingerprint of the set that a worker was last started with; null if never. */
  public static @Nullable String startedFingerprint(Worker worker) {
    return new InstalledMachine(worker.facts()).startedProperty(Worker.UNIT, PROPERTY);
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /** Returns a text that changes whenever the worker may find other classes. */
  String fingerprint() {
    return shortened(HexDigest.sha256((digests + " " + needsManifests).getBytes(UTF_8)));
  }

  /** Returns the JVM option that records the fingerprint in the unit. Kafka ignores it. */
  public String option() {
    return "-D" + PROPERTY + "=" + fingerprint();
  }

  /** Returns the value of plugin.path. */
  public String path() {
    return byName.keySet().stream().map(this::parent).collect(Collectors.joining(","));
  }

  private String parent(String name) {
    return HOME + "/" + name + "-" + shortened(Objects.requireNonNull(byName.get(name)).digest());
  }

  /**
   * Returns the directory of a plug-in. It is the only entry of its parent, because Connect gives
   * each entry of plugin.path a class loader of its own.
   */
  String directory(String name) {
    return parent(name) + "/" + name;
  }

  private static String shortened(String digest) {
    return digest.substring(0, Math.min(SHORT, digest.length()));
  }

  List<Resource> resources() {
    List<Resource> resources = new ArrayList<>();
    resources.add(new Directory(HOME, "root", "root", "0755", false));
    byName.forEach((name, file) -> resources.add(resource(directory(name), file)));
    return resources;
  }

  private static Resource resource(String directory, ArchiveFile file) {
    // Connect recognizes a jar by its name, which a URL need not have.
    String name = file.name().replaceAll("[^\\w.+-]", "_");
    return file.release().containsKey(ArchiveInfo.SINGLE_JAR) || name.endsWith(".jar")
        ? new ProgramFile(
            directory,
            name.endsWith(".jar") ? name : name + ".jar",
            false,
            file.name(),
            file.algorithm(),
            file.digest(),
            file.size())
        : new Archive(directory, file.name(), file.algorithm(), file.digest(), file.size(), 0);
  }
}
