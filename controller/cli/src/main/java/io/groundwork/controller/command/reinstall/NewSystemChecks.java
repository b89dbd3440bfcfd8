package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.node.MachineLayout.DataLocation;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Repository;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.FormerSystem.FormerUser;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Compares what a host needs with the defaults of a stock system, while it still has its old one.
 * Most findings are warnings, because only the operator knows what the program installs.
 */
final class NewSystemChecks {
  /** What surely fits into the 3 GiB that the kickstart files for CIS and STIG give /var. */
  private static final long FITS_ANYWHERE = 1L << 30;

  /** Installers number the accounts that can log in from here on. */
  private static final int FIRST_LOGIN_ID = 1000;

  private final HostSurvey survey;
  private final Host host;
  private final Findings findings = new Findings();

  NewSystemChecks(HostSurvey survey) {
    this.survey = survey;
    this.host = survey.host();
  }

  /**
   * @param ports those of the host's services
   * @param resources all that an install puts on the host
   */
  List<Finding> all(List<RequiredPort> ports, List<Resource> resources) {
    checkFirewall(ports);
    checkLogin();
    checkSpace();
    checkPackages(resources);
    checkOwners(new FormerAccounts(survey, resources));
    checkTransactionLog();
    return findings.all();
  }

  private void checkFirewall(List<RequiredPort> ports) {
    if (ports.isEmpty()
        || !(host.settings().get("baseline") instanceof BaselineSettings baseline)) {
      return;
    }
    List<RequiredPort> forClients =
        ports.stream()
            .filter(each -> each.clients() && each.networks().isEmpty())
            .filter(each -> baseline.sources(each).isEmpty())
            .toList();
    if (baseline.firewall() == BaselineSettings.Firewall.LEAVE) {
      check(MaintenanceChecklist.NEW_FIREWALL)
          .warning(
              "the inventory leaves the firewall alone, and the host needs " + list(ports),
              "a stock EL runs firewalld, which closes them: the host could not rejoin",
              "Set baseline: {firewall: open, clients: [NETWORK]}, and run install first. Or let your program open the ports.");
    } else if (baseline.firewall() == BaselineSettings.Firewall.OPEN && !forClients.isEmpty()) {
      check(MaintenanceChecklist.NEW_FIREWALL)
          .warning(
              "baseline.clients is empty",
              "a stock EL runs firewalld, and rules made by hand are lost: only the inventory's hosts would reach "
                  + list(forClients),
              "List your applications' networks in baseline.clients, and run install first.");
    }
  }

  private static String list(List<RequiredPort> ports) {
    return String.join(", ", ports.stream().map(RequiredPort::ports).distinct().toList());
  }

  private void checkLogin() {
    Host.Ssh ssh = host.ssh();
    if (ssh.password() != null && (ssh.user() == null || ssh.user().equals("root"))) {
      check(MaintenanceChecklist.NEW_LOGIN)
          .warning(
              "the inventory has ssh.password, and names no user other than root",
              "from EL9 on, sshd refuses root's password by default; CIS and STIG forbid every login of root",
              "Use ssh.key, or a user with sudo, and give it to the new system. Or add --allow-ssh to rootpw in the kickstart file.");
    }
  }

  private void checkSpace() {
    Map<String, Long> copied = survey.copiedAgain();
    long bytes = copied.values().stream().mapToLong(Long::longValue).sum();
    if (bytes > FITS_ANYWHERE) {
      check(MaintenanceChecklist.NEW_SPACE)
          .warning(
              "the new system needs "
                  + Format.bytes(bytes)
                  + " free for "
                  + String.join(", ", copied.keySet()),
              "automatic partitioning may give / only 70 GiB and the rest to /home; CIS and STIG kickstart files give /var 3 GiB",
              "Size that file system in the kickstart file, with room to grow. Or move the data to a disk of its own first (docs/guides/disks.md).");
    }
  }

