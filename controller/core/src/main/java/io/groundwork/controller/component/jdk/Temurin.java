package io.groundwork.controller.component.jdk;

import java.util.Optional;
import java.util.stream.Stream;

/** The builds of Eclipse Temurin that Groundwork suggests. They need no more than glibc 2.17. */
public enum Temurin {
  X64("25.0.5.1+2", "x86_64", "760f91b22c3efc9bd1b64ff950598231be82928cc807e30691a0e7a2995a62c0"),
  AARCH64(
      "25.0.5.1+2", "aarch64", "c37879e0d08eeb1baa69fcbb7758cd455b7b1c0ceab1e2a136ccb1713c530984"),
  X64_17(
      "17.0.21.1+2", "x86_64", "0b0ac5eab6db6abaec68c9913bcddb31321e5da411c45073d520d9c125e6f7b4"),
  AARCH64_17(
      "17.0.21.1+2", "aarch64", "1d808f4b558e9de63d8ba3ead21ffc8b9de204894eff3c19d52c1480aa17cc58");

  private final String build;
  private final String arch;
  private final String sha256;

  Temurin(String build, String arch, String sha256) {
    this.build = build;
    this.arch = arch;
    this.sha256 = sha256;
  }

  /** Returns the newest build for a processor, as {@code uname -m} prints it. */
  public static Optional<Temurin> of(String arch) {
    return of(arch, X64.feature());
  }

  /** Returns the build of one release of Java. */
  public static Optional<Temurin> of(String arch, int feature) {
    return Stream.of(values())
        .filter(each -> each.arch.equals(arch) && each.feature() == feature)
        .findFirst();
  }

  public String arch() {
    return arch;
  }

  public int feature() {
    return Integer.parseInt(build.substring(0, build.indexOf('.')));
  }

  public String url() {
    return "https://github.com/adoptium/temurin%d-binaries/releases/download/jdk-%s/OpenJDK%1$dU-jdk_%s_linux_hotspot_%s.tar.gz"
        .formatted(
            feature(),
            build.replace("+", "%2B"),
            arch.replace("x86_64", "x64"),
            build.replace('+', '_'));
  }

  public String sha256() {
    return sha256;
  }
}
