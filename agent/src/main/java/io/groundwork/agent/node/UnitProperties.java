package io.groundwork.agent.node;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What {@code systemctl show} prints about a unit, with the same meaning in all releases.
 *
 * <p>Red Hat's systemd 219 (CentOS 7) exits with 1 and without a message if a unit lacks a
 * requested property, such as MainPID of a timer. It prints that unit's other properties, and none
 * of the units that follow. So the output decides, not the exit code.
 */
public final class UnitProperties {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final List<String> ALWAYS =
      List.of("LoadState", "UnitFileState", "FragmentPath", "Transient");

  private final Map<String, String> values;

  private UnitProperties(Map<String, String> values) {
    this.values = Map.copyOf(values);
  }

  /**
   * Returns the properties of each unit, in the order of the units. LoadState and FragmentPath are
   * always among them.
   *
   * @throws IOException if systemd does not answer for one of the units
   */
  public static List<UnitProperties> show(
      CommandRunner commands, List<String> properties, List<String> units) throws IOException {
    List<String> names = new ArrayList<>(ALWAYS);
    names.addAll(properties);
    List<UnitProperties> all = new ArrayList<>();
    while (all.size() < units.size()) {
      List<String> remaining = units.subList(all.size(), units.size());
      List<String> argv =
          new ArrayList<>(List.of("systemctl", "show", "-p", String.join(",", names), "--"));
      argv.addAll(remaining);
      CommandResult result = commands.run(LIMIT, argv);
      List<UnitProperties> shown = parse(result.output());
      boolean endedEarly = !result.ok() && !shown.isEmpty() && shown.size() < remaining.size();
      if (shown.size() != remaining.size() && !endedEarly) {
        throw new IOException(
            "systemd did not report the state of "
                + String.join(", ", remaining)
                + ": "
                + result.output().strip());
      }
      all.addAll(shown);
    }
    return all;
  }

  /** Reads one paragraph for each unit. */
  private static List<UnitProperties> parse(String text) {
    List<UnitProperties> units = new ArrayList<>();
    for (String paragraph : text.split("\n\n", -1)) {
      Map<String, String> values = new HashMap<>();
      for (String line : paragraph.split("\n", -1)) {
        int equals = line.indexOf('=');
        if (equals > 0) {
          String name = line.substring(0, equals);
          String earlier = values.containsKey(name) ? values.get(name) + "\n" : "";
          values.put(name, earlier + line.substring(equals + 1));
        }
      }
      if (values.containsKey("LoadState")) {
        units.add(new UnitProperties(values));
      }
    }
    return units;
  }

  /** Returns a property, one value a line if it has several; empty if the unit lacks it. */
  public String get(String name) {
    return values.getOrDefault(name, "");
  }

  /** Returns the pid of the main process; 0 if there is none. */
  public int mainPid() {
    return Integer.parseInt(values.getOrDefault("MainPID", "0"));
  }

  /**
   * Returns UnitFileState as present releases name it. Systemd 219 calls a transient unit static,
   * and a unit from an init script or from fstab bad.
   */
  public String fileState() {
    String state = get("UnitFileState");
    if (get("Transient").equals("yes")) {
      return "transient";
    }
    boolean isGenerated = get("FragmentPath").startsWith("/run/systemd/generator");
    return isGenerated && (state.equals("bad") || state.isEmpty()) ? "generated" : state;
  }
}
