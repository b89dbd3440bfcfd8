package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.InstalledPackage;
import io.groundwork.agent.node.NodeView.PackageState;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.packages.PackageRecord;
import io.groundwork.agent.resource.packages.PackageVersion;
import io.groundwork.agent.resource.packages.RemovablePackages;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Packages of the distribution. Missing ones are installed in one transaction. A package that is
 * held in another version is an error, since there may be a reason for the hold.
 *
 * <p>The installed packages are recorded, so that they can be removed later.
 *
 * @param owner the component that needs the packages
 * @param wanted the packages, without duplicates
 */
public record Packages(String owner, List<Wanted> wanted) implements Resource {

  /**
   * A package that the node should have.
   *
   * @param name the name in the package manager of the node
   * @param version an upstream version (1.29.6) or a complete one (1.29.6-1.1); empty for any
   * @param held whether to exclude it from upgrades. If false, existing holds are kept.
   */
  public record Wanted(String name, String version, boolean held) {

    /** Returns a package in any version, without a hold. */
    public static Wanted any(String name) {
      return new Wanted(name, "", false);
    }

    /** Returns packages with their versions, for messages. */
    static String describe(List<Wanted> packages) {
      return String.join(", ", packages.stream().map(Wanted::toString).toList());
    }

    boolean isMetBy(InstalledPackage installed) {
      return installed.name().equals(name) && PackageVersion.matches(installed.version(), version);
    }

    @Override
    public String toString() {
      return version.isEmpty() ? name : name + " " + version;
    }
  }

  public Packages {
    wanted = List.copyOf(wanted);
  }

