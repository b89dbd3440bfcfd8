package io.groundwork.controller.component.jdk;

import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Version;
import org.jspecify.annotations.Nullable;

/**
 * The JDK of a host.
 *
 * @param version from its release file
 * @param archive its tarball
 * @param directory its path below /opt, without the version
 */
public record HostJdk(Version version, ArchiveFile archive, String directory) {

  /** The component's name. */
  public static final String NAME = "jdk";

  /**
   * Returns the JDK that the inventory assigns to a host.
   *
   * @throws IllegalArgumentException if the tarball does not contain a JDK
   */
  public static HostJdk of(PlanContext planContext, Host host) {
    ArchiveFile archive = planContext.archive(host.settings(NAME, JdkSettings.class).archive());
    return new HostJdk(
        Version.parse(archive.release().getOrDefault("JAVA_VERSION", "")),
        archive,
        ProgramDirectory.of(planContext, host, NAME));
  }

  /** Returns the tarball that the inventory assigns to a host. */
  public static ArchiveSpec archiveSpec(Host host) {
    JdkSettings settings = host.settings(NAME, JdkSettings.class);
    return new ArchiveSpec(
            NAME, null, settings.archive(), settings.sha512(), settings.sha256(), host.name())
        .downloadedOn(settings.download());
  }

  /** Returns the feature release: 8, 11, 17. Java 8 has the version 1.8. */
  public int feature() {
    return version.number(0) == 1 ? version.number(1) : version.number(0);
  }

  /** Returns its directory, whose name contains the version. */
  public String home() {
    return "/opt/" + directory + "/" + version;
  }

  /** The settings of the JDK in the inventory. Its version is read from the archive. */
  record JdkSettings(
      @Setting(doc = "Tarball of the JDK: a path, or a file: or https: URL.", required = true)
          @OnChange(
              value = RESTART,
              of = {"kafka-controller", "zookeeper", "kafka", "kafka-connect"},
              note = "Only if the content differs.",
              see = "docs/guides/inventory.md#archives-and-their-digests")
          String archive,
      @Setting(doc = "SHA-512 of the tarball, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the tarball, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download) {}
}
