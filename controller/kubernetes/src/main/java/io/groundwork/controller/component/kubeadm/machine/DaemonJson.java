package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.PrivateFile;
import io.groundwork.agent.facts.FactRequest.WholeFile;
import io.groundwork.agent.resource.FileBackup;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import java.io.IOException;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the systemd cgroup driver, which Docker and the kubelet must share, to Docker's
 * configuration. All other settings in the file stay unchanged, because they belong to the owner of
 * the machine.
 */
public final class DaemonJson {
  public static final String DRIVER = "native.cgroupdriver=systemd";
  public static final WholeFile REQUEST = new WholeFile(ContainerRuntimePlan.DAEMON_JSON);
  public static final PrivateFile ORIGINAL = new PrivateFile(REQUEST.path() + FileBackup.ENDING);
  private static final String OPTIONS = "exec-opts";

  private DaemonJson() {}

  /** Returns the complete new text of the file; empty if it already has the driver. */
  static Optional<String> wanted(KubeNode kubeNode) {
    return withDriver(text(kubeNode, REQUEST));
  }

  /** Returns the text that an install has made of the original, so that a reset recognizes it. */
  static Optional<String> unedited(KubeNode kubeNode) {
    return withDriver(text(kubeNode, ORIGINAL));
  }

  private static Optional<String> withDriver(String text) {
    try {
      return text.contains(DRIVER) ? Optional.empty() : Optional.of(with(text));
    } catch (IOException | JacksonException e) {
      return Optional.empty(); // not JSON, which preflight reports as an error
    }
  }

  /** Returns why the file cannot be changed; null if it can. */
  public static @org.jspecify.annotations.Nullable String problem(KubeNode kubeNode) {
    String text = text(kubeNode, REQUEST);
    if (text.contains(DRIVER)) {
      return null;
    }
    try {
      with(text);
      return null;
    } catch (IOException | JacksonException e) {
      return "not a JSON object";
    }
  }

  private static String text(KubeNode kubeNode, FactRequest.OfText file) {
    return kubeNode.facts().text(file).filter(text -> !text.isBlank()).orElse("{}");
  }

  private static String with(String text) throws IOException {
    JsonMapper mapper = JsonMapper.builderWithJackson2Defaults().build();
    if (!(mapper.readTree(text) instanceof ObjectNode settings)) {
      throw new IOException("not a JSON object");
    }
    ArrayNode options =
        settings.get(OPTIONS) instanceof ArrayNode present ? present : settings.putArray(OPTIONS);
    options.removeIf(option -> option.asString("").startsWith("native.cgroupdriver=")).add(DRIVER);
    return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(settings) + "\n";
  }
}
