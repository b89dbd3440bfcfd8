package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.resource.system.AccountTools;
import io.groundwork.agent.resource.viewers.ViewerAccount;
import io.groundwork.agent.resource.viewers.ViewerFiles;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The login of the viewers: an account whose keys can start only the agent, in the mode for a
 * viewer. Every change ends the open sessions, because sshd checks a key only at the login.
 *
 * @param release of Groundwork; a viewer must have the same
 * @param keys the type and the Base64 of each public key, by its name
 */
public record ViewerLogin(String release, Map<String, String> keys, ViewerScope scope)
    implements Resource {
  private static final int MOST = 1 << 20;
  private static final String AGENT_JAR = "/groundwork-agent.jar";

  /** Exists until the sessions have ended, so that a killed run is completed. */
  private static final String UNFINISHED = ViewerFiles.FOLDER + "/unfinished";

  @Override
  public String id() {
    return "login " + ViewerAccount.NAME;
  }

  @Override
  public String toString() {
    return id();
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted());
  }

  @Override
  public boolean changesAccess() {
    return true;
  }

  @Override
  public boolean needsProbe() {
    return true;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = compareKeys(node, keys);
    if (ViewerAccount.find(node) == null) {
      return drift.add(new Difference("present", "", "user")).drift();
    }
    if (!node.textIfFile(ViewerFiles.SUDOERS, MOST).equals(ViewerFiles.sudoers(keys.keySet()))
        || !node.textIfFile(ViewerFiles.KEYS, MOST).equals(ViewerFiles.authorizedKeys(keys))
        || node.stat(UNFINISHED) != null) {
      drift.add(Difference.described("sessions", "of the former keys", "ended"));
    }
    if (ViewerAccount.isLocked(node)) {
      drift.add(new Difference("account", "locked", "open for its keys"));
    }
    if (!runsThisAgent(node)) {
      drift.add(Difference.described("agent", "another one", "that of %s", release));
    } else if (!scope.equals(ViewerFiles.readScope(node).orElse(null))) {
      drift.add(Difference.described("questions", "of another inventory", "of this one"));
    }
    return drift.drift();
  }

  private static Drift.Collector compareKeys(NodeView node, Map<String, String> wanted)
      throws IOException {
    Map<String, String> seen = ViewerFiles.keysIn(node.textIfFile(ViewerFiles.KEYS, MOST));
    TreeSet<String> names = new TreeSet<>(seen.keySet());
    names.addAll(wanted.keySet());
    Drift.Collector drift = new Drift.Collector();
    for (String name : names) {
      String old = ViewerFiles.fingerprint(seen.getOrDefault(name, ""));
      if (wanted.containsKey(name)) {
        drift.compare("viewer " + name, old, ViewerFiles.fingerprint(wanted.get(name)));
      } else {
        drift.add(Difference.removal("viewer " + name, old));
      }
    }
    return drift;
  }

  /** Compares the jars, because operators' machines differ in the Java around them. */
  private boolean runsThisAgent(NodeView node) throws IOException {
    List<String> own = programs(node);
    return node.textIfFile(ViewerFiles.SCRIPT, MOST).equals(ViewerFiles.script(release, own.get(2)))
        && node.stat(ViewerFiles.PROBE) != null
        && node.isDirectory(node.readLink(ViewerFiles.PROBE))
        && node.stat(ViewerFiles.AGENT) != null
        && node.isFile(node.readLink(ViewerFiles.AGENT) + AGENT_JAR)
        && node.hasSameContent(
            node.readLink(ViewerFiles.AGENT) + AGENT_JAR, own.get(0) + AGENT_JAR);
  }

  private static List<String> programs(NodeView node) throws IOException {
    return List.of(node.ask(new NodeQuery.OwnPrograms(10_000)).orThrow().text().split("\n", -1));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (!node.isDirectory("/etc/sudoers.d")) {
      throw new IOException(
          "viewers need sudo, and this host has no /etc/sudoers.d: add sudo to baseline.packages");
    }
    RecordStore.create(node, UNFINISHED, new byte[0]);
    List<String> own = programs(node);
    node.write(ViewerFiles.SCOPE, ViewerFiles.encode(scope), 0, 0, 0600);
    node.link(ViewerFiles.AGENT, own.get(0));
    node.link(ViewerFiles.PROBE, own.get(1));
    RecordStore.write(node, ViewerFiles.SCRIPT, ViewerFiles.script(release, own.get(2)));
    Account account = ViewerAccount.provide(node);
    write(node, ViewerFiles.KEYS, ViewerFiles.authorizedKeys(keys), 0644);
    write(node, ViewerFiles.SUDOERS, ViewerFiles.sudoers(keys.keySet()), 0440);
    ViewerAccount.label(node);
    ViewerAccount.endSessions(node, account);
    String key = new TreeMap<>(keys).firstKey();
    node.run(
            Duration.ofSeconds(60),
            List.of(
                "/sbin/runuser",
                "-u",
                ViewerAccount.NAME,
                "--",
                "sudo",
                "-nl",
                "/bin/sh",
                ViewerFiles.SCRIPT,
                key))
        .orThrow("sudo ignores " + ViewerFiles.SUDOERS + ": include its directory in /etc/sudoers");
    node.delete(UNFINISHED);
  }

  private static void write(Node node, String path, String text, int mode) throws IOException {
    node.write(path, text.getBytes(StandardCharsets.UTF_8), 0, 0, mode);
  }

  /** Removes the login. Its folder goes last, because it shows that the host has one. */
  public record Reverted() implements Resource {
    @Override
    public String id() {
      return "no login " + ViewerAccount.NAME;
    }

    @Override
    public boolean changesAccess() {
      return true;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      return node.stat(ViewerFiles.FOLDER) == null
          ? Drift.NONE
          : compareKeys(node, Map.of()).add(new Difference("present", "user", "")).drift();
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      node.deleteIfPresent(ViewerFiles.KEYS);
      node.deleteIfPresent(ViewerFiles.SUDOERS);
      Account account = ViewerAccount.find(node);
      if (account != null) {
        ViewerAccount.endSessions(node, account);
        // The killed processes may not have been collected yet.
        AccountTools.run(node, List.of("userdel", "--force", ViewerAccount.NAME));
      }
      if (node.group(ViewerAccount.NAME) != null) {
        AccountTools.run(node, List.of("groupdel", ViewerAccount.NAME));
      }
      for (String tree : List.of(ViewerAccount.HOME, ViewerFiles.FOLDER)) {
        if (node.stat(tree) != null) {
          TreeRemoval.removeTree(node, tree);
        }
      }
    }
  }
}
