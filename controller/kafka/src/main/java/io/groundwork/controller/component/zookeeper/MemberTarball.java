package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.shared.check.ReleaseVersionCheck;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.inventory.Host;
import java.util.Optional;

/**
 * The tarball that a member runs from: ZooKeeper's own, or, for an adopted ensemble, Kafka's, which
 * contains a ZooKeeper up to Kafka 3.9.
 *
 * @param directory below /opt, in which its versions are unpacked
 */
record MemberTarball(Host host, ArchiveFile archive, String directory) {
  private static final String VARIABLES = "/etc/profile.d/zz-groundwork-zookeeper-variables.sh";

  static MemberTarball of(PlanContext planContext, Host host) {
    return new MemberTarball(
        host,
        planContext.archive(ZooKeeper.settings(host).archive()),
        ProgramDirectory.of(planContext.facts(host), ZooKeeper.NAME));
  }

  private ZooKeeperSettings settings() {
    return ZooKeeper.settings(host);
  }

  private boolean isKafkas() {
    return settings().adopted() && archive.topDirectory().startsWith("kafka_");
  }

  String classPath() {
    return TarballService.home(directory, settings().version())
        + (isKafkas() ? "/libs/*" : "/lib/*");
  }

  /**
   * Returns the file that shows zkServer.sh the configuration; empty if the tarball lacks the
   * script. The scripts put ZOOCFGDIR on their class path, so they need a logging configuration of
   * their own: with the server's, they would write to its log file and rotate it.
   */
  Optional<File> loginVariables() {
    String text =
        """
        # Written by Groundwork; its next run undoes what is changed here.
        export ZOOCFGDIR="${ZOOCFGDIR:-/etc/zookeeper}" ZOO_LOG_DIR="${ZOO_LOG_DIR:-/var/log/zookeeper}"
        export CLIENT_JVMFLAGS="${CLIENT_JVMFLAGS:--Dlogback.configurationFile=%1$s/logback.xml -Dlog4j.configuration=file:%1$s/log4j.properties}"
        """
            .formatted("/opt/" + directory + "/current/conf");
    return isKafkas()
        ? Optional.empty()
        : Optional.of(new File(VARIABLES, text, "root", "root", "0644", false));
  }

  /** Checks for logback, which ZooKeeper has from 3.8 on. Kafka replaces it by log4j. */
  boolean hasLogback() {
    return !isKafkas() && settings().version().atLeast("3.8");
  }

  /** Checks that it contains the version of the inventory, and all that the inventory uses. */
  void check(HostCheck check) {
    String contained = archive.release().get(ArchiveFile.ZOOKEEPER);
    if (!isKafkas()) {
      ReleaseVersionCheck.check(check, archive, ZooKeeper.NAME, settings().version());
    } else if (contained == null) {
      check.error(
          archive.name() + " contains no ZooKeeper",
          "only Kafka's binary tarballs up to 3.9 do",
          "Keep components.zookeeper.archive as it was, or set it to ZooKeeper's binary tarball.");
    } else if (!contained.equals(settings().version().toString())) {
      check.error(
          archive.name() + " contains ZooKeeper " + contained,
          "components.zookeeper.version is " + settings().version(),
          "Set version and archive to the same release. ZooKeeper may keep its tarball when Kafka"
              + " gets another one.");
    } else if (MetricsEndpoint.of(host, ZooKeeper.NAME) != null) {
      check.error(
          "the ZooKeeper in " + archive.name() + " cannot serve metrics",
          "Kafka's tarball lacks ZooKeeper's provider for Prometheus",
          "Set components.zookeeper.archive to ZooKeeper's binary tarball, or remove"
              + " components.metrics.");
    } else {
      check.pass("ZooKeeper " + contained + " in " + archive.topDirectory());
    }
  }
}
