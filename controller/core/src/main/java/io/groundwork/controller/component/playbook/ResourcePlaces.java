package io.groundwork.controller.component.playbook;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.FileBackup;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Sysctl;
import java.util.List;

/** Names what a resource changes on a node, to find two that change the same. */
final class ResourcePlaces {
  private ResourcePlaces() {}

  /** Returns the places of these resources. Several resources may need the same packages. */
  static List<String> of(List<Resource> resources) {
    return resources.stream()
        .filter(r -> !(r instanceof Packages || r instanceof FileBackup))
        .map(ResourcePlaces::of)
        .toList();
  }

  /** Returns the path that the resource writes, or its type and name. */
  static String of(Resource resource) {
    if (resource instanceof Directory directory) {
      return directory.path();
    }
    if (resource instanceof Link link) {
      return link.path();
    }
    if (resource instanceof Sysctl sysctl) {
      return sysctl.file();
    }
    String tree = tree(resource);
    if (!tree.isEmpty()) {
      return tree;
    }
    return resource.startupFile().isEmpty() ? resource.id() : resource.startupFile();
  }

  /** Returns the directory whose whole content belongs to the resource, or "". */
  static String tree(Resource resource) {
    if (resource instanceof Archive archive) {
      return archive.path();
    }
    return resource instanceof ProgramFile program ? program.path() : "";
  }
}
