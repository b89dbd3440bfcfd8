package io.groundwork.controller.component.shared.check;

import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.inventory.value.Version;
import java.util.regex.Pattern;

/** Checks that a tarball contains the product and version that the settings specify. */
public final class ReleaseVersionCheck {

  private ReleaseVersionCheck() {}

  /**
   * Compares the version with the tarball's top directory, which names product and version.
   *
   * @param product as spelled in the top directory
   */
  public static void check(HostCheck check, ArchiveFile archive, String product, Version version) {
    check(check, archive, product, product.replace('_', '-'), version);
  }

  /** Does the same for a component that runs another one's product. */
  public static void check(
      HostCheck check, ArchiveFile archive, String product, String component, Version version) {
    Pattern named =
        Pattern.compile(
            "(?<![0-9.])" + Pattern.quote(version.toString()) + "(?!\\.?[0-9]|-(alpha|beta|rc))");
    String settings = "components." + component;
    if (!archive.topDirectory().contains(product)) {
      check.error(
          archive.name() + " contains " + archive.topDirectory() + "/",
          "this is not a tarball of " + product,
          "Set " + settings + ".archive to the binary tarball of " + product + ".");
    } else if (!named.matcher(archive.topDirectory()).find()) {
      check.error(
          archive.name() + " contains " + archive.topDirectory() + "/",
          settings + ".version is " + version,
          "Set version and archive to the same release.");
    } else if (archive.topDirectory().endsWith("-src")) {
      check.error(
          archive.name() + " contains " + archive.topDirectory() + "/",
          "this is the source release, which contains no programs",
          "Set the binary tarball instead.");
    } else {
      check.pass(archive.topDirectory());
    }
  }
}
