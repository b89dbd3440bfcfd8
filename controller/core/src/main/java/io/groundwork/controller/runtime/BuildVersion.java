package io.groundwork.controller.runtime;

/** Returns the version of this build. */
public final class BuildVersion {
  private BuildVersion() {}

  public static String text() {
    return "groundwork " + number();
  }

  public static String number() {
    String version = BuildVersion.class.getPackage().getImplementationVersion();
    return version == null ? "(not packaged)" : version;
  }
}
