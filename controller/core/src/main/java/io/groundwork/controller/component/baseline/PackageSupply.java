package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.HostAnswer.PackageOffer;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.SourceQuery.PackageTrial;
import io.groundwork.agent.query.SourceQuery.PlannedRepository;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Repository;
import io.groundwork.controller.component.Bundle;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks a host whether its repositories, with those of baseline, have packages. */
public record PackageSupply(
    PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
  /** Includes the download of the metadata of all repositories. */
  private static final int TRIAL_MILLIS = 600_000;

  /** Checks packages of the distribution. */
  public void check(List<Wanted> packages) {
    Map<String, String> _ = check(packages, List.of(), offer -> Optional.empty());
  }

  /**
   * Checks packages that may come from further repositories.
   *
   * @param advice returns the next step if the cause is not in the distribution's repositories
   * @return the versions that the host has or would get; none if it cannot get all
   */
  public Map<String, String> check(
      List<Wanted> packages,
      List<Repository> further,
      Function<PackageOffer, Optional<String>> advice) {
    Map<String, String> versions = new TreeMap<>();
    packages.forEach(each -> versions.put(each.name(), each.version()));
    if (versions.isEmpty()) {
      return Map.of();
    }
    HostCheck check = new HostCheck(findings, host.name(), BaselineChecklist.PACKAGES_AVAILABLE);
    QueryResult<PackageOffer> result =
        nodeQueries.ask(
            host.name(), new PackageTrial(versions, repositories(further), TRIAL_MILLIS));
    if (!result.isAnswered()) {
      check.warning(
          "the repositories could not be checked: " + result.why(),
          "install may find that a package is missing",
          "Run the command again.");
      return Map.of();
    }
    PackageOffer offer = result.answer();
    if (offer.obstacle() == null) {
      check.pass("the host has or can get " + String.join(", ", versions.keySet()));
      warnOfRemovals(offer, versions.keySet());
    } else {
      Optional<String> own = advice.apply(offer);
      String next =
          offer.hasFailedRepository()
              ? (mirror() + " " + own.orElse("")).strip()
              : own.orElse(
                  "Enable a repository that has them, or add one to baseline.repositories.");
      check.error(offer.obstacle(), "install needs these packages", next);
    }
    return offer.versions();
  }

  /** The time service that chrony replaces has a check of its own. */
  private void warnOfRemovals(PackageOffer offer, Set<String> wanted) {
    List<String> removed =
        offer.removed().stream()
            .filter(name ->
                !(wanted.contains("chrony") && name.matches(Packages.Reverted.TIME_SERVICES)))
            .toList();
    if (!removed.isEmpty()) {
      new HostCheck(findings, host.name(), BaselineChecklist.PACKAGES_REMOVED)
          .warning(
              "apt will remove " + String.join(", ", removed),
              "they conflict with " + String.join(", ", wanted) + ", or with a dependency",
              "If you need them, take the conflicting package or its role out of the inventory. reset does not install them again.");
    }
  }

  private List<PlannedRepository> repositories(List<Repository> further) {
    List<Repository> all = new ArrayList<>(further);
    if (host.has(Baseline.NAME)) {
      Baseline.settings(host)
          .repositories()
          .forEach(each -> all.add(each.resource(planContext.inventory().file())));
    }
    return Bundle.withKeys(planContext.inventory(), all).stream()
        .map(Repository.class::cast)
        .map(r -> new PlannedRepository(r.name(), r.url(), r.key(), r.suites(), r.components()))
        .toList();
  }

  /** CentOS 7 and 8 have left the mirrors, and are only in the vault. */
  private String mirror() {
    Facts facts = planContext.facts(host);
    String system = facts.os().get("ID") + " " + facts.os().get("VERSION_ID");
    if (system.equals("centos 7") && facts.arch().equals("x86_64")) {
      return vault("7.9.2009/{part}/x86_64", "CentOS-7", "os", "updates", "extras");
    }
    if (system.equals("centos 8")) {
      boolean isStream = facts.os().getOrDefault("PRETTY_NAME", "").contains("Stream");
      return vault(
          (isStream ? "8-stream" : "8.5.2111") + "/{part}/" + facts.arch() + "/os",
          "centosofficial",
          "BaseOS",
          "AppStream");
    }
    return "Repair the repositories that failed, or add a mirror to baseline.repositories: [{name: mirror, url: URL, key: FILE}]. "
        + InternetAccess.advice(host);
  }

  private static String vault(String path, String key, String... parts) {
    return "This CentOS has no mirrors any more. Add its vault, or your copy of it, to baseline.repositories: "
        + Stream.of(parts)
            .map(part ->
                "{name: vault-%s, url: 'https://vault.centos.org/%s', key: 'file:///etc/pki/rpm-gpg/RPM-GPG-KEY-%s'}"
                    .formatted(part, path.replace("{part}", part), key))
            .toList()
        + ".";
  }
}
