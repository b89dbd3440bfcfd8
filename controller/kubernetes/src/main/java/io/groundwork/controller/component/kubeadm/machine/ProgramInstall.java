package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive;

/**
 * Installs a program from an archive, in a directory named after its version, with links in the
 * directory where it is expected.
 */
public record ProgramInstall(KubeNode kubeNode, ProgramArchive given, ArchiveFile file) {
  private static final int SHORT = 12;

  /**
   * Returns the directory, named after the version, or after the start of the digest if the version
   * is unknown.
   */
  public String home() {
    String said =
        given.name().ofKubernetes()
            ? kubeNode.settings().version().text()
            : given.effectiveVersion();
    return home(said.isEmpty() ? file.digest().substring(0, SHORT) : said);
  }

  /** Returns the directory of another version. */
  public String home(String version) {
    return "/opt/" + given.name().text() + "/" + version;
  }

  public Resource unpacked() {
    return file.isProgram()
        ? new ProgramFile(
            home(),
            given.name().text(),
            true,
            file.name(),
            file.algorithm(),
            file.digest(),
            file.size())
        : new Archive(home(), file.name(), file.algorithm(), file.digest(), file.size(), 0);
  }

  public Resource links() {
    return new ProgramLinks(home(), given.name().directory(), given.name().programs());
  }
}
