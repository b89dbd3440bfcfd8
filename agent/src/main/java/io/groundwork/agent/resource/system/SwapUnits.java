package io.groundwork.agent.resource.system;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the units that enable swap at boot, except those generated from /etc/fstab. */
public final class SwapUnits {
  public static final String OWN = "/etc/systemd/system/";
  private static final List<String> PLACES =
      List.of(
          "/etc/systemd/system",
          "/usr/local/lib/systemd/system",
          "/usr/lib/systemd/system",
          "/lib/systemd/system",
          // Swap partitions that systemd finds by their partition type.
          "/run/systemd/generator.late");

  /** The services of zram-tools (Debian) and zram-config (Ubuntu). */
  private static final List<String> SERVICES = List.of("zramswap.service", "zram-config.service");

  private static final List<String> GENERATORS =
      List.of(
          "/usr/lib/systemd/system-generators/zram-generator",
          "/lib/systemd/system-generators/zram-generator");

  private static final List<String> SETTINGS =
      List.of("/etc/systemd/zram-generator.conf", "/usr/lib/systemd/zram-generator.conf");
  private static final Pattern DEVICE = Pattern.compile("(?m)^\\s*\\[(zram[0-9]+)]");

  private SwapUnits() {}

  /** Returns the units that are not masked, sorted. */
  public static List<String> of(NodeView node) throws IOException {
    TreeSet<String> units = new TreeSet<>();
    for (String place : PLACES) {
      for (String name : names(node, place)) {
        if (name.endsWith(".swap") || SERVICES.contains(name)) {
          units.add(name);
        }
      }
    }
    for (String generator : GENERATORS) {
      if (node.stat(generator) != null) {
        addZram(node, units);
      }
    }
    TreeSet<String> unmasked = new TreeSet<>();
    for (String unit : units) {
      if (!isMasked(node, unit)) {
        unmasked.add(unit);
      }
    }
    return List.copyOf(unmasked);
  }

  /** Adds one unit for each device that zram-generator is configured to create. */
  private static void addZram(NodeView node, Set<String> units) throws IOException {
    for (String file : SETTINGS) {
      addDevices(node, file, units);
      for (String name : names(node, file + ".d")) {
        addDevices(node, file + ".d/" + name, units);
      }
    }
  }

  private static void addDevices(NodeView node, String file, Set<String> units) throws IOException {
    String text = node.textIfFile(file, Difference.MOST_TEXT);
    Matcher devices = DEVICE.matcher(text);
    while (devices.find()) {
      units.add("dev-" + devices.group(1) + ".swap");
    }
  }

  public static boolean isMasked(NodeView node, String unit) throws IOException {
    PathStatus seen = node.stat(OWN + unit);
    return seen != null && seen.isLink() && node.readLink(OWN + unit).equals("/dev/null");
  }

  private static List<String> names(NodeView node, String directory) throws IOException {
    return node.isDirectory(directory) ? node.list(directory) : List.of();
  }
}
