package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.SavedState;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * A kernel module, loaded now and after a reboot (by a file in /etc/modules-load.d). A built-in
 * module needs neither.
 *
 * @param name for example overlay or br_netfilter
 * @param wasAbsent whether the run found it not loaded. A package may have loaded it since:
 *     containerd's unit loads overlay as soon as it is installed
 */
public record KernelModule(String name, boolean wasAbsent) implements Resource {
  static final String NOT_LOADED = "not loaded";
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final int MOST = 1 << 16;

  @Override
  public String id() {
    return "module " + name;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(name));
  }

  @Override
  public String records() {
    return RevertContext.BEFORE;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    boolean live = isLive(node);
    if (live && !isLoadable(node)) {
      return Drift.NONE;
    }
    return new Drift.Collector()
        .compare("live", live ? "loaded" : NOT_LOADED, "loaded")
        .compare("file", node.textIfFile(file(), Difference.MOST_TEXT), text())
        .drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    boolean live = isLive(node);
    if (node.textIfFile(file(), Difference.MOST_TEXT).isEmpty() && (!live || isLoadable(node))) {
      SavedState.saveIfAbsent(node, record(), live && !wasAbsent ? "loaded" : NOT_LOADED);
    }
    if (!live) {
      load(node);
    }
    if (isLoadable(node)) {
      ParentDirectories.make(node, file());
      node.write(file(), text().getBytes(StandardCharsets.UTF_8), 0, 0, 0644);
    }
  }

  /** Returns the name of the record with the state before Groundwork changed it. */
  String record() {
    return "module-" + name;
  }

  private void load(Node node) throws IOException {
    CommandResult commandResult = node.run(LIMIT, List.of("modprobe", "--", name));
    if (!commandResult.ok()) {
      throw new IOException(
          "kernel module "
              + name
              + " cannot be loaded: "
              + commandResult.output().strip()
              + "; install the modules of the running kernel, or reboot into the installed kernel");
    }
  }

  /**
   * Returns whether the kernel provides the feature of the module. Built-in modules without
   * parameters are missing in /sys/module, and containers may hide others. In these cases the
   * feature itself is checked.
   */
  private boolean isLive(NodeView node) throws IOException {
    if (node.stat(directory()) != null) {
      return true;
    }
    if (name.equals("br_netfilter")) {
      return node.stat("/proc/sys/net/bridge") != null;
    }
    String kinds = node.text("/proc/filesystems", MOST);
    return kinds.lines().anyMatch(l -> l.substring(l.lastIndexOf('\t') + 1).strip().equals(name))
        || isBuiltIn(node);
  }

  private boolean isBuiltIn(NodeView node) throws IOException {
    String list = "/lib/modules/" + node.sysctl("kernel.osrelease") + "/modules.builtin";
    return node.textIfFile(list, 1 << 20).replace('-', '_').contains("/" + name + ".ko");
  }

  /**
   * Returns whether the module is loaded rather than built in: only then the kernel shows a state
   * for it.
   */
  boolean isLoadable(NodeView node) throws IOException {
    return node.stat(directory() + "/initstate") != null;
  }

  String directory() {
    return "/sys/module/" + name.replace('-', '_');
  }

  /** Returns the file that loads the module at boot. */
  public String file() {
    return "/etc/modules-load.d/groundwork-" + name + ".conf";
  }

  /** Returns the content of that file. */
  public String text() {
    return "# Written by Groundwork; changes here are overwritten.\n" + name + "\n";
  }

  /**
   * Reverts {@link KernelModule}: deletes the file, and unloads the module if Groundwork has loaded
   * it and nothing uses it. Modules that were loaded as its dependencies stay loaded.
   *
   * @param name for example overlay or br_netfilter
   */
  public record Reverted(String name) implements Resource {

    @Override
    public String id() {
      return "no module " + name;
    }

    private KernelModule put() {
      return new KernelModule(name, false);
    }

    private File.Reverted file() {
      return new File.Reverted(put().file(), put().text());
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      Drift.Collector drift = new Drift.Collector();
      file().observe(node).differences().forEach(drift::add);
      String former = SavedState.read(node, put().record());
      if (former == null || isStuck(node, former)) {
        return drift.drift();
      }
      return isOurs(node, former)
          ? drift.compare("live", "loaded", former).drift()
          : drift.add(new Difference("record", former + " before", "")).drift();
    }

    private boolean isOurs(NodeView node, String former) throws IOException {
      return former.equals(KernelModule.NOT_LOADED) && put().isLoadable(node);
    }

    private boolean isStuck(NodeView node, String former) throws IOException {
      return isOurs(node, former) && isUsed(node);
    }

    private boolean isUsed(NodeView node) throws IOException {
      PathStatus count = node.stat(put().directory() + "/refcnt");
      if (count == null) {
        return true; // This kernel cannot unload modules.
      }
      byte[] text = node.read(put().directory() + "/refcnt", 64);
      PathStatus holders = node.stat(put().directory() + "/holders");
      return !new String(text, StandardCharsets.UTF_8).strip().equals("0")
          || (holders != null && !node.list(put().directory() + "/holders").isEmpty());
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      if (!file().observe(node).isEmpty()) {
        file().apply(node, drift);
      }
      String former = SavedState.read(node, put().record());
      if (former == null || isStuck(node, former)) {
        return;
      }
      if (isOurs(node, former)) {
        CheckedCommand.run(node, List.of("rmmod", "--", name));
      }
      SavedState.delete(node, put().record());
    }

    @Override
    public List<String> leftovers(NodeView node) throws IOException {
      String former = SavedState.read(node, put().record());
      if (former == null) {
        boolean ours = node.stat(put().file()) != null && put().isLoadable(node);
        return ours
            ? List.of("module " + name + " (no record of whether it was loaded before)")
            : List.of();
      }
      return isStuck(node, former) ? List.of("module " + name + " (in use)") : List.of();
    }
  }
}
