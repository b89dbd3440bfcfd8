package io.groundwork.controller.component.jdk;

/** The release of Eclipse Temurin that Groundwork suggests. It needs no more than glibc 2.17. */
public final class Temurin {
  public static final String ARCH = "x86_64";
  public static final String URL =
      "https://github.com/adoptium/temurin17-binaries/releases/download/"
          + "jdk-17.0.21.1%2B2/OpenJDK17U-jdk_x64_linux_hotspot_17.0.21.1_2.tar.gz";
  public static final String SHA256 =
      "0b0ac5eab6db6abaec68c9913bcddb31321e5da411c45073d520d9c125e6f7b4";

  private Temurin() {}
}
