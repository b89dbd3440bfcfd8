package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.node.RpmHolds;
import io.groundwork.agent.node.TransactionTable;
import io.groundwork.agent.query.HostAnswer.PackageOffer;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.packages.ExcludeOption;
import io.groundwork.agent.resource.packages.PackageRecord;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Changes packages with dnf, or with yum on CentOS 7. Packages are held with the {@code exclude}
 * option in the main section, which needs no plugin. Repositories that do not answer are skipped,
 * and reported if a package is missing.
 */
final class Rpm implements PackageTool {
  private static final Duration REFRESH = Duration.ofMinutes(10);

  /** Longer than any installation takes, since killing rpm can leave packages half-installed. */
  private static final Duration CHANGE = Duration.ofMinutes(45);

  private static final int MOST = 1 << 20;

  /** With -y, dnf imports keys without asking. rpm stores a key under its short id. */
  private static final Pattern IMPORTED =
      Pattern.compile("(?m)^\\s*Importing (?:GPG|OpenPGP|PGP) key 0x[0-9A-F]*?([0-9A-F]{8}):");

  private static final Pattern PROVIDER = Pattern.compile("(?m)^provider (\\S+)");

  private final String tool;

  Rpm(String tool) {
    this.tool = tool;
  }

  @Override
  public void install(Node node, List<Wanted> packages, PackageRecord record) throws IOException {
    List<String> install = arguments(node, "install", packages);
    List<String> names = packages.stream().map(Wanted::name).toList();
    CommandResult commandResult = runTransaction(node, install, names, record);
    if (RpmOutput.isUnknown(commandResult)) {
      check(run(node, REFRESH, List.of("clean", "expire-cache")), tool + " clean expire-cache");
      commandResult = runTransaction(node, install, names, record);
    }
    if (!commandResult.ok() && removeExpiredKey(node, commandResult.output(), record)) {
      commandResult = runTransaction(node, install, names, record);
    }
    String words = Wanted.describe(packages);
    if (RpmOutput.isUnknown(commandResult)) {
      throw new IOException(
          "the repositories of this node do not have all of these packages: "
              + words
              + ": "
              + RpmOutput.brief(commandResult.output()));
    }
    check(commandResult, tool + " install " + words);
    downgrade(node, packages, commandResult.output(), record);
  }

  /**
   * Removes an expired key that Groundwork has imported, so that dnf gets it again. rpm never
   * replaces a key whose life was extended.
   *
   * @return whether the transaction has failed for such a key
   */
  private static boolean removeExpiredKey(Node node, String output, PackageRecord record)
      throws IOException {
    Optional<String> key = RpmOutput.expiredKey(output);
    if (key.isEmpty()) {
      return false;
    }
    List<String> remove = List.of("rpm", "-e", "--allmatches", "gpg-pubkey-" + key.get());
    if (!record.keys().contains(key.get())) {
      throw new IOException(
          "a signing key that Groundwork has not imported has expired; run '"
              + String.join(" ", remove)
              + "', so that the next run gets the repository's present key");
    }
    CheckedCommand.run(node, remove);
    return true;
  }

  /** Ignores the excludes that hold packages, since the version is given instead. */
  private List<String> arguments(NodeView node, String command, List<Wanted> packages)
      throws IOException {
    List<String> argv = new ArrayList<>();
    List<String> held = packages.stream().filter(Wanted::held).map(Wanted::name).toList();
    if (!held.isEmpty() || command.equals("downgrade")) {
      List<String> places = new ArrayList<>(List.of("main"));
      places.addAll(RpmHolds.excludingRepositories(node, held));
      argv.addAll(RpmHolds.ignoring(tool, places));
    }
    argv.add(command);
    for (Wanted one : packages) {
      argv.add(one.version().isEmpty() ? one.name() : one.name() + "-" + one.version());
    }
    return argv;
  }

