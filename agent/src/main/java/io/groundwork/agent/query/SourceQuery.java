package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;

/** Asks whether a node can get something from outside, without getting it. */
public sealed interface SourceQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.ReadOnly<A> {

  /**
   * Tries the installation of the packages that the node does not have yet.
   *
   * @param versions by the name of the package; empty for any version
   * @param repositories those that the node will have in addition to its own
   */
  record PackageTrial(
      Map<String, String> versions, List<PlannedRepository> repositories, int timeoutMillis)
      implements SourceQuery<HostAnswer.PackageOffer> {
    public PackageTrial {
      repositories = List.copyOf(repositories);
    }
  }

  /** The fields of a repository's resource. */
  record PlannedRepository(
      String name, String url, String key, List<String> suites, List<String> components) {}

  /**
   * Looks for images in containerd, and then in their registries. Fails permanently if one is
   * missing; another failure means that this is unknown.
   *
   * @param images complete names, with a registry, and with a tag or a digest
   */
  record ImageSearch(List<String> images, int timeoutMillis) implements SourceQuery<Answer.Text> {
    public ImageSearch {
      images = List.copyOf(images);
    }
  }
}
