package io.groundwork.controller.runtime;

import io.groundwork.controller.runtime.RuntimeProvider.RuntimeBuildException;

/** Thrown if no runtime can be linked from a JDK. Another JDK may do. */
final class LinkException extends RuntimeBuildException {
  private static final long serialVersionUID = 1L;

  private LinkException(String why, String nextStep) {
    super(why, nextStep);
  }

  static LinkException of(RuntimeJdk jdk, RuntimeBuildException jlink) {
    return new LinkException(jlink.why(), jdk.hasJmods() ? jlink.nextStep() : installModules(jdk));
  }

  private static String installModules(RuntimeJdk jdk) {
    return "Install the JDK's modules on this machine (Red Hat: dnf install java-%d-openjdk-jmods)."
        .formatted(RuntimeJdk.feature(jdk.release()));
  }
}