  @Override
  public void download(Node node, List<Wanted> packages, String directory) throws IOException {
    check(run(node, REFRESH, List.of("clean", "expire-cache")), tool + " clean expire-cache");
    List<String> argv = arguments(node, "install", packages);
    // The install of dnf5 has no flag for the directory, and yum has no setting.
    argv.addAll(
        List.of(
            "--downloadonly",
            (tool.equals("dnf") ? "--setopt=destdir=" : "--downloaddir=") + directory));
    check(run(node, CHANGE, argv), "the download of the packages");
  }

  /** Fetches the metadata first, because --assumeno would also decline the repositories' keys. */
  @Override
  public PackageOffer simulate(NodeView node, CommandRunner commands, List<Wanted> packages)
      throws IOException {
    String fetched = run(commands, REFRESH, List.of("makecache")).output();
    String failures =
        RpmOutput.hasFailedRepository(fetched)
            ? "; these repositories failed: " + RpmOutput.brief(fetched)
            : "";
    List<String> argv = arguments(node, "install", packages);
    argv.add(0, "--assumeno");
    CommandResult result = run(commands, REFRESH, argv);
    if (RpmOutput.isUnknown(result)) {
      List<Wanted> unknown = RpmOutput.unknown(result.output(), packages);
      List<String> list = new ArrayList<>(RpmHolds.ignoring(tool, List.of("all")));
      list.addAll(List.of("list", "--showduplicates"));
      unknown.forEach(one -> list.add(one.name()));
      String versions = run(commands, REFRESH, list).output();
      return PackageTool.unknown(unknown, RpmOutput.versions(versions), failures);
    }
    if (!result.ok() && !result.output().contains("Transaction Summary")) {
      String obstacle = tool + " install " + Wanted.describe(packages) + " failed: ";
      return new PackageOffer(
          Map.of(),
          List.of(),
          !failures.isEmpty(),
          obstacle
              + RpmOutput.problem(result.output()).orElse(RpmOutput.brief(result.output()))
              + failures,
          List.of());
    }
    Map<String, String> planned = RpmOutput.plannedVersions(result.output());
    for (Wanted one : packages) {
      List<String> providers =
          planned.containsKey(one.name()) ? List.of() : providers(commands, one);
      if (!providers.isEmpty() && !providers.contains(one.name())) {
        return PackageTool.virtual(one.name(), providers);
      }
    }
    return PackageOffer.of(planned);
  }

