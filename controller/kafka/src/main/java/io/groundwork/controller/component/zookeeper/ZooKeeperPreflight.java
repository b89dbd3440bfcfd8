package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.jdk.JvmOptionsCheck;
import io.groundwork.controller.component.shared.check.DataDirectoryCheck;
import io.groundwork.controller.component.shared.check.HeapCheck;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks ZooKeeper's plan against the facts of the machines. */
final class ZooKeeperPreflight {

  /** Bytes for a snapshot, and for the transaction log, which is allocated in steps of 64 MiB. */
  private static final long SPACE = 128L << 20;

  private ZooKeeperPreflight() {}

  static void check(PlanContext planContext, Findings findings) {
    Map<Integer, String> ids = new HashMap<>();
    for (Host host : planContext.inventory().with(ZooKeeper.NAME)) {
      Facts facts = planContext.facts().get(host.name());
      if (planContext.isUnreachable(host) && ZooKeeper.settings(host).id() == null) {
        new HostCheck(findings, host.name(), ZooKeeperChecklist.ZOOKEEPER_ID)
            .warnUnknownId("zookeeper", MyId.path(host));
      }
      if (facts == null) {
        continue;
      }
      ZooKeeperSettings settings = ZooKeeper.settings(host);
      examineId(
          new HostCheck(findings, host.name(), ZooKeeperChecklist.ZOOKEEPER_ID), host, facts, ids);
      PortCheck.checkSandboxed(
          findings, host.name(), facts, ports(planContext, host), ZooKeeper.UNIT);
      ZooKeeper.keptFiles(host).on(facts).check(findings, host.name());
      UnitDropIns.check(findings, host.name(), facts, ZooKeeper.UNIT);
      for (String path : MemberData.directories(host)) {
        boolean awaitsDisk = DataDisks.isNotMountedYet(host, facts, path);
        HostCheck owner = new HostCheck(findings, host.name(), DiskChecklist.DATA_OWNER);
        DataDirectoryCheck.check(owner, facts, path, ZooKeeper.NAME, awaitsDisk);
        DataDirectoryCheck.checkFolder(owner, facts, path, MemberData.VERSION, ZooKeeper.NAME);
        if (!awaitsDisk) {
          PathFileSystem.checkDataDirectory(findings, host, facts, path, SPACE);
        }
      }
      MemberTarball.of(planContext, host)
          .check(new HostCheck(findings, host.name(), ProgramChecklist.RELEASE));
      examineVersion(
          new HostCheck(findings, host.name(), ZooKeeperChecklist.ZOOKEEPER_VERSION),
          facts,
          settings);
      JvmOptionsCheck.check(
          findings, planContext, host, ZooKeeper.NAME, ZooKeeper.settings(host).jvmOptions());
      JavaVersionCheck.zookeeper(
          new HostCheck(findings, host.name(), ProgramChecklist.JAVA_VERSION),
          planContext,
          host,
          settings.version());
      HeapCheck.check(
          new HostCheck(findings, host.name(), MachineChecklist.HEAP),
          facts,
          "ZooKeeper",
          settings.heap());
    }
  }

  private static void examineId(HostCheck check, Host host, Facts facts, Map<Integer, String> ids) {
    MyId id = MyId.of(host, facts);
    Integer known = id.id();
    if (id.configured() == null && id.file() == null) {
      check.error(
          "no member id in the inventory or in " + id.path(),
          "a member's id must never change, so Groundwork does not generate one",
          "Set hosts." + host.name() + ".zookeeper.id.");
    } else if (id.file() != null && id.onDisk() == null) {
      check.findings().add(FileDamage.ofIdentity(host.name(), ZooKeeper.UNIT, id.path()));
    } else if (known == null) {
      check.otherIdOnDisk(
          ZooKeeper.NAME,
          id.path() + " has id " + id.onDisk() + ", the inventory has " + id.configured(),
          "member " + id.onDisk(),
          MemberData.directories(host));
    } else {
      check.checkUniqueId(
          known,
          ids,
          "members with the same id cannot form an ensemble",
          "Compare the myid files of both. Only one member can use a cloned data directory.");
    }
  }

  /** Rejects a downgrade, because an older release may not be able to read newer data. */
  private static void examineVersion(HostCheck check, Facts facts, ZooKeeperSettings settings) {
    Version version = settings.version();
    Version started = new InstalledMachine(facts).startedVersion(ZooKeeper.UNIT, ZooKeeper.NAME);
    if (started != null && version.majorMinor().compareTo(started.majorMinor()) < 0) {
      check.error(
          "ZooKeeper " + started + " has run here, but the inventory has " + version,
          "an older release may not be able to read the data of a newer one",
          "Set components.zookeeper.version to " + started + " or later, with its archive.");
    } else if (started != null && !started.atLeast("3.6") && hasSeveralAddresses(settings)) {
      check.error(
          "ZooKeeper " + started + " has run here, but the inventory has multiAddress.enabled",
          "members with it cannot elect a leader together with members of 3.5",
          "Upgrade without it first.");
    } else if (started != null && settings.adopted() && version.number(1) > farthest(started)) {
      check.warning(
          "from " + started + " to " + version,
          "ZooKeeper does not promise that members of these releases work together",
          "Upgrade to 3." + farthest(started) + " first.");
    } else {
      check.pass(
          started == null || started.equals(version)
              ? version.toString()
              : "from " + started + " to " + version);
    }
  }

  private static boolean hasSeveralAddresses(ZooKeeperSettings settings) {
    return Boolean.parseBoolean(settings.properties().get("multiAddress.enabled"));
  }

  /**
   * Returns the last minor version to which ZooKeeper's release notes promise a rolling upgrade.
   */
  private static int farthest(Version from) {
    return from.number(1) + (from.atLeast("3.6") ? 2 : 1);
  }

  private static List<PlannedPort> ports(PlanContext planContext, Host host) {
    ZooKeeperSettings settings = ZooKeeper.settings(host);
    List<PlannedPort> ports = new ArrayList<>();
    ports.add(new PlannedPort(settings.clientPort(), "zookeeper.client_port", ""));
    if (planContext.inventory().with(ZooKeeper.NAME).size() > 1) {
      ports.add(new PlannedPort(settings.peerPort(), "zookeeper.peer_port", host.address()));
      ports.add(
          new PlannedPort(settings.electionPort(), "zookeeper.election_port", host.address()));
    }
    if (settings.properties().getOrDefault("admin.enableServer", "false").equals("true")) {
      String port = settings.properties().getOrDefault("admin.serverPort", "8080");
      ports.add(
          new PlannedPort(
              Integer.parseInt(port.strip()), "admin.serverPort in zookeeper.properties", ""));
    }
    return ports;
  }
}
