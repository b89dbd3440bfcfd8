package io.groundwork.agent.resource;

import io.groundwork.agent.damage.DamagedFileSearch;
import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.util.List;

/**
 * Parts of a stopped member's data that are renamed to where it does not read them: into a folder
 * beside their data directory. If that is a mount point, they stay in it as single files, because
 * Kafka takes every folder there for a partition. Nothing is copied or deleted.
 *
 * @param label tells this repair from earlier ones
 */
public record FilesSetAside(String unit, List<Part> parts, String label) implements Resource {
  /** Leaves room for the label and a segment's name within the 255 bytes of a file name. */
  private static final int LONGEST_NAME = 170;

  /** Returns the folder beside a data directory. */
  public String folder(String directory) {
    return directory + ".damaged/" + label;
  }

  /** Returns how the names of the files begin that stay in their data directory. */
  public String prefix() {
    return DamagedFileSearch.SET_ASIDE + label + ".";
  }

  @Override
  public String id() {
    return "damaged data of " + unit;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    for (Part part : parts) {
      drift.compare(
          part.path(), node.stat(part.path()) == null ? "set aside" : "in place", "set aside");
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (node.unit(unit).mainPid() > 0) {
      throw new IOException(unit + " has started again, and may be using them");
    }
    // After a reboot, systemd must not start a member that has forgotten something.
    new DataHold(unit).set(node);
    for (Part part : parts) {
      if (node.stat(part.path()) == null) {
        continue;
      }
      if (part.name().endsWith(DamagedFileSearch.UNFINISHED)) {
        dissolve(node, part.path());
      } else if (!moveBeside(node, part)) {
        keepWithin(node, part);
      }
    }
  }

  private boolean moveBeside(Node node, Part part) throws IOException {
    String folder = folder(part.directory());
    if (!mountPoint(node, part.directory()).equals(mountPoint(node, folder))) {
      return false;
    }
    for (String each : List.of(folder.substring(0, folder.lastIndexOf('/')), folder)) {
      if (node.stat(each) == null) {
        node.makeDirectory(each, 0, 0, 0700);
      }
    }
    return rename(node, part.path(), folder + "/" + part.name().replace('/', '.'));
  }

  private static String mountPoint(Node node, String path) throws IOException {
    return node.directoryState(path).fileSystem().mountPoint();
  }

  /** A folder first loses its name, so that the member never finds a part of its files. */
  private void keepWithin(Node node, Part part) throws IOException {
    String name = part.name().replace('/', '.').replaceFirst("^\\.", "");
    String shortened =
        name.length() <= LONGEST_NAME
            ? name
            : name.substring(0, LONGEST_NAME) + "." + parts.indexOf(part);
    PathStatus status = node.stat(part.path());
    boolean isFolder = status != null && status.isDirectory();
    String target =
        part.directory()
            + "/"
            + prefix()
            + shortened
            + (isFolder ? DamagedFileSearch.UNFINISHED : "");
    renameWithin(node, part.path(), target);
    if (isFolder) {
      dissolve(node, target);
    }
  }

  private static void dissolve(Node node, String folder) throws IOException {
    String stem = folder.substring(0, folder.length() - DamagedFileSearch.UNFINISHED.length());
    for (String name : node.list(folder)) {
      renameWithin(node, folder + "/" + name, stem + "." + name);
    }
    CheckedCommand.run(node, List.of("rmdir", "--", folder));
  }

  private static void renameWithin(Node node, String path, String target) throws IOException {
    if (!rename(node, path, target)) {
      throw new IOException(path + " is on another file system than its data directory");
    }
  }

  private static boolean rename(Node node, String path, String target) throws IOException {
    if (node.stat(target) != null) {
      throw new IOException(target + " exists already");
    }
    return node.rename(path, target);
  }
}
