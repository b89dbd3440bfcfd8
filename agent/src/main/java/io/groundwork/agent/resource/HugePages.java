package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.SavedState;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The mode of transparent huge pages, now and at every boot. systemd-tmpfiles writes the kernel
 * setting early during boot. The way the kernel manages huge pages can pause a JVM.
 *
 * @param use always, madvise or never
 */
public record HugePages(String use) implements Resource {
  static final String RECORD = "hugepages";
  private static final String LIVE = "/sys/kernel/mm/transparent_hugepage/enabled";
  private static final String PATH = "/etc/tmpfiles.d/groundwork-hugepages.conf";

  @Override
  public String id() {
    return "transparent huge pages";
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(use));
  }

  @Override
  public String records() {
    return RevertContext.BEFORE;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    file().observe(node).differences().forEach(drift::add);
    return drift.compare("live", live(node), use).drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    ParentDirectories.make(node, PATH);
    File file = file();
    if (node.stat(PATH) == null) {
      SavedState.saveIfAbsent(node, RECORD, live(node));
    }
    file.apply(node, drift);
    CheckedCommand.run(node, List.of("systemd-tmpfiles", "--create", PATH));
  }

  static boolean isThere(NodeView node) throws IOException {
    return node.stat(LIVE) != null;
  }

  /**
   * Returns the active mode. The kernel lists all modes, with the active one in brackets: always
   * [madvise] never.
   */
  static String live(NodeView node) throws IOException {
    if (node.stat(LIVE) == null) {
      throw new IOException("this kernel does not support transparent huge pages");
    }
    String said = new String(node.read(LIVE, 256), StandardCharsets.UTF_8);
    int open = said.indexOf('[');
    int close = said.indexOf(']');
    return open >= 0 && close > open ? said.substring(open + 1, close) : said.strip();
  }

  File file() {
    String text =
        "# Written by Groundwork; changes here are overwritten.\nw "
            + LIVE
            + " - - - - "
            + use
            + "\n";
    return new File(PATH, text, "root", "root", "0644", false);
  }

  /**
   * Reverts {@link HugePages}: deletes the file, and restores the former mode unless it was changed
   * by others since.
   *
   * @param use the mode that Groundwork has set: always, madvise or never
   */
  public record Reverted(String use) implements Resource {
    private static final String BACK = "/run/groundwork-hugepages.conf";

    @Override
    public String id() {
      return "no setting of transparent huge pages";
    }

    private File.Reverted file() {
      File put = new HugePages(use).file();
      return new File.Reverted(put.path(), put.content());
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      Drift.Collector drift = new Drift.Collector();
      file().observe(node).differences().forEach(drift::add);
      String former = SavedState.read(node, HugePages.RECORD);
      if (former == null) {
        return drift.drift();
      }
      return isOurs(node, former)
          ? drift.compare("live", use, former).drift()
          : drift.add(Difference.described("record", "the former value %s", "", former)).drift();
    }

    private boolean isOurs(NodeView node, String former) throws IOException {
      return HugePages.isThere(node) && HugePages.live(node).equals(use) && !former.equals(use);
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      if (!file().observe(node).isEmpty()) {
        file().apply(node, drift);
      }
      String former = SavedState.read(node, HugePages.RECORD);
      if (former == null) {
        return;
      }
      if (isOurs(node, former)) {
        byte[] line = new HugePages(former).file().content().getBytes(StandardCharsets.UTF_8);
        node.write(BACK, line, 0, 0, 0600);
        CheckedCommand.run(node, List.of("systemd-tmpfiles", "--create", BACK));
        node.delete(BACK);
      }
      SavedState.delete(node, HugePages.RECORD);
    }

    @Override
    public List<String> leftovers(NodeView node) throws IOException {
      boolean unknown =
          SavedState.read(node, HugePages.RECORD) == null
              && HugePages.isThere(node)
              && HugePages.live(node).equals(use);
      return unknown
          ? List.of("transparent huge pages: " + use + " (no record of the former value)")
          : List.of();
    }
  }
}
