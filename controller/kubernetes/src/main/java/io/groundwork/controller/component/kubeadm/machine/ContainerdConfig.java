package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.facts.FactRequest.PrivateFile;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FileBackup;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive.Name;
import io.groundwork.controller.component.kubeadm.node.TemplateModels;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A node's config.toml: Groundwork's settings, and all others that the file has. */
public record ContainerdConfig(KubeNode node) {
  static final String PATH = "/etc/containerd/config.toml";
  public static final PrivateFile PRESENT = new PrivateFile(PATH);
  public static final PrivateFile ORIGINAL = new PrivateFile(PATH + FileBackup.ENDING);
  private static final String MERGED =
      "# Written by Groundwork, which keeps your settings here. The original is config.toml.before-groundwork.\n";

  /** Returns the file with the present settings. */
  File wanted() {
    return with(text(PRESENT));
  }

  /** Returns the file without later edits, so that a reset recognizes those. */
  File unedited() {
    return with(text(PRESENT).startsWith(MERGED) ? text(ORIGINAL) : "");
  }

  /** Returns an edited file as the operator's, without the inventory's logins. */
  public List<Resource> keptByReset() {
    try {
      JsonNode settings = TomlText.parse(wanted().content());
      return File.hasMark(text(PRESENT)) && !settings.equals(TomlText.parse(unedited().content()))
          ? List.of(new File(PATH, File.withoutMark(text(PRESENT)), "root", "root", "0600", true))
          : List.of();
    } catch (JacksonException e) {
      return List.of(); // containerd cannot start with it, so the reset moves it aside.
    }
  }

  /** Names the settings that cannot stay. */
  public void check(HostCheck check) {
    try {
      ContainerdMerge merge = merge(text(PRESENT));
      String socket = merge.settings().at("/grpc/address").asString("");
      if (!socket.isEmpty() && !socket.endsWith(KubeNode.CONTAINERD_SOCKET)) {
        check.error(
            PATH + " sets the socket " + socket,
            "the kubelet will use " + KubeNode.CONTAINERD_SOCKET,
            "Remove address from [grpc].");
      } else if (!merge.replaced().isEmpty() && !File.hasMark(text(PRESENT))) {
        check.warning(
            "install changes " + PATH + ": " + String.join(", ", merge.replaced()),
            "Kubernetes needs these values; all other settings stay, and reset restores the file",
            "To keep a sandbox image, set kubeadm.sandbox_image.");
      }
    } catch (StreamReadException e) {
      check.error(
          PATH + " is not valid TOML, near line " + e.getLocation().getLineNr(),
          "install must add settings to this file: " + e.getOriginalMessage(),
          "Correct the file, or move it away.");
    }
  }

  private File with(String found) {
    String own = own(isModern());
    try {
      if (!found.isBlank() && !found.equals(own)) {
        ObjectNode settings = merge(found).settings();
        if (!settings.equals(needed(settings))) {
          boolean stays = File.hasMark(found) && settings.equals(TomlText.parse(found));
          String text = stays ? found : MERGED + TomlText.of(settings);
          return new File(PATH, text, "root", "root", "0600", logins(settings));
        }
      }
      return new File(PATH, own, "root", "root", "0644", false);
    } catch (JacksonException e) {
      // The check refuses this file; other commands must leave it as it is.
      return new File(PATH, found, "root", "root", "0600", true);
    }
  }

  private ContainerdMerge merge(String found) {
    ObjectNode settings = TomlText.parse(found);
    return new ContainerdMerge(settings, needed(settings));
  }

  private ObjectNode needed(JsonNode found) {
    return TomlText.parse(own(found.path("version").asInt(0) > 2));
  }

  /** Returns the secrets that no name gives away, as it does a password. */
  private static List<String> logins(JsonNode settings) {
    return Stream.of("auth", "Authorization", "authorization")
        .flatMap(name -> settings.findValues(name).stream())
        .map(value -> value.isObject() ? value.path("auth") : value)
        .map(value -> (value.isArray() ? value.path(0) : value).asString(""))
        .filter(value -> !value.isEmpty())
        .toList();
  }

  private String own(boolean modern) {
    return Templates.render("kubeadm/containerd.toml", model(modern));
  }

  TemplateModels.Containerd model(boolean modern) {
    return new TemplateModels.Containerd(modern, node.sandboxImage(), node.isContainer());
  }

  /**
   * A packaged containerd has an unknown version, and gets the older format, which 2.0 reads. A
   * member keeps its format, so that it can go back.
   */
  private boolean isModern() {
    if (node.isMember()) {
      return text(PRESENT).lines().anyMatch("version = 3"::equals);
    }
    return node.settings()
        .archive(Name.CONTAINERD)
        .map(archive -> Version.parse(archive.effectiveVersion()).atLeast("2.0"))
        .orElse(false);
  }

  private String text(PrivateFile file) {
    return RegistryLogins.removedFrom(node.facts().text(file).orElse(""));
  }
}
