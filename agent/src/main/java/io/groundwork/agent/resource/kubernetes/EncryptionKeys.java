package io.groundwork.agent.resource.kubernetes;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.archive.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares configurations for the encryption of Secrets. Without its key, a Secret is lost. */
public final class EncryptionKeys {
  /** Begins the entry of {@code accept} that allows one withdrawal. */
  public static final String WAIVER = "withdrawn-key-";

  private static final String MANIFEST = StaticPodManifest.path(ProgramSettings.API_SERVER);
  private static final String RECORD = ProgramSettings.recordPath(ProgramSettings.API_SERVER);
  private static final int LONGEST = 1 << 20;
  private static final String ARGUMENT = "--encryption-provider-config";

  private EncryptionKeys() {}

  /** Refuses settings with which an API server could not read all that is stored. */
  public static void requireReadable(
      NodeView node, String manifest, ProgramSettings wanted, List<String> accepted, int servers)
      throws IOException {
    String path = wanted.values().getOrDefault(ARGUMENT, "");
    String record = read(node, RECORD, Map.of());
    String inForce = file(manifest);
    boolean isRepair = path.equals(inForce) && record.contains("=" + wanted.values().get(path));
    String text = read(node, inForce, Map.of());
    if (text.isEmpty() && isRepair) {
      return;
    } else if (text.isEmpty() && !inForce.isEmpty()) {
      throw new IOException(inForce + " had the keys in force; put that file back first");
    }
    var present = new EncryptionConfiguration(text);
    var next = new EncryptionConfiguration(read(node, path, wanted.files()));
    String lost = String.join(", ", present.missingIn(next));
    byte[] digest = Digests.start("sha256").digest((lost + text).getBytes(StandardCharsets.UTF_8));
    String waiver = WAIVER + HexFormat.of().formatHex(digest, 0, 4);
    if (!lost.isEmpty() && !accepted.contains(waiver)) {
      throw new IOException(
          "encryption-provider-config lacks what is in force (%s), so Secrets could become unreadable; keep it unchanged, or write all Secrets again and add %s to accept"
              .formatted(lost, waiver));
    }
    if (servers > 1 && !isRepair && !present.readsWritesOf(next)) {
      throw new IOException(
          "encryption-provider-config begins with a key that the other API servers cannot read yet; list it after the present key or identity, run install, and then move it to the front");
    }
  }

  /** Returns the files, in the order to write, with which the former manifest keeps new keys. */
  public static Map<String, String> keeping(NodeView node, Map<String, String> former)
      throws IOException {
    String before = former.getOrDefault(MANIFEST, "");
    String keys = read(node, file(node.textIfPresent(MANIFEST, LONGEST)), Map.of());
    var formerKeys = new EncryptionConfiguration(read(node, file(before), former));
    if (before.isEmpty()
        || keys.isEmpty()
        || new EncryptionConfiguration(keys).missingIn(formerKeys).isEmpty()) {
      return Map.of();
    }
    String file = "/etc/kubernetes/pki/encryption-kept.yaml"; // Every API server mounts pki.
    String line = "    - " + ARGUMENT + "=";
    String manifest =
        before
            .replaceAll(line + ".*\n", "")
            .replaceFirst("- kube-apiserver\n", "$0" + line + file + "\n");
    // The record makes the next install ask for the keys, before an upgrade could drop them.
    String record = former.getOrDefault(RECORD, "");
    record += (record.isEmpty() ? ProgramSettings.recordText(Map.of()) : "") + "keys=kept\n";
    return new TreeMap<>(Map.of(file, keys, MANIFEST, manifest, RECORD, record)).descendingMap();
  }

  /** Returns the path of the keys that a manifest names; empty if it names none. */
  public static String file(String manifest) {
    return new StaticPodManifest("", manifest).option(ARGUMENT.substring(2));
  }

  private static String read(NodeView node, String path, Map<String, String> files)
      throws IOException {
    return path.isEmpty() ? "" : files.getOrDefault(path, node.textIfPresent(path, LONGEST));
  }
}
