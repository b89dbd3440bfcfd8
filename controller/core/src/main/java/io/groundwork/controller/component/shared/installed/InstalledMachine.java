package io.groundwork.controller.component.shared.installed;

import io.groundwork.agent.data.FormerDirectories;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.resource.KubernetesCertificates;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.UpgradeRecord;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of an {@link InstalledCluster} that one machine shows of itself. A record that cannot be
 * read shows only that something is installed.
 */
public record InstalledMachine(Facts facts) {
  /** Show the unfinished operations of a Kubernetes node. */
  public static final List<FactRequest<?>> KUBERNETES_REQUESTS =
      List.of(
          new PathState(KubernetesMember.STARTED),
          new PathState(KubernetesCertificates.STARTED),
          new PathState(UpgradeRecord.PATH));

  /** Checks whether this system belongs to any cluster, or has kept the data of one. */
  public boolean isInstalled() {
    return facts.text(ClusterRecord.REQUEST).isPresent();
  }

  /** Returns the name of its cluster; empty if it has none, or that is unknown. */
  public Optional<String> cluster() {
    return Optional.ofNullable(ClusterRecord.of(facts)).map(ClusterRecord::name);
  }

  public boolean belongsTo(String cluster) {
    return cluster().equals(Optional.of(cluster));
  }

  /** Returns its own address, ids, ports and directories. It records neither name nor roles. */
  public InstalledHost self() {
    ClusterRecord own = ClusterRecord.of(facts);
    return own == null
        ? InstalledHost.blank("", "")
        : new InstalledHost("", own.address(), List.of(), own.marks());
  }

  /** Checks whether it was reset, and has kept its data. */
  public boolean hasOnlyKeptData() {
    return !self().isBlank()
        && self().marks().keySet().stream().allMatch(key -> key.endsWith(InstalledHost.KEPT));
  }

  /** Returns the name of a member; null if only a release before 1.3.0 has installed it. */
  public @Nullable String installedAs() {
    InstalledHost self = self();
    return Stream.ofNullable(InstalledHosts.of(facts))
        .flatMap(all -> all.hosts().stream())
        .filter(each -> each.address().equals(self.address()) && self.hasAnyOf(each.ids()))
        .map(InstalledHost::name)
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns a member's id from the inventory; without one, the recorded id if the disk that has it
   * cannot be read.
   */
  public @Nullable Integer knownId(@Nullable Integer configured, String component) {
    return configured != null || facts.unreadable().isEmpty() ? configured : self().id(component);
  }

  /** Checks whether a unit of Groundwork has ever started on this system. */
  public boolean hasStarted(String unit) {
    return lastStart(unit).isPresent();
  }

  /**
   * Returns the unit file of a service's last start; empty if no unit of Groundwork has started it.
   * Every host is asked for those of all members, and of its own components.
   */
  public Optional<ServiceStartRecord> lastStart(String unit) {
    return facts
        .answer(ServiceStartRecord.request(unit))
        .optionalText()
        .filter(text -> !text.isEmpty())
        .map(ServiceStartRecord::new);
  }

  /** Returns the version of a product that a unit has last started; null if it is unknown. */
  public @Nullable Version startedVersion(String unit, String product) {
    return lastStart(unit).map(start -> start.version(product)).orElse(null);
  }

  /** Checks whether a service was last started from another version, or from an unknown one. */
  public boolean changesVersion(String unit, String product, Version wanted) {
    return hasStarted(unit) && !wanted.equals(startedVersion(unit, product));
  }

  /** Returns a system property of a unit's last JVM; null if it had none, or never started. */
  public @Nullable String startedProperty(String unit, String name) {
    return lastStart(unit).map(start -> start.property(name)).orElse(null);
  }

  /**
   * Returns the requested lines of the file with which a service was last started. Until a member
   * has been taken over, these are all properties of its former process.
   */
  public StartedProperties startedWith(String unit, String file) {
    FormerMember former = facts.pendingTakeover(unit);
    if (former != null) {
      return new StartedProperties(true, former.propertiesWithWantedData());
    }
    List<String> texts = facts.lines(ServiceStartRecord.copyPath(unit, file));
    Map<String, String> values = new TreeMap<>();
    texts.stream()
        .filter(text -> !text.isEmpty())
        .forEach(text -> values.putAll(StartedProperties.parse(text)));
    return new StartedProperties(!texts.isEmpty(), Collections.unmodifiableMap(values));
  }

  /** Returns a requested file as it was when Groundwork's own unit last started. */
  public Optional<String> startedText(String unit, String file) {
    return facts.answer(ServiceStartRecord.request(unit, file)).optionalText();
  }

  /** Returns requested lines of a file as they were when Groundwork's own unit last started. */
  public Optional<String> startedLines(String unit, FileLines lines) {
    return facts.text(
        new FileLines(ServiceStartRecord.copyPath(unit, lines.path()), lines.beginning()));
  }

  /** Checks whether a unit of Groundwork listens now, whatever the other records say. */
  public boolean serves(String unit) {
    return hasStarted(unit) && facts.isListening(unit);
  }

  /** Returns the data directories that a component last used; none if no file shows them. */
  public List<String> usedDirectories(@Nullable Component component) {
    return component instanceof InstalledValues values
        ? values.installedDirectories(facts)
        : List.of();
  }

  /** Checks whether the take-over of a unit's member has at least begun. */
  public boolean isTakenOver(String unit) {
    FileFact records = facts.file(FormerMember.RECORDS);
    return records != null && records.entries().contains(unit);
  }

  /** Returns the requests for {@link #hasInstalled} and {@link #hasForeignUnit}. */
  public static List<FactRequest<?>> takeoverRequests(String unit) {
    return List.of(new PathState(RecordStore.started(unit)), unitMark(unit));
  }

  private static FileLines unitMark(String unit) {
    return new FileLines(ServiceUnit.path(unit), "# Written by Groundwork");
  }

  /** Checks whether Groundwork has installed a unit, which need not have started. */
  public boolean hasInstalled(String unit) {
    return facts.exists(RecordStore.started(unit));
  }

  /** Checks whether another installation has a unit file of this name. */
  public boolean hasForeignUnit(String unit) {
    return facts.text(unitMark(unit)).filter(String::isEmpty).isPresent();
  }

  /** Returns the data directories that a member no longer uses, or fails if they are unknown. */
  public List<String> formerDirectories(String unit) throws IOException {
    String file = new FormerDirectories(unit).file();
    String text = facts.text(new FactRequest.WholeFile(file)).orElse(null);
    return text == null ? List.of() : RecordStore.parse(file, text, FormerDirectories::parse);
  }

  public boolean isInRoundOfReboots() {
    return facts.exists(RebootQuery.RECORD);
  }

  /** Checks whether kubeadm init or join has begun, and not ended. */
  public boolean isJoiningKubernetes() {
    return facts.exists(KubernetesMember.STARTED);
  }

  public boolean isRenewingKubernetesCertificates() {
    return facts.exists(KubernetesCertificates.STARTED);
  }

  /** Returns how far an unfinished upgrade of Kubernetes has come, or fails if that is unknown. */
  public Optional<UpgradeRecord> kubernetesUpgrade() throws IOException {
    if (!facts.exists(UpgradeRecord.PATH)) {
      return Optional.empty();
    }
    String text =
        facts
            .smallText(UpgradeRecord.PATH)
            .orElseThrow(
                () -> new IOException(UpgradeRecord.PATH + " cannot be read, or is too large"));
    return Optional.of(RecordStore.parse(UpgradeRecord.PATH, text, UpgradeRecord::parse));
  }
}
