package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.HostAnswer.PackageOffer;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.packages.PackageRecord;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Changes packages. Implemented for apt, and for dnf and yum. */
interface PackageTool {
  /**
   * Files that help to explain failures of package managers. A host has the logs of one
   * distribution family only.
   */
  List<String> LOGS =
      List.of(
          "/var/log/apt/term.log",
          "/var/log/dpkg.log",
          "/var/log/dnf.log",
          "/var/log/yum.log",
          "/etc/resolv.conf");

  /** Returns what to look at when packages or repositories could not be changed. */
  static DiagnosisRequest diagnosisOfFailure() {
    return DiagnosisRequest.ofPaths(List.of("/var/cache", "/usr"), LOGS);
  }

  /** Returns the implementation for apt, dnf or yum. */
  static PackageTool of(String manager) {
    return manager.equals("apt") ? new Apt() : new Rpm(manager);
  }

  /**
   * Installs the packages in one transaction, each in its version. Repository metadata is updated
   * only if a package or its version is unknown.
   *
   * @param record updated before and after each transaction
   * @throws IOException with the names of repositories that did not answer, if that is the cause
   */
  void install(Node node, List<Wanted> packages, PackageRecord record) throws IOException;

  /** Downloads packages, with what they need, into a new directory. They may be held. */
  void download(Node node, List<Wanted> packages, String directory) throws IOException;

  /**
   * Works out an installation without carrying it out. It may update the repositories' metadata.
   *
   * @throws IOException if the repositories have the packages, but they could not be installed
   */
  PackageOffer simulate(NodeView node, CommandRunner commands, List<Wanted> packages)
      throws IOException;

  /**
   * Fails if a repository's metadata is signed with another key than its own. Only a package
   * manager whose {@link #simulate} verifies no signature needs this.
   */
  default void requireKey(CommandRunner commands, Repository repository) throws IOException {}

  /**
   * Returns the answer for packages that no repository has.
   *
   * @param versions that the repositories have instead, by the name of the package
   * @param failures the clause about repositories that cannot be read; empty if there are none
   */
  static PackageOffer unknown(
      List<Wanted> packages, Map<String, List<String>> versions, String failures) {
    StringBuilder text =
        new StringBuilder("no repository of this node has ").append(Wanted.describe(packages));
    versions.forEach((name, all) ->
        text.append("; available versions of ")
            .append(name)
            .append(": ")
            .append(String.join(", ", new TreeSet<>(all))));
    return new PackageOffer(
        Map.of(),
        packages.stream().map(Wanted::name).toList(),
        !failures.isEmpty(),
        text + failures,
        List.of());
  }

  /**
   * Returns the answer for a name that only other packages provide. It never counts as installed.
   */
  static PackageOffer virtual(String name, List<String> providers) {
    String text =
        name
            + " is a virtual package; name one that provides it: "
            + String.join(", ", new TreeSet<>(providers));
    return new PackageOffer(Map.of(), List.of(), false, text, List.of());
  }

  /** Removes the packages in one transaction. Configuration and data are kept. */
  void remove(Node node, Collection<String> names) throws IOException;

  /** Excludes the packages from upgrades. */
  void hold(Node node, List<String> names) throws IOException;

  /** Releases packages that Groundwork holds. */
  void release(Node node, List<String> names) throws IOException;

  /** Returns how to release a hold manually. */
  String manualReleaseHint(String name);

  /** Fetches the metadata of one repository, so that a wrong URL or key is detected immediately. */
  void refresh(Node node, Repository repository) throws IOException;
}
