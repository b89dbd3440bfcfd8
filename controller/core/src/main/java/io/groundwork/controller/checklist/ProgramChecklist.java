package io.groundwork.controller.checklist;

import com.google.auto.service.AutoService;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Checklist;

/**
 * The checks of archives, programs and the files that they read, which several components share.
 */
@AutoService(Checklist.class)
public final class ProgramChecklist implements Checklist {
  public static final Check COMPONENT_FILES =
      Check.of(
              "…-files",
              "a file that the service reads differs from the inventory; the name begins with the component")
          .reportedBy("`start`, `restart`, `reboot`");
  public static final Check DOWNLOAD =
      Check.of(
          "download",
          "the host cannot [download an archive](docs/guides/downloads.md); a warning if it does not need it now");
  public static final Check FOREIGN_FILES =
      Check.of(
              "foreign-files",
              "warning: `install` moves files that others put into an unpacked archive to a folder beside it")
          .reportedBy("`plan`, `install`, `verify`");
  public static final Check JAVA_VERSION =
      Check.of(
          "java-version",
          "this release, a jar of kafka.plugins or one of the jvm_options does not work on this Java version (error), or the release is not known to be tested with it (warning)");
  public static final Check JDK_ARCHIVE =
      Check.of("jdk-archive", "the tarball contains no JDK, or one for another processor");
  public static final Check JMX_AGENT =
      Check.of(
          "jmx-agent",
          "the JDK lacks the module `jdk.httpserver`, which Prometheus' JMX agent needs (error); the agent is older than 1.0 (warning)");
  public static final Check KEPT_FILES =
      Check.of(
              "kept-files",
              "warning: [a keystore or JAAS file](docs/guides/adopted.md#keystores-and-jaas-files) of an adopted cluster is missing, or is read from a copy. Error in `reinstall`: [nothing would bring back a file](docs/guides/reinstall.md#refusals) that a service reads")
          .acceptable();
  public static final Check NEEDED_COMPONENTS =
      Check.of(
              "needed-components",
              "`--only` leaves out a program that a host lacks, such as the JDK, or a playbook's file that a service reads")
          .reportedBy("`plan`, `install`");
  public static final Check NODE_EXPORTER_ARCHIVE =
      Check.of("node-exporter-archive", "the tarball of node_exporter is for another processor");
  public static final Check OTHER_INSTALLS =
      Check.of(
          "other-installs",
          "Kafka or ZooKeeper was installed without Groundwork: an error if it runs, otherwise a warning");
  public static final Check PLAYBOOK =
      Check.of(
          "playbook",
          "a resource of your [playbook](docs/guides/playbooks.md) belongs to another component; warning: a file that a service names waits for a command that runs last");
  public static final Check PROGRAMS_FIT =
      Check.of(
          "programs-fit",
          "the programs in an archive are for another processor, or need a newer glibc or a missing library ([platforms.md](docs/reference/platforms.md))");
  public static final Check PROGRAMS_RUN =
      Check.of(
          "programs-run",
          "a noexec mount prevents java, or libraries that it unpacks, from running");
  public static final Check PROPERTY_CLASS =
      Check.of(
              "property-class",
              "a property names a class that is not in Kafka, ZooKeeper or a [plug-in](docs/guides/kafka.md#add-a-plug-in)")
          .reportedBy("`plan`, `install`, `restart`, `verify`");
  public static final Check RELEASE =
      Check.of("release", "the tarball does not match the settings");
  public static final Check REPLACED_SETTINGS =
      Check.of(
              "replaced-settings",
              "warning: `install` replaces a file of yours, and these lines are lost")
          .reportedBy("`plan`, `install`, `verify`");
  public static final Check SECRET_IN_GIT =
      Check.of(
              "secret-in-git",
              "git tracks [a secret](docs/reference/credentials.md#secrets-and-git), or does not ignore it (warning)")
          .reportedBy("`check`, `plan`, `install`, and commands that write secrets");
  public static final Check TMP_EXEC =
      Check.of(
          "tmp-exec",
          "/tmp is noexec: services have their own tmpdir, but tools that you run by hand do not");
  public static final Check VULNERABILITIES =
      Check.of("vulnerabilities", "warning: a version in use has known vulnerabilities");

  @Override
  public String title() {
    return "Programs and their files";
  }
}
