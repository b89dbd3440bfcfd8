package io.groundwork.controller.component.kubeadm;

import io.groundwork.agent.download.SystemAuthorities;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.Registries;
import io.groundwork.controller.component.kubeadm.node.RegistrySettings;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Check;
import io.groundwork.inventory.Inventory;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import org.jspecify.annotations.Nullable;

/** Validates one entry of a host's {@code registries}. */
record RegistryValidation(Registries all, String name) {
  private static final String SERVER = "[a-z0-9][a-z0-9.-]*(:\\d{1,5})?";

  static void check(Inventory inventory, SettingProblems problems) {
    inventory.with(KubeNode.NAME).stream()
        .flatMap(host -> KubeNode.settings(host).registries().keySet().stream())
        .distinct()
        .forEach(name ->
            problems.check(
                h -> new RegistryValidation(new Registries(inventory, h), name).violation(),
                "registries",
                name));
  }

  private @Nullable Violation violation() {
    KubeadmSettings node = KubeNode.settings(all.host());
    RegistrySettings entry = node.registries().get(name);
    if (entry == null) {
      return null;
    }
    if (node.runtime() == KubeadmSettings.Runtime.DOCKER) {
      return new Violation("registries needs containerd", "for Docker, edit its daemon.json");
    }
    if (!name.matches(SERVER)
        || !name.matches("localhost|.*[.:].*")
        || name.endsWith(".docker.io")) {
      return new Violation(
          "'" + name + "' does not begin the name of an image",
          "expected, for example, docker.io or harbor.example.com:8443");
    }
    if (entry.mirror() != null && !entry.mirror().matches("https?://" + SERVER + "(/[\\w./-]*)?")) {
      return new Violation(
          "mirror is not http[s]://HOST[:PORT][/PATH]", "a mirror's login needs its own entry");
    }
    String image = entry.testImage();
    if (image != null && (!image.matches("\\w[\\w./:@-]*") || image.startsWith(name + "/"))) {
      return new Violation("test_image is not valid", "expected NAME:TAG, without the registry");
    }
    if (image != null && node.cluster() == null) {
      return new Violation("test_image needs a cluster", "remove it, or set kubeadm.cluster");
    }
    if ((entry.user() == null) != (entry.password() == null)) {
      return new Violation("only one of user and password is set", "set both");
    }
    Check waiver = KubeadmChecklist.PLAIN_LOGIN.about(name);
    if (entry.user() != null && all.isPlain(name) && !waiver.isAcceptedBy(all.host())) {
      return new Violation(
          "the login for " + name + " would travel without TLS",
          "use https, or give each node accept: [\"" + waiver + "\"]");
    }
    return entry.authority() == null ? null : authority(entry);
  }

  private @Nullable Violation authority(RegistrySettings entry) {
    String hint = "expected a PEM file on this machine with certificates, and no key";
    try {
      String text = all.authority(entry);
      boolean isValid = !SystemAuthorities.parse(text).isEmpty() && !text.contains("PRIVATE KEY");
      return isValid ? null : new Violation(entry.authority() + " is no CA's certificate", hint);
    } catch (UncheckedIOException | CertificateException e) {
      return new Violation("authority: " + e.getMessage(), hint);
    }
  }
}
