package io.groundwork.agent.resource.viewers;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.ProcessSignals.Signal;
import io.groundwork.agent.resource.system.AccountTools;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The user as which viewers log in. It owns no file, not even its home. */
public final class ViewerAccount {
  public static final String NAME = "groundwork-viewer";
  public static final String HOME = "/var/lib/" + NAME;

  private ViewerAccount() {}

  /**
   * Returns the account; null if there is none.
   *
   * @throws IOException if another user has the name
   */
  public static @Nullable Account find(NodeView node) throws IOException {
    Account account = node.user(NAME);
    if (account != null && !hasLine(node, "/etc/passwd", ".*:" + HOME + ":.*")) {
      throw new IOException(
          "the user " + NAME + " exists, with another home than " + HOME + ": remove that user");
    }
    return account;
  }

  /** Checks whether its shell, password or expiry was changed, as tools for hardening do. */
  public static boolean isLocked(NodeView node) throws IOException {
    return !hasLine(node, "/etc/passwd", ".*:/bin/sh")
        || !hasLine(node, "/etc/shadow", "\\*(:[^:]*){5}::[^:]*");
  }

  private static boolean hasLine(NodeView node, String file, String rest) throws IOException {
    return node.text(file, 4 << 20)
        .lines()
        .anyMatch(line -> line.startsWith(NAME + ":") && line.matches(NAME + ":" + rest));
  }

  /** Creates the account and its home, unless they exist. */
  public static Account provide(Node node) throws IOException {
    for (String directory : List.of(HOME, HOME + "/.ssh")) {
      if (node.stat(directory) == null) {
        node.makeDirectory(directory, 0, 0, 0755);
      }
    }
    if (node.group(NAME) == null) {
      AccountTools.run(node, List.of("groupadd", "-r", NAME));
    }
    if (find(node) == null) {
      // sshd runs a forced command with the user's shell. Without PAM, it refuses the password "!".
      AccountTools.run(
          node,
          List.of("useradd", "-r", "-M", "-g", NAME, "-d", HOME, "-s", "/bin/sh", "-p", "*", NAME));
    } else if (isLocked(node)) {
      AccountTools.run(node, List.of("usermod", "-s", "/bin/sh", "-p", "*", "-e", "", NAME));
    }
    return Objects.requireNonNull(node.user(NAME));
  }

  /** With SELinux, sshd reads the keys only if they have the label of a .ssh directory. */
  public static void label(Node node) throws IOException {
    if (node.stat("/sys/fs/selinux/enforce") != null) {
      node.run(Duration.ofSeconds(60), List.of("restorecon", "-R", HOME))
          .orThrow("SELinux cannot label " + HOME);
    }
  }

  /** Kills the user's processes, among them the sshd of each connection. Its agent then ends. */
  public static void endSessions(Node node, Account account) throws IOException {
    for (String pid : node.list("/proc")) {
      if (pid.matches("[0-9]+") && status(node, pid).contains("\nUid:\t" + account.uid() + "\t")) {
        var unused = node.signal(Integer.parseInt(pid), Signal.KILL);
      }
    }
  }

  private static String status(NodeView node, String pid) throws IOException {
    try {
      return node.text("/proc/" + pid + "/status", 1 << 16);
    } catch (IOException e) {
      if (node.isFile("/proc/" + pid + "/status")) {
        throw e;
      }
      return ""; // It has ended.
    }
  }
}
