package io.groundwork.controller.command.execution;

/** Returns the version of this build. */
public final class BuildVersion {
  private BuildVersion() {}

  public static String text() {
    String version = BuildVersion.class.getPackage().getImplementationVersion();
    return "groundwork " + (version == null ? "(not packaged)" : version);
  }
}