  private void checkPackages(List<Resource> resources) {
    List<String> tied = new ArrayList<>();
    for (Resource resource : resources) {
      if (resource instanceof Repository repository && isTiedToSystem(repository)) {
        tied.add("the repository " + repository.name());
      } else if (resource instanceof Packages packages) {
        packages.wanted().stream()
            .filter(each -> namesRelease(each.version()) || packages.owner().equals(HostJdk.NAME))
            .forEach(each -> tied.add("the package " + each));
      }
    }
    if (!tied.isEmpty()) {
      check(MaintenanceChecklist.NEW_PACKAGES)
          .warning(
              "tied to the old system: " + String.join(", ", tied),
              "what is made for the old release, or lies on the system disk, may stop the rebuild",
              "Replace or remove it in the inventory, and run install first. Or make sure that it works on the new system.");
    }
  }

  private boolean isTiedToSystem(Repository repository) {
    String url = repository.url();
    return namesRelease(url)
        || (url.startsWith("file:")
            && survey.mounts().stream()
                .noneMatch(each ->
                    PathFileSystem.isWithin(url.replaceFirst("^file:/*", "/"), each.path())));
  }

  /** Finds the present release as in /7/, /7.9.2009/, 1.el7_9 or +deb12u1. */
  private boolean namesRelease(String text) {
    String release = survey.facts().os().get("VERSION_ID");
    return release != null
        && Pattern.compile(
                "(?<!/)/%1$s(\\.[0-9.]+|-stream|Server)?(/|$)|(el|deb|centos)-?%1$s(?![0-9])"
                    .formatted(Pattern.quote(release.split("\\.", -1)[0])))
            .matcher(text)
            .find();
  }

  private void checkOwners(FormerAccounts restored) {
    for (DataLocation each : survey.layout().directories()) {
      for (FormerUser user : restored.of(each)) {
        if (FormerAccounts.isOfExport(user) && Math.max(user.uid(), user.gid()) >= FIRST_LOGIN_ID) {
          check(MaintenanceChecklist.FORMER_OWNER)
              .warning(
                  each.path() + " belongs to " + FormerAccounts.describe(user),
                  "the new system may give such an id to the SSH login, from which Groundwork cannot take it",
                  "Make sure that the new system gives these ids to no other account, or write the numbers in the inventory.");
        }
      }
      NodeView.Account owner = each.owner();
      if (owner != null
          && owner.uid() != 0
          && restored.of(each).stream().noneMatch(user -> user.uid() == owner.uid())
          && survey.uses(each).stream()
              .anyMatch(use -> use.directory().kind() == DataDirectory.Kind.EXPORT)) {
        check(MaintenanceChecklist.FORMER_OWNER)
            .warning(
                "%s belongs to %s (uid %d, gid %d)"
                    .formatted(each.path(), owner.name(), owner.uid(), owner.gid()),
                "Groundwork restores only an account that the export names as its owner, and none of the system itself",
                "Make sure that the new system has this account with these ids, or write the numbers in the inventory.");
      }
    }
  }

  private void checkTransactionLog() {
    if (!host.has(ZooKeeper.NAME)) {
      return;
    }
    List<String> kept =
        survey.layout().directories().stream()
            .filter(DataLocation::isKept)
            .map(DataLocation::path)
            .toList();
    String snapshots = ZooKeeper.settings(host).dataDir();
    for (String log : ZooKeeper.directories(host)) {
      if (kept.contains(log) && !kept.contains(snapshots)) {
        check(MaintenanceChecklist.REINSTALL_MEMBER)
            .error(
                "its dataLogDir "
                    + log
                    + " is kept, but its data_dir "
                    + snapshots
                    + " is on the system disk",
                "ZooKeeper does not start with a transaction log that has no snapshot",
                "Move "
                    + snapshots
                    + " to a kept disk, too (docs/guides/disks.md). "
                    + SurveyChecks.leaveOut(host.name()));
      }
    }
  }

  private HostCheck check(Check name) {
    return new HostCheck(findings, host.name(), name);
  }
}
