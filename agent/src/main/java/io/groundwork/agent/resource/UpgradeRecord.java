package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far the upgrade of a Kubernetes node has come. The file exists from kubeadm's start until the
 * node is back in service, because the versions of the programs do not show what is left to do.
 */
public record UpgradeRecord(String from, String to, Milestone milestone) {
  public static final String PATH = RevertContext.RECORDS + "kubernetes-upgrade";

  private static final int LONGEST = 4096;
  private static final String VERSION = "([0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4})";
  private static final Pattern FORMAT =
      Pattern.compile(
          "format 1\nfrom "
              + VERSION
              + "\nto "
              + VERSION
              + "\nstage (started|configured|restarted)\n?");

  /** The stages in their order. */
  public enum Milestone {
    /** kubeadm may have changed a part of the node. */
    STARTED,
    /** kubeadm has upgraded the control plane, if any, and the kubelet's configuration. */
    CONFIGURED,
    /** The new kubelet runs. */
    RESTARTED
  }

  /** Returns the record in a text; empty if the text has another format. */
  public static Optional<UpgradeRecord> parse(String text) {
    Matcher found = FORMAT.matcher(text);
    return found.matches()
        ? Optional.of(
            new UpgradeRecord(
                found.group(1),
                found.group(2),
                Milestone.valueOf(found.group(3).toUpperCase(Locale.ROOT))))
        : Optional.empty();
  }

  /** Returns the content of the file. */
  public String text() {
    return "format 1\nfrom %s\nto %s\nstage %s\n"
        .formatted(from, to, milestone.name().toLowerCase(Locale.ROOT));
  }

  /** Checks whether the upgrade to a version has reached a milestone, or a later one. */
  public boolean hasReached(String version, Milestone wanted) {
    return to.equals(version) && milestone.compareTo(wanted) >= 0;
  }

  /** Returns the drift of a node whose upgrade has not come as far as this record says. */
  Drift drift(NodeView node) throws IOException {
    if (node.stat(PATH) == null) {
      return Drift.of("version", from, to);
    }
    UpgradeRecord present =
        parse(new String(node.read(PATH, LONGEST), StandardCharsets.UTF_8))
            .orElseThrow(() -> new IOException(PATH + " has an unknown format"));
    return present.hasReached(to, milestone) ? Drift.NONE : Drift.of("version", from, to);
  }

  void write(Node node) throws IOException {
    node.write(PATH, text().getBytes(StandardCharsets.UTF_8), 0, 0, 0600);
  }
}
