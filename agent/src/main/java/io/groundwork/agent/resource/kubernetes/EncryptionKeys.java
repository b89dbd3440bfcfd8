package io.groundwork.agent.resource.kubernetes;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.archive.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares configurations for the encryption of Secrets. Without its key, a Secret is lost. */
public final class EncryptionKeys {
  /** Begins the entry of {@code accept} that allows one withdrawal. */
  public static final String WAIVER = "withdrawn-key-";

  private static final String MANIFEST = StaticPodManifest.path(ProgramSettings.API_SERVER);
  private static final int LONGEST = 1 << 20;
  private static final String ARGUMENT = "--encryption-provider-config";

  /** The provider of an API server without a configuration. */
  private static final String NONE = "identity";

  private EncryptionKeys() {}

  /** Refuses settings with which the API server could not read all that it can read now. */
  public static void requireKept(
      NodeView node, String manifest, ProgramSettings wanted, List<String> accepted)
      throws IOException {
    String next = read(node, wanted.values().getOrDefault(ARGUMENT, ""), wanted.files());
    Set<String> lost = lost(read(node, file(manifest), Map.of()), next);
    byte[] digest =
        Digests.start("sha256").digest(lost.toString().getBytes(StandardCharsets.UTF_8));
    String waiver = WAIVER + HexFormat.of().formatHex(digest, 0, 4);
    if (!lost.isEmpty() && !accepted.contains(waiver)) {
      String what =
          lost.equals(Set.of(NONE)) ? "the provider identity" : "a key, provider or resource";
      throw new IOException(
          "encryption-provider-config lacks %s that is in force, so Secrets could become unreadable; keep it, or write all Secrets again and add %s to accept"
              .formatted(what, waiver));
    }
  }

  /** Returns the files, in the order to write, with which the former manifest keeps new keys. */
  public static Map<String, String> keeping(NodeView node, Map<String, String> former)
      throws IOException {
    String before = former.getOrDefault(MANIFEST, "");
    String keys = read(node, file(node.textIfPresent(MANIFEST, LONGEST)), Map.of());
    if (before.isEmpty()
        || keys.equals(NONE)
        || lost(keys, read(node, file(before), former)).isEmpty()) {
      return Map.of();
    }
    String file = "/etc/kubernetes/pki/encryption-kept.yaml"; // Every API server mounts pki.
    String line = "    - " + ARGUMENT + "=";
    String manifest =
        before
            .replaceAll(line + ".*\n", "")
            .replaceFirst("- kube-apiserver\n", "$0" + line + file + "\n");
    // The record makes the next install ask for the keys, before an upgrade could drop them.
    String path = ProgramSettings.recordPath(ProgramSettings.API_SERVER);
    String record = former.getOrDefault(path, "");
    record += (record.isEmpty() ? ProgramSettings.recordText(Map.of()) : "") + "keys=kept\n";
    return new TreeMap<>(Map.of(file, keys, MANIFEST, manifest, path, record)).descendingMap();
  }

  private static String file(String manifest) {
    return new StaticPodManifest("", manifest).option(ARGUMENT.substring(2));
  }

  private static String read(NodeView node, String path, Map<String, String> files)
      throws IOException {
    return path.isEmpty() ? NONE : files.getOrDefault(path, node.textIfPresent(path, LONGEST));
  }

  /** Returns the words that only the first has: keys, their names, providers and resources. */
  private static Set<String> lost(String present, String next) {
    Set<String> lost = words(present);
    lost.removeAll(words(next));
    return lost;
  }

  private static Set<String> words(String yaml) {
    return new TreeSet<>(
        yaml.replaceAll("#.*", "").replaceAll("[^\\w+/=*.]+", "\n").strip().lines().toList());
  }
}
