package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.Ownership;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/**
 * The super user of the local ZooKeeper member: a secret that is generated on the node and never
 * leaves it, and a configuration line with its digest. Each member authenticates only its own
 * clients, so each has its own secret.
 *
 * @param secret path of the file with the secret, readable only by root
 * @param line path of the file with the configuration line
 * @param group group that may read the line; empty to remove both files
 */
public record ZooKeeperSuperUser(String secret, String line, String group) implements Resource {
  /** Length in bytes. A random secret of this length cannot be found from its digest. */
  private static final int RANDOM = 32;

  private static final int DIGITS = 2 * RANDOM;

  @Override
  public String id() {
    return "super user " + secret;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new ZooKeeperSuperUser(secret, line, ""));
  }

  @Override
  public String startupFile() {
    return line;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    if (group.isEmpty()) {
      return drift
          .compare("secret", seen(node, secret), "")
          .compare("line", seen(node, line), "")
          .drift();
    }
    String known = known(node);
    if (known.isEmpty()) {
      drift.add(Difference.described("secret", "", "generated on this node"));
    }
    PathStatus file = known.isEmpty() ? null : node.stat(line);
    if (file == null || !file.isFile()) {
      drift.add(new Difference("line", "", "matches the secret").comparedBy("missing"));
    } else if (!matches(node, file, line(known))) {
      drift.add(
          new Difference("line", "does not match the secret", "matches the secret")
              .comparedBy("other"));
    }
    return drift.drift();
  }

  private static String seen(NodeView node, String path) throws IOException {
    return node.stat(path) == null ? "" : "present";
  }

  /** Returns the secret; empty if there is none, or if owner, mode or format are not safe. */
  private String known(NodeView node) throws IOException {
    PathStatus pathStatus = node.stat(secret);
    if (pathStatus == null
        || !pathStatus.isFile()
        || pathStatus.uid() != 0
        || pathStatus.mode() != 0600) {
      return "";
    }
    String text = new String(node.read(secret, DIGITS + 1), StandardCharsets.UTF_8);
    return text.matches("[0-9a-f]{" + DIGITS + "}") ? text : "";
  }

  private boolean matches(NodeView node, PathStatus pathStatus, byte[] wanted) throws IOException {
    return pathStatus.uid() == 0
        && pathStatus.mode() == 0640
        && Ownership.groupOf(node, pathStatus).equals(group)
        && MessageDigest.isEqual(node.read(line, wanted.length + 1), wanted);
  }

  /**
   * Returns the future content of the file with the line; empty if the secret does not exist yet.
   */
  byte[] plannedLine(NodeView node) throws IOException {
    String known = known(node);
    return known.isEmpty() ? new byte[0] : line(known);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (group.isEmpty()) {
      remove(node, line);
      remove(node, secret);
      return;
    }
    String known = known(node);
    if (known.isEmpty()) {
      known = random();
      RecordStore.write(node, secret, known);
    }
    node.write(line, line(known), 0, Ownership.of(node, "root", group).gid(), 0640);
  }

  private static void remove(Node node, String path) throws IOException {
    if (node.stat(path) != null) {
      node.delete(path);
    }
  }

  private static String random() {
    byte[] bytes = new byte[RANDOM];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Computes the digest like ZooKeeper's DigestAuthenticationProvider. */
  private static byte[] line(String secret) {
    try {
      byte[] sum =
          MessageDigest.getInstance("SHA-1")
              .digest(("super:" + secret).getBytes(StandardCharsets.UTF_8));
      String text =
          "# Written by Groundwork, on this node; the secret is root's alone.\n"
              + "DigestAuthenticationProvider.superDigest=super:"
              + Base64.getEncoder().encodeToString(sum)
              + "\n";
      return text.getBytes(StandardCharsets.UTF_8);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java runtime does not support SHA-1", e);
    }
  }
}
