package io.groundwork.controller.component.jdk;

import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.agent.resource.JavaLink;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JDK of a host.
 *
 * @param version from the tarball's release file; of a package, only the feature release
 * @param archive its tarball; null for a package
 * @param directory its path below /opt, without the version
 * @param name of its home in that directory
 */
public record HostJdk(
    Version version, @Nullable ArchiveFile archive, String directory, String name) {

  /** The component's name. */
  public static final String NAME = "jdk";

  /**
   * Returns the JDK that the inventory assigns to a host.
   *
   * @throws IllegalArgumentException if the tarball does not contain a JDK
   */
  public static HostJdk of(PlanContext planContext, Host host) {
    String directory = ProgramDirectory.of(planContext, host, NAME);
    String javaPackage = host.settings(NAME, JdkSettings.class).package_();
    if (javaPackage != null) {
      return ofPackage(javaPackage, directory);
    }
    ArchiveFile archive = planContext.archive(archiveSpec(host).orElseThrow().location());
    Version version = Version.parse(archive.release().getOrDefault("JAVA_VERSION", ""));
    return new HostJdk(version, archive, directory, version.toString());
  }

  /** Returns the package that the inventory assigns to a host; empty if it has a tarball. */
  public static Optional<String> packageName(Host host) {
    return Optional.ofNullable(host.settings(NAME, JdkSettings.class).package_());
  }

  static HostJdk ofPackage(String name, String directory) {
    return new HostJdk(new JavaPackage(name).release(), null, directory, JavaLink.PREFIX + name);
  }

  /** Returns the tarball that the inventory assigns to a host; empty if it has a package. */
  public static Optional<ArchiveSpec> archiveSpec(Host host) {
    JdkSettings settings = host.settings(NAME, JdkSettings.class);
    return Optional.ofNullable(settings.archive())
        .map(location ->
            new ArchiveSpec(NAME, null, location, settings.sha512(), settings.sha256(), host.name())
                .downloadedOn(settings.download()));
  }

  /** Returns a text that changes when the inventory names another JDK. */
  public String identity() {
    return archive == null ? name : archive.digest();
  }

  /** Returns the setting that names it. */
  public String setting() {
    return archive == null ? "jdk.package" : "jdk.archive";
  }

  /** Returns the feature release: 8, 11, 17. Java 8 has the version 1.8. */
  public int feature() {
    return version.number(0) == 1 ? version.number(1) : version.number(0);
  }

  /** Returns its directory, whose name contains the version or the package. */
  public String home() {
    return "/opt/" + directory + "/" + name;
  }

  /** The settings of the JDK in the inventory: a package or an archive. */
  record JdkSettings(
      @Setting(
              doc =
                  "The system's package of Java, in place of archive: openjdk-17-jre-headless, or java-21-openjdk-headless on EL.")
          @OnChange(value = RESTART, see = "docs/guides/java.md")
          @Nullable String package_,
      @Setting(doc = "Tarball of the JDK: a path, or a file: or https: URL.")
          @OnChange(
              value = RESTART,
              note = "Only if the content differs.",
              see = "docs/guides/inventory.md#archives-and-their-digests")
          @Nullable String archive,
      @Setting(doc = "SHA-512 of the tarball, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the tarball, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download) {}
}