  /** yum has no such query. */
  private List<String> providers(CommandRunner commands, Wanted one) throws IOException {
    if (!tool.equals("dnf")) {
      return List.of();
    }
    List<String> query =
        List.of("-q", "repoquery", "--qf=provider %{name}\\n", "--whatprovides", one.name());
    return PROVIDER
        .matcher(run(commands, REFRESH, query).output())
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  /** Installs the versions that yum, unlike dnf, has passed over because newer ones are there. */
  private void downgrade(Node node, List<Wanted> packages, String output, PackageRecord record)
      throws IOException {
    List<Wanted> older =
        packages.stream()
            .filter(one -> !one.version().isEmpty() && isPassedOver(one, output))
            .toList();
    if (older.isEmpty()) {
      return;
    }
    List<String> downgrade = arguments(node, "downgrade", older);
    List<String> names = older.stream().map(Wanted::name).toList();
    check(
        runTransaction(node, downgrade, names, record),
        tool + " downgrade " + String.join(", ", names));
  }

  private static boolean isPassedOver(Wanted one, String output) {
    String name = "Package matching (\\d+:)?" + Pattern.quote(one.name()) + "-\\d\\S*";
    return Pattern.compile(name + " already installed").matcher(output).find();
  }

  private CommandResult runTransaction(
      Node node, List<String> install, List<String> names, PackageRecord record)
      throws IOException {
    record.beginTransaction(node, names);
    CommandResult commandResult = run(node, CHANGE, install);
    record.endTransaction(
        node,
        TransactionTable.installedPackages(commandResult.output()),
        TransactionTable.removedPackages(commandResult.output()));
    Set<String> keys = new LinkedHashSet<>();
    IMPORTED
        .matcher(commandResult.output())
        .results()
        .forEach(key -> keys.add(key.group(1).toLowerCase(Locale.ROOT)));
    record.trust(node, keys);
    return commandResult;
  }

  @Override
  public void remove(Node node, Collection<String> names) throws IOException {
    List<String> argv =
        new ArrayList<>(
            List.of(
                tool,
                "-C",
                "-y",
                RpmHolds.ignoring(tool, List.of("main")).get(0),
                "--setopt=clean_requirements_on_remove=False",
                "remove"));
    argv.addAll(names);
    check(node.run(CHANGE, argv), tool + " remove " + String.join(" ", names));
  }

  private CommandResult run(CommandRunner node, Duration limit, List<String> arguments)
      throws IOException {
    List<String> argv =
        new ArrayList<>(
            List.of(
                tool,
                "-y",
                "--setopt=timeout=15",
                "--setopt=retries=2",
                "--setopt=*.skip_if_unavailable=1"));
    if (tool.equals("dnf")) {
      argv.add("--setopt=install_weak_deps=False");
    }
    argv.addAll(arguments);
    return node.run(limit, argv);
  }

  private static void check(CommandResult commandResult, String what) throws IOException {
    if (!commandResult.ok()) {
      String output = commandResult.output();
      throw new IOException(what + " failed: " + RpmOutput.brief(output) + AptKeys.advice(output));
    }
  }

  @Override
  public void hold(Node node, List<String> names) throws IOException {
    rewrite(node, before -> ExcludeOption.with(before, names));
  }

  @Override
  public void release(Node node, List<String> names) throws IOException {
    rewrite(node, before -> ExcludeOption.without(before, names));
  }

  private void rewrite(Node node, UnaryOperator<String> change) throws IOException {
    String path = RpmHolds.configurationFile(tool);
    PathStatus seen = node.stat(path);
    if (seen != null && !seen.isFile()) {
      throw new IOException(ResourceErrors.describeConflict(node, path, seen, "a file"));
    }
    String before = seen == null ? "" : node.text(path, MOST);
    node.write(
        path,
        change.apply(before).getBytes(StandardCharsets.UTF_8),
        seen == null ? 0 : seen.uid(),
        seen == null ? 0 : seen.gid(),
        seen == null ? 0644 : seen.mode());
  }

  @Override
  public String manualReleaseHint(String name) {
    return "remove " + name + " from exclude= in " + RpmHolds.configurationFile(tool);
  }

  /**
   * Requires signed metadata if the repository has a key, so that a wrong key is detected here and
   * not by the first package. Repositories that sign only their packages are accepted.
   */
  @Override
  public void refresh(Node node, Repository repository) throws IOException {
    CommandResult commandResult = makeCache(node, repository, !repository.key().isEmpty());
    if (!commandResult.ok() && RpmOutput.lacksSignature(commandResult.output())) {
      commandResult = makeCache(node, repository, false);
    }
    if (!commandResult.ok()) {
      throw new IOException(repository.troubled("; " + RpmOutput.brief(commandResult.output())));
    }
  }

  @Override
  public void requireKey(CommandRunner commands, Repository repository) throws IOException {
    if (!repository.key().isEmpty()) {
      CommandResult result = makeCache(commands, repository, true);
      if (!result.ok() && RpmOutput.hasBadSignature(result.output())) {
        throw new IOException(repository.troubled("; " + RpmOutput.brief(result.output())));
      }
    }
  }

  private CommandResult makeCache(CommandRunner node, Repository repository, boolean verifies)
      throws IOException {
    List<String> argv =
        new ArrayList<>(List.of(tool, "-y", "--setopt=timeout=15", "--setopt=retries=2"));
    if (verifies) {
      argv.add("--setopt=" + repository.label() + ".repo_gpgcheck=1");
    }
    // Do not skip this repository if it does not answer, since its availability is what is checked.
    argv.addAll(List.of("--disablerepo=*", "--enablerepo=" + repository.label(), "makecache"));
    return node.run(REFRESH, argv);
  }
}
