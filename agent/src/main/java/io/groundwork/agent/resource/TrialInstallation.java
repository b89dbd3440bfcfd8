package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.ConfigurationLine;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PackageState;
import io.groundwork.agent.node.RpmHolds;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.PackageOffer;
import io.groundwork.agent.query.SourceQuery.PackageTrial;
import io.groundwork.agent.query.SourceQuery.PlannedRepository;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.files.ResourceErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets the package manager work out an installation, with the repositories that the node will have.
 * Their files, the metadata and the logs are in a temporary directory, so the node does not change.
 */
public final class TrialInstallation {
  private static final String APT_CONF =
      """
      Dir::Etc::SourceParts "%1$s/sources";
      Dir::State::Lists "%1$s/lists";
      Dir::Cache "%1$s/cache";
      Dir::Log "%1$s/log";
      #clear APT::Update::Pre-Invoke;
      #clear APT::Update::Post-Invoke;
      #clear APT::Update::Post-Invoke-Success;
      """;

  private final Path root;
  private final CommandRunner commands;
  private final NodeView view;

  /**
   * @param root the paths of all files are below it
   */
  public TrialInstallation(Path root, CommandRunner commands) {
    this.root = root;
    this.commands = commands;
    this.view = new LiveView(root, commands);
  }

  public Answer answer(PackageTrial query) {
    try {
      PackageState state = view.packages(query.versions().keySet());
      List<Wanted> missing =
          new TreeMap<>(query.versions())
              .entrySet().stream()
                  .map(each ->
                      new Wanted(each.getKey(), each.getValue(), !each.getValue().isEmpty()))
                  .filter(wanted -> state.installed().stream().noneMatch(wanted::isMetBy))
                  .toList();
      Map<String, String> versions = new TreeMap<>();
      state.installed().forEach(each -> versions.put(each.name(), each.version()));
      if (missing.isEmpty()) {
        return PackageOffer.of(versions);
      }
      if (state.manager().isEmpty()) {
        return PackageOffer.refused("this system has neither apt, dnf nor yum");
      }
      List<Wanted> held = Packages.heldInAnother(state, missing);
      // Only the upgrade of a node lifts holds.
      if (!held.isEmpty() && !view.isFile(KubernetesMember.KUBELET)) {
        return PackageOffer.refused(Packages.refusal(state, held));
      }
      Path work = Files.createTempDirectory(root.resolve("var/tmp"), "groundwork-packages");
      try {
        copySettings(state.manager(), work);
        PackageOffer offer = simulate(state.manager(), work, query.repositories(), missing);
        versions.putAll(offer.versions());
        return offer.obstacle() == null ? PackageOffer.replacing(versions, offer.removed()) : offer;
      } finally {
        delete(work);
      }
    } catch (IOException e) {
      return new Answer.Failure(ResourceErrors.describe(e), false);
    }
  }

  private void copySettings(String manager, Path work) throws IOException {
    // apt downloads as another user.
    Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwxr-xr-x"));
    for (String name : List.of("sources", "lists/partial", "cache/archives/partial", "log")) {
      Files.createDirectories(work.resolve(name));
    }
    if (manager.equals("apt")) {
      copyFiles(root.resolve("etc/apt/sources.list.d"), work.resolve("sources"));
      copyFiles(root.resolve("var/lib/apt/lists"), work.resolve("lists"));
      Files.writeString(work.resolve("apt.conf"), APT_CONF.formatted(work));
    } else {
      String directories = "/etc/yum.repos.d /etc/yum/repos.d /etc/distro.repos.d";
      for (ConfigurationLine line :
          ConfigurationLine.read(view, RpmHolds.configurationFile(manager))) {
        if (line.text().matches("reposdir\\s*=\\s*/.*")) {
          directories = line.text().split("=", 2)[1].strip();
        }
      }
      for (String directory : directories.split("[\\s,]+", -1)) {
        copyFiles(root.resolve("./" + directory), work.resolve("sources"));
      }
    }
  }

  private PackageOffer simulate(
      String manager, Path work, List<PlannedRepository> repositories, List<Wanted> missing) {
    CommandRunner isolated = (limit, argv) -> commands.run(limit, withDirectory(argv, work));
    PackageTool tool = PackageTool.of(manager);
    try {
      for (PlannedRepository each : repositories) {
        Repository repository =
            new Repository(each.name(), each.url(), each.key(), each.suites(), each.components());
        if (!AptSources.have(view, repository)) {
          repository.writeCopy(manager, work.resolve("sources"), work, commands);
        }
        tool.requireKey(isolated, repository);
      }
      return tool.simulate(view, isolated, missing);
    } catch (IOException e) {
      return PackageOffer.refused(ResourceErrors.describe(e));
    }
  }

  /** Adds the options with which a package manager uses the temporary directory. */
  private static List<String> withDirectory(List<String> argv, Path work) {
    int program = (int) argv.stream().takeWhile(word -> word.matches("env|\\w+=.*")).count();
    List<String> all = new ArrayList<>(argv);
    all.addAll(
        program + 1,
        argv.get(program).startsWith("apt-")
            ? List.of("-c", work.resolve("apt.conf").toString())
            : List.of(
                "--setopt=reposdir=" + work.resolve("sources"),
                "--setopt=cachedir=" + work.resolve("cache"),
                "--setopt=persistdir=" + work.resolve("lists"),
                "--setopt=logdir=" + work.resolve("log")));
    if (argv.get(program).equals("yum")) {
      // It saves a declined transaction there.
      all.addAll(0, List.of("env", "TMPDIR=" + work.resolve("log")));
    }
    return all;
  }

  private static void copyFiles(Path from, Path to) throws IOException {
    if (!Files.isDirectory(from)) {
      return;
    }
    try (Stream<Path> files = Files.list(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(
            file,
            to.resolve(file.getFileName()),
            StandardCopyOption.COPY_ATTRIBUTES,
            StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
