package io.groundwork.agent.resource;

import io.groundwork.agent.guard.RevertTimer;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.SavedState;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The mode of SELinux. Switching to enforcing can block logins, so that change is guarded: the node
 * reverts it unless the controller confirms it. Then a second resource of this type writes the
 * configuration file.
 *
 * @param mode enforcing or permissive
 * @param kept whether this concerns the mode at the next boot instead of the active one
 */
public record SeLinux(String mode, boolean kept) implements Resource {

  /** Name of the guard that reverts the change. */
  public static final String GUARD = "selinux";

  private static final String LIVE = "/sys/fs/selinux/enforce";
  private static final String CONFIG = "/etc/selinux/config";
  private static final Pattern LINE =
      Pattern.compile("(?m)^[ \\t]*SELINUX[ \\t]*=[ \\t]*(\\S*).*$");
  private static final int MOST = 1 << 20;

  @Override
  public String id() {
    return kept ? "selinux mode, kept" : "selinux mode";
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(mode, kept));
  }

  @Override
  public String records() {
    return RevertContext.BEFORE;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return new Drift.Collector().compare("mode", mode(node), mode).drift();
  }

  private String mode(NodeView node) throws IOException {
    return kept ? configured(node) : live(node);
  }

  /** Returns the mode; empty if the kernel has no SELinux. */
  String seen(NodeView node) throws IOException {
    return kept || node.stat(LIVE) != null ? mode(node) : "";
  }

  /** Returns the name of the record with the former mode. */
  String record() {
    return kept ? "selinux-kept" : "selinux";
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    SavedState.saveIfAbsent(node, record(), mode(node));
    set(node);
  }

  /** Sets the mode. */
  void set(Node node) throws IOException {
    if (kept) {
      configure(node);
      return;
    }
    boolean enforcing = mode.equals("enforcing");
    if (enforcing) {
      new RevertTimer(GUARD).arm(node, List.of(List.of("setenforce", "0")));
    }
    CheckedCommand.run(node, List.of("setenforce", enforcing ? "1" : "0"));
  }

  private static String live(NodeView node) throws IOException {
    if (node.stat(LIVE) == null) {
      throw new IOException(
          "the running kernel has SELinux disabled; enabling it requires a reboot");
    }
    String said = new String(node.read(LIVE, 16), StandardCharsets.UTF_8).strip();
    return said.equals("1") ? "enforcing" : "permissive";
  }

  private static String configured(NodeView node) throws IOException {
    Matcher line = LINE.matcher(node.textIfPresent(CONFIG, MOST));
    return line.find() ? line.group(1) : "";
  }

  private void configure(Node node) throws IOException {
    PathStatus seen = node.stat(CONFIG);
    String before = node.textIfPresent(CONFIG, MOST);
    Matcher line = LINE.matcher(before);
    String wanted = "SELINUX=" + mode;
    String end = before.isEmpty() || before.endsWith("\n") ? "" : "\n";
    String after = line.find() ? line.replaceFirst(wanted) : before + end + wanted + "\n";
    if (seen == null) {
      ParentDirectories.make(node, CONFIG);
    }
    node.write(
        CONFIG,
        after.getBytes(StandardCharsets.UTF_8),
        seen == null ? 0 : seen.uid(),
        seen == null ? 0 : seen.gid(),
        seen == null ? 0644 : seen.mode());
  }

  /**
   * Reverts {@link SeLinux}: restores the former mode, unless it was changed by others since. As in
   * an installation, switching to enforcing is guarded.
   *
   * @param mode the mode that Groundwork has set: enforcing or permissive
   * @param kept whether this concerns the mode at the next boot instead of the active one
   */
  public record Reverted(String mode, boolean kept) implements Resource {

    @Override
    public String id() {
      return kept ? "selinux mode as it was, kept" : "selinux mode as it was";
    }

    private SeLinux put() {
      return new SeLinux(mode, kept);
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      String former = SavedState.read(node, put().record());
      if (former == null) {
        return Drift.NONE;
      }
      return isOurs(node, former)
          ? Drift.of("mode", mode, former)
          : Drift.described("record", "the former value %s", "", former);
    }

    private boolean isOurs(NodeView node, String former) throws IOException {
      return put().seen(node).equals(mode) && !former.equals(mode) && !former.isEmpty();
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      String former = SavedState.read(node, put().record());
      if (former == null) {
        return;
      }
      if (isOurs(node, former)) {
        new SeLinux(former, kept).set(node);
      }
      SavedState.delete(node, put().record());
    }

    @Override
    public List<String> leftovers(NodeView node) throws IOException {
      return SavedState.read(node, put().record()) == null && put().seen(node).equals(mode)
          ? List.of(put().id() + " " + mode + " (no record that Groundwork changed it)")
          : List.of();
    }
  }
}
