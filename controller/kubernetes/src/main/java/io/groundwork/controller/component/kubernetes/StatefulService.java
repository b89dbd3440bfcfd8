package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.Templates;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A Java service whose pods have a name and a volume each: the template model of its manifest.
 *
 * @param title what it is, for the first lines of the file
 * @param name of the StatefulSet, its ConfigMap and the service for clients
 * @param kubernetes version of the cluster
 * @param catchUpSeconds time that a restarted pod needs before the next one may restart
 * @param files the start script start.sh, and the files that it reads
 * @param startCheck further lines for the check of the volume. They only decide whether a pod may
 *     start, so a change restarts none
 * @param permanentFiles files that must never change as long as the service has its data
 */
public record StatefulService(
    String title,
    String name,
    String namespace,
    int replicas,
    PodPlacement placement,
    Version kubernetes,
    Container container,
    Storage storage,
    int catchUpSeconds,
    List<ConfigFile> files,
    String startCheck,
    List<ConfigFile> permanentFiles) {
  /** Where the pods see their volume. */
  public static final String DATA = "/data";

  /** Where the pods see the files. */
  public static final String CONFIG = "/config";

  /** Uid and gid of the processes in the pods, as in the official images. */
  public static final int USER = 1000;

  /**
   * The program that runs in each pod.
   *
   * @param ports the first one is for clients
   * @param readyCommand succeeds when the pod may get requests; empty to connect to the first port
   * @param environment variables of the start script
   */
  public record Container(
      String image,
      Heap heap,
      List<Port> ports,
      List<String> readyCommand,
      List<Variable> environment) {
    private static final long MEBIBYTE = 1 << 20;

    /** Memory of a JVM besides its heap: code, threads, buffers. */
    private static final long BESIDE_HEAP = 256;

    /** Returns the memory that a node must have free for the pod. */
    public String memoryRequest() {
      return heap.bytes() / MEBIBYTE + BESIDE_HEAP + "Mi";
    }

    /**
     * Returns the limit at which the pod is killed. The files that the service has in the page
     * cache count, and so do tools that an operator runs in the pod.
     */
    public String memoryLimit() {
      return 2 * heap.bytes() / MEBIBYTE + 3 * BESIDE_HEAP + "Mi";
    }

    /** Returns the command for the readiness probe as a YAML list. */
    public String readyCommandList() {
      return readyCommand.stream()
          .map(YamlText::quoted)
          .collect(Collectors.joining(", ", "[", "]"));
    }
  }

  /** A port of the pods. */
  public record Port(String name, int number) {}

  /**
   * An environment variable.
   *
   * @param isField whether the value is the name of one of the pod's own fields
   */
  public record Variable(String name, String value, boolean isField) {
    public static Variable of(String name, Object value) {
      return new Variable(name, value.toString(), false);
    }

    public static Variable ofField(String name, String field) {
      return new Variable(name, field, true);
    }

    /** Returns the variable as a YAML map. */
    public String yaml() {
      return isField
          ? "{name: %s, valueFrom: {fieldRef: {fieldPath: %s}}}".formatted(name, value)
          : "{name: %s, value: %s}".formatted(name, YamlText.quoted(value));
    }
  }

  /** The volume of each pod. */
  public record Storage(String storageClass, Quantity size) {}

  /** Returns the name of the service that gives each pod a name of its own. */
  public static String headless(String name) {
    return name + "-headless";
  }

  public String headless() {
    return headless(name);
  }

  /** Returns the selector for the pods. */
  public static String selector(String name) {
    return "app.kubernetes.io/name=" + name;
  }

  /** Returns the files as the pods get them. */
  public List<ConfigFile> podFiles() {
    ConfigFile check = ConfigFile.ofVolumeCheck();
    return files.stream()
        .map(file ->
            file.equals(check) ? new ConfigFile(file.name(), file.text() + startCheck) : file)
        .toList();
  }

  /** Returns a text that changes with the files, so that Kubernetes restarts the pods. */
  public String checksum() {
    return HexDigest.sha256(files.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 16);
  }

  /** Returns the version of the API for PodDisruptionBudgets. */
  public String disruptionApi() {
    return kubernetes.atLeast("1.21") ? "policy/v1" : "policy/v1beta1";
  }

  /** Checks whether StatefulSets can wait between two restarts. */
  public boolean canWait() {
    return kubernetes.atLeast("1.23");
  }

  /** Returns the manifest. */
  public String manifest() {
    return Templates.render("kubernetes/stateful-service.yaml", this);
  }

  /**
   * Returns the manifest that is applied when the service runs for the first time. From then on,
   * the start script knows that an empty volume has lost its data.
   */
  public String completionManifest() {
    return Templates.render("kubernetes/completion.yaml", this);
  }
}
