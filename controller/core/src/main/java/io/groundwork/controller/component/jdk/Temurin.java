package io.groundwork.controller.component.jdk;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The builds of Eclipse Temurin that Groundwork suggests. They need no more than glibc 2.17. */
public enum Temurin {
  X64("x86_64", "0b0ac5eab6db6abaec68c9913bcddb31321e5da411c45073d520d9c125e6f7b4"),
  AARCH64("aarch64", "1d808f4b558e9de63d8ba3ead21ffc8b9de204894eff3c19d52c1480aa17cc58");

  private final String arch;
  private final String sha256;

  Temurin(String arch, String sha256) {
    this.arch = arch;
    this.sha256 = sha256;
  }

  /** Returns the build for a processor, as {@code uname -m} prints it. */
  public static Optional<Temurin> of(String arch) {
    return Stream.of(values()).filter(build -> build.arch.equals(arch)).findFirst();
  }

  public String arch() {
    return arch;
  }

  public String url() {
    return "https://github.com/adoptium/temurin17-binaries/releases/download/jdk-17.0.21.1%2B2/"
        + "OpenJDK17U-jdk_%s_linux_hotspot_17.0.21.1_2.tar.gz"
            .formatted(name().toLowerCase(Locale.ROOT));
  }

  public String sha256() {
    return sha256;
  }
}
