package io.groundwork.controller.component.kubeadm.machine;

import java.util.List;
import java.util.Map;

/**
 * The containerd and runc that Groundwork suggests. containerd 2.3 has long-term support, and its
 * static build runs with every C library.
 */
public final class ContainerdRelease {
  private static final String CONTAINERD =
      "{name: containerd, archive: \"https://github.com/containerd/containerd/releases/download/v2.3.9/containerd-static-2.3.9-linux-%s.tar.gz\", sha256: %s}";
  private static final String RUNC =
      "{name: runc, version: 1.5.4, archive: \"https://github.com/opencontainers/runc/releases/download/v1.5.4/runc.%s\", sha256: %s}";
  private static final Map<String, List<String>> DIGESTS =
      Map.of(
          "amd64",
          List.of(
              "f4bf30757586f83e8b8e5adb2cf1a2d4b0056108b3fa88308a324a52da1469b6",
              "cb3340bc6f990d86cb1bd0167f2e74fdf0c035238adac367960f623838f95a1c"),
          "arm64",
          List.of(
              "57181c08cd11a694560635e597b112fdaa655af58c1238d9f47b9487a84269fb",
              "bfe0d025eef4c1da81e025e8cca5cc542063ae166d0c870fa63ebee640ca8124"));

  private ContainerdRelease() {}

  /** Returns the entries of {@code archives} for a processor, which is named as uname prints it. */
  public static List<String> archives(String arch) {
    String name = arch.replace("x86_64", "amd64").replace("aarch64", "arm64");
    String unknown = "\"<SHA-256 of the file>\"";
    List<String> digests = DIGESTS.getOrDefault(name, List.of(unknown, unknown));
    return List.of(
        CONTAINERD.formatted(name, digests.get(0)), RUNC.formatted(name, digests.get(1)));
  }
}
