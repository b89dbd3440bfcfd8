package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.former.FormerStarter;
import io.groundwork.agent.former.FormerStarter.SupervisorProgram;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.files.ParentDirectories;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.resource.system.Systemctl;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the units, rc.local, cron and Supervisor from starting a former process again.
 *
 * <p>A unit gets a drop-in with a condition that fails, and without its stop command and its
 * restarts. Unlike a masked unit, it then does not fail the units that require it, or the upgrade
 * of its package. A unit with the name of Groundwork's has the drop-in only until it has stopped.
 *
 * @param units the former units, also those that systemd generates from init scripts
 * @param links the links that start them at boot, with their targets
 * @param supervisor null unless Supervisor ran the process
 */
public record FormerStarters(
    List<String> units,
    Map<String, String> links,
    List<StartLine> lines,
    @Nullable SupervisorControl supervisor) {
  public static final FormerStarters NONE =
      new FormerStarters(List.of(), Map.of(), List.of(), null);

  public static final String UNITS = "/etc/systemd/system";

  static FormerStarters read(RecordValues values) throws IOException {
    List<StartLine> lines = new ArrayList<>();
    for (String file : values.list("starter.file")) {
      lines.add(new StartLine(file, values.get("starter.line." + lines.size())));
    }
    return new FormerStarters(
        values.list("starter.unit"),
        values.map("starter.link"),
        lines,
        SupervisorControl.read(values));
  }

  void write(RecordValues values) {
    values.putList("starter.unit", units);
    values.putMap("starter.link", links);
    values.putList("starter.file", lines.stream().map(StartLine::file).toList());
    values.putList("starter.line", lines.stream().map(StartLine::text).toList());
    if (supervisor != null) {
      supervisor.write(values);
    }
  }

  /**
   * Returns these starters together with those of a process.
   *
   * @param all the former processes on the node; the units of the others are left alone
   */
  public FormerStarters with(NodeView node, FormerProcess process, List<FormerProcess> all)
      throws IOException {
    Set<String> names = new LinkedHashSet<>();
    Set<StartLine> allLines = new LinkedHashSet<>(lines);
    for (FormerStarter starter : process.starters()) {
      if (starter instanceof FormerStarter.SystemdUnit unit) {
        names.add(unit.name());
      } else if (starter instanceof FormerStarter.InitScript script) {
        names.add(script.path().replaceFirst(".*/", "").replaceFirst("\\.sh$", "") + ".service");
      } else if (starter instanceof FormerStarter.Line line) {
        allLines.addAll(StartLine.at(node, line.file(), line.number()));
      }
    }
    all.stream()
        .filter(other -> other.pid() != process.pid())
        .flatMap(other -> Stream.ofNullable(other.unit()))
        .forEach(unit -> names.remove(unit.name()));
    List<String> allUnits = new ArrayList<>(units);
    Map<String, String> allLinks = new TreeMap<>(links);
    for (String name : names) {
      if (!units.contains(name)
          && !FormerStart.isTemporary(name)
          && !Systemctl.isGroundworks(node, name)) {
        allUnits.add(name);
        allLinks.putAll(bootLinks(node, name));
      }
    }
    return new FormerStarters(allUnits, allLinks, List.copyOf(allLines), supervisor)
        .withSupervisorOf(process);
  }

  /** Returns these starters together with the program of Supervisor that runs a process, if any. */
  public FormerStarters withSupervisorOf(FormerProcess process) {
    SupervisorProgram program = process.starter(SupervisorProgram.class);
    return program == null
        ? this
        : new FormerStarters(units, links, lines, new SupervisorControl(program));
  }

  /** 'systemctl disable' would also delete aliases, and a unit file that is a link. */
  private static Map<String, String> bootLinks(NodeView node, String unit) throws IOException {
    Map<String, String> found = new TreeMap<>();
    for (String directory : node.list(UNITS)) {
      String path = UNITS + "/" + directory + "/" + unit;
      PathStatus link = directory.matches(".*\\.(wants|requires)") ? node.stat(path) : null;
      if (link != null && link.isLink()) {
        found.put(path, node.readLink(path));
      }
    }
    return found;
  }

  /** Returns the starters that are in effect although Groundwork's unit has taken over. */
  public List<Difference> active(NodeView node, String ours) throws IOException {
    List<Difference> active = new ArrayList<>();
    for (String unit : units) {
      if (!unit.equals(ours) && node.stat(dropIn(unit, ours)) == null) {
        active.add(disabled("the unit " + unit, unit));
      }
    }
    for (StartLine line : lines) {
      if (line.isActive(node)) {
        active.add(disabled("a line of " + line.file(), line.file()));
      }
    }
    if (supervisor != null && supervisor.isEnabled(node, ours)) {
      active.add(disabled(supervisor.program().description(), supervisor.program().id()));
    }
    return active.stream().distinct().toList();
  }

  /** Returns the change that disables a starter. */
  public static Difference disabled(String description, String name) {
    return new Difference("starter", description, "disabled").comparedBy(name);
  }

  /**
   * Switches all starters off. Supervisor stops its program; the units keep running.
   *
   * @param isReplaced whether the name {@code ours} already stands for Groundwork's unit
   */
  public void disable(Node node, String ours, boolean isReplaced) throws IOException {
    for (String file : lines.stream().map(StartLine::file).distinct().toList()) {
      StartLine.disable(node, file, lines, ours);
    }

    String text =
        """
        # Written by Groundwork: %s has taken the place of this unit. 'groundwork reset' undoes that.
        [Unit]
        ConditionPathExists=!%s

        [Service]
        Restart=no
        ExecStop=
        ExecStopPost=
        """
            .formatted(ours, TakeoverRecord.path(ours));
    for (String unit : units) {
      if (!(unit.equals(ours) && isReplaced)) {
        ParentDirectories.make(node, dropIn(unit, ours));
        node.write(dropIn(unit, ours), text.getBytes(StandardCharsets.UTF_8), 0, 0, 0644);
      }
    }
    for (String link : links.keySet()) {
      if (!(link.endsWith("/" + ours) && isReplaced) && node.stat(link) != null) {
        node.delete(link);
      }
    }
    Systemctl.reload(node);
    if (supervisor != null) {
      supervisor.disable(node, ours);
    }
  }

  /**
   * Brings the unit of the stopped process to rest, and frees the name of Groundwork's unit.
   *
   * @param former the unit that ran the process; null if there was none
   */
  public static void release(Node node, @Nullable String former, String ours) throws IOException {
    if (former != null && !former.equals(ours) && node.stat(dropIn(former, ours)) != null) {
      Systemctl.stopAlone(node, former);
    }
    if (node.stat(dropIn(ours, ours)) != null) {
      Systemctl.stopAlone(node, ours);
      removeDropIn(node, ours, ours);
    }
  }

  /** Lets the units start again, now and at boot. */
  public void enableUnits(Node node, String ours) throws IOException {
    for (String unit : units) {
      removeDropIn(node, unit, ours);
    }
    for (Map.Entry<String, String> link : links.entrySet()) {
      ParentDirectories.make(node, link.getKey());
      node.link(link.getKey(), link.getValue());
    }
    Systemctl.reload(node);
  }

  /** Lets rc.local and cron start the process again. */
  public void enableLines(Node node, String ours) throws IOException {
    for (String file : lines.stream().map(StartLine::file).distinct().toList()) {
      StartLine.enable(node, file, ours);
    }
  }

  private static void removeDropIn(Node node, String unit, String ours) throws IOException {
    String path = dropIn(unit, ours);
    String directory = path.substring(0, path.lastIndexOf('/'));
    if (node.stat(path) != null) {
      node.delete(path);
      if (node.list(directory).isEmpty()) {
        TreeRemoval.removeEmpty(node, directory);
      }
    }
  }

  /** Its name sorts after those of other drop-ins, so that its values count. */
  private static String dropIn(String unit, String ours) {
    String units = unit.equals(ours) ? "/run/systemd/system" : UNITS;
    return units + "/" + unit + ".d/zz-groundwork-" + ours.replace(".service", ".conf");
  }
}
