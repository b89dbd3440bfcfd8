package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RuntimeChange;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.machine.RuntimeEntry.OfArchive;
import io.groundwork.controller.component.kubeadm.machine.RuntimeEntry.OfPackage;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings;
import io.groundwork.controller.component.kubeadm.node.KubeadmSettings.ProgramArchive.Name;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what must change of a member's container runtime.
 *
 * <p>Up to version 1.5.0, an edit of these archives did not reach members. Such a difference is
 * left alone until it is edited again, so each node has a record of those that were there first.
 */
public record NodeRuntime(PlanContext planContext, KubeNode node) {
  public static final FileLines RECORD = FileLines.all(RecordKind.RUNTIME_DIFFERENCES.path());

  public static List<FactRequest<?>> requests(KubeadmSettings settings) {
    List<FactRequest<?>> requests =
        PathState.of(List.of(RuntimeChange.STATE, ContainerRuntimePlan.OWN_UNIT));
    requests.add(RECORD);
    if (!settings.runtimePackages().isEmpty()) {
      requests.add(RuntimeEntry.PACKAGES);
    }
    for (Name name : Name.values()) {
      if (name.ofRuntime()) {
        requests.addAll(PathState.of(List.of(name.mainProgram(), "/opt/" + name.text())));
        requests.add(new PathState("/usr/local/sbin/" + name.text()));
        settings.archive(name).ifPresent(each -> requests.add(ProgramInstall.RECORDS));
      }
    }
    return requests;
  }

  /** Returns the entries that install looks after; none before the node has joined. */
  private List<RuntimeEntry> entries() {
    boolean isManaged = node.isMember() && node.settings().cluster() != null && !node.usesDocker();
    return isManaged ? RuntimeEntry.of(planContext, node) : List.of();
  }

  public boolean isUnfinished() {
    return node.isMember() && node.has(RuntimeChange.STATE);
  }

  /** Returns the entries to apply. An unfinished change begins again from the former programs. */
  public List<RuntimeEntry> due() {
    List<OfArchive> left = left();
    return entries().stream()
        .filter(each -> (isUnfinished() || each.differs()) && !left.contains(each))
        .toList();
  }

  /** Earlier versions had archives of the runtime only together with those of Kubernetes. */
  private List<OfArchive> left() {
    List<OfArchive> differing = only(OfArchive.class, entries().stream().filter(e -> e.differs()));
    if (differing.isEmpty()
        || node.accepts(KubeadmChecklist.RUNTIME_CHANGE)
        || new NodeVersion(node).needsUpgrade()) {
      return List.of();
    }
    try {
      Optional<List<String>> lines = recorded();
      return differing.stream()
          .filter(each -> lines.map(all -> all.contains(line(each))).orElse(node.fromArchives()))
          .toList();
    } catch (IOException e) {
      return differing; // The check reports it.
    }
  }

  private Optional<List<String>> recorded() throws IOException {
    String text = node.facts().text(RECORD).orElse(null);
    return text == null
        ? Optional.empty()
        : Optional.of(RecordKind.RUNTIME_DIFFERENCES.lines(text));
  }

  private static String line(OfArchive entry) {
    return entry.name().text() + "=" + entry.program().file().digest();
  }

  /** Returns the record, if the node has another. */
  public Optional<File> record() {
    List<String> lines = left().stream().map(NodeRuntime::line).sorted().toList();
    String text = RecordKind.RUNTIME_DIFFERENCES.text("archives that the node lacks.", lines);
    return Optional.of(File.ofRecord(RECORD.path(), text))
        .filter(file -> !text.strip().equals(node.facts().text(RECORD).orElse("")));
  }

  public void check(Findings findings) {
    HostCheck check = new HostCheck(findings, node.name(), KubeadmChecklist.RUNTIME_CHANGE);
    try {
      var _ = recorded();
    } catch (IOException e) {
      check.error(
          RECORD.path() + " cannot be read: " + e.getMessage(),
          "it says which differences of the container runtime are old ones",
          "Use the version of Groundwork that wrote it, or delete the file.");
    }
    List<String> names = left().stream().map(each -> each.name().text()).toList();
    if (!names.isEmpty()) {
      check.warning(
          "the node has another " + String.join(" and ", names) + " than kubeadm.archives",
          "install leaves that, because the edit may be one that an earlier Groundwork ignored",
          "To apply it now, with a drain, add %s to hosts.%s.accept. The next edit of the entry, or of kubeadm.version, applies it, too."
              .formatted(KubeadmChecklist.RUNTIME_CHANGE.id(), node.name()));
    }
    due().stream().filter(OfArchive.class::isInstance).forEach(each -> checkHidden(each, check));
    for (OfPackage each : RuntimeEntry.packages(node)) {
      if (each.name() == Name.RUNC && each.hasDockersContainerd()) {
        check.error(
            "runtime_packages names runc, which is part of containerd.io on this node",
            "the package of runc would replace containerd.io",
            "Remove runc from runtime_packages.");
      }
      checkHidden(each, check);
    }
  }

  /** systemd and containerd look for programs in these directories first. */
  private void checkHidden(RuntimeEntry entry, HostCheck check) {
    String first = "/usr/local/sbin/" + entry.name().text();
    String second = entry.name().mainProgram();
    String why = "it would run instead of the new one";
    if (node.has(first)) {
      check.error(first + " exists", why, "Move it to " + second + ", and name an archive.");
    } else if (entry instanceof OfPackage && entry.name() != Name.CNI_PLUGINS && node.has(second)) {
      check.error(
          second + " is from no package",
          why,
          "Name an archive instead of runtime_packages, or rebuild the node on a new system.");
    }
  }

  /** Returns the archives among the entries that are due. */
  public List<ProgramInstall> archives() {
    return only(OfArchive.class, due().stream()).stream().map(OfArchive::program).toList();
  }

  /** Returns what holds the packages that a member has in the right version already. */
  public List<Resource> holds() {
    List<RuntimeEntry> due = due();
    List<Wanted> present =
        only(OfPackage.class, entries().stream().filter(each -> !due.contains(each))).stream()
            .map(OfPackage::wanted)
            .toList();
    return present.isEmpty() ? List.of() : List.of(new Packages(KubeNode.NAME, present));
  }

  List<Wanted> packages() {
    return only(OfPackage.class, due().stream()).stream().map(OfPackage::wanted).toList();
  }

  public RuntimeChange change() {
    List<ProgramLinks> links = archives().stream().map(ProgramInstall::links).toList();
    List<Name> names = archives().stream().map(each -> each.given().name()).toList();
    List<String> images = new ArrayList<>();
    node.settings().registries().entrySet().stream()
        .filter(
            each -> each.getValue().testImage() != null && planContext.inventory().bundle() == null)
        .forEach(each -> images.add(each.getKey() + "/" + each.getValue().testImage()));
    return new RuntimeChange(
        KubeNode.nodeName(node.host()),
        links,
        new ContainerRuntimePlan(planContext, node).filesOf(names),
        packages(),
        images);
  }

  private static <T> List<T> only(Class<T> type, Stream<RuntimeEntry> entries) {
    return entries.filter(type::isInstance).map(type::cast).toList();
  }
}