  @Override
  public String id() {
    return wanted.isEmpty() ? "packages of " + owner : "packages " + String.join(", ", names());
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(owner, context.keptPackages(), context.otherPackageOwners(owner)));
  }

  @Override
  public String records() {
    return RevertContext.BEFORE;
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return PackageTool.diagnosisOfFailure();
  }

  private List<String> names() {
    return wanted.stream().map(Wanted::name).toList();
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    PackageState state = state(node);
    List<Wanted> blocked = heldInAnother(state, wanted);
    if (!blocked.isEmpty()) {
      throw new IOException(refusal(state, blocked));
    }
    Drift.Collector drift = new Drift.Collector();
    for (Wanted one : wanted) {
      String seen = seen(state, one);
      boolean right = isInstalled(state, one);
      boolean held = state.held().contains(one.name());
      if (!right || (one.held() && !held)) {
        drift.compare(
            "package " + one.name(),
            seen + (held && !seen.isEmpty() ? ", held" : ""),
            (one.version().isEmpty() ? seen.isEmpty() ? "installed" : seen : one.version())
                + (one.held() ? ", held" : ""));
      }
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    PackageState state = state(node);
    PackageTool tool = PackageTool.of(state.manager());
    PackageRecord record = PackageRecord.of(node, owner);
    List<Wanted> missing = wanted.stream().filter(w -> !isInstalled(state, w)).toList();
    if (!missing.isEmpty()) {
      tool.install(node, missing, record);
    }
    List<String> loose = new ArrayList<>();
    for (Wanted one : wanted) {
      if (one.held() && !state.held().contains(one.name())) {
        loose.add(one.name());
      }
    }
    if (!loose.isEmpty()) {
      record.hold(node, loose);
      tool.hold(node, loose);
    }
  }

  private PackageState state(NodeView node) throws IOException {
    PackageState state = node.packages(names());
    if (state.manager().isEmpty() && !wanted.isEmpty()) {
      throw new IOException(
          "this system has neither apt, dnf nor yum; install "
              + Wanted.describe(wanted)
              + " manually");
    }
    return state;
  }

  private static boolean isInstalled(PackageState state, Wanted wanted) {
    return state.installed().stream().anyMatch(wanted::isMetBy);
  }

  private static String seen(PackageState state, Wanted wanted) {
    List<String> versions =
        state.installed().stream()
            .filter(i -> i.name().equals(wanted.name()))
            .map(InstalledPackage::version)
            .toList();
    return String.join(" and ", versions);
  }

  static List<Wanted> heldInAnother(PackageState state, List<Wanted> wanted) {
    return wanted.stream()
        .filter(one -> state.held().contains(one.name()))
        .filter(one -> !isInstalled(state, one) && !seen(state, one).isEmpty())
        .toList();
  }

  static String refusal(PackageState state, List<Wanted> held) {
    Wanted first = held.get(0);
    String names = String.join(" ", held.stream().map(Wanted::name).toList());
    String hint = PackageTool.of(state.manager()).manualReleaseHint(names);
    return "package %s is held at version %s, but version %s is required; Groundwork never overrides a hold: %s, or set the installed version in the inventory"
        .formatted(first.name(), seen(state, first), first.version(), hint);
  }

  /**
   * Removes the packages that were installed for a component, and releases the holds of Groundwork.
   * Packages that were there before, and those that other software needs now, are kept. Packages
   * are removed, not purged: files in /etc and /var remain as the package manager leaves them.
   *
   * @param owner the component
   * @param keep packages that other components on the host still need
   * @param others components whose packages are removed in the same run
   */
  public record Reverted(String owner, List<String> keep, List<String> others) implements Resource {

    /** The package name under which rpm stores keys. The version begins with the short key id. */
    private static final String KEYRING = "gpg-pubkey";

    /** Matches the packages that chrony replaces. A reset installs them again. */
    public static final String TIME_SERVICES = "systemd-timesyncd|ntp|ntpsec|openntpd";

    public Reverted {
      keep = List.copyOf(keep);
      others = List.copyOf(others);
    }

    @Override
    public String id() {
      return "no packages of " + owner;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      PackageRecord record = PackageRecord.of(node, owner);
      if (record.isEmpty()) {
        return Drift.NONE;
      }
      RemovablePackages removablePackages = RemovablePackages.of(node, record, keep, List.of());
      Drift.Collector drift = new Drift.Collector();
      for (InstalledPackage one : node.packages(removablePackages.removable()).installed()) {
        drift.compare("package " + one.name(), one.version(), "");
      }
      loose(node, record).forEach(name -> drift.compare("hold of " + name, "held", ""));
      keys(node, record).forEach(key -> drift.compare("key " + key, "trusted", ""));
      returning(record, removablePackages)
          .forEach(name -> drift.compare("package " + name, "", "installed"));
      boolean nothing = drift.drift().isEmpty();
      if (nothing && record.hasOtherEntries(removablePackages.retained().keySet(), keep)) {
        drift.add(Difference.described("record", "the installed packages", ""));
      }
      return drift.drift();
    }

    /** Returns the packages whose hold can be released, since no other component needs it. */
    private List<String> loose(NodeView node, PackageRecord record) throws IOException {
      List<String> ours = new ArrayList<>(record.held());
      ours.removeAll(keep);
      return node.packages(ours).held();
    }

    /** Returns the time services that chrony has replaced, unless it stays. */
    private static List<String> returning(PackageRecord record, RemovablePackages packages) {
      boolean isOwn = record.installedPackages().contains("chrony");
      return isOwn && !packages.retained().containsKey("chrony")
          ? record.lost().stream().filter(name -> name.matches(TIME_SERVICES)).toList()
          : List.of();
    }

    private static List<String> keys(NodeView node, PackageRecord record) throws IOException {
      return record.keys().isEmpty()
          ? List.of()
          : node.packages(List.of(KEYRING)).installed().stream()
              .map(InstalledPackage::version)
              .filter(version -> record.keys().contains(version.replaceFirst("-.*", "")))
              .toList();
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      PackageRecord record = PackageRecord.of(node, owner);
      RemovablePackages removablePackages = RemovablePackages.of(node, record, keep, List.of());
      PackageTool tool = PackageTool.of(node.packages(List.of()).manager());
      List<String> loose = loose(node, record);
      if (!loose.isEmpty()) {
        tool.release(node, loose);
      }
      if (!removablePackages.removable().isEmpty()) {
        tool.remove(node, removablePackages.removable());
      }
      for (String key : keys(node, record)) {
        CheckedCommand.run(node, List.of("rpm", "-e", KEYRING + "-" + key));
      }
      List<String> returning = returning(record, removablePackages);
      try {
        if (!returning.isEmpty()) {
          tool.install(node, returning.stream().map(Wanted::any).toList(), record);
        }
      } catch (IOException e) {
        throw new IOException(
            "%s, which chrony had replaced, cannot be installed again (%s); install it by hand, and run reset again"
                .formatted(String.join(", ", returning), e.getMessage()),
            e);
      } finally {
        // Also after a failure, so that a host without repositories can finish its reset.
        record.retain(node, removablePackages.retained().keySet(), keep);
      }
    }

    @Override
    public List<String> leftovers(NodeView node) throws IOException {
      PackageRecord record = PackageRecord.of(node, owner);
      if (record.isEmpty()) {
        return List.of();
      }
      Set<String> along = new LinkedHashSet<>();
      for (String other : others) {
        along.addAll(PackageRecord.of(node, other).installedPackages());
      }
      List<String> left = new ArrayList<>();
      RemovablePackages packages = RemovablePackages.of(node, record, keep, along);
      packages.retained().forEach((name, why) -> left.add("package " + name + " (" + why + ")"));
      record
          .formerVersions()
          .forEach(w ->
              left.add("package " + w.replace(" ", " (was installed before, in version ") + ")"));
      List<String> back = returning(record, packages);
      for (String name : record.lost().stream().filter(each -> !back.contains(each)).toList()) {
        left.add(
            "package "
                + name
                + " (removed by the package manager because of a conflict; not installed again)");
      }
      return left;
    }
  }
}
